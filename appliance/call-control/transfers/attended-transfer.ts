/**
 * Attended transfers (RFC 5589 7.3): whoever was consulted comes into the call. His dialog may belong to the other service
 * address, here or at the partner, since a phone calls by either. It is taken to the address of the call first, so that
 * all of a call moves together.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { ConsultedLeg, Leg } from '../calls/model/call-types.js';
import type { ReplacedDialog, SignallingPort } from '../ports/signalling-port.js';
import type { RunningCall } from '../calls/call-session.js';
import type { SeatBook } from '../agents/seat-registry.js';

/** Notifications to the partner node about a leg that moves between the nodes. */
export type LegMessage =
  /** He has come. */
  | { readonly kind: 'legTaken'; readonly legId: string }
  /**
   * A party of a call that has gone to the receiver with its address. His dialog belonged to the other address, by which alone
   * his phone could be reached.
   */
  | { readonly kind: 'strayLeg'; readonly legId: string; readonly home: string; readonly record: object };

/** A party of one node for a call of the other. */
export interface GivenLeg extends ConsultedLeg {
  /** As `takeLeg` needs it. */
  readonly record: object;
}

export interface AttendedTransfersOptions {
  readonly signalling: Pick<
    SignallingPort,
    'end' | 'findReplaced' | 'giveLeg' | 'notifyReferral' | 'readLeg' | 'takeLeg'
  >;
  readonly partner: {
    readonly isUp: boolean;
    askLeg(replaced: ReplacedDialog): Promise<GivenLeg | undefined>;
    tell(message: LegMessage): void;
  };
  readonly seats: Pick<SeatBook, 'callBegan' | 'callEnded'>;
  readonly findCall: (legId: string) => RunningCall | undefined;
  readonly ownLeg: (legId: string, call: RunningCall) => void;
  readonly clock: Clock;
  readonly log: Log;
}

interface Consultation {
  readonly call: RunningCall;
  readonly consulted: ConsultedLeg;
}

interface Given {
  readonly leg: Leg;
  readonly timer: Timer;
}

interface Stray {
  readonly record: object;
  /** Address of his call. */
  readonly home: string;
  readonly timer: Timer;
}

/** It is a matter of milliseconds; after this the party would hear silence for ever. */
const TAKEN_MS_MAX = 2000;
/** His call is here within two seconds, if it comes at all (adopt-calls.ts). */
const STRAY_MS_MAX = 5000;

export class AttendedTransfers {
  readonly #options: AttendedTransfersOptions;
  /** By leg id: whoever has left his consultation and is in no other call yet. */
  readonly #given = new Map<string, Given>();
  /** By leg id: whoever comes after his call, which may not be here yet. */
  readonly #strays = new Map<string, Stray>();

  constructor(options: AttendedTransfersOptions) {
    this.#options = options;
  }

  /** @param byLegId who sent the REFER @returns the status of the answer to it */
  onReferral(call: RunningCall, byLegId: string, replaced: ReplacedDialog): number {
    const { partner } = this.#options;
    const found = this.#findConsultation(replaced);
    const isThere = found === undefined ? partner.isUp : found.call !== call;
    if (!isThere || call.state.name !== 'talking') return 481;
    if (found !== undefined && found.call.state.home === call.state.home) {
      // Taken first: a seat that comes over is in a call all the time.
      this.#join(call, byLegId, found.consulted);
      found.call.apply({ kind: 'legGiven', legId: found.consulted.leg.legId });
    } else void this.#bring(call, byLegId, replaced, found !== undefined);
    return 202;
  }

