/**
 * A duty doctor forwards their mobile to the hospital, and an emergency then rings that mobile. The carrier delivers our own leg as a
 * new emergency, which would ring the mobile again until no channel is left. This class examines each call from a trunk for such a
 * loop, and shares what it finds with the partner node, because the copy can arrive at either node (ADR 159).
 *
 * A call is rejected, and our leg ended, only if the carrier's headers identify it. Anyone can forge a caller number, and a ward or
 * a family shares one, so every other call is routed, and watched by possible-copies.ts.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Log } from '#cluster/base/log.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { LegOwner } from '../calls/leg-router.js';
import type { IncomingCall, SignallingPort } from '../ports/signalling-port.js';
import { isOwnCallerId } from '../routing/model/own-caller-id.js';
import { LoopAlarms } from './loop-alarms.js';
import {
  SETTLE_MS,
  weighEvidence,
  type Ending,
  type Evidence,
  type SuspectCaller,
} from './model/copy-evidence.js';
import { CARRIER_MS, isToExternal, OUTSIDE_NUMBER, type OwnLeg } from './model/own-legs.js';
import type { OwnLegList } from './own-leg-list.js';
import { PossibleCopies, type PossibleCopiesOptions } from './possible-copies.js';

/** What one node has learnt about a leg. Both nodes apply it. */
export interface OwnCallNews {
  /**
   * - looped: the carrier's headers say that the leg has come back.
   * - diverted: its number is forwarded to the hospital.
   * - doubted: a call that may be the copy of a test call has arrived.
   * - accepted: a person has answered the leg.
   * - copied, echoed, late: a watched call has ended with the leg (see `Ending`).
   */
  readonly what: 'looped' | 'diverted' | 'doubted' | 'accepted' | Ending;
  readonly leg: OwnLeg;
  /** The number of the call that has ended with the leg. */
  readonly caller?: string;
}

export interface OwnCallsOptions extends Pick<
  PossibleCopiesOptions,
  'events' | 'calls' | 'onReal' | 'onUndecided'
