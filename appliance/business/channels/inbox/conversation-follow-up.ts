/** Leaves what a conversation could not finish to a person: an emergency on the list of emergencies, anything else in a ticket. */
import type { Conversation, ConversationMessage } from '#cluster/contracts/conversations.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { planOpenEmergency } from '#cluster/store/emergency-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import {
  CALLBACK_MESSAGE_ID,
  CONVERSATION_COLUMNS,
  conversationMeets,
  IS_UNRESOLVED,
  readConversation,
  readMessage,
  selectMessages,
  type Condition,
} from '../conversations/conversation-rows.js';

const DESCRIPTION_MAX = 4000;
const CUT = '\n……（有删节，请阅读完整会话 / Shortened; read the whole conversation）……\n';
/** An agent's reply does not settle a suspicion, because it may be only a greeting (ADR 93). */
const IS_LEFT_OPEN = `state = 'ended' AND (${IS_UNRESOLVED} OR suspicion IN ('asked', 'hinted'))`;
const UNDESCRIBED = `SELECT ${CONVERSATION_COLUMNS} FROM conversations
  WHERE state IN ('queued', 'active') AND emergency_wall_ms IS NOT NULL AND NOT EXISTS (SELECT 1 FROM emergencies e
    WHERE e.id = conversations.id AND (e.text IS NOT NULL OR e.outcome IS NOT NULL)) LIMIT 25`;

/** Whether a message is Wardline's reaction to an alarm: the advice to call 120, or the urgency question. */
function reactsToAlarm({ id, notice }: ConversationMessage): boolean {
  return notice === 'emergency' || /^urgency-\d/.test(id);
}

/**
 * Returns what the patient has written, without the callback number, which is shown only masked. A text that is too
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

export function mayBeEmergency({ suspicion, emergencyWallMs }: Conversation): boolean {
  return emergencyWallMs !== null || suspicion === 'asked' || suspicion === 'hinted';
}

/** The number is the one that the patient has entered for a callback, or else the conversation's own. */
async function readDetails({ store, dataKey }: DataContext, { id, phone }: Conversation) {
  const messages = (await store.read(selectMessages(id))).map((row) => readMessage(dataKey, row));
  const typed = messages.find((message) => message.id === CALLBACK_MESSAGE_ID)?.text;
  return { number: typed ?? phone ?? '', text: describe(messages) };
}

/**
 * Puts a possible emergency on the list of emergencies, or brings the number and the text of its entry up to date.
 * @param options.condition By default, the conversation must have ended without a person closing it.
 * @param options.number A callback number that is not stored yet.
 */
export async function planListEntry(
  context: DataContext,
  conversation: Conversation,
  options: { readonly condition?: Condition; readonly number?: string; readonly wallMs?: number } = {},
): Promise<readonly Statement[]> {
  if (!mayBeEmergency(conversation)) return [];
  const { id, channel, department, emergencyWallMs } = conversation;
  const { number, text } = await readDetails(context, conversation);
  return planOpenEmergency(
    context.dataKey,
    {
      id,
      channel,
      reason: emergencyWallMs === null ? 'suspected' : 'emergency',
      department: department ?? '',
      contactId: id,
      phone: options.number ?? number,
      // An entry without a text would be described again and again.
      text: text === '' ? '…' : text,
      wallMs: options.wallMs ?? context.clock.wallMs(),
    },
    conversationMeets(id, options.condition ?? [IS_LEFT_OPEN]),
  );
}

/**
 * Adds the number and the text to the entries of new emergencies, so that the advice to call 120 need not wait for them.
 * It also lists an emergency that has no entry. Safe to run on every node at once.
 */
export async function describeEmergencies(context: DataContext): Promise<number> {
  const { store, dataKey } = context;
  if (!dataKey.isLoaded) return AGAIN;
  const plans = (await store.readReplica([UNDESCRIBED])).map((row) =>
    planListEntry(context, readConversation(dataKey, row), {
      condition: [IS_UNRESOLVED],
      wallMs: row.emergencyWallMs ?? 0,
    }),
  );
  if (plans.length === 0) return IDLE;
  await store.write((await Promise.all(plans)).flat());
  return AGAIN;
}

/** Plans the ticket of an ordinary conversation that has ended without a reply. An anonymous patient cannot be reached. */
export async function planConversationTicket(
  context: DataContext,
  conversation: Conversation,
): Promise<readonly Statement[]> {
  const { id, channel, department, patientRef } = conversation;
  const { number, text } = await readDetails(context, conversation);
  if (number === '') return [];
  const ticket = planOpenTicket(context.dataKey, await loadSla(context), {
    ticketId: `unanswered-${id}`,
    type: 'enquiry',
    priority: 'normal',
    department: department ?? '',
    channel,
    contactId: id,
    patientRef: patientRef ?? undefined,
    phone: number,
    subject: '',
    description: text,
    createdBy: '',
    createdWallMs: context.clock.wallMs(),
  });
  return [ticket];
}
