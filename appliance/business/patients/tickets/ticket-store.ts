/** Reads tickets for an account, and writes their history. */
import { nowOf } from '#cluster/base/clock.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import type { TicketPriority, TicketStatus } from '#cluster/schema/tickets.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import { numberFor, seesFullNumbers, type Actor } from '../../base/model/actor.js';
import { ticketErrors } from './errors.js';
import { decideAccess, type TicketAccess } from './model/ticket-access.js';
import type { FieldValues } from './model/ticket-forms.js';
import { withMaskedNote } from './read-phone.js';
import type { TicketEvent, TicketStep, TicketSummary } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'tickets.priority': TicketPriority;
    'tickets.status': TicketStatus;
  }
}

/** `phone`, `subject`, `description` and `fields` are encrypted. */
export type TicketRow = TableRow<'tickets'>;

export interface NewEvent {
  readonly eventId: string;
  readonly actor: string;
  readonly kind:
    | 'changed'
    | 'comment'
    | 'called'
    | 'noAnswer'
    | 'recall'
    | 'attached'
    | 'detached'
    | TicketStep['step'];
  /** Never patient data. */
  readonly detail?: Readonly<Record<string, string>>;
  readonly text?: string | undefined;
}

export async function findTicket({ store }: DataContext, ticketId: string): Promise<TicketRow | undefined> {
  return (await store.readLatest(['SELECT * FROM tickets WHERE ticket_id = ?', ticketId]))[0];
}

const ACCESS_RANKS = { none: 0, read: 1, handle: 2, manage: 3 } as const;

/**
 * @param needed The route's roles do not settle it: an account may read one ticket by one role, and handle another by a second.
 * @throws TICKET_NOT_FOUND, also for a ticket of another department, and TICKET_ACTION_REFUSED. Both attempts are audited.
 */
export async function getTicket(
  context: ServiceContext,
  actor: Actor,
  ticketId: string,
  needed: Exclude<TicketAccess, 'none'>,
): Promise<TicketRow> {
  const ticket = await findTicket(context, ticketId);
  if (ticket === undefined) throw ticketErrors.TICKET_NOT_FOUND();
  const access = decideAccess(actor, ticket);
  if (ACCESS_RANKS[access] >= ACCESS_RANKS[needed]) return ticket;
  context.audit(actor.accountId, 'ticketDenied', String(ticket.number), 'refused', {});
  throw access === 'none' ? ticketErrors.TICKET_NOT_FOUND() : ticketErrors.TICKET_ACTION_REFUSED();
}

/** Fields that cannot be decrypted are shown as one, with the error code. */
export function fieldsOf({ dataKey }: DataContext, { fields }: TicketRow): FieldValues {
  const text = fields === null ? '{}' : decryptForDisplay(dataKey, 'tickets.fields', fields);
  return text.startsWith('{') ? (JSON.parse(text) as FieldValues) : { '?': text };
}

/** Returns the fields as the actor sees them. */
export function fieldsFor(context: DataContext, { roles }: Actor, row: TicketRow): FieldValues {
  const fields = fieldsOf(context, row);
  return seesFullNumbers(roles) ? fields : withMaskedNote(fields);
}

/** Text that cannot be decrypted is shown as the error code, so that it hides no other ticket. */
export function summaryOf(
  { dataKey, accounts }: ServiceContext,
  actor: Actor,
  row: TicketRow,
): TicketSummary {
  return {
    ticketId: row.ticket_id,
    number: row.number,
    revision: row.revision,
    type: row.type,
    priority: row.priority,
    status: row.status,
    department: row.department,
    owner: row.owner ?? '',
    assignee: row.assignee ?? '',
    assigneeName: accounts.nameOf(row.assignee ?? ''),
    subject: decryptForDisplay(dataKey, 'tickets.subject', row.subject),
    phone: numberFor(actor, decryptForDisplay(dataKey, 'tickets.phone', row.phone)),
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
  { dataKey, clock }: DataContext,
  ticketId: string,
  { eventId, actor, kind, detail = {}, text }: NewEvent,
  [condition, ...values]: Statement = ['true'],
): Statement {
  const sql = `INSERT INTO ticket_events (ticket_id, event_id, wall_ms, actor, kind, detail, text)
    SELECT ticket_id, ?, ?, ?, ?, ?, ? FROM tickets WHERE ticket_id = ? AND ${condition} ON CONFLICT DO NOTHING`;
  const encrypted: SqlValue = text === undefined ? null : dataKey.encrypt('ticket_events.text', text);
  return [sql, eventId, nowOf(clock), actor, kind, JSON.stringify(detail), encrypted, ticketId, ...values];
}

/** Returns the history, oldest first. */
export async function readEvents(
  context: ServiceContext,
  ticket: TicketRow,
): Promise<readonly TicketEvent[]> {
  const { dataKey, accounts } = context;
  const sql = 'SELECT * FROM ticket_events WHERE ticket_id = ? ORDER BY wall_ms, rowid';
  const events = (await context.store.readLatest([sql, ticket.ticket_id])).map((row) => ({
    eventId: row.event_id,
    wallMs: row.wall_ms,
    actorName: accounts.nameOf(row.actor),
    kind: row.kind,
    detail: Object.entries(JSON.parse(row.detail) as Record<string, string>).map(([name, value]) => ({
      name,
      value: name === 'assignee' ? accounts.nameOf(value) : value,
    })),
    text: row.text === null ? '' : decryptForDisplay(dataKey, 'ticket_events.text', row.text),
  }));
  const created = {
    eventId: 'created',
    wallMs: ticket.created_wall_ms,
    actorName: accounts.nameOf(ticket.created_by),
    kind: 'created',
    detail: [],
    text: '',
  };
  return [created, ...events];
}
