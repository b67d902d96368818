/** Deletes expired rows of the HIS tables in small batches. The HIS remains the system of record for all of them. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../base/feature.js';

const MESSAGES_KEPT = { days: 7, count: 50_000 };
const IDENTITY_CHECK_DAYS = 7;
const FINISHED_WRITE_DAYS = 30;
const REVIEW_DAYS = 90;
const UNREADABLE_REVIEWS_MAX = 10_000;
const INPUT_COUNT_DAYS = 30;
const ITEM_DAYS = 400;
/** Kept small because a write blocks all others. */
const BATCH_ROWS = 1000;
const BATCH_PAUSE_MS = 200;

function expiredRows(nowWallMs: number): readonly (readonly [table: string, condition: Statement])[] {
  const before = (days: number): number => nowWallMs - days * DAY_MS;
  return [
    ['his_messages', ['id <= (SELECT MAX(id) FROM his_messages) - ?', MESSAGES_KEPT.count]],
    ['his_messages', ['wall_ms < ?', before(MESSAGES_KEPT.days)]],
    ['his_reviews', ['wall_ms < ?', before(REVIEW_DAYS)]],
    [
      'his_reviews',
      [
        `rowid IN (SELECT rowid FROM his_reviews WHERE sealed IS NOT NULL AND reason IN ('invalid', 'unsupported')
          ORDER BY reason, wall_ms DESC LIMIT -1 OFFSET ?)`,
        UNREADABLE_REVIEWS_MAX,
      ],
    ],
    // The parts are written before their entry.
    [
      'his_review_parts',
      ['wall_ms < ? AND id NOT IN (SELECT id FROM his_reviews WHERE sealed IS NOT NULL)', before(1)],
    ],
    ['his_removals', ['wall_ms < ? AND person IS NULL', before(ITEM_DAYS)]],
    ['his_input_counts', ['wall_ms < ?', before(INPUT_COUNT_DAYS)]],
    ['his_identity_checks', ['wall_ms < ?', before(IDENTITY_CHECK_DAYS)]],
    [
      'his_outbox',
      ["state IN ('done', 'failed', 'discarded') AND due_wall_ms < ?", before(FINISHED_WRITE_DAYS)],
    ],
    [
      'his_items',
      ['changed_wall_ms < ? AND COALESCE(day, 0) < ?', before(ITEM_DAYS), Math.floor(nowWallMs / DAY_MS)],
    ],
  ];
}

/** Writes nothing unless a row has expired. */
export async function deleteExpired({
  store,
  clock,
}: Pick<FeatureContext, 'store' | 'clock'>): Promise<void> {
  for (const [table, [condition, ...values]] of expiredRows(Math.floor(clock.wallMs()))) {
    const select = `SELECT rowid FROM ${table} WHERE ${condition} LIMIT ?`;
    for (let isFirst = true; (await store.read([select, ...values, 1])).length > 0; isFirst = false) {
      if (!isFirst) await clock.sleep(BATCH_PAUSE_MS);
      await store.write([[`DELETE FROM ${table} WHERE rowid IN (${select})`, ...values, BATCH_ROWS]]);
    }
  }
}
