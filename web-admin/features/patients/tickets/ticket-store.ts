/** Reads tickets for an account, and writes their history. */
import { maskNumber } from '#cluster/base/masks.js';
import { showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import type { TicketPriority, TicketStatus, TicketType } from '#firmware-config/schema/tickets.js';
import { callerScopeOf, isInScope } from '#web-admin/auth/model/roles.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { seesFullNumbers } from '#web-admin/auth/model/mask-numbers.js';
import type { TicketEvent, TicketSummary } from './api.js';
import { ticketErrors } from './errors.js';

/** `phone`, `subject` and `description` are encrypted. */
export interface TicketRow {
  readonly ticket_id: string;
  readonly number: number;
  readonly revision: number;
  readonly type: TicketType;
  readonly priority: TicketPriority;
  readonly status: TicketStatus;
  readonly department: string;
  readonly assignee: string | null;
  readonly channel: string;
  readonly contact_id: string | null;
  readonly patient_ref: string | null;
  readonly created_by: string;
  readonly created_wall_ms: number;
  readonly response_due_wall_ms: number;
  readonly responded_wall_ms: number | null;
  readonly resolution_due_wall_ms: number;
  readonly resolved_wall_ms: number | null;
  readonly closed_wall_ms: number | null;
  readonly rating: number | null;
  readonly escalation: number;
  readonly phone: string;
  readonly subject: string;
  readonly description: string;
}

export interface NewEvent {
  readonly eventId: string;
  readonly actor: string;
  readonly kind: 'changed' | 'comment' | 'called' | 'attached' | 'detached';
  /** Never patient data. */
  readonly detail?: Readonly<Record<string, string>>;
  readonly text?: string | undefined;
}

export async function readTickets(parts: RouteParts, statement: Statement): Promise<readonly TicketRow[]> {
  return (await parts.store.readLatest(statement)) as unknown as readonly TicketRow[];
}

export async function findTicket(parts: RouteParts, ticketId: string): Promise<TicketRow | undefined> {
  return (await readTickets(parts, ['SELECT * FROM tickets WHERE ticket_id = ?', ticketId]))[0];
}

/** @throws TICKET_NOT_FOUND, also for a ticket of another department. That attempt is audited. */
export async function getTicket(
  parts: RouteParts,
  account: AccountRecord,
  ticketId: string,
): Promise<TicketRow> {
  const ticket = await findTicket(parts, ticketId);
  if (ticket === undefined) throw ticketErrors.TICKET_NOT_FOUND();
  if (isInScope(callerScopeOf(account), ticket.department)) return ticket;
  parts.identity.audit(account.accountId, 'ticketDenied', String(ticket.number), 'refused', {});
  throw ticketErrors.TICKET_NOT_FOUND();
}

/** Text that cannot be decrypted is shown as the error code, so that it hides no other ticket. */
export function summaryOf(
  { dataKey, identity }: RouteParts,
  { roles }: AccountRecord,
  row: TicketRow,
): TicketSummary {
  const phone = showNumber(dataKey, 'tickets.phone', row.phone);
  return {
    ticketId: row.ticket_id,
    number: row.number,
    revision: row.revision,
    type: row.type,
    priority: row.priority,
    status: row.status,
    department: row.department,
    assignee: row.assignee ?? '',
    assigneeName: row.assignee === null ? '' : identity.options.cache.nameOf(row.assignee),
    subject: showNumber(dataKey, 'tickets.subject', row.subject),
    phone: seesFullNumbers(roles) ? phone : maskNumber(phone),
    createdWallMs: row.created_wall_ms,
    responseDueWallMs: row.response_due_wall_ms,
    resolutionDueWallMs: row.resolution_due_wall_ms,
    isEscalated: row.escalation > 0,
    rating: row.rating,
  };
}

/**
 * Returns a statement that adds an event once.
 * @param condition Must hold for the ticket's row.
 */
export function planEvent(
  { dataKey, clock }: RouteParts,
  ticketId: string,
  { eventId, actor, kind, detail = {}, text }: NewEvent,
  [condition, ...values]: Statement = ['true'],
): Statement {
  const sql = `INSERT INTO ticket_events (ticket_id, event_id, wall_ms, actor, kind, detail, text)
    SELECT ticket_id, ?, ?, ?, ?, ?, ? FROM tickets WHERE ticket_id = ? AND ${condition} ON CONFLICT DO NOTHING`;
  const sealed: SqlValue = text === undefined ? null : dataKey.encrypt('ticket_events.text', text);
  return [
    sql,
    eventId,
    Math.floor(clock.wallMs()),
    actor,
    kind,
    JSON.stringify(detail),
    sealed,
    ticketId,
    ...values,
  ];
}

/** Returns the history, oldest first. */
export async function readEvents(parts: RouteParts, ticket: TicketRow): Promise<readonly TicketEvent[]> {
  const { dataKey, identity } = parts;
  const nameOf = (accountId: string): string =>
    accountId === '' ? '' : identity.options.cache.nameOf(accountId);
  const sql = 'SELECT * FROM ticket_events WHERE ticket_id = ? ORDER BY wall_ms, rowid';
  const events = (await parts.store.readLatest([sql, ticket.ticket_id])).map((row) => ({
    eventId: String(row['event_id']),
    wallMs: Number(row['wall_ms']),
    actorName: nameOf(String(row['actor'])),
    kind: String(row['kind']),
    detail: Object.entries(JSON.parse(String(row['detail'])) as Record<string, string>).map(
      ([name, value]) => ({
        name,
        value: name === 'assignee' ? nameOf(value) : value,
      }),
    ),
    text: typeof row['text'] === 'string' ? showNumber(dataKey, 'ticket_events.text', row['text']) : '',
  }));
  const created = {
    eventId: 'created',
    wallMs: ticket.created_wall_ms,
    actorName: nameOf(ticket.created_by),
    kind: 'created',
    detail: [],
    text: '',
  };
  return [created, ...events];
}
