/** Recognises the replies with which a patient opts out of messages, or in again. Pure. */
import { foldKeyword, foldText } from '#cluster/base/written-text.js';

const COURTESY =
  /[谢多感]谢[你您]?们?(?:合作|配合)?|[你您]好|好的|^收到|麻烦[你您]?们?|请|[了吧啊啦哈]|please|pls|thankyou|thanks|thx/g;
const WISH = '(?:我?(?:要求?|想要?|需要|申|确认)?|[帮给]我|回复?|i(?:want|wish|dlike|wouldlike)to)';
const MESSAGES =
  '(?:你们|医院|所有|全部|这[个些种类]|此类?|该|的|(?:预约|挂号|门诊|体检|复诊|随访|疫苗)?(?:短信|信息|消息|通知|提醒)|服务|一下)*';
const REQUESTS = [
  '(?:td|退订|退定|拒收|拒绝接收|取消订阅|停止发送)+',
  '取消短信',
  '(?:以后)?(?:不需?要|不用|别|勿)(?:再?(?:给我)?发送?|再?[打骚]扰我?|再(?:给我)?打电话)',
  '不(?:想|要|再)再?接?收到?',
  'unsubscribe(?:me)?|optout|stopall',
  '(?:stop|dont|donot)(?:(?:text|texting|message|messaging)me|(?:send|sending)?(?:me)?(?:these)?(?:messages|texts|sms))',
];
const OPT_OUT = new RegExp(`^${WISH}${MESSAGES}(?:${REQUESTS.join('|')})${MESSAGES}(?:给我|1\\d{10})?$`);
/** These count only as the whole reply: "T 38.5" is a temperature, and "it won't stop" a symptom. */
const SHORT_OPT_OUT = /^(?:回复?)?(?:t|r|(?:stop)+)(?:退订|拒收)?$/;
const OPT_IN = new RegExp(`^${WISH}(?:dy|start|unstop|(?:恢复|重新)?订阅|取消退订)${MESSAGES}$`);
/** 退订 also means to cancel a booking, and Td is a vaccine. */
const OTHER_MEANING = /预约|[挂的家]号|门诊|体检|床位|套餐|疫苗|vaccin|booster|shot/;
/** In a reply that has such a word, only a clause like these opts out. */
const ABOUT_MESSAGES = /短信|信息|消息|通知|提醒|[再我]发|扰|unsub|text|messag/;
const VACCINE = /疫苗|vaccin|booster|shot/;
const SLIP = /[按回点]错/;
/** A reason that ends a clause even without punctuation. Other words may not: 别再发了 is also said of an illness. */
const REASON = /(?:去世|过世|已故|不在了|[发打]错(?:人|号码?)?|换号码?|不是本人)了?/g;
/** A keyword next to a question word or a negation is only mentioned. */
const MENTION =
  /(?:怎么|如何|[不别没勿][要想用是有]?|not|n['’]?t|how.*) +(?:td|退订|拒收|unsub)|什么意思|是什么/;

const essenceOf = (text: string): string => foldKeyword(text).replaceAll(COURTESY, '');

function isRequest(clause: string, reply: string): boolean {
  if (clause === 'td') return !VACCINE.test(reply);
  if (clause === 'stop') return /wrong (?:number|person)/.test(reply);
  return OPT_OUT.test(clause) && (!OTHER_MEANING.test(reply) || ABOUT_MESSAGES.test(clause));
}

/** @returns `saysMore` is true if the reply has other content, which an agent must read. */
export function findOptOut(
  reply: string,
): { readonly isOptedOut: boolean; readonly saysMore: boolean } | undefined {
  const text = foldText(reply);
  const whole = text.includes('?') ? '' : essenceOf(text);
  if (OPT_OUT.test(whole) || SHORT_OPT_OUT.test(whole)) return { isOptedOut: true, saysMore: false };
  if (OPT_IN.test(whole)) return { isOptedOut: false, saysMore: false };
  if (SLIP.test(text) || MENTION.test(text)) return undefined;
  // In Chinese a space separates clauses.
  const clauses = text
    .replaceAll(REASON, '$&,')
    .split(/[,.;!。、~\n]|(?<=\?)|(?<=\p{Script=Han}|^td) | (?=\p{Script=Han})/u);
  const isAsked = clauses.some((clause) => !clause.includes('?') && isRequest(essenceOf(clause), text));
  return isAsked ? { isOptedOut: true, saysMore: true } : undefined;
}
