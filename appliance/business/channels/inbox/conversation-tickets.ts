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
const CUT = '\n……（有删节，请阅读完整会话 / Shortened; read the whole conversation）……\n';
/** The emergencies that could open no chat, or whose chat was ended, during this time share a ticket, so that a flood opens few. */
const UNOPENED_PERIOD_MS = 10 * MINUTE_MS;
/** A subject is stored as text, and the language of its reader is unknown. */
const SUBJECTS = {
  callback: '急救回拨：请立即致电 / Emergency callback: call now',
  unopened: '待跟进的急救消息 / Emergency messages to follow up',
} as const;
const NEWEST_UNOPENED = `SELECT ticket_id FROM tickets WHERE ticket_id GLOB 'unopened-*' AND +created_wall_ms > ?
  ORDER BY +number DESC LIMIT 1`;
/** Holds while no user has acted on the ticket or acknowledged its alert. The parameter limits the search for the alert. */
const IS_UNSEEN = `status = 'open'
  AND NOT EXISTS (SELECT 1 FROM ticket_events e WHERE e.ticket_id = tickets.ticket_id AND e.actor <> '')
  AND NOT EXISTS (SELECT 1 FROM alerts WHERE raised_wall_ms > ? AND json_extract(body, '$.code') = 'emergencyTicketOpen'
    AND json_extract(body, '$.params.ticket') = CAST(tickets.number AS TEXT) AND json_extract(body, '$.acknowledgement') IS NOT NULL)`;
const HAS_EVENT = 'SELECT 1 AS found FROM ticket_events WHERE ticket_id = ? AND event_id = ?';

/** Whether a message is Wardline's reaction to an alarm: the advice to call 120, or the urgency question. */
function reactsToAlarm({ id, notice }: ConversationMessage): boolean {
  return notice === 'emergency' || /^urgency-\d/.test(id);
}

/**
 * Returns what the patient has written, without the callback number, which a ticket shows only masked. A text that is too
 * long starts with the messages that raised an alarm, newest first, and loses its middle.
 */
function describe(messages: readonly ConversationMessage[]): string {
  const texts: string[] = [];
  const alarms: string[] = [];
  for (const message of messages) {
    if (message.sender === 'patient' && message.id !== CALLBACK_MESSAGE_ID) texts.push(message.text);
    else if (reactsToAlarm(message)) alarms.unshift(...texts.slice(-1));
  }
  const whole = texts.join('\n');
  if (whole.length <= DESCRIPTION_MAX) return whole;
  const kept = Math.floor((DESCRIPTION_MAX - CUT.length) / 2);
  return [...alarms, whole].join(CUT).slice(0, kept) + CUT + whole.slice(-kept);
}

/**
 * Whether a conversation needs an urgent ticket unless an agent ends it. An agent's reply does not count, because it may be
 * only a greeting (ADR 123).
 */
export function needsFollowUp({ suspicion, callback, emergencyWallMs }: Conversation): boolean {
  const isAlarming = emergencyWallMs !== null || suspicion === 'asked' || suspicion === 'hinted';
  return isAlarming && (callback === null || callback === 'offered');
}

/**
 * Plans the ticket of a conversation that has ended without a reply, or whose emergency callback is not made
 * automatically. A conversation gets at most one.
 * @param callbackNumber The number of that callback.
 */
export async function planConversationTicket(
  context: DataContext,
  conversation: Conversation,
  callbackNumber?: string,
): Promise<readonly Statement[]> {
  const { id, channel, department, patientRef, phone, emergencyWallMs } = conversation;
  const isUrgent = emergencyWallMs !== null || needsFollowUp(conversation);
  const { store, dataKey, clock } = context;
  const messages = (await store.read(selectMessages(id))).map((row) => readMessage(dataKey, row));
  const typed = messages.find((message) => message.id === CALLBACK_MESSAGE_ID)?.text;
  const number = callbackNumber ?? phone ?? typed ?? '';
  // An anonymous patient cannot be reached, but an emergency must still be reviewed.
  if (number === '' && !isUrgent) return [];
  const ticket = planOpenTicket(dataKey, await loadSla(context), {
    ticketId: `unanswered-${id}`,
    type: 'enquiry',
    priority: isUrgent ? 'urgent' : 'normal',
    department: department ?? '',
    channel,
    contactId: id,
    patientRef: patientRef ?? undefined,
    phone: number,
    subject: callbackNumber === undefined ? '' : SUBJECTS.callback,
    description: describe(messages),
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

/** Puts a chat that its patient ends into an urgent ticket. Anyone can do that, so chats without a proved number share one. */
export async function reportEndedChat(
  context: DataContext,
  mainDepartment: string,
  conversation: Conversation,
): Promise<void> {
  const { store, dataKey } = context;
  const { id, phone } = conversation;
  if (phone === null) {
    const messages = (await store.read(selectMessages(id))).map((row) => readMessage(dataKey, row));
    await reportUnopenedMessage(context, mainDepartment, { id, text: describe(messages) });
  } else {
    const department = conversation.department ?? mainDepartment;
    await store.write(await planConversationTicket(context, { ...conversation, department }));
  }
}
