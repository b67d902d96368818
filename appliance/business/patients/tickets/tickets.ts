/** What a user does with a ticket. A function that takes a `TicketRow` relies on the access check of `getTicket`. */
import { sha256Of } from '#cluster/base/sha256.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { normalisePhone } from '../../base/model/directory-lookups.js';
import { findCallPatient, findName, type AgentCall } from '../access/index.js';
import { readAttachments } from './attachments.js';
import { checkAssignee } from './change-ticket.js';
import { checkEntered, checkNewType } from './forms.js';
import { isTicketStaff } from './model/ticket-access.js';
import { PHONE_NOTE, valueIn } from './model/ticket-forms.js';
import { planOpenTicket } from './open-ticket.js';
import { loadParties } from './parties.js';
import { TicketRequest, TicketView } from './schemas.js';
import { withReadPhone } from './read-phone.js';
import { loadSla } from './sla.js';
import { fieldsFor, fieldsOf, planEvent, readEvents, summaryOf, type TicketRow } from './ticket-store.js';

/** Derives an ID from a client's key. No account can produce the ID of another account's request. */
function idOf({ accountId }: Actor, requestKey: string): string {
  return sha256Of(`${accountId} ${requestKey}`).slice(0, 24);
}

/**
 * Opens a ticket for any department. A repeated request opens no second one.
 * @param call The contact that the actor has served.
 * @throws PANEL_BAD_REQUEST
 */
export async function openTicket(
  context: ServiceContext,
  actor: Actor,
  written: TicketRequest,
  call?: AgentCall,
): Promise<{ readonly ticketId: string; readonly number: number }> {
  const { store, dataKey, directory, clock } = context;
  const request = withReadPhone(written);
  const { type, department, assignee = '', phone = '', subject = '', description = '' } = request;
  checkNewType(type);
  // That complaint is reported with one key and no form, and an alarm depends on it.
  await checkEntered(context, type === 'unreachable' ? request : { fields: {}, ...request });
  checkAssignee(context, assignee, { type, department });
  const patient = call && (await findCallPatient(context, call));
  const findDueTimes = await loadSla(context, 'readLatest');
  const { partiesOf } = await loadParties(context, 'readLatest');
  // The content is part of the ID, so that text which was edited before a retry is not dropped as a duplicate.
  const ticketId = idOf(actor, JSON.stringify(request));
  const open = planOpenTicket(dataKey, findDueTimes, {
    ...request,
    ...partiesOf(request),
    ticketId,
    priority: request.priority ?? 'normal',
    channel: call === undefined ? 'manual' : (call.conversation?.channel ?? 'call'),
    contactId: call?.callId,
    patientRef: patient?.ref,
    phone: normalisePhone(directory(), phone === '' ? (call?.number ?? '') : phone),
    subject,
    description,
    createdBy: actor.accountId,
    createdWallMs: clock.wallMs(),
  });
  await store.write([open]);
  const [row] = await store.read(['SELECT number FROM tickets WHERE ticket_id = ?', ticketId]);
  return { ticketId, number: row?.number ?? 0 };
}

export async function viewTicket(context: ServiceContext, actor: Actor, row: TicketRow): Promise<TicketView> {
  const { patient_ref: patientRef } = row;
  const [events, attachments, patientName] = await Promise.all([
    readEvents(context, row),
    readAttachments(context, row.ticket_id),
    patientRef === null ? undefined : findName(context, actor, patientRef),
  ]);
  return {
    ...summaryOf(context, actor, row),
    description: decryptForDisplay(context.dataKey, 'tickets.description', row.description),
    source: row.source ?? '',
    cause: row.cause ?? '',
    concerned: row.concerned ?? '',
    fields: fieldsFor(context, actor, row),
    settler: row.settler ?? '',
    channel: row.channel,
    contactId: isTicketStaff(actor) ? row.contact_id : null,
    patientName: patientName ?? null,
    respondedWallMs: row.responded_wall_ms,
    resolvedWallMs: row.resolved_wall_ms,
    events,
    attachments: attachments.map(({ sha256, name, bytes }) => ({ sha256, name, bytes })),
  };
}

/** Returns the patient's unmasked number; empty if it is unknown. */
export function revealPhone({ dataKey }: DataContext, ticket: TicketRow): string {
  return dataKey.decrypt('tickets.phone', ticket.phone);
}

/** Returns the unmasked number, and the extension and other numbers that are kept beside it. */
export function revealNumbers(context: DataContext, ticket: TicketRow): Record<'number' | 'note', string> {
  return { number: revealPhone(context, ticket), note: valueIn(fieldsOf(context, ticket), PHONE_NOTE) };
}

/** A repeated request adds no second comment. */
export function addComment(
  context: DataContext,
  actor: Actor,
  ticket: TicketRow,
  request: { readonly requestKey: string; readonly text: string },
): Promise<void> {
  const eventId = idOf(actor, JSON.stringify(request));
  const event = { eventId, actor: actor.accountId, kind: 'comment', text: request.text } as const;
  return context.store.write([planEvent(context, ticket.ticket_id, event)]);
}

/** Never rejects: the phone is ringing already, so a failure to note the call must not look like a failure to dial. */
export function noteCall(
  context: ServiceContext,
  actor: Actor,
  ticket: TicketRow,
  kind: 'called' | 'noAnswer' = 'called',
): Promise<void> {
  const event = { eventId: context.nextId(), actor: actor.accountId, kind };
  return context.store.write([planEvent(context, ticket.ticket_id, event)]).catch((error: unknown) => {
    context.log.warn({ err: error }, "cannot add a follow-up call to a ticket's history");
  });
}
