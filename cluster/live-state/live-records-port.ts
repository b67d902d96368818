/**
 * Live-state records: call control's state of its calls, seats and queues. They are read by the next process after a
 * restart, and by the partner, whose replica has them a millisecond later. Each record is JSON in a format defined by
 * its writer.
 */
import type { LiveRecordsStatus } from '../contracts/call-control-status.js';

/**
 * Record kinds and their keys: `call` and `queueEntry` by call ID, `seat` by seat ID, `pinAttempts` by the subject
 * whose attempts are counted, `takeover` and `takeoverStart` by the home node of the address, and `drain` and `selfTest`
 * by this node's ID.
 */
export type LiveRecordKind =
  | 'call'
  | 'seat'
  | 'queueEntry'
  | 'pinAttempts'
  | 'takeover'
  | 'takeoverStart'
  | 'drain'
  | 'selfTest';

export const LIVE_RECORD_KINDS: readonly LiveRecordKind[] = [
  'call',
  'seat',
  'queueEntry',
  'pinAttempts',
  'takeover',
  'takeoverStart',
  'drain',
  'selfTest',
];

/** Format version of all records. Increment it for any change that a reader must know about. */
export const LIVE_RECORDS_VERSION = 1;

export interface LiveRecordsPort {
  /**
   * Writes a record; the latest value wins. Never blocks or throws. While Redis is unavailable, the record is buffered.
   */
  put(kind: LiveRecordKind, id: string, record: object): void;
  remove(kind: LiveRecordKind, id: string): void;
  /**
   * Reads this node's records of one kind, keyed by ID. Corrupt records are logged and skipped. Each record has its
   * format version in `v`, because the writer may be one release older or newer. Records that predate versioning have
   * none.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  all(kind: LiveRecordKind): Promise<ReadonlyMap<string, unknown>>;
  status(): LiveRecordsStatus;
}
