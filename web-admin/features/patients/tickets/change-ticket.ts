/** Changes a ticket with optimistic concurrency, and records each change in its history. */
import { badField } from '#cluster/base/request-errors.js';
import { partyHashes, showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { SqlValue } from '#cluster/store/store-port.js';
import { loadSla } from '#cluster/tickets/sla.js';
import type { TicketStatus } from '#firmware-config/schema/tickets.js';
import { AGENT_ROLES, callerScopeOf, isInScope } from '#web-admin/auth/model/roles.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { TicketChange } from './api.js';
import { ticketErrors } from './errors.js';
import { normalisePhone } from './search-tickets.js';
import { planEvent, type TicketRow } from './ticket-store.js';

type Columns = Record<string, SqlValue>;

const TEXT_FIELDS = ['subject', 'description', 'phone'] as const;
const CODED_FIELDS = ['status', 'type', 'priority', 'department', 'assignee', 'rating'] as const;

export function mayBeAssigned(account: AccountRecord, department: string): boolean {
  return (
    !account.isDisabled &&
    AGENT_ROLES.some((role) => account.roles.includes(role)) &&
    isInScope(callerScopeOf(account), department)
  );
}

/** @throws PANEL_BAD_REQUEST unless the department exists. */
export function checkDepartment({ live }: RouteParts, department: string): void {
  if (live.directory.departments.every(({ id }) => id !== department))
    throw badField('department', 'the department does not exist', 'Choose one of the listed values.');
}

/** @throws PANEL_BAD_REQUEST if the account could not see the ticket. */
export function checkAssignee({ identity }: RouteParts, assignee: string, department: string): void {
  const account = identity.options.cache.findAccount(assignee);
  if (assignee !== '' && (account === undefined || !mayBeAssigned(account, department)))
    throw badField(
      'assignee',
      'the assignee cannot see the ticket',
      "Choose a member of the ticket's department.",
    );
}

/** A reopened ticket keeps the time of its first response, and loses its rating. */
function statusColumns(ticket: TicketRow, status: TicketStatus, nowWallMs: number): Columns {
  const isResolved = status === 'resolved' || status === 'closed';
  return {
    responded_wall_ms: ticket.responded_wall_ms ?? nowWallMs,
    resolved_wall_ms: isResolved ? (ticket.resolved_wall_ms ?? nowWallMs) : null,
    closed_wall_ms: status === 'closed' ? nowWallMs : null,
    ...(status === 'closed' ? {} : { rating: null }),
  };
}

/** Returns the coded fields that differ from the ticket. A transfer removes an assignee who is not named again. */
function codedChanges(parts: RouteParts, ticket: TicketRow, change: TicketChange): Columns {
  const { department = ticket.department, status = ticket.status } = change;
  const isTransfer = department !== ticket.department;
  if (isTransfer) checkDepartment(parts, department);
  if (change.assignee !== undefined) checkAssignee(parts, change.assignee, department);
  if (status === 'open' && ticket.status !== 'open')
    throw badField('status', 'the ticket has had its response', 'Reopen the ticket as in progress.');
  if (change.rating !== undefined && status !== 'closed')
    throw badField('rating', 'the ticket is not closed', 'Enter the rating when you close the ticket.');
  const wanted = isTransfer ? { assignee: '', ...change } : change;
  const columns: Columns = {};
  for (const name of CODED_FIELDS) {
    const value = wanted[name] === '' ? null : wanted[name];
    if (value !== undefined && value !== ticket[name]) columns[name] = value;
  }
  return columns;
}

/**
 * @param revision The revision on which the change is based.
 * @returns The names of the fields that have changed. A repeated request changes none.
 * @throws TICKET_CHANGED, PANEL_BAD_REQUEST
 */
export async function changeTicket(
  parts: RouteParts,
  actor: string,
  ticket: TicketRow,
  { revision, change }: { readonly revision: number; readonly change: TicketChange },
): Promise<readonly string[]> {
  const { dataKey, identity, settings, clock } = parts;
  const nowWallMs = Math.floor(clock.wallMs());
  const columns = codedChanges(parts, ticket, change);
  const detail = Object.fromEntries(
    Object.entries(columns).map(([name, value]) => [name, String(value ?? '')]),
  );
  const replaced: string[] = [];
  for (const name of TEXT_FIELDS) {
    const before = showNumber(dataKey, `tickets.${name}`, ticket[name]);
    const given = change[name] ?? before;
    const after = name === 'phone' && given !== before ? normalisePhone(parts, given) : given;
    if (after === before) continue;
    columns[name] = dataKey.encrypt(`tickets.${name}`, after);
    detail[name] = '';
    if (name === 'phone') columns['phone_hash'] = partyHashes(dataKey, after)[0] ?? null;
    else if (before !== '') replaced.push(before);
  }
  const names = Object.keys(detail);
  if (names.length === 0) return [];
  if (revision !== ticket.revision) throw ticketErrors.TICKET_CHANGED();
  const { status = ticket.status, department = ticket.department, priority = ticket.priority } = change;
  if (status !== ticket.status) Object.assign(columns, statusColumns(ticket, status, nowWallMs));
  if (ticket.resolved_wall_ms === null && ('priority' in detail || 'department' in detail)) {
    const findDueTimes = await loadSla((statement) => parts.store.readLatest(statement), settings.zone);
    const due = findDueTimes(department, priority, ticket.created_wall_ms);
    if (ticket.responded_wall_ms === null) columns['response_due_wall_ms'] = due.responseDueWallMs;
    columns['resolution_due_wall_ms'] = due.resolutionDueWallMs;
  }
  const { ticket_id: ticketId } = ticket;
  const eventId = identity.options.nextId();
  const text = replaced.length === 0 ? undefined : replaced.join('\n');
  const sets = Object.keys(columns).map((name) => `${name} = ?`);
  const update = `UPDATE tickets SET ${sets.join(', ')}, changed_wall_ms = MAX(?, changed_wall_ms + 1),
    revision = revision + 1 WHERE ticket_id = ? AND revision = ?`;
  await parts.store.write([
    planEvent(parts, ticketId, { eventId, actor, kind: 'changed', detail, text }, ['revision = ?', revision]),
    [update, ...Object.values(columns), nowWallMs, ticketId, revision],
  ]);
  const written = 'SELECT 1 AS found FROM ticket_events WHERE ticket_id = ? AND event_id = ?';
  if ((await parts.store.read([written, ticketId, eventId])).length === 0)
    throw ticketErrors.TICKET_CHANGED();
  return names;
}
