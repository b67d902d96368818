/**
 * Compares a replica of the store with the leader's, in short reads and while writes continue (docs/adr/0127).
 *
 * rqlite cannot read at a given log index. If a range of rows differs, the replica is therefore read again between two reads
 * of the leader, at a log index between theirs. A row that is the same in both reads of the leader has that value at the
 * replica's index too, unless it was changed and changed back. Repeating the reads rules that out.
 */
import type { Clock } from '../base/clock.js';
import type { RqliteClient } from './rqlite-client.js';
import { listEmpty, listTables, nextRange, readRange, type RangeRows, type RowRange } from './row-ranges.js';

export type ComparedReplica = Pick<RqliteClient, 'query' | 'readDatabaseIndex'>;

export type ReplicaComparison =
  | { readonly outcome: 'equal' | 'lagging' }
  | { readonly outcome: 'differs'; readonly tables: readonly string[] };

interface ComparisonOptions {
  readonly leader: ComparedReplica;
  readonly replica: ComparedReplica;
  readonly clock: Clock;
  /** Returns how many ranges of a table to compare, from the highest key down. Default: all rows. */
  readonly rangesOf?: (table: string) => number;
  /** Returns true if a range is known to be equal, so that its rows need not be fetched. */
  readonly isKnownEqual?: (range: RowRange) => Promise<boolean>;
  readonly onTable?: (table: string) => void;
}

const TIMEOUT_MS = 5000;
const CATCH_UP = { totalMs: 5000, intervalMs: 50 };
const ROUNDS = 12;
const RANGE_PAUSE_MS = 20;

/** Waits until one replica has applied what another has applied now. Returns false if that takes too long. */
async function catchUp(behind: ComparedReplica, ahead: ComparedReplica, clock: Clock): Promise<boolean> {
  const index = await ahead.readDatabaseIndex(TIMEOUT_MS);
  const endMs = clock.monotonicMs() + CATCH_UP.totalMs;
  while ((await behind.readDatabaseIndex(TIMEOUT_MS)) < index) {
    if (clock.monotonicMs() >= endMs) return false;
    await clock.sleep(CATCH_UP.intervalMs);
  }
  return true;
}

function differingKeys(one: RangeRows, other: RangeRows): readonly string[] {
  return [...new Set([...one.keys(), ...other.keys()])].filter((key) => one.get(key) !== other.get(key));
}

async function compareRange(
  options: ComparisonOptions,
  range: RowRange,
): Promise<ReplicaComparison['outcome']> {
  const { leader, replica, clock, isKnownEqual } = options;
  if (await isKnownEqual?.(range)) return 'equal';
  let [before, previous] = await Promise.all([readRange(leader, range), readRange(replica, range)]);
  let suspects = differingKeys(before, previous);
  for (let round = 0; round < ROUNDS && suspects.length > 0; round++) {
    if (!(await catchUp(replica, leader, clock))) return 'lagging';
    const own = await readRange(replica, range);
    if (!(await catchUp(leader, replica, clock))) return 'lagging';
    const after = await readRange(leader, range);
    suspects = suspects.filter((key) => {
      const [first, row, last] = [before.get(key), own.get(key), after.get(key)];
      // A row that keeps changing on the leader is still wrong if it stands still on the replica.
      return row !== first && row !== last && (first === last || row === previous.get(key));
    });
    [before, previous] = [after, own];
  }
  return suspects.length === 0 ? 'equal' : 'differs';
}

async function compareTable(
  options: ComparisonOptions,
  whole: RowRange,
): Promise<ReplicaComparison['outcome']> {
  const { leader, clock, rangesOf } = options;
  const rangesMax = rangesOf?.(whole.table) ?? Infinity;
  let rest = whole;
  for (let count = 0; count < rangesMax; count++) {
    const range = await nextRange(leader, rest);
    const outcome = await compareRange(options, range);
    if (outcome !== 'equal' || range.from === undefined) return outcome;
    rest = { ...whole, below: range.from };
    await clock.sleep(RANGE_PAUSE_MS);
  }
  return 'equal';
}

/**
 * Compares the schema and every table. It needs only the permissions `query` and `status`. Both replicas must belong to one
 * Raft group; the leader may change meanwhile.
 * @returns `lagging` if the replica stays behind for 5 s before any difference is found.
 * @throws STORE_UNAVAILABLE, STORE_NO_LEADER
 */
export async function compareReplica(options: ComparisonOptions): Promise<ReplicaComparison> {
  const { leader, replica, clock, onTable } = options;
  // A strong read is a log entry. Without one, the indexes of idle replicas can differ after a snapshot.
  await leader.query(['SELECT 1'], 'strong', TIMEOUT_MS);
  if (!(await catchUp(replica, leader, clock))) return { outcome: 'lagging' };
  const tables: string[] = [];
  const all = await listTables(leader);
  const empty = await Promise.all([listEmpty(leader, all), listEmpty(replica, all)]);
  for (const whole of all) {
    onTable?.(whole.table);
    if (empty.every((names) => names.includes(whole.table))) continue;
    const outcome = await compareTable(options, whole);
    if (outcome === 'differs') tables.push(whole.table);
    if (outcome === 'lagging') return tables.length === 0 ? { outcome } : { outcome: 'differs', tables };
  }
  return tables.length === 0 ? { outcome: 'equal' } : { outcome: 'differs', tables };
}
