/** The block, watch and allow lists, and the warning that an agent sees. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { endOfDay, isDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { batchesOf } from '#cluster/base/lists.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { normalisePattern, type NumberPlan } from '#cluster/base/telephone-number.js';
import { normaliseTypedNumber, plainText } from '#cluster/base/written-text.js';
import {
  IS_IN_FORCE,
  matchingKeys,
  PREFIX_DIGITS_MIN,
  selectEntries,
  type ListEntry,
} from '#cluster/risk/numbers.js';
import { numberKeys } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { readCsv, type LineProblem } from '#cluster/tabular/read-csv.js';
import type { RiskList, RiskRule } from '#firmware-config/schema/risk.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { RiskWarning } from '../../patients/screen-pop/api.js';
import { CsvEntry, type ListedNumber } from './api.js';
import { riskErrors } from './errors.js';
import { EXPIRY_FIX, NUMBER_FIX } from './model/fixes-zh.js';

export interface NewEntry {
  /** A normalised number or prefix. */
  readonly number: string;
  /** `none` removes the entry. */
  readonly list: RiskList | 'none';
  readonly note: string;
  readonly expiresWallMs: number | null;
}

type Sealed = Pick<NewEntry, 'number' | 'note'>;

export const PAGE_ROWS = 200;
const IMPORT_ROWS_MAX = 100_000;
/** Bounds the memory of call control. */
const ENTRIES_MAX = 200_000;
/** Kept small because a write blocks all others. */
const BATCH = 1000;
const PROBLEMS_MAX = 1000;
/** The screen pop does not wait longer than this for the warning. */
const WARNING_TIMEOUT_MS = 300;
const PUBLIC_PATTERN = new RegExp(`^\\+\\d{${String(PREFIX_DIGITS_MIN)},15}\\*?$`);

export const IS_LISTED = 'list IS NOT NULL AND COALESCE(expires_wall_ms > ?1, true)';
const SAVE = `INSERT INTO risk_numbers (number_key, list, sealed, expires_wall_ms, changed_by, changed_wall_ms)
  SELECT value ->> 0, value ->> 1, value ->> 2, value ->> 3, ?1, ?2 FROM json_each(?3) WHERE true
  ON CONFLICT DO UPDATE SET list = excluded.list, sealed = excluded.sealed, expires_wall_ms = excluded.expires_wall_ms,
    changed_by = ?1, changed_wall_ms = MAX(?2, changed_wall_ms + 1)`;
const REMOVE = `UPDATE risk_numbers SET list = NULL, sealed = '', expires_wall_ms = NULL, changed_by = ?1,
  changed_wall_ms = MAX(?2, changed_wall_ms + 1) WHERE list IS NOT NULL AND number_key IN (SELECT value FROM json_each(?3))`;
const PAGE = `SELECT * FROM risk_numbers WHERE ${IS_LISTED} AND list = ?2 AND (?3 IS NULL
    OR (changed_wall_ms, number_key) < (SELECT changed_wall_ms, number_key FROM risk_numbers WHERE number_key = ?3))
  ORDER BY changed_wall_ms DESC, number_key DESC LIMIT ${String(PAGE_ROWS)}`;
const MATCHING = `SELECT * FROM risk_numbers WHERE number_key IN (SELECT value FROM json_each(?2)) AND +${IS_LISTED}`;

/** @throws PANEL_NOT_FOUND until call control has given the panel its configuration. */
export function getNumberPlan({ live }: RouteParts): NumberPlan {
  const { numberPlan } = live.directory;
  if (numberPlan === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'number plan', id: '' });
  return numberPlan;
}

export function showTo({ roles }: AccountRecord, number: string): string {
  return seesFullNumbers(roles) || number.endsWith('*') ? number : maskNumber(number);
}

/** A prefix needs its country code, because a few digits could be the start of a local or of a mobile number. */
function findPattern(typed: string, plan: NumberPlan): string | undefined {
  const written = plainText(typed);
  if (written.endsWith('*') && !written.startsWith('+')) return undefined;
  const pattern = written.endsWith('*')
    ? normalisePattern(written, plan)
    : (normaliseTypedNumber(written, plan) ?? '');
  return PUBLIC_PATTERN.test(pattern) ? pattern : undefined;
}

