/**
 * Attended transfers (RFC 5589 7.3): the consulted party joins the original call. A phone can call through either
 * service address, so the consulted dialog may belong to the other address, on this node or on the partner. It is first
 * moved to the address of the call, so that all legs of a call fail over together.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { ConsultedLeg, Leg } from '../calls/model/call-types.js';
import type { ReplacedDialog, SignallingPort } from '../ports/signalling-port.js';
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

export interface AttendedTransfersOptions {
  readonly signalling: Pick<
    SignallingPort,
    'end' | 'findReplaced' | 'giveLeg' | 'notifyReferral' | 'readLeg' | 'takeLeg'
  >;
  readonly partner: {
    readonly isUp: boolean;
    requestLeg(replaced: ReplacedDialog): Promise<GivenLeg | undefined>;
    send(message: LegMessage): void;
  };
  readonly seats: Pick<SeatRegistry, 'callBegan' | 'callEnded'>;
  readonly findCall: (legId: string) => CallSession | undefined;
  readonly ownLeg: (legId: string, call: CallSession) => void;
  readonly clock: Clock;
  readonly log: Log;
}

interface Consultation {
  readonly call: CallSession;
  readonly consulted: ConsultedLeg;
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
   * Handles a REFER with Replaces.
   * @param byLegId The leg that sent the REFER.
   * @returns The SIP status code for the response.
   */
  onReferral(call: CallSession, byLegId: string, replaced: ReplacedDialog): number {
    const { partner } = this.#options;
    const found = this.#findConsultation(replaced);
    const canReplace = found === undefined ? partner.isUp : found.call !== call;
    if (!canReplace || call.state.name !== 'talking') return 481;
    if (found !== undefined && found.call.state.homeNodeId === call.state.homeNodeId) {
      // Join before leaving the consultation, so that the transferred seat is never seen as free.
      this.#join(call, byLegId, found.consulted);
      found.call.apply({ kind: 'legGiven', legId: found.consulted.leg.legId });
    } else void this.#fetchAndJoin(call, byLegId, replaced, found !== undefined);
    return 202;
  }

  /**
   * Ends a consultation and keeps the consulted party on the line for another call, on this node or the partner.
   * @returns The consulted leg, or undefined if the dialog is not part of a consultation.
   */
  async give(replaced: ReplacedDialog): Promise<GivenLeg | undefined> {
    const { signalling, seats, clock, log } = this.#options;
    const asked = this.#findConsultation(replaced);
    if (asked === undefined) return undefined;
    const record = await signalling.readLeg(asked.consulted.leg.legId);
    // Check again: a concurrent request may have taken the leg, or a party may have hung up.
    const found = this.#findConsultation(replaced);
    if (found === undefined) return undefined;
    const { call, consulted } = found;
    const { leg } = consulted;
    // Keep the seat busy between the two calls.
    if (leg.party.kind === 'seat') seats.callBegan(leg.party.seatId, leg.legId);
    call.apply({ kind: 'legGiven', legId: leg.legId });
    const timer = clock.schedule(HANDOVER_TIMEOUT_MS, () => {
      log.warn({ leg: leg.legId }, 'consulted leg was not taken over before the timeout; hanging up');
      if (this.#finishHandover(leg.legId)) signalling.end(leg.legId);
    });
    this.#pendingHandovers.set(leg.legId, { leg, timer });
    return { ...consulted, record };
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

  #findConsultation(replaced: ReplacedDialog): Consultation | undefined {
    const legId = this.#options.signalling.findReplaced(replaced);
    const call = legId === undefined ? undefined : this.#options.findCall(legId);
    if (call?.state.name !== 'talking') return undefined;
    const { caller, other, isEmergency, departmentId } = call.state;
    const leg = caller.legId === legId ? other : caller;
    return leg === undefined ? undefined : { call, consulted: { leg, isEmergency, departmentId } };
  }

  async #fetchAndJoin(
    call: CallSession,
    byLegId: string,
    replaced: ReplacedDialog,
    isHere: boolean,
  ): Promise<void> {
    const { signalling, partner, log } = this.#options;
    try {
      const given = await (isHere ? this.give(replaced) : partner.requestLeg(replaced));
      if (given === undefined) {
        signalling.notifyReferral(byLegId, 481);
        return;
      }
      const { record, ...consulted } = given;
      const { legId } = consulted.leg;
      await signalling.takeLeg(legId, record, call.state.homeNodeId);
      if (!this.#join(call, byLegId, consulted)) signalling.end(legId);
      if (isHere) this.#finishHandover(legId);
      else partner.send({ kind: 'legTaken', legId });
    } catch (error) {
      log.error(
        { err: error, leg: byLegId },
        'attended transfer failed: cannot move the consulted leg into the call',
      );
      signalling.notifyReferral(byLegId, 503);
    }
  }

  /**
   * Adds the consulted leg to the call.
   * @returns false if the call has changed since the transfer was requested.
   */
  #join(call: CallSession, byLegId: string, consulted: ConsultedLeg): boolean {
    const { legId } = consulted.leg;
    call.apply({ kind: 'legTaken', byLegId, isReferred: true, ...consulted });
    if (call.state.joining?.leg.legId !== legId) return false;
    this.#options.ownLeg(legId, call);
    return true;
  }
}
