/** Turns an account's scope, a filter and a searched identifier into SQL conditions. */
import { isDay, periodOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { findIdsOfNumber } from '../../base/number-matches.js';
import { findRefs } from '../access/index.js';
import { HIDDEN_FROM_HANDLERS, isTicketStaff, type TicketScope } from './model/ticket-access.js';
import type { TicketFilter } from './schemas.js';

/** Null for a resolved ticket. */
export const DUE =
  "CASE status WHEN 'open' THEN response_due_wall_ms WHEN 'inProgress' THEN resolution_due_wall_ms END";

/**
 * Leaves out the tickets for which `isRatedBy` holds. Its parameters are the account's name and its departments as JSON.
 * The subquery keeps the indexes of the lists covering.
 */
export const IS_NOT_RATED = `rowid NOT IN (SELECT rowid FROM tickets WHERE rated = ? UNION ALL
  SELECT tickets.rowid FROM tickets, json_each(rated_departments) WHERE rated_departments IS NOT NULL AND value IN ${LISTED})`;

/** Selects the tickets for which `decideAccess` does not return `none`. */
function scopeCondition({ staff, handled, name, departments }: TicketScope): Statement {
  const account = [name, JSON.stringify(departments)];
  if (staff.kind === 'all') return [IS_NOT_RATED, ...account];
  const own = JSON.stringify([...staff.ids]);
  return [
    `${IS_NOT_RATED} AND (department IN ${LISTED} OR owner IN ${LISTED} OR (department IN ${LISTED} AND type NOT IN ${LISTED}))`,
    ...account,
    own,
    own,
    JSON.stringify(handled),
    JSON.stringify(HIDDEN_FROM_HANDLERS),
  ];
}

/**
 * Applies everything but `search`.
 * @throws PANEL_BAD_REQUEST for a day that the calendar lacks.
 */
export function conditionOf(
  filter: TicketFilter,
  scope: TicketScope,
  { clock, timeZone }: Pick<DataContext, 'clock' | 'timeZone'>,
): Statement {
  const conditions = [scopeCondition(scope)];
  if (filter.statuses !== undefined)
    conditions.push([`status IN ${LISTED}`, JSON.stringify(filter.statuses)]);
  for (const column of ['number', 'type', 'priority', 'department'] as const)
    if (filter[column] !== undefined) conditions.push([`${column} = ?`, filter[column]]);
  for (const column of ['assignee', 'source', 'cause', 'concerned'] as const)
    if (filter[column] !== undefined) conditions.push([`COALESCE(${column}, '') = ?`, filter[column]]);
  for (const name of ['first', 'last'] as const) {
    const day = filter[name];
    if (day === undefined) continue;
    if (!isDay(day)) throw badField(name, 'is not a date', requestHints.day.en);
    const { from, to } = periodOf([day, day], timeZone);
    conditions.push(name === 'first' ? ['created_wall_ms >= ?', from] : ['created_wall_ms <= ?', to]);
  }
  if (filter.isOverdue === true)
    conditions.push([`status IN ('open', 'inProgress') AND ${DUE} <= ?`, nowOf(clock)]);
  return [conditions.map(([sql]) => sql).join(' AND '), ...conditions.flatMap(([, ...values]) => values)];
}

/**
 * @param search A ticket number, a phone number, a patient ID or an ID card number. A handler's search never reaches the patients.
 * @param alsoIds Further tickets that match.
 */
export async function matchIdentifier(
  context: ServiceContext,
  actor: Actor,
  search: string,
  alsoIds: readonly string[] = [],
): Promise<Statement> {
  // Numbers are still found while the business process is down.
  const refs = isTicketStaff(actor) ? await findRefs(context, actor, search).catch(() => []) : [];
  return [
    `(number = ? OR patient_ref IN ${LISTED} OR ticket_id IN ${LISTED})`,
    Number(/^#?(\d{1,9})$/.exec(search)?.[1] ?? 0),
    JSON.stringify(refs),
    JSON.stringify([...(await findIdsOfNumber(context, 'tickets', search)), ...alsoIds]),
  ];
}