function getPattern(parts: RouteParts, written: string): string {
  const pattern = findPattern(written.trim(), getNumberPlan(parts));
  if (pattern === undefined) throw badField('number', 'is not a public number or prefix', NUMBER_FIX);
  return pattern;
}

/** @returns Null for an empty date, and undefined for one that is invalid or past. */
function findExpiry(parts: RouteParts, date: string): number | null | undefined {
  if (date === '') return null;
  if (!isDay(date)) return undefined;
  const wallMs = endOfDay(date, parts.settings.zone);
  return wallMs > nowOf(parts.clock) ? wallMs : undefined;
}

function openEntry({ dataKey }: RouteParts, sealed: unknown): Sealed {
  return JSON.parse(dataKey.decrypt('risk_numbers.sealed', String(sealed))) as Sealed;
}

/**
 * Writes in batches. A failure leaves the earlier ones in place, and repeating the request completes it.
 * @throws RISK_LISTS_FULL, and the errors of the store and the data key.
 */
export async function saveEntries(
  parts: RouteParts,
  accountId: string,
  entries: readonly NewEntry[],
): Promise<void> {
  const { dataKey } = parts;
  const [listed] = await parts.store.readLatest([
    `SELECT COUNT(*) AS count FROM risk_numbers WHERE ${IS_LISTED}`,
    nowOf(parts.clock),
  ]);
  const added = entries.filter(({ list }) => list !== 'none').length;
  if (added > 0 && Number(listed?.['count']) + added > ENTRIES_MAX)
    throw riskErrors.RISK_LISTS_FULL({ count: ENTRIES_MAX });
  for (const batch of batchesOf(entries, BATCH)) {
    const removed: string[] = [];
    const rows = batch.flatMap(({ number, list, note, expiresWallMs }) => {
      // An entry under an earlier data key must not outlive its replacement.
      const keys = numberKeys(dataKey, number);
      removed.push(...keys.slice(list === 'none' ? 0 : 1));
      if (list === 'none') return [];
      return [
        [
          keys[0],
          list,
          dataKey.encrypt('risk_numbers.sealed', JSON.stringify({ number, note })),
          expiresWallMs,
        ],
      ];
    });
    await parts.store.write([
      [SAVE, accountId, nowOf(parts.clock), JSON.stringify(rows)],
      [REMOVE, accountId, nowOf(parts.clock), JSON.stringify(removed)],
    ]);
  }
}

/** @throws RISK_BAD_CSV with the problems by line. */
async function parseCsv(parts: RouteParts, csv: string): Promise<readonly NewEntry[]> {
  const plan = getNumberPlan(parts);
  const file = await readCsv(csv, CsvEntry, IMPORT_ROWS_MAX);
  const problems: LineProblem[] = [...file.problems];
  const expiries = new Map<string, ReturnType<typeof findExpiry>>();
  const entries = new Map<string, NewEntry>();
  for (const { line, value } of file.rows) {
    const { list, note = '', expiresOn = '' } = value;
    if (!expiries.has(expiresOn)) expiries.set(expiresOn, findExpiry(parts, expiresOn));
    const [number, expiresWallMs] = [findPattern(value.number, plan), expiries.get(expiresOn)];
    if (number === undefined)
      problems.push({ line, column: 'number', problem: 'is not valid', fix: NUMBER_FIX });
    else if (entries.has(number))
      problems.push({ line, column: 'number', problem: 'is repeated', fix: 'List each number once.' });
    else entries.set(number, { number, list, note, expiresWallMs: expiresWallMs ?? null });
    if (expiresWallMs === undefined)
      problems.push({ line, column: 'expiresOn', problem: 'is not valid', fix: EXPIRY_FIX });
  }
  if (problems.length === 0) return [...entries.values()];
  const fields = problems
    .sort((a, b) => a.line - b.line)
    .slice(0, PROBLEMS_MAX)
    .map(({ line, column, problem, fix }) => ({ path: `${String(line)}:${column}`, problem, fix }));
  throw riskErrors.RISK_BAD_CSV({ count: problems.length, problems: fields });
}