> {
  readonly telephony: Pick<Telephony, 'emergencyExternal' | 'trunks'>;
  readonly legs: Pick<LegOwner, 'onLeg'>;
  readonly ownLegs: Pick<OwnLegList, 'all' | 'local' | 'rootIds'>;
  readonly normalise: (number: string) => string;
  readonly tellPartner: (news: OwnCallNews) => void;
  readonly signalling: Pick<SignallingPort, 'end' | 'refuse'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** RFC 3261 21.4.20. */
export const LOOP_DETECTED = 482;
/** How many suspect callers, and how many returned legs, are remembered. */
const KEPT_MAX = 100;

export class OwnCalls {
  readonly #options: OwnCallsOptions;
  #suspects: readonly (SuspectCaller & { readonly atMs: number })[] = [];
  /** The legs that have come back. A leg has one copy, so it justifies rejecting one call only. */
  #returnedIds: readonly string[] = [];
  /** The test call of which a possible copy has arrived. */
  #doubtedLegId: string | undefined;
  readonly loops: LoopAlarms;
  readonly copies: PossibleCopies;

  constructor(options: OwnCallsOptions) {
    this.#options = options;
    this.loops = new LoopAlarms(options);
    this.copies = new PossibleCopies({
      ...options,
      listSuspects: () => this.#listSuspects(),
      onEnding: (what, leg, caller) => {
        this.tell({ what, leg, caller });
      },
    });
  }

  /** Call this whenever a leg of either node changes. It ends the alarm once a person has answered the external number. */
  onLegsChanged(): void {
    for (const leg of this.#options.ownLegs.all)
      if (leg.phase === 'connected' && isToExternal(leg)) this.onNews({ what: 'accepted', leg });
    this.copies.review();
  }

  /**
   * Examines a new call from a trunk, and rejects it with 482 if it is one of our legs.
   * @returns false if the call is to be routed.
   */
  rejects(incoming: IncomingCall): boolean {
    const { signalling, normalise } = this.#options;
    const caller = normalise(incoming.claimedNumber);
    const legsWith = this.#weigh(incoming, caller);
    const returned = legsWith('certain').find(({ legId }) => !this.#returnedIds.includes(legId));
    if (returned !== undefined) {
      signalling.refuse(incoming.legId, LOOP_DETECTED);
      this.tell({ what: 'looped', leg: returned });
      return true;
    }
    for (const leg of [...legsWith('divertedLikely'), ...legsWith('diverted')])
      this.tell({ what: 'diverted', leg });
    const leg = this.copies.watch(
      incoming.callId,
      caller,
      [...legsWith('certain'), ...legsWith('divertedLikely'), ...legsWith('likely')],
      [...legsWith('diverted'), ...legsWith('possible')],
    );
    if (leg?.purpose !== 'test') return false;
    this.tell({ what: 'doubted', leg });
    // Only our test call presents this number, so its copy need not ring a seat.
    if (caller !== OUTSIDE_NUMBER) return false;
    signalling.refuse(incoming.legId, LOOP_DETECTED);
    this.copies.onRejected(incoming.callId);
    return true;
  }

  /** Returns whether a test call that has just ended came back. If a possible copy has arrived, this waits for that to end too. */
  async hasReturned(legId: string): Promise<boolean> {
    if (this.#doubtedLegId === legId) await this.#options.clock.sleep(CARRIER_MS + 2 * SETTLE_MS);
    return this.#returnedIds.includes(legId);
  }

  /** Applies the news on both nodes. */
  tell(news: OwnCallNews): void {
    this.#options.tellPartner(news);
    this.onNews(news);
  }

  onNews({ what, leg, caller = '' }: OwnCallNews): void {
    if (what === 'accepted') {
      this.loops.clearExternal();
      this.#suspects = this.#suspects.filter(({ number }) => number !== leg.number);
      this.copies.onAccepted(leg.legId);
      return;
    }
    if (what === 'doubted') {
      this.#doubtedLegId = leg.legId;
      return;
    }
    if (what !== 'late') {
      this.#options.log.warn(
        { call: leg.callId, leg: leg.legId, what },
        'an outside number leads back to the hospital',
      );
      this.loops.record(what, leg);
    }
    if (what === 'echoed' || what === 'late') this.#suspect(caller, leg, what === 'late');
    if (what === 'looped' || what === 'copied')
      this.#returnedIds = [...this.#returnedIds, leg.legId].slice(-KEPT_MAX);
    if (what === 'looped') this.#failIfRingingHere(leg.legId);
  }

  #suspect(caller: string, leg: OwnLeg, isLate: boolean): void {
    // If the carrier only passed on this patient's number, that says nothing about the copies of another patient's call.
    const rootId = isLate || caller === leg.caller ? leg.rootId : undefined;
    const atMs = this.#options.clock.monotonicMs();
    this.#suspects = [...this.#suspects, { number: leg.number, caller, rootId, isLate, atMs }].slice(
      -KEPT_MAX,
    );
  }

  #failIfRingingHere(legId: string): void {
    const { ownLegs, legs, signalling } = this.#options;
    if (!ownLegs.local.some((leg) => leg.legId === legId && leg.phase === 'ringing')) return;
    signalling.end(legId);
    legs.onLeg({ kind: 'failed', legId, status: LOOP_DETECTED });
  }

  /** Returns a function that lists the legs for which the call has a given kind of evidence. */
  #weigh(incoming: IncomingCall, caller: string): (evidence: Evidence) => readonly OwnLeg[] {
    const { telephony, ownLegs, normalise } = this.#options;
    const { all } = ownLegs;
    if (all.length === 0) return () => all;
    const { dialled, to, diversions = [] } = incoming;
    const via = [to, ...diversions.map(({ number }) => number)].map(normalise);
    const call = {
      caller,
      isOwnCallerId: isOwnCallerId(telephony.trunks, caller),
      via: via.filter((number) => number !== normalise(dialled)),
    };
    const suspects = this.#listSuspects();
    return (evidence) => all.filter((leg) => weighEvidence(call, leg, suspects) === evidence);
  }

  #listSuspects(): readonly SuspectCaller[] {
    const nowMs = this.#options.clock.monotonicMs();
    return this.#suspects.filter(({ atMs }) => nowMs - atMs < DAY_MS);
  }
}
