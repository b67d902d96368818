/** What is on the backup target and what is not. One node writes it to the store, and every node reads it. */
import { sum } from '#cluster/base/lists.js';
import type { Store } from '#cluster/store/store.js';
import type { Failure } from '../../runner/plan.js';

/** What the target lacks of one kind of data. */
export interface Coverage {
  /** `store`, `keys`, `recordings`, or the kind of an `ImmutableFiles`. Its text is `backupKind.<kind>`. */
  readonly kind: string;
  /** The number of backups, vaults, recordings or files that wait to be copied. */
  readonly pending: number;
  /** 0 where the size is unknown. */
  readonly pendingBytes: number;
  /** Since when the oldest of them has been waiting. Null if none is. */
  readonly oldestWallMs: number | null;
  /** Why they wait, if the cause is not the target. For keys of which none wait, what the target cannot protect. */
  readonly problem: string | null;
}

/** The end of the only `problem` that nobody on the site can remove. */
export const HARDWARE_TOKEN_REMARK = "the keys in its hardware token need the vendor's backup";

/** @param waiting The size of each item that waits, and since when. */
export function coverageOf(
  kind: string,
  waiting: readonly { readonly bytes: number; readonly addedWallMs: number }[],
  problem: string | null = null,
): Coverage {
  const oldestWallMs = waiting.reduce((oldest, { addedWallMs }) => Math.min(oldest, addedWallMs), Infinity);
  return {
    kind,
    pending: waiting.length,
    pendingBytes: sum(waiting.map(({ bytes }) => bytes)),
    oldestWallMs: waiting.length === 0 ? null : oldestWallMs,
    problem,
  };
}

export interface TargetStatus {
  /** When a node last tried to copy. It is written at least once an hour. */
  readonly checkedWallMs: number;
  /** Everything from before this time has been copied, unless `kinds` counts it. 0 before the first success. */
  readonly copiedWallMs: number;
  /** Why the target could not be used at the last attempt. */
  readonly failure: Failure | null;
  readonly kinds: readonly Coverage[];
  /** When the newest backup of the store on the target was made. */
  readonly storeWallMs: number | null;
  /** Until when Object Lock keeps an export that holds a destroyed key. Null if the target has no such export. */
  readonly destroyedKeysWallMs: number | null;
  /** Null for a bucket. */
  readonly freePercent?: number | null;
}

/** `lost`: the target's copy is missing or damaged, and so is the site's. */
export type ScrubResult = 'intact' | 'repaired' | 'lost';

/** The latest pass that reads everything back from the target: first the files, then the recordings. */
export interface ScrubStatus {
  readonly startedWallMs: number;
  readonly endedWallMs: number | null;
  /** The finished folders of files, and the SHA-256 of the last finished file in the next one. */
  readonly foldersDone: number;
  readonly lastFile: string;
  /** The position in a recorder's change log. Null until the files are finished. */
  readonly cursor: Cursors['byNode'][string] | null;
  readonly counts: Readonly<Record<ScrubResult, number>>;
}

/** The result of the last trial restore from the target. */
export interface TrialStatus {
  readonly wallMs: number;
  readonly problem: string | null;
}

/** The progress of the files that follow a rebuild. */
export interface HistoryStatus {
  readonly startedWallMs: number;
  readonly endedWallMs: number | null;
  /** The target's folders that are finished, out of `folders`. A folder is a day's recordings, or a share of the other files. */
  readonly foldersDone: number;
  readonly folders: number;
  /** The last finished folder, after which any node continues. */
  readonly lastFolder: string;
  readonly restored: number;
  readonly restoredBytes: number;
  /** Recordings and files that are missing or damaged on the target. */
  readonly unreadable: number;
  readonly problem: string | null;
}

/** How far each recorder's change log has been copied to the target with this marker. */
export interface Cursors {
  readonly markerId: string;
  readonly byNode: Readonly<Record<string, { readonly logId: string; readonly position: number }>>;
}

interface Progress {
  readonly status: TargetStatus;
  readonly trial: TrialStatus;
  readonly scrub: ScrubStatus;
  readonly history: HistoryStatus;
  readonly cursors: Cursors;
}

/**
 * Reads the local replica. Without a target there is no `status`, and nothing has a backup off the nodes.
 * @throws STORE_...
 */
export async function findProgress<Name extends keyof Progress>(
  store: Store,
  name: Name,
): Promise<Progress[Name] | undefined> {
  const [row] = await store.readReplica(['SELECT value FROM backup_progress WHERE name = ?', name]);
  return row && (JSON.parse(row.value) as Progress[Name]);
}

/** @throws STORE_... */
export function saveProgress<Name extends keyof Progress>(
  store: Store,
  name: Name,
  value: Progress[Name],
): Promise<void> {
  const sql = 'INSERT OR REPLACE INTO backup_progress (name, value) VALUES (?, ?)';
  return store.write([[sql, name, JSON.stringify(value)]]);
}
