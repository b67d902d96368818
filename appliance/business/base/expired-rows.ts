/** The retention job, which applies the `expire` rules of the table catalogue (cluster/store/tables). */
import { DAY_MS } from '#cluster/base/durations.js';
import type { Job } from '#cluster/jobs/job.js';
import { honoursHolds, TABLES } from '#cluster/store/catalogue.js';
import { findExpiryWallMs } from '#cluster/store/clock-guard.js';
import type { Store } from '#cluster/store/store.js';
import type { ExpiryRule } from '#cluster/store/table-rules.js';
import type { FeatureContext } from './feature.js';

type Context = Pick<FeatureContext, 'store' | 'clock' | 'isServing'>;
type Table = (typeof TABLES)[number];

/** Kept small because a write blocks all others. */
const BATCH_ROWS = 1000;
const BATCH_PAUSE_MS = 200;

/** The columns by which a row belongs to a call. */
const CALL_COLUMNS = ['call_id', 'contact_id'];
/** Where a table has this column, a row's time runs from it to the time from which its period counts. */
const START_COLUMN = 'created_wall_ms';
const ACTIVE_HOLDS = 'SELECT 1 FROM legal_holds hold WHERE hold.released_wall_ms IS NULL';
/** The old site may have holds that a promoted one lacks, and so may the time since a backup (ops/backup/backup-plans.ts). */
const HAS_ALL_HOLDS = `NOT EXISTS (SELECT 1 FROM site_merges WHERE state = 'pending')
  AND NOT EXISTS (SELECT 1 FROM backup_settings WHERE name = 'expiryPausedUntil' AND CAST(value AS INTEGER) > ?1)`;

const RULES = TABLES.flatMap((table) =>
  typeof table.retention === 'object' && 'expire' in table.retention
    ? (table.retention.expire ?? []).map((rule) => ({ table, rule }))
    : [],
);

function planIsDue(rule: ExpiryRule): string {
  const { where = 'true' } = rule;
  if (!('days' in rule)) return `(${where})`;
  const days = typeof rule.days === 'number' ? String(rule.days) : `(${rule.days.sql})`;
  const limit = `?1 - ${days} * ${String(DAY_MS)}`;
  return `${rule.after} < ${rule.isDate === true ? `date((${limit}) / 1000, 'unixepoch')` : limit} AND (${where})`;
}

/** The conditions are part of the deleting statement, so a hold that is placed during a run applies at once. */
async function planIsFree(store: Store, { name }: Table, rule: ExpiryRule): Promise<string> {
  const rows = await store.readReplica(['SELECT name /* string */ FROM pragma_table_info(?)', name]);
  const columns = rows.map((row) => row.name);
  const holds = CALL_COLUMNS.filter((column) => columns.includes(column)).map(
    (column) => `hold.call_id = ${name}.${column}`,
  );
  if ('days' in rule) {
    const after = columns.includes(rule.after) ? `${name}.${rule.after}` : rule.after;
    const end = rule.isDate === true ? `unixepoch(${after}) * 1000` : after;
    const start = columns.includes(START_COLUMN) ? `MIN(${name}.${START_COLUMN}, ${end})` : end;
    // A date stands for a day or a week, in the hospital's time zone.
    const margin = String(rule.isDate === true ? 8 * DAY_MS : 0);
    holds.push(
      `hold.call_id IS NULL AND hold.from_wall_ms <= ${end} + ${margin} AND hold.to_wall_ms >= ${start} - ${margin}`,
    );
  }
  if (holds.length === 0) return 'true';
  return [HAS_ALL_HOLDS, ...holds.map((hold) => `NOT EXISTS (${ACTIVE_HOLDS} AND ${hold})`)].join(' AND ');
}

async function applyRule(context: Context, table: Table, rule: ExpiryRule, nowWallMs: number): Promise<void> {
  const { store, clock, isServing } = context;
  const { key = 'rowid', erase } = rule;
  const selectWhere = (condition: string): string =>
    `SELECT ${key} FROM ${table.name} WHERE ${condition} LIMIT ?2`;
  const isAnyIn = async (select: string): Promise<boolean> =>
    (await store.readReplica([select, nowWallMs, 1])).length > 0;
  let select = selectWhere(planIsDue(rule));
  if (!(await isAnyIn(select))) return;
  if (honoursHolds(table)) {
    select = selectWhere(`${planIsDue(rule)} AND ${await planIsFree(store, table, rule)}`);
    if (!(await isAnyIn(select))) return;
  }
  const change = erase === undefined ? `DELETE FROM ${table.name}` : `UPDATE ${table.name} SET ${erase}`;
  while (isServing()) {
    await store.write([[`${change} WHERE (${key}) IN (${select})`, nowWallMs, BATCH_ROWS]]);
    if ((await store.read([select, nowWallMs, 1])).length === 0) break;
    await clock.sleep(BATCH_PAUSE_MS);
  }
}

/** Changes no row unless it has expired and the clock is trusted. May run on several nodes at once. */
export async function deleteExpiredRows(context: Context): Promise<void> {
  const { store, clock, isServing } = context;
  const nowWallMs = isServing() ? await findExpiryWallMs(store, clock) : undefined;
  if (nowWallMs === undefined) return;
  // A table that times out must not keep the personal data of the tables after it.
  const errors: unknown[] = [];
  for (const { table, rule } of RULES)
    await applyRule(context, table, rule, nowWallMs).catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}

export function retentionJob(context: Context): Job {
  return { name: 'retention', scope: 'site', cron: '*/5 * * * *', run: () => deleteExpiredRows(context) };
}
