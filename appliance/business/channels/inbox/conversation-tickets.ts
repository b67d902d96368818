/** Plans the tickets by which a person follows up a patient whom a conversation could not serve. */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { planEvent } from '../../patients/tickets/ticket-store.js';
import { CALLBACK_MESSAGE_ID, readMessage, selectMessages } from '../conversations/conversation-rows.js';

const DESCRIPTION_MAX = 4000;
/** The emergencies that could open no chat during this time share a ticket, so that a flood opens few. */
const UNOPENED_PERIOD_MS = 10 * MINUTE_MS;
/** A subject is stored as text, and the language of its reader is unknown. */
const SUBJECTS = {
  callback: '急救回拨：请立即致电 / Emergency callback: call now',
  unopened: '超出会话限额的急救消息 / Emergency messages above the chat limit',
} as const;

/**
 * Plans the ticket of a conversation that has ended without a reply, or whose emergency callback is not made
 * automatically. A conversation gets at most one.
 * @param callbackNumber The number of that callback.
 */
export async function planConversationTicket(
  context: DataContext,
  { id, channel, department, patientRef, phone, emergencyWallMs }: Conversation,
  callbackNumber?: string,
): Promise<readonly Statement[]> {
  const { store, dataKey, clock } = context;
  const messages = (await store.read(selectMessages(id))).map((row) => readMessage(dataKey, row));
  const written = messages.filter(({ sender }) => sender === 'patient');
  const typed = written.find((message) => message.id === CALLBACK_MESSAGE_ID)?.text;
  const number = callbackNumber ?? phone ?? typed ?? '';
  // An anonymous patient cannot be reached, but an emergency must still be reviewed.
  if (number === '' && emergencyWallMs === null) return [];
  const ticket = planOpenTicket(dataKey, await loadSla(context), {
    ticketId: `unanswered-${id}`,
    type: 'enquiry',
    priority: emergencyWallMs === null ? 'normal' : 'urgent',
    department: department ?? '',
    channel,
    contactId: id,
    patientRef: patientRef ?? undefined,
    phone: number,
    subject: callbackNumber === undefined ? '' : SUBJECTS.callback,
    // The ticket shows the number only masked.
    description: written
      .filter((message) => message.id !== CALLBACK_MESSAGE_ID)
      .map(({ text }) => text)
      .join('\n')
      .slice(-DESCRIPTION_MAX),
    createdBy: '',
    createdWallMs: clock.wallMs(),
  });
  return [ticket];
}

/** Adds an emergency message that could open no chat to a recent urgent ticket that is still open, or to a new one. */
export async function planUnopenedTicket(
  context: DataContext,
  department: string,
  { id, text }: { readonly id: string; readonly text: string },
): Promise<readonly Statement[]> {
  const createdWallMs = nowOf(context.clock);
  const [open] = await context.store.readLatest([
    "SELECT ticket_id FROM tickets WHERE ticket_id GLOB 'unopened-*' AND +status = 'open' AND +created_wall_ms > ?",
    createdWallMs - UNOPENED_PERIOD_MS,
  ]);
  if (open !== undefined)
    return [planEvent(context, open.ticket_id, { eventId: id, actor: '', kind: 'comment', text })];
  const ticket = planOpenTicket(context.dataKey, await loadSla(context), {
    ticketId: `unopened-${id}`,
    type: 'enquiry',
    priority: 'urgent',
    department,
    channel: 'chat',
    phone: '',
    subject: SUBJECTS.unopened,
    description: text,
    createdBy: '',
    createdWallMs,
  });
  return [ticket];
}
