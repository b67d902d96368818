/**
 * The free disk space without which rqlited must not run (docs/adr/0088). When SQLite cannot write, rqlited counts the Raft
 * entry as applied and carries on, so its replica lacks those rows for good. Pure.
 */

/** rqlited is killed below this share of its disk, or below `bytesMax` if that is less. */
export const STORE_RESERVE = { percent: 1, bytesMax: 256 * 2 ** 20 } as const;

/** What a task that writes large files must leave free, so that it never stops the store. */
export const SPARE_DISK_BYTES = 2 * STORE_RESERVE.bytesMax;
