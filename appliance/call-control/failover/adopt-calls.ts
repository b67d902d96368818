/**
 * Adopts the calls of a process that is gone: either this node's previous process, or the partner's after its service
 * address has moved here. Call state comes from live state; the SIP engine reports which dialogs still exist.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { CallRecovery } from './call-recovery.js';
import type { AttendedTransfers } from '../transfers/attended-transfer.js';
import type { CallState } from '../calls/model/call-types.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { readCall, readQueueEntry } from '../replication/model/decode-live-records.js';

export interface PastCalls {
  readonly calls: readonly CallState[];
  readonly entries: ReadonlyMap<string, QueueEntry>;
}

export const NO_PAST: PastCalls = { calls: [], entries: new Map() };

/**
 * Reads all calls and queue entries from live state.
 * @throws LIVE_STATE_UNAVAILABLE if live state is unavailable.
 */
export async function readPastCalls(liveRecords: Pick<LiveRecordsPort, 'all'>): Promise<PastCalls> {
  const [calls, entries] = await Promise.all([liveRecords.all('call'), liveRecords.all('queueEntry')]);
  return {
    calls: [...calls.values()].flatMap((record) => readCall(record) ?? []),
    entries: new Map(
      [...entries].flatMap(([callId, record]) => {
        const entry = readQueueEntry(record);
        return entry === undefined ? [] : [[callId, entry] as const];
      }),
    ),
  };
}

export interface AdoptCallsOptions {
  readonly control: {
    readonly recovery: Pick<CallRecovery, 'expect' | 'expectedLegs' | 'findExpected' | 'resumeExpected'>;
    readonly transfers: Pick<AttendedTransfers, 'adoptDetachedLegs'>;
  };
  /**
   * Home node IDs of the service addresses to adopt; defaults to all. Legs on another address wait for the takeover of
   * that address.
   */
  readonly homeNodeIds?: ReadonlySet<string> | undefined;
  /** Calls that are now on the partner but may have a leg on an address that this node holds. */
  readonly moved?: readonly CallState[];
  /**
   * Legs that have just arrived with another address and may belong to these calls. Newly found legs are added to the
   * set.
   */
  readonly alive?: Set<string>;
  /** Whether another address is about to move here. A call on either address may have a leg on the other. */
  readonly isAnotherTakeoverPending?: () => boolean;
  /** Whether the partner is up and may still send legs whose dialogs were on its other address. Defaults to true. */
  readonly isPartnerUp?: () => boolean;
  /** Dialogs are not adopted until this promise resolves. */
  readonly isReady?: Promise<unknown>;
  readonly signalling: Pick<SignallingPort, 'adoptLegs'>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 50;
/**
 * How long to wait for missing legs. The engine restores its dialogs well within this time (measured: 500 in 86 ms).
 */
const MISSING_LEGS_TIMEOUT_MS = 2000;
/**
 * Shorter timeout for when no partner can send a missing leg. The calls of the next address wait for this to expire.
 */
const NO_PARTNER_TIMEOUT_MS = 300;

/**
 * Adopts past calls and resumes them. Waits for the SIP engine indefinitely, because only the engine knows which
 * dialogs still exist. If another address is about to move here, calls with a missing leg and unknown legs are left for
 * the takeover of that address.
 * @returns The IDs of the legs that still exist.
 */
export async function adoptCalls(past: PastCalls, options: AdoptCallsOptions): Promise<ReadonlySet<string>> {
  const { control, signalling, clock, log, alive = new Set<string>() } = options;
  const { isPartnerUp = () => true, isAnotherTakeoverPending = () => false } = options;
  control.recovery.expect(past.calls, past.entries);
  await options.isReady;
  let firstAnswerMs: number | undefined;
  for (;;) {
    try {
      for (const legId of await signalling.adoptLegs(
        (id) => control.recovery.findExpected(id),
        options.homeNodeIds,
      ))
        alive.add(legId);
      firstAnswerMs ??= clock.monotonicMs();
      const missed = control.recovery.expectedLegs.filter((legId) => !alive.has(legId));
      for (const legId of await control.transfers.adoptDetachedLegs(missed)) alive.add(legId);
    } catch (error) {
      log.debug({ err: error }, 'failed to query the SIP engine for remaining dialogs');
    }
    const hasAllLegs = control.recovery.expectedLegs.every((legId) => alive.has(legId));
    const waitedMs = firstAnswerMs === undefined ? 0 : clock.monotonicMs() - firstAnswerMs;
    const isMore = isAnotherTakeoverPending();
    const isOver =
      isMore || hasAllLegs || waitedMs > (isPartnerUp() ? MISSING_LEGS_TIMEOUT_MS : NO_PARTNER_TIMEOUT_MS);
    const isDone = firstAnswerMs !== undefined && isOver;
    // A call with a missing leg must not delay the other calls.
    control.recovery.resumeExpected(alive, isDone && !isMore, options.moved);
    if (isDone) break;
    await clock.sleep(POLL_INTERVAL_MS);
  }
  log.info({ calls: past.calls.length, legs: alive.size }, 'adopted calls resumed');
  return alive;
}
