/** The block, watch and allow lists, and the warning that an agent sees. */
import { endOfDay, isDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { batchesOf } from '#cluster/base/lists.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { normalisePattern, type NumberPlan } from '#cluster/base/telephone-number.js';
import { fillHint } from '#cluster/base/text-table.js';
import { normaliseTypedNumber, plainText } from '#cluster/base/written-text.js';
import { IS_IN_FORCE, matchingKeys, PREFIX_DIGITS_MIN, selectEntries } from '#cluster/store/risk-numbers.js';
import { numberKeys } from '#cluster/store/cdr/call-numbers.js';
import { importHints } from '#cluster/tabular/hints.js';
import type { ImportRow, ReportProblem } from '#cluster/tabular/map-table.js';
import type { RiskList, RiskRule } from '#cluster/schema/risk.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import { numberFor, type Actor } from '../../base/model/actor.js';
import { riskErrors } from './errors.js';
import type { EntryInput, ImportedEntry, ListedNumber, NumberSearch } from './schemas.js';
import { riskHints } from './model/hints.js';

export interface NewEntry {
  /** A normalised number or prefix. */
  readonly number: string;
  /** `none` removes the entry. */
  readonly list: RiskList | 'none';
  readonly note: string;
  readonly expiresWallMs: number | null;
}

type PlannedEntry = NewEntry & { readonly action: 'add' | 'change' | 'unchanged' };
type EntryContent = Pick<NewEntry, 'number' | 'note'>;

export const PAGE_ROWS = 200;
/** Bounds the memory of call control. */
const ENTRIES_MAX = 200_000;
/** Kept small because a write blocks all others. */
const BATCH = 1000;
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
const ENTRIES = `SELECT number_key AS entryId, list /* risk_numbers.list */, sealed, expires_wall_ms AS expiresWallMs, changed_by AS changedBy,
  changed_wall_ms AS changedWallMs FROM risk_numbers`;
const PAGE = `${ENTRIES} WHERE ${IS_LISTED} AND list = ?2 AND (?3 IS NULL
    OR (changed_wall_ms, number_key) < (SELECT changed_wall_ms, number_key FROM risk_numbers WHERE number_key = ?3))
  ORDER BY changed_wall_ms DESC, number_key DESC LIMIT ${String(PAGE_ROWS)}` as const;
const MATCHING = `${ENTRIES} WHERE number_key IN (SELECT value FROM json_each(?2)) AND +${IS_LISTED}`;

/** @throws PANEL_NOT_FOUND until call control has given the panel its configuration. */
export function getNumberPlan({ directory }: ServiceContext): NumberPlan {
  const { numberPlan } = directory();
  if (numberPlan === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'number plan', id: '' });
  return numberPlan;
}

