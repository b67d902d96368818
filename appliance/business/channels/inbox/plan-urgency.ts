/** Decides what a patient's message does to the urgency of a chat or an SMS conversation. Pure. */
import type {
  Conversation,
  ConversationLanguage,
  ConversationMessage,
} from '#cluster/contracts/conversations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Verdict } from '#cluster/rules/triage/model/triage-types.js';
import {
  findUrgencyAnswer,
  mayHaveWorsened,
  mayRetractDenial,
  URGENCY_KEYS,
} from '#cluster/rules/triage/model/urgency-answer.js';
import { planAddMessage } from '../conversations/conversation-rows.js';
import { planEmergency, type QueueContext } from './plan-queue.js';

/**
 * `askMeaning`: the question about a 1 that may also select the assistant's first choice. `wait`: the question is still
 * unanswered. `uphold`: the patient is told that the denial still holds.
 */
type UrgencyStep = 'escalate' | 'ask' | 'askMeaning' | 'wait' | 'clear' | 'uphold' | 'hint' | 'none';

export interface Urgency extends Pick<Conversation, 'suspicion' | 'emergencyWallMs'> {
  /** Whether the assigned agent has written. */
  readonly isAttended: boolean;
  /** Set while the assistant serves a chat after a denial. `resumed` holds until the patient has answered it once. */
  readonly dialogue?: 'resumed' | 'continued' | undefined;
}

/** The question names 120, because the patient may never read another message. */
export const URGENCY_QUESTION: Readonly<Record<ConversationLanguage, Record<'text' | 'yes' | 'no', string>>> =
  {
    zh: { text: '请问现在情况紧急吗？紧急请立即拨打120并回复1，不紧急请回复2。', yes: '紧急', no: '不紧急' },
    en: {
      text: 'Is this an emergency? If it is, call 120 now and reply 1. If not, reply 2.',
      yes: 'Yes',
      no: 'No',
    },
  };

const MEANING_QUESTION: Readonly<Record<ConversationLanguage, string>> = {
  zh: '您回复的1是指情况紧急吗？紧急请立即拨打120并再回复1；如果只是选第一项，请回复2。',
  en: 'Does your 1 mean an emergency? If so, call 120 now and reply 1 again. If you meant the first option, reply 2.',
};

/** Follows each reply in a chat that is no answer, because that reply has removed the buttons. */
const REMINDER: Readonly<Record<ConversationLanguage, string>> = {
  zh: '紧急请回复1，不紧急请回复2。未答复将按紧急情况处理。',
  en: 'Please reply 1 if it is an emergency, or 2 if not. Without an answer, we treat it as one.',
};

/** These give a patient a way back from a denial that does not depend on being understood (ADR 93). */
export const DENIAL_REPLIES: Readonly<Record<'clear' | 'uphold', Record<ConversationLanguage, string>>> = {
  clear: {
    zh: '好的，按不紧急处理。如果选错了或情况加重，请随时回复1。',
    en: 'Noted as not urgent. If that was a mistake or things get worse, reply 1 at any time.',
  },
  uphold: {
    zh: '已收到，目前仍按不紧急处理。如果情况紧急，请立即拨打120并回复1。',
    en: 'Received. This is still noted as not urgent. If it is urgent, call 120 now and reply 1.',
  },
};

/** An SMS with emergency advice is not sent after this time. */
export const ADVICE_VALID_MS = 1_800_000;

const ANSWER_MS = { chat: 60_000, sms: 180_000 } as const;
const YES_KEY = /^\s*[1１]+[\s\p{P}]*$/u;
const IS_ORDINARY = "state <> 'ended' AND emergency_wall_ms IS NULL";
const IS_ASKED = `${IS_ORDINARY} AND suspicion = 'asked'`;
const IS_UNASKED = `${IS_ORDINARY} AND suspicion IS NOT 'asked'`;
const PATIENT_WROTE_LAST = `(SELECT sender FROM conversation_messages
  WHERE conversation_id = conversations.id AND sender <> 'system' ORDER BY position DESC LIMIT 1) = 'patient'`;
const HAS_WRITTEN_SINCE_DENIAL = `${IS_ORDINARY} AND suspicion = 'cleared' AND ${PATIENT_WROTE_LAST}`;

/**
 * A denial holds for what has been written before it, and can be taken back. A later alarm is asked about again, unless an
 * agent is reading.
 */
