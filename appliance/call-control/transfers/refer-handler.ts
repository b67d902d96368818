/** Handles a phone's requests to send a call elsewhere: REFER (RFC 3515) and redirect responses (call forwarding). */
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegFailed, LegRouter } from '../calls/leg-router.js';
import type { CallState, Leg, Party } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { Referral } from '../ports/signalling-port.js';
import type { CallPlan, DialPlan } from '../routing/dial-plan.js';
import type { RoutePlan } from '../routing/model/plan-route.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { AttendedTransfers } from './attended-transfer.js';

export interface ReferHandlerOptions {
  readonly calls: Pick<CallRegistry, 'find'>;
  readonly legs: Pick<LegRouter, 'findCall'>;
  readonly seats: Pick<SeatRegistry, 'findSeat'>;
  readonly dialPlan: Pick<DialPlan, 'planTransfer'>;
  readonly trunkSelector: TrunkSelector;
  readonly transfers: Pick<AttendedTransfers, 'onReferral'>;
  /** The call limits of admission control. */
  readonly limits: {
    mayTransfer(state: CallState): boolean;
    findExceededLimit(party: Party, plan: RoutePlan): string | undefined;
  };
  /** Sends a call to a destination as if the caller had dialled it. */
  readonly applyPlan: (call: CallSession, plan: CallPlan) => void;
}

export class ReferHandler {
  readonly #options: ReferHandlerOptions;
  /** Calls that a phone has already forwarded once. Prevents a forwarding loop between two phones. */
  readonly #forwarded = new WeakSet<CallSession>();

  constructor(options: ReferHandlerOptions) {
    this.#options = options;
  }

  /**
   * Handles a REFER.
   * @returns The response status: 202 or an error.
   */
  onReferral(legId: string, { number, replaced }: Referral): number {
    const { legs, seats, dialPlan, trunkSelector, transfers, limits } = this.#options;
    const call = legs.findCall(legId);
    if (call === undefined) return 481;
    // Otherwise an external caller could place calls at the hospital's expense and with its caller ID.
    const { caller, other } = call.state;
    const by = [caller, other].find((leg) => leg?.legId === legId);
    if (by?.party.kind !== 'seat') return 403;
    if (!limits.mayTransfer(call.state)) return 486;
    const asked = replaced === undefined ? undefined : this.#findRinging(replaced.sipCallId, by.party.seatId);
    if (replaced !== undefined && asked === undefined) return transfers.onReferral(call, legId, replaced);
    // Semi-attended transfer: the agent does not wait for an answer, so the transferred party rings the target instead.
    asked?.apply({ kind: 'closeAsked', reason: 'transferred' });
    const seat = seats.findSeat(by.party.seatId);
    const plan = dialPlan.planTransfer(asked?.state.dialled ?? number, seat);
    if (plan.kind === 'queue') {
      const queuePosition = { ...plan.queuePosition, arrivedWallMs: call.state.openedWallMs };
      call.apply({
        kind: 'transferRequested',
        legId,
        isReferred: true,
        to: { kind: 'queue', queuePosition },
      });
    } else if (this.#exceedsCallLimit(by === caller ? other : caller, plan)) return 486;
    else if (plan.kind === 'dial')
      call.apply({
        kind: 'transferRequested',
        legId,
        isReferred: true,
        to: trunkSelector.select(plan.target, isUrgent(call.state)),
      });
    else return plan.kind === 'refuse' ? plan.status : 480;
    return 202;
  }

  /**
   * Follows a phone's redirect of a directly dialled call, as if the caller had dialled the new target. Queue offers
   * are not forwarded, because the queue has other seats.
   */
  forward(call: CallSession, { legId, redirects = [] }: LegFailed): void {
    const { seats, dialPlan, applyPlan } = this.#options;
    const { ringing, openedWallMs } = call.state;
    const leg = ringing[legId];
    const forwardTo = redirects.find(({ number }) => number !== '')?.number;
    const isDialled = leg?.target.kind === 'seat' && leg.offerId === undefined;
    if (forwardTo === undefined || !isDialled || this.#forwarded.has(call)) return;
    const plan = dialPlan.planTransfer(forwardTo, seats.findSeat(leg.target.seatId));
    if (plan.kind !== 'dial' && plan.kind !== 'queue') return;
    if (this.#exceedsCallLimit(call.state.caller, plan)) return;
    this.#forwarded.add(call);
    const queuePosition =
      plan.kind === 'queue' ? { queuePosition: { ...plan.queuePosition, arrivedWallMs: openedWallMs } } : {};
    applyPlan(call, { ...plan, ...queuePosition });
  }

  /** Whether transferring or forwarding this seat to an external number would exceed its call limit. */
  #exceedsCallLimit(leg: Leg | undefined, plan: RoutePlan): boolean {
    return (
      leg?.party.kind === 'seat' && this.#options.limits.findExceededLimit(leg.party, plan) !== undefined
    );
  }

  /** Finds an unanswered call that the seat has dialled. It may be in a queue, playing music on hold. */
  #findRinging(sipCallId: string, seatId: string): CallSession | undefined {
    return this.#options.calls.find((state) => {
      const { party } = state.caller;
      const isFromSeat = party.kind === 'seat' && party.seatId === seatId;
      return state.sipCallId === sipCallId && isFromSeat && state.answeredWallMs === undefined;
    });
  }
}
