/** The SMS that answer a patient who may have an emergency. Pure. */
import type { ConversationLanguage } from '#cluster/contracts/conversations.js';
import { EMERGENCY_ADVICE } from '../sms/model/abilities.js';
import { draftSms, type SmsDraft } from '../sms/model/sms-draft.js';
import { DENIAL_REPLIES, URGENCY_QUESTION } from './plan-urgency.js';

export const EMERGENCY_SMS = {
  emergency: {
    zh: EMERGENCY_ADVICE,
    en: 'This may be life-threatening. Call 120 now. Reply 1 and we will call you at once.',
  },
  question: { zh: URGENCY_QUESTION.zh.text, en: URGENCY_QUESTION.en.text },
  ...DENIAL_REPLIES,
  noCallback: {
    zh: '我们无法立即回电，已请工作人员尽快联系您。请不要等待，立即拨打120。',
    en: 'We cannot call you at once, and have asked our staff to contact you. Do not wait: call 120 now.',
  },
} as const;

export type EmergencySmsKind = keyof typeof EMERGENCY_SMS;

export function draftEmergencySms(
  kind: EmergencySmsKind,
  number: string,
  language: ConversationLanguage,
): SmsDraft {
  return draftSms(number, { text: EMERGENCY_SMS[kind][language], fallback: EMERGENCY_SMS[kind].zh });
}
