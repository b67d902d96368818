/**
 * Closes the CDRs that no call control manages any more, because their node lost its disk or never returned. It is
 * idempotent, and may run on two nodes at once.
 */
import type { StorePort } from '../store-port.js';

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
}
