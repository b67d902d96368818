/** The wording that Wardline suggests for reminders, and what counts as free text instead. Pure. */
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';

// Families share phones, and a department can reveal a diagnosis, so these texts name none.
export const STANDARD_TEXTS = {
  appointment: {
    smsText: '您预约了{date} {time}的门诊，请提前15分钟到院。退订回TD',
    callText: '您好，这里是医院预约中心。您预约了{date}{time}的门诊。',
  },
  followUp: {
    smsText: '您于{date}在本院就诊，请遵医嘱用药并按时复诊。退订回TD',
    callText: '您好，这里是医院随访中心。您于{date}在本院就诊，请遵医嘱用药并按时复诊。',
  },
};

/**
 * Returns whether a patient would read or hear words of the campaign's author. An SMS template is approved wording.
 * An agent's script is not, but it reaches patients only through a person.
 */
export function hasFreeText({ channels, smsText = '', callText = '' }: CampaignSettings): boolean {
  const isFree = (field: 'smsText' | 'callText', text: string): boolean =>
    text !== '' && Object.values(STANDARD_TEXTS).every((standard) => standard[field] !== text);
  return (
    (channels.includes('sms') && isFree('smsText', smsText)) ||
    (channels.includes('call') && isFree('callText', callText))
  );
}
