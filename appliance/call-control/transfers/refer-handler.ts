/** Handles a phone's requests to send a call elsewhere: REFER (RFC 3515) and redirect responses (call forwarding). */
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegFailed, LegRouter } from '../calls/leg-router.js';
import type { CallState, Leg, Party, TransferDestination } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { Referral } from '../ports/signalling-port.js';
import type { CallPlan, DialPlan } from '../routing/dial-plan.js';
import type { RoutePlan } from '../routing/model/plan-route.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { AttendedTransfers } from './attended-transfer.js';

export interface ReferHandlerOptions {
  readonly legs: Pick<LegRouter, 'findCall'>;
  readonly seats: Pick<SeatRegistry, 'findSeat'>;
  readonly dialPlan: Pick<DialPlan, 'planTransfer'>;
  readonly trunkSelector: TrunkSelector;
  readonly transfers: Pick<AttendedTransfers, 'complete'>;
  /** The call limits of admission control. */
  readonly limits: {
    mayTransfer(state: CallState): boolean;
    findExceededLimit(party: Party, plan: RoutePlan): string | undefined;
  };
  /** Sends a call to a destination as if the caller had dialled it. */
  readonly applyPlan: (call: CallSession, plan: CallPlan) => void;
}

interface TransferRequest {
  readonly call: CallSession;
  /** The leg that has sent the REFER, and its seat. */
  readonly legId: string;
  readonly seatId: string;
  /** The party that is transferred. */
  readonly stays: Leg | undefined;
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
  onReferral(legId: string, referral: Referral): number {
    const call = this.#options.legs.findCall(legId);
    if (call === undefined) return 481;
    const { caller, other } = call.state;
    const by = [caller, other].find((leg) => leg?.legId === legId);
    // Otherwise an external caller could place calls at the hospital's expense and with its caller ID.
    if (by?.party.kind !== 'seat') return 403;
    const stays = by === caller ? other : caller;
    const status = this.#transfer({ call, legId, seatId: by.party.seatId, stays }, referral);
    if (status !== 202) call.apply({ kind: 'transferRefused', legId });
    return status;
  }

  #transfer(request: TransferRequest, { number, replaced }: Referral): number {
    const { transfers, limits } = this.#options;
    const { call, legId, seatId } = request;
    if (!limits.mayTransfer(call.state)) return 486;
    if (replaced === undefined) {
      const to = this.#planNumber(request, number);
      if (typeof to === 'number') return to;
      call.apply({ kind: 'transferRequested', legId, isReferred: true, to });
      return 202;
    }
    if (call.state.name !== 'talking' || call.state.consultation?.legId === legId) return 481;
    // The transfer starts before its target is known, because the phone may hang up right after its REFER.
    call.apply({ kind: 'transferRequested', legId, isReferred: true, to: undefined });
    void transfers.complete(call, legId, { replaced, seatId }, (ringing) => {
      // If the phone's CANCEL or BYE has overtaken its REFER, the number in Refer-To is dialled (RFC 5589 7.7).
      const to = ringing === undefined ? this.#planNumber(request, number) : this.#admit(request, ringing);
      const target = typeof to === 'number' ? to : ({ kind: 'unanswered', to } as const);
      call.apply({ kind: 'targetFound', byLegId: legId, target });
    });
    return 202;
  }

  /** @returns The destination, or the SIP status with which the transfer fails. */
  #planNumber(request: TransferRequest, number: string): TransferDestination | number {
    const { seats, dialPlan } = this.#options;
    // Some phones put our Contact into Refer-To, and it has no number.
    if (number === '') return 404;
    const plan = dialPlan.planTransfer(number, seats.findSeat(request.seatId));
    if (plan.kind === 'queue' || plan.kind === 'dial')
      return this.#admit(request, plan.kind === 'queue' ? plan : plan.target);
    return plan.kind === 'refuse' ? plan.status : 480;
  }

  /** Applies the transferee's waiting time, call limit and urgency to a destination. Returns like `#planNumber`. */
  #admit({ call, stays }: TransferRequest, to: TransferDestination): TransferDestination | number {
    if (to.kind === 'queue')
      return {
        kind: 'queue',
        queuePosition: { ...to.queuePosition, arrivedWallMs: call.state.openedWallMs },
      };
    return this.#exceedsCallLimit(stays, { kind: 'dial', target: to, isOutbound: to.kind === 'trunk' })
      ? 486
      : this.#options.trunkSelector.select(to, isUrgent(call.state));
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
}
