/**
 * Recognises a call of Wardline's own that a forwarded number has sent back, on either node (ADR 159).
 *
 * Only a call that the carrier's headers identify is rejected. One that merely has a fitting caller number is checked: it hears
 * ringback while Wardline cancels its own leg. A copy ends with that leg. A real caller stays and is routed, and the leg is dialled
 * again. Any other call is routed at once, and is only watched.
 *
 * Anyone can forge a caller number and hang up. So an emergency's ringing is checked once, and resumes whatever the verdict.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Log } from '#cluster/base/log.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { CallEventMap, CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { LegClaims, LegOwner } from '../calls/leg-router.js';
import type { IncomingCall, SignallingPort } from '../ports/signalling-port.js';
import { isOwnCallerId } from '../routing/model/own-caller-id.js';
import { isToExternal, weighEvidence, type Evidence, type OwnLeg } from './model/own-legs.js';
import { CARRIER_MS, type OwnLegList } from './own-leg-list.js';

export interface OwnCallNews {
  /**
   * - check: the leg's node is to cancel it.
   * - looped: the carrier's headers say that the leg has come back.
   * - echoed: a call with a fitting caller number has ended during the check.
   * - diverted: its number is forwarded to the hospital.
   * - suspected: a call that was routed has begun and ended with the leg.
   * - accepted: a person has taken the leg.
   */
  readonly what: 'check' | 'looped' | 'echoed' | 'diverted' | 'suspected' | 'accepted';
  readonly leg: OwnLeg;
  /** The caller number of the copy. */
  readonly caller?: string;
}

export interface OwnCallsOptions {
  readonly telephony: Pick<Telephony, 'emergencyExternal' | 'trunks'>;
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly legs: LegClaims & { onLeg: LegOwner['onLeg'] };
  readonly ownLegs: Pick<OwnLegList, 'all' | 'local' | 'redial' | 'suspectIds' | 'checkedCallIds'>;
  readonly normalise: (number: string) => string;
  readonly tellPartner: (news: OwnCallNews) => void;
  readonly signalling: Pick<SignallingPort, 'end' | 'refuse' | 'ringBack'>;
  readonly clock: Clock;
  readonly log: Log;
}

export interface Verdicts {
  onCopy(): void;
  onReal(): void;
}

interface Loop {
  readonly code: 'externalLoops' | 'externalMayLoop' | 'forwardLoops' | undefined;
  readonly atMs: number;
  /** The external number as it was configured, if this is that number. */
  readonly external: string | undefined;
  readonly caller: string | undefined;
  /** How many legs have come back according to the carrier's headers. */
  readonly count: number;
  /** When the last of them did. Weaker evidence must not renew a pause. */
  readonly loopedAtMs: number | undefined;
}

/** RFC 3261 21.4.20. */
export const LOOP_DETECTED = 482;
/** The number may be forwarded only while it is busy or unanswered, so it is tried again. */
const PAUSE_MS = 30_000;
/** The verdict of a check may come from the partner. */
const PARTNER_MS = 100;
const SHOWN_DIGITS = 4;

export class OwnCalls {
  readonly #options: OwnCallsOptions;
  /** Keyed by the number that was dialled. */
  readonly #loops = new Map<string, Loop>();
  /** The legs of which each routed call may be a copy, keyed by its call ID. */
  readonly #watched = new Map<string, { readonly legIds: readonly string[]; readonly caller: string }>();
  /** The legs that have come back. Each explains one call only. */
  readonly #returnedIds = new Set<string>();
  readonly #checkedIds = new Set<string>();

  constructor(options: OwnCallsOptions) {
    this.#options = options;
    options.events.on('legOver', this.#onLegOver.bind(this));
  }

  /** A patient's number can be among them, so only the last digits are shown. */
  get alarms(): readonly ServiceAlarm[] {
    return [...this.#listLoops()].flatMap(([number, { code }]) =>
      code === undefined ? [] : { code, detail: `…${number.slice(-SHOWN_DIGITS)}` },
    );
  }

  /** The external number is paused only after the carrier's headers have shown a second loop. */
  get isExternalPaused(): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    return [...this.#listLoops().values()].some(
      ({ external, count, loopedAtMs = -Infinity }) =>
        external !== undefined && count > 1 && nowMs - loopedAtMs < PAUSE_MS,
    );
  }

