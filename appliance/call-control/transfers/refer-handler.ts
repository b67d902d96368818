/** Handles a phone's requests to send a call elsewhere: REFER (RFC 3515) and redirect responses (call forwarding). */
import type { Clock } from '#cluster/base/clock.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegFailed, LegRouter } from '../calls/leg-router.js';
import { callerLegId } from '../calls/model/call-draft.js';
import type { CallState, Leg, Party, TransferDestination } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { LegEvent, Referral, ReplacedDialog } from '../ports/signalling-port.js';
import type { CallPlan, DialPlan } from '../routing/dial-plan.js';
import type { RoutePlan } from '../routing/model/plan-route.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { AttendedTransfers, ConsultationRequest } from './attended-transfer.js';

/** A REFER that was sent in a consultation, restated for the held call that it has named. */
export interface ReversedReferral extends ConsultationRequest {
  readonly seatId: string;
  /** The REFER that the phone would have sent in the held call. */
  readonly referral: Referral;
  /** When the consultation was dialled. */
  readonly openedWallMs: number;
}

export interface ReferHandlerOptions {
  readonly legs: Pick<LegRouter, 'findCall' | 'onLeg'>;
  readonly seats: Pick<
    SeatRegistry,
    'findSeat' | 'isFirstCall' | 'isFirstCallAtPartner' | 'mayHaveOtherCall'
  >;
  /** Whether the partner may have calls of which this node cannot hear. */
  readonly isLinkDown: () => boolean;
  readonly dialPlan: Pick<DialPlan, 'planTransfer'>;
  /** Escalates the seat's call if the number is the emergency code, and returns whether it is. */
  readonly escalateIfCode: (seatId: string, number: string) => boolean;
  readonly trunkSelector: TrunkSelector;
  readonly transfers: Pick<AttendedTransfers, 'complete' | 'findDialog'>;
  /** Calls the partner's `onReversed`. Resolves to undefined if the partner does not respond. */
  readonly partner: {
    reverse(request: ReversedReferral): Promise<{ readonly status?: number | undefined } | undefined>;
  };
  /** The call limits of admission control. */
  readonly limits: {
    mayTransfer(state: CallState): boolean;
    findExceededLimit(party: Party, plan: RoutePlan): string | undefined;
  };
  /** Sends a call to a destination as if the caller had dialled it. */
  readonly applyPlan: (call: CallSession, plan: CallPlan) => void;
  readonly clock: Clock;
}

interface TransferRequest {
  readonly call: CallSession;
  /** The transferor's leg, and its seat. */
  readonly legId: string;
  readonly seatId: string;
  /** The party that is transferred. */
  readonly stays: Leg | undefined;
  /** The REFER was sent in the consultation, not on this leg. */
  readonly isReversed?: boolean;
}

/** Enough for a REFER that is retransmitted once, and then passed on by the partner. */
const REFER_WAIT_MS = 1000;

export class ReferHandler {
  readonly #options: ReferHandlerOptions;
  /** Calls that a phone has already forwarded once. Prevents a forwarding loop between two phones. */
  readonly #forwarded = new WeakSet<CallSession>();
  /** The held call that each seat has just hung up, keyed by seat ID. The call has not been told yet. */
  readonly #hungUp = new Map<
    string,
    { readonly call: CallSession; readonly agent: Leg; readonly end: () => void }
  >();

  constructor(options: ReferHandlerOptions) {
    this.#options = options;
  }

  /**
   * Passes an event on to its leg. The BYE of a held call waits, because a phone may send it right after a REFER in its
   * consultation, which takes longer to get here.
   */
  onLeg(event: LegEvent): void {
    const { legs, seats, isLinkDown, clock } = this.#options;
    const call = event.kind === 'ended' && event.by === 'party' ? legs.findCall(event.legId) : undefined;
    const agent = [call?.state.caller, call?.state.other].find((leg) => leg?.legId === event.legId);
    // A phone knows nothing of a commanded hold. After a failed transfer, the BYE does not end the call anyway.
    const mayEndHeld =
      agent?.isHolding === true && agent.isHeldByCommand !== true && agent.transferFailedWallMs === undefined;
    const seatId = mayEndHeld && agent.party.kind === 'seat' ? agent.party.seatId : undefined;
    if (
      call?.state.name !== 'talking' ||
      agent === undefined ||
      seatId === undefined ||
      !(seats.mayHaveOtherCall(seatId) || isLinkDown())
    ) {
      legs.onLeg(event);
      return;
    }
    const end = (): void => {
      timer.cancel();
      this.#hungUp.delete(seatId);
      // A REFER may have gone to the partner, so the agent is rung again as after a failed transfer.
      if (isLinkDown()) call.apply({ kind: 'transferRefused', legId: agent.legId });
      legs.onLeg(event);
    };
    const timer = clock.schedule(REFER_WAIT_MS, end);
    this.#hungUp.get(seatId)?.end();
    this.#hungUp.set(seatId, { call, agent, end });
  }

