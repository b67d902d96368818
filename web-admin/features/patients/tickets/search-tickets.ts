/** Finds tickets by their metadata. The text is encrypted and cannot be searched. */
import { normaliseTypedNumber } from '#cluster/base/written-text.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { callerScopeOf, type CallerScope } from '#web-admin/auth/model/roles.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { TicketFilter } from './api.js';
import { readTickets, type TicketRow } from './ticket-store.js';

const PAGE_SIZE = 20;
/** Null for a resolved ticket. */
const DUE =
  "CASE status WHEN 'open' THEN response_due_wall_ms WHEN 'inProgress' THEN resolution_due_wall_ms END";
const ORDERS = { newest: 'created_wall_ms DESC', due: `${DUE} NULLS LAST, created_wall_ms DESC` } as const;

/** Converts a typed number to the form in which callers' numbers are stored. */
export function normalisePhone({ live }: RouteParts, typed: string): string {
  const { numberPlan } = live.directory;
  return (numberPlan && normaliseTypedNumber(typed, numberPlan)) ?? typed;
}

/** Returns the SQL condition for the tickets of these patients or this phone number. */
export function ofCaller({ dataKey }: RouteParts, cards: readonly PatientCard[], phone: string): Statement {
  const refs = cards.flatMap(({ ref, mergedRefs }) => [ref, ...mergedRefs]);
  return [
    `patient_ref IN ${LISTED} OR phone_hash IN ${LISTED}`,
    JSON.stringify(refs),
    JSON.stringify(partyHashes(dataKey, phone)),
  ];
}

/** The text may be a ticket number, a phone number, a patient ID or an ID card number. */
async function matching(parts: RouteParts, search: string): Promise<Statement> {
  // Numbers are still found while the business process is down.
  const { cards } = await parts.commands
    .ask('business', 'patientCards', { identifier: search, refresh: false })
    .catch(() => ({ cards: [] }));
  const [sql, ...values] = ofCaller(parts, cards, normalisePhone(parts, search));
  return [`(number = ? OR ${sql})`, Number(/^#?(\d{1,9})$/.exec(search)?.[1] ?? 0), ...values];
}

function conditionsOf(filter: TicketFilter, scope: CallerScope, nowWallMs: number): readonly Statement[] {
  const conditions: Statement[] = [['true']];
  if (scope.kind !== 'all') conditions.push([`department IN ${LISTED}`, JSON.stringify([...scope.ids])]);
  if (filter.statuses !== undefined)
    conditions.push([`status IN ${LISTED}`, JSON.stringify(filter.statuses)]);
  for (const column of ['type', 'priority', 'department'] as const)
    if (filter[column] !== undefined) conditions.push([`${column} = ?`, filter[column]]);
  if (filter.assignee !== undefined) conditions.push(["COALESCE(assignee, '') = ?", filter.assignee]);
  if (filter.isOverdue === true) conditions.push([`${DUE} <= ?`, Math.floor(nowWallMs)]);
  return conditions;
}

/**
 * Plans the queries for one page and for the total. Pure.
 * @param match The condition of a search, which has its own indexes.
 */
export function planSearch(
  filter: TicketFilter,
  scope: CallerScope,
  nowWallMs: number,
  match?: Statement,
): { readonly page: Statement; readonly total: Statement } {
  const { order = 'newest', offset = 0, limit = PAGE_SIZE } = filter;
  const conditions = [...conditionsOf(filter, scope, nowWallMs), ...(match === undefined ? [] : [match])];
  const from = `FROM tickets ${match === undefined ? 'INDEXED BY tickets_list' : ''}
    WHERE ${conditions.map(([sql]) => sql).join(' AND ')}`;
  const values = conditions.flatMap(([, ...own]) => own);
  const orderBy = `ORDER BY ${ORDERS[order]}`;
  return {
    page: [
      `SELECT * FROM tickets WHERE rowid IN (SELECT rowid ${from} ${orderBy} LIMIT ? OFFSET ?) ${orderBy}`,
      ...values,
      limit,
      offset,
    ],
    total: [`SELECT COUNT(*) AS total ${from}`, ...values],
  };
}

export async function searchTickets(
  parts: RouteParts,
  account: AccountRecord,
  filter: TicketFilter,
): Promise<{ readonly rows: readonly TicketRow[]; readonly total: number }> {
  const search = filter.search?.trim() ?? '';
  const match = search === '' ? undefined : await matching(parts, search);
  const { page, total } = planSearch(filter, callerScopeOf(account), parts.clock.wallMs(), match);
  const [rows, [counted]] = await Promise.all([readTickets(parts, page), parts.store.readLatest(total)]);
  return { rows, total: Number(counted?.['total'] ?? 0) };
}