  /** Forgets what was known about legs that have gone, and ends the alarm of a number that a person has answered. */
  onLegsChanged(): void {
    const { all, suspectIds } = this.#options.ownLegs;
    const isGone = (id: string): boolean => all.every(({ legId }) => legId !== id);
    for (const ids of [this.#returnedIds, this.#checkedIds])
      for (const id of ids) if (isGone(id)) ids.delete(id);
    for (const [callId, { legIds }] of this.#watched) {
      if (!legIds.every(isGone)) continue;
      this.#watched.delete(callId);
      suspectIds.delete(callId);
    }
    for (const leg of all) if (leg.phase === 'connected') this.onNews({ what: 'accepted', leg });
  }

  /**
   * Examines a new call from a trunk.
   * @returns false if the call is to be routed now. Otherwise it gets one of the verdicts, unless the SIP engine takes it back.
   */
  claims(incoming: IncomingCall, verdicts: Verdicts): boolean {
    const { ownLegs, signalling, normalise } = this.#options;
    const caller = normalise(incoming.claimedNumber);
    const legsWith = this.#weigh(incoming, caller);
    const returned = legsWith('certain').find(({ legId }) => !this.hasReturned(legId));
    if (returned !== undefined) {
      signalling.refuse(incoming.legId, LOOP_DETECTED);
      this.tell({ what: 'looped', leg: returned, caller });
      verdicts.onCopy();
      return true;
    }
    // If several legs fit, the newest is the one whose copy has not been seen yet.
    const [leg] = [...legsWith('certain'), ...legsWith('likely')].sort(
      (a, b) => b.sinceWallMs - a.sinceWallMs,
    );
    if (leg !== undefined) {
      this.#check(incoming.legId, { what: 'echoed', leg, caller }, verdicts);
      return true;
    }
    for (const one of legsWith('diverted')) this.tell({ what: 'diverted', leg: one });
    const legIds = [...legsWith('diverted'), ...legsWith('possible')].map(({ legId }) => legId);
    if (legIds.length === 0) return false;
    this.#watched.set(incoming.callId, { legIds, caller });
    ownLegs.suspectIds.add(incoming.callId);
    return false;
  }

  hasReturned(legId: string): boolean {
    return this.#returnedIds.has(legId);
  }

  tell(news: OwnCallNews): void {
    this.#options.tellPartner(news);
    this.onNews(news);
  }

  onNews({ what, leg, caller }: OwnCallNews): void {
    const { ownLegs, legs, signalling } = this.#options;
    const { legId } = leg;
    const isRingingHere = ownLegs.local.some((one) => one.legId === legId && one.phase === 'ringing');
    if (what === 'accepted') {
      for (const [number, { external }] of this.#loops)
        if (external !== undefined) this.#loops.delete(number);
    } else if (what !== 'check') this.#remember(what, leg, caller);
    else if (isRingingHere) this.#cancel(leg);
    if (what !== 'looped' && what !== 'echoed') return;
    this.#returnedIds.add(legId);
    if (!isRingingHere) return;
    if (what === 'echoed' && leg.isAwaited === true) {
      this.#redial(leg);
      return;
    }
    signalling.end(legId);
    legs.onLeg({ kind: 'failed', legId, status: LOOP_DETECTED });
  }

  #weigh(incoming: IncomingCall, caller: string): (evidence: Evidence) => readonly OwnLeg[] {
    const { telephony, ownLegs, normalise, clock } = this.#options;
    const { all } = ownLegs;
    if (all.length === 0) return () => all;
    const { dialled, to, diversions = [] } = incoming;
    const via = [to, ...diversions.map(({ number }) => number)].map(normalise);
    const call = {
      caller,
      isOwnCallerId: isOwnCallerId(telephony.trunks, caller),
      via: via.filter((number) => number !== normalise(dialled)),
      wallMs: clock.wallMs(),
    };
    const loops = this.#listLoops();
    return (evidence) =>
      all.filter((leg) => weighEvidence(call, leg, loops.get(leg.number)?.caller) === evidence);
  }

  #check(legId: string, ifCopy: OwnCallNews, verdicts: Verdicts): void {
    const { legs, signalling, clock } = this.#options;
    const timer = clock.schedule(CARRIER_MS, () => {
      legs.release(legId, owner);
      verdicts.onReal();
    });
    const owner: LegOwner = {
      onLeg: (event) => {
        if (event.kind !== 'ended') return;
        timer.cancel();
        legs.release(legId, owner);
        if (event.isElsewhere === true) return;
        this.tell(ifCopy);
        verdicts.onCopy();
      },
    };
    legs.claim(legId, owner);
    signalling.ringBack(legId);
    this.tell({ what: 'check', leg: ifCopy.leg });
  }

  /** To its call the leg is still ringing, so it keeps its line until the verdict. */
  #cancel(leg: OwnLeg): void {
    const { callId, legId, purpose, isAwaited } = leg;
    const { legs, ownLegs, signalling, clock } = this.#options;
    if (this.#checkedIds.has(legId)) return;
    this.#checkedIds.add(legId);
    if (isAwaited === true) ownLegs.checkedCallIds.add(callId);
    signalling.end(legId);
    clock.schedule(CARRIER_MS + PARTNER_MS, () => {
      // A real caller has interrupted a test, which is not repeated.
      if (purpose === 'test') legs.onLeg({ kind: 'failed', legId, status: 487 });
      else this.#redial(leg);
    });
  }

  #redial({ callId, legId }: OwnLeg): void {
    const { calls, ownLegs } = this.#options;
    ownLegs.redial(() => calls.sessions.get(callId)?.apply({ kind: 'legRedialled', legId }));
  }

