/** The entry point for deferred writes to the store. Writers never wait, and entries are not lost. */
import type { OutboxEntry } from './journal-line.js';

export interface OutboxPort {
  /** Accepts an entry immediately; never throws or blocks. Entries reach the store in the order of these calls. */
  put(entry: OutboxEntry): void;
  /** The values that earlier processes had kept when the last one ended, by key. */
  readonly inherited: ReadonlyMap<string, object>;
  /** When an earlier process added its last entry, or 0 if there was none. */
  readonly inheritedWallMs: number;
}

export interface OutboxStatus {
  /** Number of entries that are not in the store yet. */
  readonly entries: number;
  readonly bytes: number;
  /** Wall-clock age of the oldest pending entry, or 0 if there is none. */
  readonly oldestAgeMs: number;
  /** Number of accepted entries that are not on disk yet. */
  readonly undurableEntries: number;
  /** Journal writes are failing, so entries are only in memory and a crash would lose them. */
  readonly isJournalFailing: boolean;
  readonly journalError: string | undefined;
  /**
   * Entries dropped since start-up, because the buffer for a failing journal was full or they were not serialisable.
   */
  readonly lost: number;
  /** This and the following counts are findings from start-up. */
  readonly tornLines: number;
  readonly damagedLines: number;
  readonly unreadableSegments: number;
}
