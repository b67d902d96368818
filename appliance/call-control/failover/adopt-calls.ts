/**
 * Goes on with the calls of a process that is gone: of this node's before, or of the partner, whose service address has
 * come here. What they were is in live state, who of them still is on the line SIP knows.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import type { CallControl } from '../call-control.js';
import type { CallState } from '../calls/model/call-types.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { readCall, readQueueEntry } from '../replication/model/decode-live-records.js';

export interface PastCalls {
  readonly calls: readonly CallState[];
  readonly entries: ReadonlyMap<string, QueueEntry>;
}

export const NO_PAST: PastCalls = { calls: [], entries: new Map() };

/** @throws LIVE_STATE_AWAY */
export async function readPastCalls(facts: Pick<LiveFactsPort, 'all'>): Promise<PastCalls> {
  const [calls, entries] = await Promise.all([facts.all('call'), facts.all('queueEntry')]);
  return {
    calls: [...calls.values()].flatMap((fact) => readCall(fact) ?? []),
    entries: new Map(
      [...entries].flatMap(([callId, fact]) => {
        const entry = readQueueEntry(fact);
        return entry === undefined ? [] : [[callId, entry] as const];
      }),
    ),
  };
}

export interface AdoptCallsOptions {
  readonly control: Pick<CallControl, 'expect' | 'expectedLegs' | 'findExpected' | 'goOn' | 'transfers'>;
  /** Whose service addresses are looked at; default: all. Who is at another waits for its takeover. */
  readonly homes?: ReadonlySet<string> | undefined;
  /** Calls that are at the partner now, and may have a party at an address that is here. */
  readonly moved?: readonly CallState[];
  /** Legs that came with another address just now, and may be of these calls; those that are found are added. */
  readonly alive?: Set<string>;
  /** Another address is about to come here: a call of this one may have a party there, and the other way round. */
  readonly isMoreComing?: () => boolean;
  /** A partner that lives may still bring parties whose dialogs were at its other address. Default: it does. */
  readonly isPartnerThere?: () => boolean;
  /** Until then nothing can be done with what is on the line. */
  readonly isReady?: Promise<unknown>;
  readonly signalling: Pick<SignallingPort, 'adoptLegs'>;
  readonly clock: Clock;
  readonly log: Log;
}

const ASK_EVERY_MS = 50;
/** Of a process that comes back: the engine has taken over its dialogs long before (measured: 500 in 86 ms). */
const LEGS_MS_MAX = 2000;
/** Nobody is there who could still bring one. The calls of the next address wait for it. */
const ALONE_MS_MAX = 300;

/**
 * Waits for the engine for as long as it takes: without it nobody knows who is on the line. While another address is about to
 * come, calls that miss a party are left to its turn, and so are parties that nobody knows.
 * @returns legs that are there
 */
export async function adoptCalls(past: PastCalls, options: AdoptCallsOptions): Promise<ReadonlySet<string>> {
  const { control, signalling, clock, log, alive = new Set<string>() } = options;
  const { isPartnerThere = () => true, isMoreComing = () => false } = options;
  control.expect(past.calls, past.entries);
  await options.isReady;
  let firstAnswerMs: number | undefined;
  for (;;) {
    try {
      for (const legId of await signalling.adoptLegs((id) => control.findExpected(id), options.homes))
        alive.add(legId);
      firstAnswerMs ??= clock.monotonicMs();
      const missed = control.expectedLegs.filter((legId) => !alive.has(legId));
      for (const legId of await control.transfers.takeStrays(missed)) alive.add(legId);
    } catch (error) {
      log.debug({ err: error }, 'the SIP engine does not say which dialogs are left');
    }
    const isWhole = control.expectedLegs.every((legId) => alive.has(legId));
    const waitedMs = firstAnswerMs === undefined ? 0 : clock.monotonicMs() - firstAnswerMs;
    const isMore = isMoreComing();
    const isOver = isMore || isWhole || waitedMs > (isPartnerThere() ? LEGS_MS_MAX : ALONE_MS_MAX);
    const isDone = firstAnswerMs !== undefined && isOver;
    // One call that misses a party keeps no other waiting.
    control.goOn(alive, isDone && !isMore, options.moved);
    if (isDone) break;
    await clock.sleep(ASK_EVERY_MS);
  }
  log.info({ calls: past.calls.length, legs: alive.size }, 'calls go on');
  return alive;
}
