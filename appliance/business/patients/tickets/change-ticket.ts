/** Changes a ticket with optimistic concurrency, and records each change in its history. */
import { nowOf } from '#cluster/base/clock.js';
import { badField } from '#cluster/base/request-errors.js';
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { SqlValue } from '#cluster/store/store-port.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { checkKnownDepartment, normalisePhone } from '../../base/model/directory-lookups.js';
import { Assignee, type TicketChange } from './schemas.js';
import { loadSla } from './sla.js';
import type { TicketStatus } from '#cluster/schema/tickets.js';
import { AGENT_ROLES, callerScopeOf, isInScope } from '../../base/model/roles.js';
import { ticketErrors } from './errors.js';
import { planEvent, type TicketRow } from './ticket-store.js';
import { ticketHints } from './model/hints.js';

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

/** Lists the accounts to which tickets can be assigned, each with its departments. */
export function listAssignees({ accounts, directory }: ServiceContext): readonly Assignee[] {
  const all = directory().departments.map(({ id }) => id);
  return accounts.accounts.flatMap((account) => {
    const departments = all.filter((id) => mayBeAssigned(account, id));
    return departments.length === 0
      ? []
      : { accountId: account.accountId, name: account.displayName, departments };
  });
}

/** @throws PANEL_BAD_REQUEST if the account could not see the ticket. */
export function checkAssignee({ accounts }: ServiceContext, assignee: string, department: string): void {
  const account = accounts.findAccount(assignee);
  if (assignee !== '' && (account === undefined || !mayBeAssigned(account, department)))
    throw badField('assignee', 'the assignee cannot see the ticket', ticketHints.assignee.en);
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
function codedChanges(context: ServiceContext, ticket: TicketRow, change: TicketChange): Columns {
  const { department = ticket.department, status = ticket.status } = change;
  const isTransfer = department !== ticket.department;
  if (isTransfer) checkKnownDepartment(context.directory(), department);
  if (change.assignee !== undefined) checkAssignee(context, change.assignee, department);
  if (status === 'open' && ticket.status !== 'open')
    throw badField('status', 'the ticket has had its response', ticketHints.reopen.en);
  if (change.rating !== undefined && status !== 'closed')
    throw badField('rating', 'the ticket is not closed', ticketHints.ratingOnClose.en);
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
  context: ServiceContext,
  { accountId: actor }: Actor,
  ticket: TicketRow,
  { revision, change }: { readonly revision: number; readonly change: TicketChange },
): Promise<readonly string[]> {
  const { store, dataKey, nextId, clock } = context;
  const nowWallMs = nowOf(clock);
  const columns = codedChanges(context, ticket, change);
  const detail = Object.fromEntries(
    Object.entries(columns).map(([name, value]) => [name, String(value ?? '')]),
  );
  const replaced: string[] = [];
  for (const name of TEXT_FIELDS) {
    const before = decryptForDisplay(dataKey, `tickets.${name}`, ticket[name]);
    const given = change[name] ?? before;
    const after = name === 'phone' && given !== before ? normalisePhone(context.directory(), given) : given;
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
    const findDueTimes = await loadSla(context, 'readLatest');
    const due = findDueTimes(department, priority, ticket.created_wall_ms);
    if (ticket.responded_wall_ms === null) columns['response_due_wall_ms'] = due.responseDueWallMs;
    columns['resolution_due_wall_ms'] = due.resolutionDueWallMs;
  }
  const { ticket_id: ticketId } = ticket;
  const eventId = nextId();
  const text = replaced.length === 0 ? undefined : replaced.join('\n');
  const sets = Object.keys(columns).map((name) => `${name} = ?`);
  const update = `UPDATE tickets SET ${sets.join(', ')}, changed_wall_ms = MAX(?, changed_wall_ms + 1),
    revision = revision + 1 WHERE ticket_id = ? AND revision = ?`;
  await store.write([
    planEvent(context, ticketId, { eventId, actor, kind: 'changed', detail, text }, [
      'revision = ?',
      revision,
    ]),
    [update, ...Object.values(columns), nowWallMs, ticketId, revision],
  ]);
  const written = 'SELECT 1 AS found FROM ticket_events WHERE ticket_id = ? AND event_id = ?';
  if ((await store.read([written, ticketId, eventId])).length === 0) throw ticketErrors.TICKET_CHANGED();
  return names;
}
