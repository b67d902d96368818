/** The SMS that answer a patient's reply. They name an appointment only by its label (`Visit`). Pure. */
import type { ConversationLanguage } from '#cluster/contracts/conversations.js';
import { fillVariables } from '#cluster/rules/sms/model/sms-text.js';
import { draftSms, type SmsDraft } from '../../sms/model/sms-draft.js';
import { writeDate, type Values } from '../campaign-messages.js';
import type { Question } from './decide-reply.js';
import type { Answer } from './read-reply.js';

export const OUTCOME_KINDS = [
  'confirmed',
  'cancelled',
  'delayed',
  'failed',
  'acknowledged',
  'rebooking',
] as const;
export type Outcome = (typeof OUTCOME_KINDS)[number];

const OUTCOMES: Readonly<Record<ConversationLanguage, Readonly<Record<Outcome, string>>>> = {
  zh: {
    confirmed: '已收到您的确认{visit}，请按时就诊。',
    cancelled: '预约已取消{visit}。如非本人操作，请致电医院。',
    delayed: '已收到取消申请{visit}，目前尚未取消成功，有结果后会短信通知您。',
    failed: '未能确认预约已取消{visit}，工作人员将与您联系。',
    acknowledged: '已记录您知悉停诊{visit}，请勿按原时间到院。需要改约请回复2。',
    rebooking: '已收到改约申请{visit}，请勿按原时间到院，工作人员将致电为您改约。',
  },
  en: {
    confirmed: 'Thank you for confirming your appointment{visit}.',
    cancelled: 'Your appointment{visit} is cancelled. If you did not ask for this, call the hospital.',
    delayed:
      'We have your request, but your appointment{visit} is not cancelled yet. We will text you the result.',
    failed: 'We could not confirm that your appointment{visit} is cancelled. Our staff will contact you.',
    acknowledged: 'Thank you. The clinic{visit} is cancelled, so please do not come. Reply 2 to rebook.',
    rebooking: 'The clinic{visit} is cancelled, so please do not come. Our staff will call you to rebook.',
  },
};

const QUESTIONS: Readonly<Record<ConversationLanguage, Readonly<Record<Answer, string>>>> = {
  zh: { confirm: '您要确认哪个预约？请回复字母：', cancel: '尚未取消。您要取消哪个预约？请回复字母：' },
  en: {
    confirm: 'Which appointment do you confirm? Reply with its letter: ',
    cancel: 'Nothing is cancelled yet. Which appointment do you want to cancel? Reply with its letter: ',
  },
};

/** A provider whose variables cannot hold the whole question gets one of these for each appointment. */
export const CHOICE_TEXTS: Readonly<Record<Answer, string>> = {
  confirm: '您有多个预约。如要确认的是{date}、时间{time}、就诊人{name}的预约，请回复{letter}。',
  cancel: '尚未取消，您有多个预约。如要取消的是{date}、时间{time}、就诊人{name}的预约，请回复{letter}。',
};

/** Returns the date, time and name, as far as the SMS that was sent contains them. A department can reveal a diagnosis. */
export function labelOf({ date, time, name }: Values, sentText: string): string {
  return [date && writeDate(date), time, name]
    .filter((value) => value !== undefined && sentText.includes(value))
    .join(' ');
}

function translate(label: string, language: ConversationLanguage): string {
  if (language === 'zh') return label;
  return label.replace(/(\d+)月(\d+)日/, (_, month: string, day: string) => {
    const monthName = new Date(2000, Number(month) - 1).toLocaleString('en', { month: 'long' });
    return `${day} ${monthName}`;
  });
}

export function writeOutcome(outcome: Outcome, label: string, language: ConversationLanguage): string {
  const visit = language === 'zh' ? `（${label}）` : ` (${translate(label, language)})`;
  return OUTCOMES[language][outcome].replace('{visit}', () => (label === '' ? '' : visit));
}

export function writeQuestion({ answer, choices }: Question, language: ConversationLanguage): string {
  const texts = choices.map(({ letter, label }) => `${letter.toUpperCase()} ${translate(label, language)}`);
  return QUESTIONS[language][answer] + texts.join(language === 'zh' ? '；' : '; ');
}

export function draftOutcome(
  number: string,
  outcome: Outcome,
  label: string,
  language: ConversationLanguage,
): SmsDraft {
  const fallback = writeOutcome(outcome, label || '本次预约', 'zh');
  return draftSms(number, { text: writeOutcome(outcome, label, language), fallback });
}

export function draftChoice(
  number: string,
  answer: Answer,
  { letter, label }: Pick<Question['choices'][number], 'letter' | 'label'>,
): SmsDraft {
  const [, date = '-', time = '-', name = '-'] = /^(\d+月\d+日)? ?(\d\d:\d\d)? ?(.+)?$/.exec(label) ?? [];
  const values = { date, time, name, letter: letter.toUpperCase() };
  return draftSms(number, { text: fillVariables(CHOICE_TEXTS[answer], values) });
}