export function showTo(actor: Actor, number: string): string {
  return number.endsWith('*') ? number : numberFor(actor, number);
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

function getPattern(context: ServiceContext, written: string): string {
  const pattern = findPattern(written.trim(), getNumberPlan(context));
  if (pattern === undefined)
    throw badField('number', 'is not a public number or prefix', riskHints.number.en);
  return pattern;
}

/** @returns Null for an empty date, and undefined for one that is invalid or past. */
function findExpiry(context: ServiceContext, date: string): number | null | undefined {
  if (date === '') return null;
  if (!isDay(date)) return undefined;
  const wallMs = endOfDay(date, context.timeZone);
  return wallMs > nowOf(context.clock) ? wallMs : undefined;
}

function openEntry({ dataKey }: ServiceContext, encrypted: string): EntryContent {
  return JSON.parse(dataKey.decrypt('risk_numbers.sealed', encrypted)) as EntryContent;
}

/**
 * Writes in batches. A failure leaves the earlier ones in place, and repeating the request completes it.
 * @throws RISK_LISTS_FULL, and the errors of the store and the data key.
 */
export async function saveEntries(
  context: DataContext,
  accountId: string,
  entries: readonly NewEntry[],
): Promise<void> {
  const { dataKey } = context;
  const [listed] = await context.store.readLatest([
    `SELECT COUNT(*) AS count FROM risk_numbers WHERE ${IS_LISTED}`,
    nowOf(context.clock),
  ]);
  const added = entries.filter(({ list }) => list !== 'none').length;
  if (added > 0 && Number(listed?.count) + added > ENTRIES_MAX)
    throw riskErrors.RISK_LISTS_FULL({ count: ENTRIES_MAX });
  for (const batch of batchesOf(entries, BATCH)) {
    const removed: string[] = [];
    const rows = batch.flatMap(({ number, list, note, expiresWallMs }) => {
      // An entry under an earlier data key must not outlive its replacement.
      const keys = numberKeys(dataKey, number);
      removed.push(...keys.slice(list === 'none' ? 0 : 1));
      if (list === 'none') return [];
      const encrypted = dataKey.encrypt('risk_numbers.sealed', JSON.stringify({ number, note }));
      return [[keys[0], list, encrypted, expiresWallMs]];
    });
    await context.store.write([
      [SAVE, accountId, nowOf(context.clock), JSON.stringify(rows)],
      [REMOVE, accountId, nowOf(context.clock), JSON.stringify(removed)],
    ]);
  }
}

/** Adds to each entry what saving it would do. */
async function compareEntries(context: ServiceContext, entries: readonly NewEntry[]) {
  const keys = entries.flatMap(({ number }) => numberKeys(context.dataKey, number));
  const rows = await context.store.readLatest([MATCHING, nowOf(context.clock), JSON.stringify(keys)]);
  const listed = new Map(
    rows.map((row) => ({ ...row, ...openEntry(context, row.sealed) })).map((row) => [row.number, row]),
  );
  return entries.map((entry): PlannedEntry => {
    const before = listed.get(entry.number);
    if (before === undefined) return { ...entry, action: entry.list === 'none' ? 'unchanged' : 'add' };
    const isSame = (['list', 'note', 'expiresWallMs'] as const).every((name) => before[name] === entry[name]);
    return { ...entry, action: isSame ? 'unchanged' : 'change' };
  });
}

/**
 * Returns an entry for each row of a sheet. They may be saved only if no problem was reported.
 * @param defaultList For the rows that name no list.
 */
export async function planImport(
  context: ServiceContext,
  rows: readonly ImportRow<ImportedEntry>[],
  report: ReportProblem,
  defaultList?: RiskList,
): Promise<readonly PlannedEntry[]> {
  const plan = getNumberPlan(context);
  const expiries = new Map<string, ReturnType<typeof findExpiry>>();
  const lines = new Map<string, number>();
  const entryOf = ({ line, value }: ImportRow<ImportedEntry>): NewEntry => {
    const { list = defaultList, note = '', expiresOn = '' } = value;
    if (!expiries.has(expiresOn)) expiries.set(expiresOn, findExpiry(context, expiresOn));
    const [number = '', expiresWallMs] = [findPattern(value.number, plan), expiries.get(expiresOn)];
    const first = lines.get(number);
    if (number === '') report(line, 'number', riskHints.number.en);
    else if (first === undefined) lines.set(number, line);
    else report(line, 'number', fillHint(importHints.repeatedCell, { line: first }));
    if (list === undefined) report(line, 'list', riskHints.listOrNone.en);
    if (expiresWallMs === undefined) report(line, 'expiresOn', riskHints.expiry.en);
    return { number, list: list ?? 'none', note, expiresWallMs: expiresWallMs ?? null };
  };
  const planned: PlannedEntry[] = [];
  for (const batch of batchesOf(rows, BATCH))
    planned.push(...(await compareEntries(context, batch.map(entryOf))));
  return planned;
}

/** Returns what an agent should know about a calling number. Never rejects, because the screen pop must not fail with it. */
export async function findRiskWarning(context: ServiceContext, written: string) {
  const store = context.store.within(WARNING_TIMEOUT_MS);
  try {
    const number = normaliseTypedNumber(written, getNumberPlan(context));
    if (number === undefined) return undefined;
    const keys = matchingKeys(context.dataKey, number);
    const sql = `SELECT rule FROM risk_events WHERE ${IS_IN_FORCE} AND number_key IN (SELECT value FROM json_each(?2))`;
    const [entries, events] = await Promise.all([
      store.readReplica(selectEntries(keys, nowOf(context.clock))),
      store.readReplica([sql, nowOf(context.clock), JSON.stringify(keys)]),
    ]);
    const entry = entries[0]?.list === 'allow' ? undefined : entries[0];
    const isAllowed = entries.some(({ list }) => list === 'allow');
    const rules = isAllowed ? [] : events.map((row) => (JSON.parse(row.rule) as RiskRule).names);
    if (entry === undefined) return rules.length === 0 ? undefined : { list: null, note: '', rules };
    return { list: entry.list, note: openEntry(context, entry.sealed).note, rules };
  } catch (error) {
    context.log.debug({ err: error }, 'cannot read the risk warning of a caller');
    return undefined;
  }
}

/** @returns The entries and, for the audit log, the key of the number that was searched for. */
export async function searchNumbers(context: ServiceContext, actor: Actor, search: NumberSearch) {
  const { store, dataKey, accounts, clock } = context;
  const { list, number, afterEntryId = null } = search;
  const keys = number === undefined ? undefined : matchingKeys(dataKey, getPattern(context, number));
  const rows = await store.readLatest(
    keys ? [MATCHING, nowOf(clock), JSON.stringify(keys)] : [PAGE, nowOf(clock), list, afterEntryId],
  );
  const entries = rows.map(({ sealed, changedBy, ...row }): ListedNumber => {
    const entry = openEntry(context, sealed);
    return { ...row, ...entry, number: showTo(actor, entry.number), changedBy: accounts.nameOf(changedBy) };
  });
  return { entries, searchedKey: keys?.[0] };
}

/** @returns The ID of the entry. */
export async function addEntry(context: ServiceContext, actor: Actor, input: EntryInput): Promise<string> {
  const { list, note = '', expiresOn = '' } = input;
  const [number, expiresWallMs] = [getPattern(context, input.number), findExpiry(context, expiresOn)];
  if (expiresWallMs === undefined) throw badField('expiresOn', 'is not valid', riskHints.expiry.en);
  await saveEntries(context, actor.accountId, [{ number, list, note, expiresWallMs }]);
  return numberKeys(context.dataKey, number)[0] ?? '';
}

export function removeEntry({ store, clock }: DataContext, actor: Actor, entryId: string): Promise<void> {
  return store.write([[REMOVE, actor.accountId, nowOf(clock), JSON.stringify([entryId])]]);
}
