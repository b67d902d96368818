/**
 * An emergency rings the duty mobile, and a moment later a call arrives with the same patient's number but no header that explains
 * it. It is either our own leg, forwarded back, or a second caller from the same ward or family. Only its later course can tell
 * (ADR 159).
 *
 * Such a call is routed like any other, and our leg keeps ringing. If its caller number matches, the call is "attached" to the leg:
 * it rings the seats, but gets no entry in the list of emergencies, no callback and no outgoing call. It gets them once it proves
 * real, that is, when a person answers it, it outlives the leg, or it ends while the leg continues. If it ends together with the
 * leg, Wardline cannot tell, and asks a person.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallState } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import {
  decideEnd,
  decideGraceMs,
  SETTLE_MS,
  type Ending,
  type SuspectCaller,
} from './model/copy-evidence.js';
import { CARRIER_MS, isToExternal, type OwnLeg } from './model/own-legs.js';
import type { OwnLegList } from './own-leg-list.js';

export interface PossibleCopiesOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly ownLegs: Pick<OwnLegList, 'all' | 'rootIds'>;
  readonly listSuspects: () => readonly SuspectCaller[];
  /** Called when a call has ended with a leg. */
  readonly onEnding: (ending: Ending, leg: OwnLeg, caller: string) => void;
  /** Called when an attached call has turned out to be real. It may have ended. */
  readonly onReal: (call: CallState) => void;
  /** Called when an attached call has ended with the leg. The calls from one number in one emergency have the same `doubtId`. */
  readonly onUndecided: (call: CallState, doubtId: string) => void;
  readonly clock: Clock;
}

interface Watch {
  readonly caller: string;
  readonly sinceWallMs: number;
  /** Whether the call was attached when it arrived. */
  readonly isNumberMatch: boolean;
  /** The legs of which the call may be a copy, as they were when it arrived. `legEndedMs` is set when the leg ends. */
  legs: readonly { readonly leg: OwnLeg; legEndedMs?: number | undefined }[];
  /** A leg has only one copy, so only one call at a time is attached to it. */
  attachedTo: OwnLeg | undefined;
  /** Requests the callback. It is set when the caller of an attached call hangs up, and called if the call was real. */
  callBack?: () => void;
  /** Set when the watched call has ended. */
  hasEnded?: true;
}

const REVIEW_INTERVAL_MS = 100;
/**
 * How long an emergency that is attached to a callback or a test call is kept from the external number. An emergency for which a seat
 * rings waits equally long.
 */
const EXTERNAL_WAIT_MS = 15_000;

export class PossibleCopies {
  readonly #options: PossibleCopiesOptions;
  /** Keyed by call ID. */
  readonly #watches = new Map<string, Watch>();
  #reviewTimer: Timer | undefined;

  constructor(options: PossibleCopiesOptions) {
    this.#options = options;
    options.events.on('released', ({ call }) => {
      this.#forget(call.callId);
    });
    options.events.on('ended', ({ call }) => {
      this.#onEnded(call.callId, SETTLE_MS, call);
    });
  }