  /** The call keeps its entry and its callback, because a real caller may have hung up at this moment. */
  #onLegOver({ call, event }: CallEventMap['legOver']): void {
    const watched = this.#watched.get(call.callId);
    if (watched === undefined || event.legId !== call.caller.legId || call.answeredWallMs !== undefined)
      return;
    const { legIds, caller } = watched;
    const leg = this.#options.ownLegs.all.find(
      ({ legId, phase }) => phase === 'over' && legIds.includes(legId),
    );
    if (leg !== undefined) this.tell({ what: 'suspected', leg, caller });
  }

  #remember(
    what: Exclude<OwnCallNews['what'], 'check' | 'accepted'>,
    leg: OwnLeg,
    caller: string | undefined,
  ): void {
    const { telephony, clock, log } = this.#options;
    const known = this.#listLoops().get(leg.number);
    const isExternal = isToExternal(leg);
    const certain = isExternal ? 'externalLoops' : 'forwardLoops';
    const doubtful = known?.code ?? (isExternal ? 'externalMayLoop' : undefined);
    const isDoubtful = what === 'suspected' || (what === 'echoed' && leg.purpose === 'external');
    log.warn({ call: leg.callId, leg: leg.legId, what }, 'an outside number leads back to the hospital');
    this.#loops.set(leg.number, {
      code: isDoubtful ? doubtful : certain,
      atMs: clock.monotonicMs(),
      external: isExternal ? telephony.emergencyExternal.number : undefined,
      // A patient's number that was only passed on says nothing about the next copy.
      caller: caller === undefined || caller === leg.caller ? known?.caller : caller,
      count: (known?.count ?? 0) + Number(what === 'looped'),
      loopedAtMs: what === 'looped' ? clock.monotonicMs() : known?.loopedAtMs,
    });
  }

  #listLoops(): ReadonlyMap<string, Loop> {
    const { telephony, clock } = this.#options;
    const { number: configured } = telephony.emergencyExternal;
    for (const [number, { atMs, external = configured }] of this.#loops)
      if (clock.monotonicMs() - atMs >= DAY_MS || external !== configured) this.#loops.delete(number);
    return this.#loops;
  }
}
