/** Plans the tickets by which a person follows up a patient whom a conversation could not serve. */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Conversation, ConversationMessage } from '#cluster/contracts/conversations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import { planEvent } from '../../patients/tickets/ticket-store.js';
import { CALLBACK_MESSAGE_ID, readMessage, selectMessages } from '../conversations/conversation-rows.js';

const DESCRIPTION_MAX = 4000;
const CUT = '\n……\n';
/** The emergencies that could open no chat, or whose chat was ended, during this time share a ticket, so that a flood opens few. */
const UNOPENED_PERIOD_MS = 10 * MINUTE_MS;
/** A subject is stored as text, and the language of its reader is unknown. */
const SUBJECTS = {
  callback: '急救回拨：请立即致电 / Emergency callback: call now',
  unopened: '无人应答的急救消息 / Unanswered emergency messages',
} as const;
const NEWEST_UNOPENED = `SELECT ticket_id FROM tickets WHERE ticket_id GLOB 'unopened-*' AND +created_wall_ms > ?
  ORDER BY +number DESC LIMIT 1`;
/** Holds while no user has acted on the ticket or acknowledged its alert. The parameter limits the search for the alert. */
const IS_UNSEEN = `status = 'open'
  AND NOT EXISTS (SELECT 1 FROM ticket_events e WHERE e.ticket_id = tickets.ticket_id AND e.actor <> '')
  AND NOT EXISTS (SELECT 1 FROM alerts WHERE raised_wall_ms > ? AND json_extract(body, '$.code') = 'emergencyTicketOpen'
    AND json_extract(body, '$.params.ticket') = CAST(tickets.number AS TEXT) AND json_extract(body, '$.acknowledgement') IS NOT NULL)`;
const HAS_EVENT = 'SELECT 1 AS found FROM ticket_events WHERE ticket_id = ? AND event_id = ?';

/** A long text keeps its start too, where a patient usually says what has happened and where. */
function describe(messages: readonly ConversationMessage[]): string {
  const whole = messages.map(({ text }) => text).join('\n');
  const kept = (DESCRIPTION_MAX - CUT.length) / 2;
  return whole.length <= DESCRIPTION_MAX ? whole : whole.slice(0, kept) + CUT + whole.slice(-kept);
}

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
    description: describe(written.filter((message) => message.id !== CALLBACK_MESSAGE_ID)),
    createdBy: '',
    createdWallMs: clock.wallMs(),
  });
  return [ticket];
}

/**
 * Puts an emergency message that could open no chat into an urgent ticket, which raises a critical alarm. The message joins
 * a recent ticket only until staff have seen that one: a comment alerts no user, whereas a new ticket does.
 */
export async function reportUnopenedMessage(
  context: DataContext,
  department: string,
  { id, text }: { readonly id: string; readonly text: string },
): Promise<void> {
  const { store, clock } = context;
  const createdWallMs = nowOf(clock);
  const sinceWallMs = createdWallMs - UNOPENED_PERIOD_MS;
  const [recent] = await store.readLatest([NEWEST_UNOPENED, sinceWallMs]);
  if (recent !== undefined) {
    const comment = { eventId: id, actor: '', kind: 'comment', text } as const;
    // The write checks the condition, because a user may be taking the ticket at this moment.
    await store.write([planEvent(context, recent.ticket_id, comment, [IS_UNSEEN, sinceWallMs])]);
    if ((await store.read([HAS_EVENT, recent.ticket_id, id])).length > 0) return;
  }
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
  await store.write([ticket]);
}

/**
 * Puts a chat that its patient ends into an urgent ticket, unless an agent has written last: an agent who is only
 * assigned may not have read it. Anyone can open and end chats, so those without a proved number share a ticket.
 */
export async function reportIfUnanswered(
  context: DataContext,
  mainDepartment: string,
  conversation: Conversation,
): Promise<void> {
  const { store, dataKey, clock } = context;
  const { id, phone } = conversation;
  const messages = (await store.read(selectMessages(id))).map((row) => readMessage(dataKey, row));
  if (messages.findLast(({ sender }) => sender === 'agent' || sender === 'patient')?.sender === 'agent')
    return;
  if (phone === null) {
    const text = describe(messages.filter(({ sender }) => sender === 'patient'));
    await reportUnopenedMessage(context, mainDepartment, { id, text });
  } else {
    const department = conversation.department ?? mainDepartment;
    await store.write(
      await planConversationTicket(context, { ...conversation, department, emergencyWallMs: clock.wallMs() }),
    );
  }
}
