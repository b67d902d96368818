import type { Store } from '#cluster/store/store.js';

/** Counts the calls that began during a drill, and those of them that a failure has cut off. */
export async function countCdrs(store: Store, sinceWallMs: number): Promise<{ all: number; cutOff: number }> {
  const sql = `SELECT COUNT(*) AS calls, COUNT(CASE WHEN end_reason IN ('siteLost', 'processDied') THEN 1 END) AS cut_off
    FROM calls WHERE opened_wall_ms >= ?`;
  const [row] = await store.readOnce([sql, sinceWallMs]);
  return { all: Number(row?.calls), cutOff: Number(row?.cut_off) };
}
