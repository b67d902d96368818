/** Reads the answer to "Is this an emergency?", which the IVR, the chat and SMS ask when triage is unsure. Pure. */

export const URGENCY_KEYS = { yes: '1', no: '2' } as const;

const DENIAL_CHARACTERS_MAX = 30;
const PADDING = /[\s\p{P}啊呀]|谢谢|thanks/gu;
const BARE_YES = /^(?:1|(?:[是对對嗯]的?|(?:很|非常|挺)?[紧緊]?急的?|itis|its|急[症救诊])+)$/u;
/** A yes counts among other words, because a worried person says more than was asked. */
const YES_WORDS =
  /^1[\s,!]|(?:^|[\s\p{P}])(?:[是对對][的啊呀\s\p{P}]|当然)|[紧緊很]急|\b(?:yes|yeah|yep|yup|of course|urgent|emergency)\b/u;
/** Words that deny the urgency or ask about it. A "not" about anything else leaves a yes intact. */
const DOUBT =
  /[不没沒][是很太算那么紧緊着著]*急|[没沒]事|(?:\bno(?:t|n|thing)?|n['’]t)[ -](?:\w+ ){0,2}(?:urgent|emergency|rush)|^(?!yes|是的).*[?吗]$/u;
const NO =
  /^(?:2|(?:不是?很?太?[紧緊着著]?急|不是|否|[没沒]事了?|no|(?:itis|its)?not(?:urgent|anemergency))+)$/u;
/** Other words for 不急, which count only without a pause in them. 没有急诊 may say that no emergency room is open. */
const NO_EMERGENCY =
  /[这這我]?[并並]?(?:不[是算](?:什么|啥)?急[诊診]|(?:不[是算]|[没沒]有?)(?:什么|啥)?(?:急[症事病]|[紧緊]急(?:情[况況]|的?事)))/gu;
/** 不，很急 says the opposite of 不很急, 不是不急 the opposite of 不是，不急, and neither a question nor a cry of "no no no" denies anything. */
const NO_DENIAL =
  /[\s\p{P}啊呀][是很太紧緊着著]*急|不是\s*(?:不(?!是)|[没沒])|不是\s*不是[很太紧緊着著急]|(?:no\W+){2}no|\?/u;
const WORSENING = /加重|严重|\bworse\b/iu;
const SLIP =
  /[按点點选選发發说說打回答弄搞][错錯]|[错錯]了|不对|手滑|误[触点按]|(?<!\d)1\p{P}*$|\b(?:my mind|take \w+ back|wrong|mistake|mis-?(?:click|tap|typ)\w*|accident(?:al)?ly|by accident|meant|oops)\b/iu;

/** A denial must be the whole text: 不是，他更难受了 denies nothing. Returns undefined for a text that is no answer. */
export function findUrgencyAnswer(written: string): keyof typeof URGENCY_KEYS | undefined {
  const text = written.normalize('NFKC').toLowerCase().trim();
  const plain = text.replaceAll(PADDING, '');
  const denial = text.replaceAll(NO_EMERGENCY, '不急');
  if (
    text.length <= DENIAL_CHARACTERS_MAX &&
    NO.test(denial.replaceAll(PADDING, '')) &&
    !NO_DENIAL.test(denial)
  )
    return 'no';
  const isBare = plain.length <= DENIAL_CHARACTERS_MAX && BARE_YES.test(plain);
  return (isBare || YES_WORDS.test(text)) && !DOUBT.test(text) ? 'yes' : undefined;
}

/** Whether a patient who has denied an emergency may be saying that this was a slip, or no longer holds. */
export function mayRetractDenial(text: string): boolean {
  return SLIP.test(text) || mayHaveWorsened(text);
}

export function mayHaveWorsened(text: string): boolean {
  return WORSENING.test(text);
}
