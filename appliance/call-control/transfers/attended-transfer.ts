/**
 * Attended transfers (RFC 5589 7.3 and 7.6): the consulted party, or the destination that is still ringing, goes to the
 * original call. A phone can call through either
 * service address, so the consulted dialog may belong to the other address, on this node or on the partner. It is first
 * moved to the address of the call, so that all legs of a call fail over together.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { findTransferTarget } from '../calls/model/call-draft.js';
import type { ConsultedLeg, Leg, TransferDestination, TransferTarget } from '../calls/model/call-types.js';
import type { ReplacedDialog, SignallingPort } from '../ports/signalling-port.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { SeatRegistry } from '../agents/seat-registry.js';

/** Notifications to the partner node about a leg that moves between the nodes. */
export type LegMessage =
  /** The sender has taken over the leg. */
  | { readonly kind: 'legTaken'; readonly legId: string }
  /**
   * A leg of a call that has moved to the receiver with its address. The leg's dialog belonged to the other address,
   * the only one through which its phone was reachable.
   */
  | {
      readonly kind: 'detachedLeg';
      readonly legId: string;
      readonly homeNodeId: string;
      readonly record: object;
    };

/** A leg that one node hands over to a call on the other node. */
export interface GivenLeg extends ConsultedLeg {
  /** The dialog record in the form that `takeLeg` expects. */
  readonly record: object;
}

/** Names the consultation of a REFER. */
export interface ConsultationRequest {
  readonly replaced: ReplacedDialog;
  /** The seat that has sent the REFER. Release 1.3 omits it, and can only take a leg that has answered. */
  readonly seatId?: string | undefined;
  /** The REFER was sent in the consultation itself, which therefore gets the final NOTIFY before it ends. */
  readonly isReversed?: boolean;
}

/** What a consultation has left when it was ended for a transfer; empty if there was none. */
export interface GivenTarget {
  readonly given?: GivenLeg;
  /** The destination that had not answered yet. */
  readonly to?: TransferDestination;
}

export interface AttendedTransfersOptions {
  readonly signalling: Pick<
    SignallingPort,
    'end' | 'findReplaced' | 'giveLeg' | 'notifyReferral' | 'readLeg' | 'takeLeg'
  >;
  readonly partner: {
    readonly isUp: boolean;
    requestLeg(request: ConsultationRequest): Promise<GivenTarget>;
    send(message: LegMessage): void;
  };
  readonly seats: Pick<SeatRegistry, 'callBegan' | 'callEnded'>;
  readonly calls: Pick<CallRegistry, 'find'>;
  readonly findCall: (legId: string) => CallSession | undefined;
  readonly ownLeg: (legId: string, call: CallSession) => void;
  readonly clock: Clock;
  readonly log: Log;
}

interface SeatDialog {
  readonly call: CallSession;
  readonly agent: Leg;
}

interface Consultation extends SeatDialog {
  readonly target: TransferTarget;
}

interface PendingHandover {
  readonly leg: Leg;
  readonly timer: Timer;
}

interface DetachedLeg {
  readonly record: object;
  /** Home node ID of the service address that the leg's call belongs to. */
  readonly homeNodeId: string;
  readonly timer: Timer;
}

/**
 * A handover takes milliseconds. After this timeout the leg is hung up, because the party would otherwise hear silence
 * indefinitely.
 */
const HANDOVER_TIMEOUT_MS = 2000;
/** The call of a detached leg arrives within two seconds if it arrives at all (adopt-calls.ts). */
const DETACHED_LEG_TIMEOUT_MS = 5000;

export class AttendedTransfers {
  readonly #options: AttendedTransfersOptions;
  /** Legs that have left their consultation call and have not joined another call yet, keyed by leg ID. */
  readonly #pendingHandovers = new Map<string, PendingHandover>();
  /** Detached legs that follow their call to this node, keyed by leg ID. The call may not have arrived yet. */
  readonly #detachedLegs = new Map<string, DetachedLeg>();

