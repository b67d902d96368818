/** The versions of a sealed row, and their order. Pure. */
import type { Row } from '../store-port.js';
import { SEAL_RULES, type SealedTable } from './sealed-tables.js';

/**
 * A version vector: the number of changes that each node has made to the row. Unlike one revision number, it tells a
 * replayed version from one that the other site wrote during a promotion.
 */
export type Counters = Readonly<Record<string, number>>;

export interface RowVersion {
  readonly table: SealedTable;
  readonly id: string;
  readonly counters: Counters;
  /** The store's epoch (cluster/dr) and the time of the last decisive change. */
  readonly epoch: number;
  readonly wallMs: number;
  /** Null once the row has been deleted. */
  readonly row: Row | null;
}

/** No node ID has this form. */
const MERGER = '(merge)';

/** Whether `one` has every change of `other`. */
export function includes(one: Counters, other: Counters): boolean {
  return Object.entries(other).every(([writer, count]) => (one[writer] ?? 0) >= count);
}

/** Returns the counters of a change that follows both versions. */
export function countChange(writer: string, one: Counters = {}, other: Counters = {}): Counters {
  const writers = Object.keys({ ...one, ...other, [writer]: 0 }).toSorted();
  return Object.fromEntries(
    writers.map((name) => [name, Math.max(one[name] ?? 0, other[name] ?? 0) + Number(name === writer)]),
  );
}

/** Columns that `sealed` lacks are never read, so a migration may add some. */
export function isSameRow(sealed: Row | null, other: Row | null): boolean {
  if (sealed === null || other === null) return sealed === other;
  return Object.entries(sealed).every(([column, value]) => other[column] === value);
}

export function mergeRows(table: SealedTable, later: Row | null, earlier: Row | null): Row | null {
  if (later === null || earlier === null || isSameRow(later, earlier)) return later;
  return SEAL_RULES[table].merge?.(later, earlier) ?? later;
}

/** Every panel gets the same result, whichever version it saw first. */
function mergeVersions(one: RowVersion, other: RowVersion): RowVersion {
  const isLater =
    one.wallMs === other.wallMs ? JSON.stringify(one) > JSON.stringify(other) : one.wallMs > other.wallMs;
  const [later, earlier] = isLater ? [one, other] : [other, one];
  return {
    ...later,
    counters: countChange(MERGER, one.counters, other.counters),
    row: mergeRows(one.table, later.row, earlier.row),
  };
}

/** Returns the version that applies once a panel in `epoch` has seen two different ones. */
export function decideVersion(known: RowVersion, seen: RowVersion, epoch: number): RowVersion {
  const [isOlder, isNewer] = [
    includes(known.counters, seen.counters),
    includes(seen.counters, known.counters),
  ];
  if (isOlder === isNewer) return mergeVersions(known, seen);
  if (isOlder) return known;
  if (SEAL_RULES[seen.table].mergesLateChanges !== true || seen.epoch >= epoch) return seen;
  const merged = mergeVersions(known, seen);
  return isSameRow(merged.row, seen.row) ? seen : merged;
}
