/**
 * Call records that no call control looks after any more: open ones whose node has lost its disk or never came back, and old
 * ones; and ended sessions. Everything may be done twice, and by two nodes at once.
 *
 * Must never: take away a record that is open, or whose recording is still there.
 */
import type { Statement, StorePort } from '../store-port.js';

export interface RqliteRecordUpkeepOptions {
  readonly store: StorePort;
  /** Of this node: it notes the end. */
  readonly node: string;
  /** For each request. */
  readonly deadlineMs: number;
}

const FORGOTTEN = 'ended_wall_ms IS NULL AND revision > 0 AND opened_wall_ms < ?';
const NOTE_END = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
  SELECT call_id, ?, ?, 'ended', ?, '{"reason":"notRecorded"}' FROM calls WHERE ${FORGOTTEN} ON CONFLICT DO NOTHING`;
/**
 * It lived at least until its last step; how long he waited and talked nobody knows. The revision stays: a node that comes
 * back with its journal knows better.
 */
const END = `UPDATE calls SET end_reason = 'notRecorded', ended_wall_ms = COALESCE((SELECT MAX(wall_ms) FROM call_steps
  WHERE call_steps.call_id = calls.call_id AND kind <> 'ended'), opened_wall_ms) WHERE ${FORGOTTEN}`;

/** By the revision too: a machine may begin years ago after a power cut, and revisions do not go back with its clock. */
const OLD = `SELECT call_id FROM calls WHERE opened_wall_ms < ? AND revision < ? AND ended_wall_ms IS NOT NULL
  AND recording IS NOT 1 ORDER BY opened_wall_ms, call_id LIMIT ?`;
/** The calls last: the others are found by them. */
const TABLES = ['call_steps', 'trigger_log', 'queue_entries', 'calls'];
/** Nobody else writes while the store deletes them. */
const BATCH = 100;

export class RqliteRecordUpkeep {
  readonly #options: RqliteRecordUpkeepOptions;

  constructor(options: RqliteRecordUpkeepOptions) {
    this.#options = options;
  }

  /** Ends the records of calls that began before and are open still. @throws what the store throws */
  async closeForgotten(beforeWallMs: number, nowWallMs: number): Promise<void> {
    const { store, node, deadlineMs } = this.#options;
    const now = Math.floor(nowWallMs);
    await store.execute(
      [
        [NOTE_END, now, now, node, beforeWallMs],
        [END, beforeWallMs],
      ],
      deadlineMs,
    );
  }

  /** Some of the calls that began before, the oldest first. @returns whether there may be more @throws what the store throws */
  async deleteOld(beforeWallMs: number): Promise<boolean> {
    const { store, deadlineMs } = this.#options;
    const which = [beforeWallMs, beforeWallMs, BATCH];
    const old = await store.query([OLD, ...which], 'weak', deadlineMs);
    if (old.length === 0) return false;
    const forget = (table: string): Statement => [`DELETE FROM ${table} WHERE call_id IN (${OLD})`, ...which];
    await store.execute(TABLES.map(forget), deadlineMs);
    return old.length === BATCH;
  }

  /** Sessions that were ended before; those of an account as long as there is one. @throws what the store throws */
  async forgetRevocations(beforeWallMs: number): Promise<void> {
    const { store, deadlineMs } = this.#options;
    const where = 'before_wall_ms < ? AND subject NOT IN (SELECT account_id FROM accounts)';
    await store.execute([[`DELETE FROM session_revocations WHERE ${where}`, beforeWallMs]], deadlineMs);
  }
}