  constructor(options: AttendedTransfersOptions) {
    this.#options = options;
  }

  /**
   * Ends the consultation that a REFER names, on either node, and joins its answered party to the call.
   * @param byLegId The leg that sent the REFER.
   * @param sendTo Called instead if no party has answered: with the destination that was ringing, or with nothing if the
   *   consultation is gone.
   */
  async complete(
    call: CallSession,
    byLegId: string,
    request: ConsultationRequest,
    sendTo: (to: TransferDestination | undefined) => void,
  ): Promise<void> {
    const { signalling, partner, log } = this.#options;
    const { homeNodeId } = call.state;
    try {
      const local = this.#findConsultation(request);
      if (local?.target.kind === 'consulted' && local.call.state.homeNodeId === homeNodeId) {
        // Join before leaving the consultation, so that the transferred seat is never seen as free.
        if (this.#join(call, byLegId, local.target)) this.#endConsultation(local, request);
        return;
      }
      const { given, to } = await (local === undefined ? partner.requestLeg(request) : this.give(request));
      if (given === undefined) {
        sendTo(to);
        return;
      }
      const { record, ...consulted } = given;
      const { legId } = consulted.leg;
      await signalling.takeLeg(legId, record, homeNodeId);
      if (!this.#join(call, byLegId, consulted)) signalling.end(legId);
      if (local === undefined) partner.send({ kind: 'legTaken', legId });
      else this.#finishHandover(legId);
    } catch (error) {
      log.error(
        { err: error, leg: byLegId },
        'attended transfer failed: cannot move the consulted leg into the call',
      );
      call.apply({ kind: 'targetFound', byLegId, target: 503 });
    }
  }

  /** Ends a consultation for another call, on this node or the partner. A party that has answered stays on the line. */
  async give(request: ConsultationRequest): Promise<GivenTarget> {
    const { signalling, seats, clock, log } = this.#options;
    const found = this.#findConsultation(request);
    if (found === undefined) return {};
    const { target } = found;
    if (target.kind === 'unanswered') {
      this.#endConsultation(found, request);
      return { to: target.to };
    }
    const { leg } = target;
    // Keep the seat busy between the two calls.
    if (leg.party.kind === 'seat') seats.callBegan(leg.party.seatId, leg.legId);
    // This comes before any wait, because the phone's BYE for the consultation would hang up the consulted party too.
    this.#endConsultation(found, request);
    const timer = clock.schedule(HANDOVER_TIMEOUT_MS, () => {
      log.warn({ leg: leg.legId }, 'consulted leg was not taken over before the timeout; hanging up');
      if (this.#finishHandover(leg.legId)) signalling.end(leg.legId);
    });
    this.#pendingHandovers.set(leg.legId, { leg, timer });
    return { given: { ...target, record: await signalling.readLeg(leg.legId) } };
  }

  /**
   * Sends a detached leg to the partner. Its call has moved there with its service address, but its dialog belongs to
   * the other address.
   */
  async sendDetachedLeg(legId: string, homeNodeId: string): Promise<void> {
    const { signalling, partner, log } = this.#options;
    try {
      const record = await signalling.readLeg(legId);
      if (partner.isUp) {
        partner.send({ kind: 'detachedLeg', legId, homeNodeId, record });
        signalling.giveLeg(legId);
        return;
      }
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'failed to read the dialog of a detached leg; hanging up');
    }
    // Hanging up is better than leaving the party in silence.
    signalling.end(legId);
  }

  /**
   * Holds a detached leg until its call is taken over. Before that, the SIP engine would mistake the dialog for a
   * leftover from the last time this node held the address.
   */
  onDetachedLeg({
    legId,
    homeNodeId,
    record,
  }: {
    readonly legId: string;
    readonly homeNodeId: string;
    readonly record: object;
  }): void {
    const { signalling, clock, log } = this.#options;
    const timer = clock.schedule(DETACHED_LEG_TIMEOUT_MS, () => {
      log.warn({ leg: legId }, 'detached leg was not claimed before the timeout; hanging up');
      void this.#adoptDetachedLeg(legId).then(() => {
        signalling.end(legId);
      });
    });
    this.#detachedLegs.set(legId, { record, homeNodeId, timer });
  }

