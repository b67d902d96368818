/** Reads the keyword hits that call control has written to the trigger log. It needs no store leader. */
import { dayOf, lastDays, listDays, periodOf } from '#cluster/base/calendar.js';
import type { DataContext } from '../../base/context.js';
import { summariseHits } from './model/keyword-quality.js';
import type { KeywordQuality } from './schemas.js';

/** In a conversation, a hit leads to an emergency agent only if a user escalates it, and not a later one. */
const HITS = `SELECT trigger_id, wall_ms, word, source, outcome, undone_wall_ms,
    (SELECT MIN(step.wall_ms) FROM call_steps step
      WHERE step.call_id = hit.call_id AND step.kind = 'answered' AND step.wall_ms >= hit.wall_ms
        AND (hit.outcome = 'done' OR hit.undone_wall_ms IS NULL AND EXISTS (SELECT 1 FROM trigger_log
          WHERE call_id = hit.call_id AND input = 'hotKey' AND wall_ms BETWEEN hit.wall_ms AND step.wall_ms))
    ) - wall_ms AS answer_ms /* number | null */
  FROM trigger_log hit WHERE wall_ms >= ? AND input = 'speech' AND outcome IN ('done', 'alerted', 'ended')`;
const ROUTED = `SELECT DISTINCT call_id FROM trigger_log
  WHERE wall_ms >= ? AND input = 'speech' AND outcome = 'moved'`;

/** @param dayCount Includes today. */
export async function readKeywordQuality(
  { store, clock, timeZone }: DataContext,
  dayCount: number,
): Promise<KeywordQuality> {
  const period = lastDays(dayCount, clock.wallMs(), timeZone);
  const days = listDays(period);
  const fromWallMs = periodOf(period, timeZone).from;
  const [rows, routed] = await Promise.all([
    store.history([HITS, fromWallMs], { series: 'calls', fromWallMs, idOf: (row) => row.trigger_id }),
    store.history([ROUTED, fromWallMs], {
      series: 'calls',
      fromWallMs,
      idOf: (row) => row.call_id,
    }),
  ]);
  const hits = rows.map((row) => ({
    day: dayOf(row.wall_ms, timeZone),
    phrase: row.word,
    place: row.source,
    isFalseAlarm: row.undone_wall_ms !== null,
    isTooLate: row.outcome === 'ended',
    answerMs: row.answer_ms,
  }));
  return { ...summariseHits(hits, days), routed: routed.length };
}