/** Returns what an agent should know about a calling number. Never rejects, because the screen pop must not fail with it. */
export async function findRiskWarning(parts: RouteParts, written: string): Promise<RiskWarning | undefined> {
  const query = (statement: Statement): Promise<readonly Row[]> =>
    parts.store.within(WARNING_TIMEOUT_MS).readReplica(statement);
  try {
    const number = normaliseTypedNumber(written, getNumberPlan(parts));
    if (number === undefined) return undefined;
    const keys = matchingKeys(parts.dataKey, number);
    const sql = `SELECT rule FROM risk_events WHERE ${IS_IN_FORCE} AND number_key IN (SELECT value FROM json_each(?2))`;
    const [entries, events] = await Promise.all([
      query(selectEntries(keys, nowOf(parts.clock))) as unknown as Promise<readonly ListEntry[]>,
      query([sql, nowOf(parts.clock), JSON.stringify(keys)]),
    ]);
    const entry = entries[0]?.list === 'allow' ? undefined : entries[0];
    const isAllowed = entries.some(({ list }) => list === 'allow');
    const rules = isAllowed ? [] : events.map((row) => (JSON.parse(String(row['rule'])) as RiskRule).names);
    if (entry === undefined) return rules.length === 0 ? undefined : { list: null, note: '', rules };
    return { list: entry.list, note: openEntry(parts, entry.sealed).note, rules };
  } catch (error) {
    parts.log.debug({ err: error }, 'cannot read the risk warning of a caller');
    return undefined;
  }
}

export function addNumberRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, dataKey } = parts;
  routes.add(
    'POST /api/risk/numbers/search',
    async ({ body: { list, number, afterEntryId = null }, session: { account } }) => {
      const keys = number === undefined ? undefined : matchingKeys(dataKey, getPattern(parts, number));
      const rows = await parts.store.readLatest(
        keys
          ? [MATCHING, nowOf(parts.clock), JSON.stringify(keys)]
          : [PAGE, nowOf(parts.clock), list, afterEntryId],
      );
      if (keys) identity.audit(account.accountId, 'riskNumberSearched', keys[0] ?? '', 'done', {});
      const entries = rows.map((row): ListedNumber => {
        const entry = openEntry(parts, row['sealed']);
        return {
          entryId: String(row['number_key']),
          number: showTo(account, entry.number),
          note: entry.note,
          list: row['list'] as RiskList,
          expiresWallMs: row['expires_wall_ms'] as number | null,
          changedBy: identity.options.cache.nameOf(String(row['changed_by'])),
          changedWallMs: Number(row['changed_wall_ms']),
        };
      });
      return { entries };
    },
  );
  routes.add('POST /api/risk/numbers', async ({ body, session: { account } }) => {
    const { list, note = '', expiresOn = '' } = body;
    const [number, expiresWallMs] = [getPattern(parts, body.number), findExpiry(parts, expiresOn)];
    if (expiresWallMs === undefined) throw badField('expiresOn', 'is not valid', EXPIRY_FIX);
    await saveEntries(parts, account.accountId, [{ number, list, note, expiresWallMs }]);
    identity.audit(account.accountId, 'riskNumberListed', numberKeys(dataKey, number)[0] ?? '', 'done', {
      riskList: list,
    });
    return { done: true };
  });
  routes.add('DELETE /api/risk/numbers/:entryId', async ({ params: { entryId }, session: { account } }) => {
    await parts.store.write([[REMOVE, account.accountId, nowOf(parts.clock), JSON.stringify([entryId])]]);
    identity.audit(account.accountId, 'riskNumberRemoved', entryId, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/risk/numbers/import', async ({ body: { csv }, session: { account } }) => {
    const entries = await parseCsv(parts, csv);
    let outcome: 'done' | 'failed' = 'failed';
    try {
      await saveEntries(parts, account.accountId, entries);
      outcome = 'done';
    } finally {
      identity.audit(account.accountId, 'riskNumbersImported', '', outcome, {
        riskEntries: String(entries.length),
      });
    }
    return { count: entries.length };
  });
}
