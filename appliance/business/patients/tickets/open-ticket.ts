/** Plans the creation of a ticket, from any channel and in any process. */
import type { TicketChannel, TicketPriority } from '#cluster/schema/tickets.js';
import { partyHashes } from '#cluster/store/cdr/call-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FieldValues } from './model/ticket-forms.js';
import type { FindDueTimes } from './sla.js';

export interface NewTicket {
  /** Derive it from the cause, so that a repeated request opens no second ticket. */
  readonly ticketId: string;
  /** A `BuiltInType`, or one that the hospital has added. */
  readonly type: string;
  readonly priority: TicketPriority;
  readonly department: string;
  /** An account ID. */
  readonly assignee?: string | undefined;
  readonly owner?: string | undefined;
  /** The name of an account that the ticket is about, such as a rated agent's. The ticket is hidden from that account. */
  readonly rated?: string | undefined;
  /** The IDs of the departments that a survey rates. The ticket is hidden from their members. */
  readonly ratedDepartments?: readonly string[];
  readonly source?: string | undefined;
  readonly cause?: string | undefined;
  readonly concerned?: string | undefined;
  /** No user has entered `concerned`. */
  readonly isInferred?: boolean;
  /** See `Parties`. A complaint takes all its parties from `loadParties`. */
  readonly settler?: string;
  readonly fields?: FieldValues | undefined;
  readonly channel: TicketChannel;
  /** The ID of the call or other contact. */
  readonly contactId?: string | undefined;
  readonly patientRef?: string | undefined;
  /** Empty if unknown. */
  readonly phone: string;
  /** If it is empty, the pages show the type. */
  readonly subject: string;
  readonly description: string;
  /** An account ID, or empty for the system. */
  readonly createdBy: string;
  readonly createdWallMs: number;
  /** For an imported ticket, which is saved later than it was received. */
  readonly savedWallMs?: number;
}

export const orNull = (id = ''): string | null => (id === '' ? null : id);

/** Returns the value of the column `fields`, without the empty fields. */
export function encryptFields(dataKey: DataKeyPort, fields: FieldValues = {}): string | null {
  const filled = Object.entries(fields).filter(([, value]) => value !== '');
  if (filled.length === 0) return null;
  return dataKey.encrypt('tickets.fields', JSON.stringify(Object.fromEntries(filled)));
}

/** Ticket numbers have six digits, which tells them apart from extensions and phone numbers. */
const NEXT_NUMBER = '(SELECT COALESCE(MAX(number), 100000) + 1 FROM tickets)';

/**
 * Returns a statement that does nothing if the ticket exists.
 * @throws DATA_KEY_MISSING
 */
export function planOpenTicket(
  dataKey: DataKeyPort,
  findDueTimes: FindDueTimes,
  ticket: NewTicket,
): Statement {
  const createdWallMs = Math.floor(ticket.createdWallMs);
  const { savedWallMs = createdWallMs, ratedDepartments = [] } = ticket;
  const owner = ticket.owner === ticket.department ? null : orNull(ticket.owner);
  // A department is not charged with the time before the ticket was sent to it.
  const due = findDueTimes(ticket.department, ticket.priority, owner === null ? createdWallMs : savedWallMs);
  const row = {
    ticket_id: ticket.ticketId,
    type: ticket.type,
    priority: ticket.priority,
    department: ticket.department,
    assignee: orNull(ticket.assignee),
    owner,
    rated: orNull(ticket.rated),
    rated_departments: ratedDepartments.length === 0 ? null : JSON.stringify(ratedDepartments),
    source: orNull(ticket.source),
    cause: orNull(ticket.cause),
    concerned: orNull(ticket.concerned),
    is_inferred: Number(ticket.isInferred === true),
    settler: orNull(ticket.settler),
    fields: encryptFields(dataKey, ticket.fields),
    channel: ticket.channel,
    contact_id: ticket.contactId ?? null,
    patient_ref: ticket.patientRef ?? null,
    phone_hash: partyHashes(dataKey, ticket.phone)[0] ?? null,
    created_by: ticket.createdBy,
    created_wall_ms: createdWallMs,
    changed_wall_ms: savedWallMs,
    arrived_wall_ms: savedWallMs,
    response_due_wall_ms: due.responseDueWallMs,
    resolution_due_wall_ms: due.resolutionDueWallMs,
    phone: dataKey.encrypt('tickets.phone', ticket.phone),
    subject: dataKey.encrypt('tickets.subject', ticket.subject),
    description: dataKey.encrypt('tickets.description', ticket.description),
  };
  const columns = Object.keys(row);
  const sql = `INSERT INTO tickets (number, ${columns.join(', ')})
    VALUES (${NEXT_NUMBER}, ${columns.map(() => '?').join(', ')}) ON CONFLICT DO NOTHING`;
  return [sql, ...Object.values(row)];
}