  /**
   * Adopts the detached legs that calls are waiting for.
   * @param missed Missing legs of calls that are being taken over.
   * @returns Those that have arrived since the previous invocation.
   */
  async adoptDetachedLegs(missed: readonly string[]): Promise<readonly string[]> {
    const coming = missed.filter((legId) => this.#detachedLegs.has(legId));
    const isHere = await Promise.all(coming.map((legId) => this.#adoptDetachedLeg(legId)));
    const taken = coming.filter((_legId, index) => isHere[index]);
    // Send the new Contact; otherwise these phones would send their BYE to the address through which they called.
    for (const legId of taken) void this.#options.findCall(legId)?.refreshContact(legId);
    return taken;
  }

  /**
   * Adopts the dialog of a detached leg. Never rejects.
   * @returns Whether the dialog is now on this node.
   */
  async #adoptDetachedLeg(legId: string): Promise<boolean> {
    const { signalling, log } = this.#options;
    const detached = this.#detachedLegs.get(legId);
    if (detached === undefined) return false;
    this.#detachedLegs.delete(legId);
    detached.timer.cancel();
    try {
      await signalling.takeLeg(legId, detached.record, detached.homeNodeId);
      return true;
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'failed to adopt a detached leg');
      return false;
    }
  }

  /** Called when the partner has taken the leg. */
  onTaken(legId: string): void {
    if (this.#finishHandover(legId)) this.#options.signalling.giveLeg(legId);
  }

  #finishHandover(legId: string): boolean {
    const given = this.#pendingHandovers.get(legId);
    if (given === undefined) return false;
    this.#pendingHandovers.delete(legId);
    given.timer.cancel();
    const { party } = given.leg;
    if (party.kind === 'seat') this.#options.seats.callEnded(party.seatId, legId, false);
    return true;
  }

  #endConsultation({ call, agent, target }: Consultation, { isReversed }: ConsultationRequest): void {
    if (isReversed === true) this.#options.signalling.notifyReferral(agent.legId, 200);
    if (target.kind === 'unanswered') call.apply({ kind: 'closeAsked', reason: 'transferred' });
    else call.apply({ kind: 'legGiven', legId: target.leg.legId });
  }

  #findConsultation(request: ConsultationRequest): Consultation | undefined {
    const found = this.findDialog(request);
    const target = found && findTransferTarget(found.call.state, found.agent);
    return target && { ...found, target };
  }

  /** Finds the dialog that a REFER names, if it is on this node and belongs to the same seat. */
  findDialog({ replaced, seatId }: ConsultationRequest): SeatDialog | undefined {
    const { signalling, calls, findCall } = this.#options;
    // An early dialog is known only by the Call-ID of its INVITE.
    const legId =
      signalling.findReplaced(replaced) ??
      calls.find(({ sipCallId, caller }) => sipCallId === replaced.sipCallId && !caller.isAnswered)?.state
        .caller.legId;
    const call = legId === undefined ? undefined : findCall(legId);
    if (call === undefined || call.state.name === 'ended') return undefined;
    const agent = [call.state.caller, call.state.other].find((leg) => leg?.legId === legId);
    if (agent?.party.kind !== 'seat') return undefined;
    const isAllowed = seatId === undefined ? call.state.name === 'talking' : agent.party.seatId === seatId;
    return isAllowed ? { call, agent } : undefined;
  }

  /**
   * Adds the consulted leg to the call.
   * @returns false if the call has changed since the transfer was requested.
   */
  #join(call: CallSession, byLegId: string, consulted: ConsultedLeg): boolean {
    const { legId } = consulted.leg;
    call.apply({ kind: 'targetFound', byLegId, target: { ...consulted, kind: 'consulted' } });
    if (call.state.joining?.leg.legId !== legId) return false;
    this.#options.ownLeg(legId, call);
    return true;
  }
}