  /**
   * Handles a REFER.
   * @returns The response status: 202 or an error. It is a promise if the partner has to be asked.
   */
  onReferral(legId: string, referral: Referral): number | Promise<number> {
    const call = this.#options.legs.findCall(legId);
    if (call === undefined) return 481;
    const { caller, other } = call.state;
    const by = [caller, other].find((leg) => leg?.legId === legId);
    // Otherwise an external caller could place calls at the hospital's expense and with its caller ID.
    if (by?.party.kind !== 'seat') return 403;
    const { seatId } = by.party;
    // Some phones turn a speed-dial key into a transfer during a call. The refusal gives the agent the caller back.
    if (this.#options.escalateIfCode(seatId, referral.number)) return 603;
    const request = { call, legId, seatId, stays: by === caller ? other : caller };
    const { callId } = call.state;
    const mayBeConsultation =
      legId === callerLegId(callId) && !this.#options.seats.isFirstCall(seatId, callId);
    return referral.replaced !== undefined && mayBeConsultation
      ? this.#reverse(request, referral, referral.replaced)
      : this.#transfer(request, referral);
  }

  /**
   * Transfers the held call that a REFER in a consultation has named.
   * @returns The status for that REFER, or undefined unless the seat is connected in such a call here, and the call is
   *   older than the consultation.
   */
  onReversed(reversed: ReversedReferral): number | undefined {
    const hungUp = this.#hungUp.get(reversed.seatId);
    const { call, agent } = this.#options.transfers.findDialog(reversed) ?? hungUp ?? {};
    if (call?.state.name !== 'talking' || agent === undefined) return undefined;
    const { caller, other, openedWallMs } = call.state;
    if (openedWallMs >= reversed.openedWallMs) return undefined;
    const stays = agent.legId === caller.legId ? other : caller;
    const request = { call, legId: agent.legId, seatId: reversed.seatId, stays, isReversed: true };
    const status = this.#transfer(request, reversed.referral);
    if (call === hungUp?.call) hungUp.end();
    return status;
  }

  /**
   * A phone may send its REFER in the consultation and name the held call (RFC 5589 7.2). The two dialogs are swapped
   * here, so that it is always the held call that continues. If the named call is not one, the REFER applies as sent.
   */
  #reverse(request: TransferRequest, referral: Referral, replaced: ReplacedDialog): number | Promise<number> {
    const { transfers, partner, seats } = this.#options;
    const { seatId } = request;
    const { sipCallId, dialled, openedWallMs } = request.call.state;
    const consultation = { number: dialled, replaced: { sipCallId, toTag: '', fromTag: '' } };
    const reversed = { replaced, seatId, referral: consultation, openedWallMs };
    if (transfers.findDialog(reversed) !== undefined)
      return this.onReversed(reversed) ?? this.#transfer(request, referral);
    const isHeldAtPartner = seats.isFirstCallAtPartner(seatId);
    // The phone may hang up the held call as soon as it has the 202, so that waits until the transfer has started.
    return partner.reverse(reversed).then((response) => {
      // Refer-To then has the number of a patient who is still on the line.
      const number = response === undefined && isHeldAtPartner ? '' : referral.number;
      return response?.status ?? this.onReversed(reversed) ?? this.#transfer(request, { number, replaced });
    });
  }

  #transfer(request: TransferRequest, referral: Referral): number {
    const status = this.#start(request, referral);
    if (status !== 202) request.call.apply({ kind: 'transferRefused', legId: request.legId });
    return status;
  }

  #start(request: TransferRequest, { number, replaced }: Referral): number {
    const { transfers, limits } = this.#options;
    const { call, legId, seatId, isReversed = false } = request;
    if (!limits.mayTransfer(call.state)) return 486;
    if (replaced === undefined) {
      const to = this.#planNumber(request, number);
      if (typeof to === 'number') return to;
      call.apply({ kind: 'transferRequested', legId, isReferred: true, to });
      return 202;
    }
    if (call.state.name !== 'talking' || call.state.consultation?.legId === legId) return 481;
    // The transfer starts before its target is known, because the phone may hang up right after its REFER.
    call.apply({ kind: 'transferRequested', legId, isReferred: true, isReversed, to: undefined });
    void transfers.complete(call, legId, { replaced, seatId, isReversed }, (ringing) => {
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
