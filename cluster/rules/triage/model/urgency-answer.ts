/** Reads the answer to "Is this an emergency?", which the IVR, the chat and SMS ask when triage is unsure. Pure. */

export const URGENCY_KEYS = { yes: '1', no: '2' } as const;

const ANSWER_CHARACTERS_MAX = 30;
const YES =
  /^(?:1|(?:[是对對嗯]的?|(?:很|非常|挺)?[紧緊]?急的?|yes|yeah|itis|its|urgent|(?:an)?emergency|急[症救诊])+)$/u;
const NO =
  /^(?:2|(?:不是?很?太?[紧緊着著]?急|不是|否|[没沒]事了?|no|(?:itis|its)?not(?:urgent|anemergency))+)$/u;
/** 不，很急 says the opposite of 不很急, and a question denies nothing. */
const NO_DENIAL = /[\s\p{P}啊呀][是很太紧緊着著]*急|[?？]/u;
/** A yes counts even if more follows, unless that takes it back. */
const OPENS_WITH_YES = /^(?:ye(?:s|ah)\b|是的|[是对對][,， ])(?!.*(?:[不没沒]|\bno|n['’]t))/iu;

/** A denial must be the whole text: 不是，他更难受了 denies nothing. Returns undefined for a text that is no answer. */
export function findUrgencyAnswer(text: string): keyof typeof URGENCY_KEYS | undefined {
  if (text.length > ANSWER_CHARACTERS_MAX) return undefined;
  const plain = text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s\p{P}啊呀]|谢谢|thanks/gu, '');
  if (YES.test(plain) || OPENS_WITH_YES.test(text)) return 'yes';
  return NO.test(plain) && !NO_DENIAL.test(text) ? 'no' : undefined;
}
