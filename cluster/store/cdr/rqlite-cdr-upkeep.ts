/**
 * Housekeeping for CDRs that no call control manages any more: old ones, and open ones whose node lost its disk or
 * never returned. Every operation is idempotent and may run on two nodes at once.
 *
 * A CDR must never be deleted while it is open or its recording still exists.
 */
import type { Statement, StorePort } from '../store-port.js';

export interface RqliteRecordUpkeepOptions {
  readonly store: StorePort;
  /** This node's ID, which is recorded in the closing step. */
  readonly node: string;
  /** Timeout for each request. */
  readonly deadlineMs: number;
}

const ABANDONED = 'ended_wall_ms IS NULL AND revision > 0 AND opened_wall_ms < ?';
const NOTE_END = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
  SELECT call_id, ?, ?, 'ended', ?, '{"reason":"notRecorded"}' FROM calls WHERE ${ABANDONED} ON CONFLICT DO NOTHING`;
/**
 * Ends the call at the time of its last step; its wait and talk times are unknown. The revision is unchanged, so that a
 * node that returns with its journal can still correct the row.
 */
const END = `UPDATE calls SET end_reason = 'notRecorded', ended_wall_ms = COALESCE((SELECT MAX(wall_ms) FROM call_steps
  WHERE call_steps.call_id = calls.call_id AND kind <> 'ended'), opened_wall_ms) WHERE ${ABANDONED}`;

/**
 * Also checks the revision: after a power cut a machine's clock may restart years in the past, but revisions do not go
 * back with it.
 */
const OLD = `SELECT call_id FROM calls WHERE opened_wall_ms < ? AND revision < ? AND ended_wall_ms IS NOT NULL
  AND recording IS NOT 1 ORDER BY opened_wall_ms, call_id LIMIT ?`;
/** `calls` comes last, because it selects the rows of the other tables. */
const CALL_TABLES = ['call_steps', 'trigger_log', 'queue_entries', 'call_patients', 'call_notes', 'calls'];
/** The details behind the reports are kept as long as the CDRs of their time. The daily roll-ups stay. */
const OLD_REPORT_ROWS = [
  'agent_states WHERE from_wall_ms',
  'report_periods WHERE start_wall_ms',
  'report_segments WHERE wall_ms',
];
/** Kept small because a delete blocks all other writes. */
const BATCH = 100;

export class RqliteRecordUpkeep {
  readonly #options: RqliteRecordUpkeepOptions;

  constructor(options: RqliteRecordUpkeepOptions) {
    this.#options = options;
  }

  /**
   * Closes the CDRs of calls that started before `beforeWallMs` and are still open.
   * @throws The store's error.
   */
  async closeAbandoned(beforeWallMs: number, nowWallMs: number): Promise<void> {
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

  /**
   * Deletes one batch of calls that started before `beforeWallMs`, oldest first.
   * @returns Whether there may be more to delete.
   * @throws The store's error.
   */
  async deleteOld(beforeWallMs: number): Promise<boolean> {
    const { store, deadlineMs } = this.#options;
    const which = [beforeWallMs, beforeWallMs, BATCH];
    const old = await store.query([OLD, ...which], 'weak', deadlineMs);
    if (old.length === 0) return false;
    const forget = (table: string): Statement => [`DELETE FROM ${table} WHERE call_id IN (${OLD})`, ...which];
    const newest = `(SELECT MAX(opened_wall_ms) FROM calls WHERE call_id IN (${OLD}))`;
    const reportRows = OLD_REPORT_ROWS.map((rows): Statement => [
      `DELETE FROM ${rows} < ${newest}`,
      ...which,
    ]);
    await store.execute([...reportRows, ...CALL_TABLES.map(forget)], deadlineMs);
    return old.length === BATCH;
  }
}