  /**
   * The consultation is over, and who was consulted stays on the line for another call, of this node or the partner's.
   * @returns undefined: nobody is consulted in this dialog
   */
  async give(replaced: ReplacedDialog): Promise<GivenLeg | undefined> {
    const { signalling, seats, clock, log } = this.#options;
    const asked = this.#findConsultation(replaced);
    if (asked === undefined) return undefined;
    const record = await signalling.readLeg(asked.consulted.leg.legId);
    // Asked for twice, he has gone with the first; or somebody has hung up.
    const found = this.#findConsultation(replaced);
    if (found === undefined) return undefined;
    const { call, consulted } = found;
    const { leg } = consulted;
    // His seat is not free in between.
    if (leg.party.kind === 'seat') seats.callBegan(leg.party.seatId, leg.legId);
    call.apply({ kind: 'legGiven', legId: leg.legId });
    const timer = clock.schedule(TAKEN_MS_MAX, () => {
      log.warn({ leg: leg.legId }, 'nobody has taken whom he asked for');
      if (this.#settle(leg.legId)) signalling.end(leg.legId);
    });
    this.#given.set(leg.legId, { leg, timer });
    return { ...consulted, record };
  }

  /** His call has gone to the partner with its address, and his dialog belongs to the other one. */
  async sendAfter(legId: string, home: string): Promise<void> {
    const { signalling, partner, log } = this.#options;
    try {
      const record = await signalling.readLeg(legId);
      if (partner.isUp) {
        partner.tell({ kind: 'strayLeg', legId, home, record });
        signalling.giveLeg(legId);
        return;
      }
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'a party of a call that has moved cannot be read');
    }
    // Better to hear that it is over than nothing.
    signalling.end(legId);
  }

  /**
   * Kept until his call is taken over: before that the SIP engine would take his dialog for one that was left here when the
   * address was here last.
   */
  onStray({
    legId,
    home,
    record,
  }: {
    readonly legId: string;
    readonly home: string;
    readonly record: object;
  }): void {
    const { signalling, clock, log } = this.#options;
    const timer = clock.schedule(STRAY_MS_MAX, () => {
      log.warn({ leg: legId }, 'nobody misses a party that has come after its call');
      void this.#takeStray(legId).then(() => {
        signalling.end(legId);
      });
    });
    this.#strays.set(legId, { record, home, timer });
  }

  /** @param missed legs of calls that are being taken over @returns those of them that have come since the last time */
  async takeStrays(missed: readonly string[]): Promise<readonly string[]> {
    const coming = missed.filter((legId) => this.#strays.has(legId));
    const isHere = await Promise.all(coming.map((legId) => this.#takeStray(legId)));
    const taken = coming.filter((_legId, index) => isHere[index]);
    // Their phones would hang up at the address that they called by.
    for (const legId of taken) void this.#options.findCall(legId)?.tellPlace(legId);
    return taken;
  }

  /** @returns whether the dialog is here. Never rejects */
  async #takeStray(legId: string): Promise<boolean> {
    const { signalling, log } = this.#options;
    const stray = this.#strays.get(legId);
    if (stray === undefined) return false;
    this.#strays.delete(legId);
    stray.timer.cancel();
    try {
      await signalling.takeLeg(legId, stray.record, stray.home);
      return true;
    } catch (error) {
      log.warn({ err: error, leg: legId }, 'a party of a call that has come here cannot be taken');
      return false;
    }
  }

  /** The partner has him. */
  onTaken(legId: string): void {
    if (this.#settle(legId)) this.#options.signalling.giveLeg(legId);
  }

  #settle(legId: string): boolean {
    const given = this.#given.get(legId);
    if (given === undefined) return false;
    this.#given.delete(legId);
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

  async #bring(call: RunningCall, byLegId: string, replaced: ReplacedDialog, isHere: boolean): Promise<void> {
    const { signalling, partner, log } = this.#options;
    try {
      const given = await (isHere ? this.give(replaced) : partner.askLeg(replaced));
      if (given === undefined) {
        signalling.notifyReferral(byLegId, 481);
        return;
      }
      const { record, ...consulted } = given;
      const { legId } = consulted.leg;
      await signalling.takeLeg(legId, record, call.state.home);
      if (!this.#join(call, byLegId, consulted)) signalling.end(legId);
      if (isHere) this.#settle(legId);
      else partner.tell({ kind: 'legTaken', legId });
    } catch (error) {
      log.error({ err: error, leg: byLegId }, 'whoever was consulted cannot be brought into the call');
      signalling.notifyReferral(byLegId, 503);
    }
  }

  /** @returns false: the call is not what it was when it was asked for */
  #join(call: RunningCall, byLegId: string, consulted: ConsultedLeg): boolean {
    const { legId } = consulted.leg;
    call.apply({ kind: 'legTaken', byLegId, isReferred: true, ...consulted });
    if (call.state.joining?.leg.legId !== legId) return false;
    this.#options.ownLeg(legId, call);
    return true;
  }
}