  /**
   * Starts watching a call that has just arrived.
   * @param matching The legs whose copy would have this caller number.
   * @param others The legs that match only in time.
   * @returns The leg to which the call is attached.
   */
  watch(
    callId: string,
    caller: string,
    matching: readonly OwnLeg[],
    others: readonly OwnLeg[],
  ): OwnLeg | undefined {
    const { calls, ownLegs, clock } = this.#options;
    const takenIds = [...this.#watches].flatMap(([id, { attachedTo }]) =>
      calls.sessions.has(id) ? attachedTo?.legId : [],
    );
    const newestFirst = matching.toSorted((a, b) => b.sinceWallMs - a.sinceWallMs);
    const attachedTo = newestFirst.find(({ legId }) => !takenIds.includes(legId));
    const legs = attachedTo === undefined ? [...newestFirst, ...others] : newestFirst;
    if (legs[0] === undefined) return undefined;
    ownLegs.rootIds.set(callId, (attachedTo ?? legs[0]).rootId);
    this.#watches.set(callId, {
      caller,
      sinceWallMs: clock.wallMs(),
      isNumberMatch: attachedTo !== undefined,
      legs: legs.map((leg) => ({ leg })),
      attachedTo,
    });
    this.review();
    return attachedTo;
  }

  /** The watched call has been rejected. If it was a copy, the carrier now fails our leg too. */
  onRejected(callId: string): void {
    this.#onEnded(callId, CARRIER_MS);
  }

  isAttached({ callId, name, answeredWallMs }: CallState): boolean {
    const { attachedTo, callBack } = this.#watches.get(callId) ?? {};
    const isEndedOtherwise = name === 'ended' && callBack === undefined;
    return attachedTo !== undefined && answeredWallMs === undefined && !isEndedOtherwise;
  }

  /** Returns whether the call must not ring the external number yet, because that could extend a loop. */
  waitsForExternal(call: CallState): boolean {
    const isRinging = this.#watches.get(call.callId)?.attachedTo?.purpose === 'external';
    const waitedMs = this.#options.clock.wallMs() - call.openedWallMs;
    return this.isAttached(call) && (isRinging || waitedMs < EXTERNAL_WAIT_MS);
  }

  /** @param callBack Called at once for an ordinary call. For an attached call it is called a moment later, and only if that was real. */
  onCallerGone(call: CallState, callBack: () => void): void {
    const watch = this.#watches.get(call.callId);
    if (watch !== undefined && this.isAttached(call)) watch.callBack = callBack;
    else callBack();
  }

  /** A person has answered the leg. A call that is still unanswered therefore cannot be its copy. */
  onAccepted(legId: string): void {
    for (const [callId, watch] of this.#watches)
      if (this.#options.calls.sessions.get(callId)?.state.answeredWallMs === undefined)
        watch.legs = watch.legs.filter(({ leg }) => leg.legId !== legId);
  }

  /** Detaches the calls that have outlived their legs, and reports them as real. Call this whenever the legs have changed. */
  review(): void {
    const { calls, ownLegs, listSuspects, onReal, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    const phases = new Map(ownLegs.all.map(({ legId, phase }) => [legId, phase]));
    this.#reviewTimer?.cancel();
    for (const [callId, watch] of this.#watches) {
      const call = calls.sessions.get(callId)?.state;
      // A forwarded leg connects when its copy is answered, for example by our own IVR. Any other connected leg has reached a person.
      watch.legs = watch.legs.filter(
        ({ leg }) =>
          phases.get(leg.legId) !== 'connected' || (call?.caller.isAnswered !== false && !isToExternal(leg)),
      );
      for (const candidate of watch.legs)
        if ((phases.get(candidate.leg.legId) ?? 'over') === 'over') candidate.legEndedMs ??= nowMs;
      const isInDoubt = watch.legs.some(
        ({ leg, legEndedMs = nowMs }) =>
          nowMs - legEndedMs < decideGraceMs(watch.caller, leg, listSuspects()),
      );
      if (isInDoubt || watch.hasEnded === true) continue;
      const isReal = call !== undefined && this.isAttached(call);
      watch.attachedTo = undefined;
      if (isReal) onReal(call);
      if (call === undefined) this.#forget(callId);
    }
    if ([...this.#watches.values()].some(({ attachedTo }) => attachedTo !== undefined))
      this.#reviewTimer = clock.schedule(REVIEW_INTERVAL_MS, this.review.bind(this));
  }

  #forget(callId: string): void {
    this.#watches.delete(callId);
    this.#options.ownLegs.rootIds.delete(callId);
  }

  /**
   * Judges an ended call by the leg that ended last.
   * @param waitMs How long to wait for a leg that has not ended yet.
   */
  #onEnded(callId: string, waitMs: number, call?: CallState): void {
    const { listSuspects, onEnding, onReal, onUndecided, clock } = this.#options;
    const watch = this.#watches.get(callId);
    if (watch === undefined) return;
    watch.hasEnded = true;
    const endedMs = clock.monotonicMs();
    // If every leg has ended, decide at once: the copy of the next trunk's attempt may be on its way, and is recognised by this number.
    clock.schedule(watch.legs.some(({ legEndedMs }) => legEndedMs === undefined) ? waitMs : 0, () => {
      const { caller, isNumberMatch, sinceWallMs, legs, callBack } = watch;
      this.#forget(callId);
      const [{ leg, legEndedMs } = {}] = legs
        .filter((candidate) => candidate.legEndedMs !== undefined)
        .toSorted((a, b) => (b.legEndedMs ?? 0) - (a.legEndedMs ?? 0));
      const ending =
        leg &&
        decideEnd({
          isNumberMatch,
          isUrgent: call !== undefined && isUrgent(call),
          isAnswered: call?.answeredWallMs !== undefined,
          arrivedAfterMs: sinceWallMs - leg.sinceWallMs,
          endedAfterMs: endedMs - (legEndedMs ?? 0),
          graceMs: callBack === undefined ? CARRIER_MS : decideGraceMs(caller, leg, listSuspects()),
        });
      if (leg !== undefined && ending !== undefined) onEnding(ending, leg, caller);
      if (call === undefined || callBack === undefined) return;
      if (leg !== undefined && ending === 'copied') onUndecided(call, `${leg.rootId} ${caller}`);
      else {
        onReal(call);
        callBack();
      }
    });
  }
}