export function decideUrgency(
  { isAttended, dialogue, suspicion, emergencyWallMs }: Urgency,
  verdict: Verdict,
  text: string,
): UrgencyStep {
  const answer = findUrgencyAnswer(text);
  const isAsked = suspicion === 'asked';
  // A denial comes first, because "not an emergency" itself contains an alarming word.
  if (answer === 'no' && suspicion !== null) return isAsked ? 'clear' : 'none';
  if ((answer === 'yes' && isAsked) || verdict === 'emergency') return 'escalate';
  if (emergencyWallMs !== null) return 'none';
  if (isAsked) return 'wait';
  if (dialogue !== undefined && YES_KEY.test(text)) return 'askMeaning';
  // Once an agent has written, a 1 or a plain yes may answer the agent.
  if (suspicion !== null && YES_KEY.test(text)) return isAttended ? 'ask' : 'escalate';
  if (dialogue !== undefined) {
    // A yes answers the assistant, and so does a later "that is wrong".
    if (dialogue === 'resumed' ? mayRetractDenial(text) : mayHaveWorsened(text)) return 'ask';
  } else if (suspicion === 'cleared') {
    if (mayRetractDenial(text) || (answer === 'yes' && (!isAttended || verdict !== 'routine'))) return 'ask';
    if (verdict === 'routine' && !isAttended) return 'uphold';
  }
  if (verdict === 'routine') return 'none';
  return isAttended ? 'hint' : 'ask';
}

/**
 * Reads where the assistant stands after the patient's latest denial. The transcript is the only state, so a repeated
 * request gets the same result on either node.
 * @returns `heldText` is what the question has kept from the assistant. It is set only directly after the denial.
 */
export function readDenial(
  messages: readonly Pick<ConversationMessage, 'id' | 'sender' | 'text'>[],
): Pick<Urgency, 'dialogue'> & { readonly heldText?: string } {
  const denialAt = messages.findLastIndex(({ id }) => id.startsWith('clear-'));
  const textsOf = (from: number, to?: number): readonly string[] =>
    messages.slice(from, to).flatMap(({ sender, text }) => (sender === 'patient' ? text : []));
  const laterCount = textsOf(denialAt + 1).length;
  if (laterCount > 0) return { dialogue: laterCount === 1 ? 'resumed' : 'continued' };
  const questionAt = messages.findLastIndex(({ id }) => /^urgency-\d/.test(id));
  return { dialogue: 'resumed', heldText: textsOf(questionAt - 1, denialAt - 1).join('，') };
}

export function planClearSuspicion(id: string): Statement {
  return ["UPDATE conversations SET suspicion = 'cleared' WHERE id = ?", id];
}

/** The statements are safe to repeat. */
export function planUrgency(
  context: QueueContext,
  { id, channel, language, revision }: Pick<Conversation, 'id' | 'channel' | 'language' | 'revision'>,
  step: UrgencyStep,
): readonly Statement[] {
  if (step === 'escalate') return planEmergency(context, { id, channel });
  const { dataKey, nowWallMs: wallMs } = context;
  if (step === 'clear' || step === 'uphold') {
    const text = DENIAL_REPLIES[step][language];
    const reply = { id: `${step}-${String(revision)}`, sender: 'bot', text, wallMs } as const;
    return step === 'clear'
      ? [planAddMessage(dataKey, id, reply, [IS_ASKED]), planClearSuspicion(id)]
      : [planAddMessage(dataKey, id, reply, [HAS_WRITTEN_SINCE_DENIAL])];
  }
  if (step === 'hint')
    return [[`UPDATE conversations SET suspicion = 'hinted' WHERE id = ? AND ${IS_ORDINARY}`, id]];
  if (step === 'none' || (step === 'wait' && channel === 'sms')) return [];
  const question = URGENCY_QUESTION[language];
  const choices = (['yes', 'no'] as const).map((answer) => ({
    value: URGENCY_KEYS[answer],
    label: question[answer],
  }));
  if (step === 'wait') {
    const reminder = {
      id: `urgency-reminder-${String(revision)}`,
      sender: 'bot',
      text: REMINDER[language],
      choices,
      wallMs,
    } as const;
    return [planAddMessage(dataKey, id, reminder, [`${IS_ASKED} AND ${PATIENT_WROTE_LAST}`])];
  }
  const text = step === 'askMeaning' ? MEANING_QUESTION[language] : question.text;
  const sql = `UPDATE conversations SET suspicion = 'asked', answer_due_wall_ms = ? WHERE id = ? AND ${IS_UNASKED}`;
  return [
    planAddMessage(dataKey, id, { id: `urgency-${String(revision)}`, sender: 'bot', text, choices, wallMs }, [
      IS_UNASKED,
    ]),
    [sql, wallMs + ANSWER_MS[channel], id],
  ];
}
