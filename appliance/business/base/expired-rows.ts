/** Applies the `expire` rules of the table catalogue (cluster/store/tables). */
import { DAY_MS } from '#cluster/base/durations.js';
import { TABLES } from '#cluster/store/catalogue.js';
import type { ExpiryRule } from '#cluster/store/table-rules.js';
import type { FeatureContext } from './feature.js';

/** Kept small because a write blocks all others. */
const BATCH_ROWS = 1000;
const BATCH_PAUSE_MS = 200;

function planRule(table: string, rule: ExpiryRule): Readonly<Record<'select' | 'remove', string>> {
  const { key = 'rowid', where = 'true' } = rule;
  const isOld = 'days' in rule ? `${rule.after} < ?1 - ${String(rule.days * DAY_MS)}` : 'true';
  const select = `SELECT ${key} FROM ${table} WHERE ${isOld} AND (${where}) LIMIT ?2`;
  return { select, remove: `DELETE FROM ${table} WHERE ${key} IN (${select})` };
}

const RULES = TABLES.flatMap(({ name, retention }) =>
  typeof retention === 'object' && 'expire' in retention
    ? retention.expire.map((rule) => planRule(name, rule))
    : [],
);

/** Writes nothing unless a row has expired, and may run on several nodes at once. */
export async function deleteExpiredRows({
  store,
  clock,
  isServing,
}: Pick<FeatureContext, 'store' | 'clock' | 'isServing'>): Promise<void> {
  const nowWallMs = Math.floor(clock.wallMs());
  const apply = async ({ select, remove }: (typeof RULES)[number]): Promise<void> => {
    if ((await store.readReplica([select, nowWallMs, 1])).length === 0) return;
    while (isServing()) {
      await store.write([[remove, nowWallMs, BATCH_ROWS]]);
      if ((await store.read([select, nowWallMs, 1])).length === 0) break;
      await clock.sleep(BATCH_PAUSE_MS);
    }
  };
  // A table that times out must not keep the personal data of the tables after it.
  const errors: unknown[] = [];
  for (const rule of RULES) await apply(rule).catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}
