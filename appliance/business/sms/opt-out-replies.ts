/** Recognises the replies with which a patient opts out of messages, or in again. Pure. */
import { foldKeyword, foldText } from '../../../cluster/base/written-text.js';

const COURTESY =
  /[谢多感]谢[你您]?们?|[你您]好|好的|^收到|麻烦[你您]?们?|请|[了吧啊啦哈]|please|pls|thankyou|thanks|thx/g;
const WISH = '(?:我?(?:要求?|想要?|需要|申|确认)?|[帮给]我|回复?|i(?:want|wish|dlike|wouldlike)to)';
const MESSAGES = '(?:你们|医院|所有|全部|这[个些种类]|此类?|该|的|短信|信息|消息|通知|提醒|服务|一下)*';
const REQUESTS = [
  '(?:td|退订|退定|拒收|拒绝接收|取消订阅|停止发送)+',
  '取消短信',
  '(?:以后)?(?:不要|不用|别|勿)再?(?:给我)?发送?',
  '不(?:想|要|再)再?接?收到?',
  'unsubscribe(?:me)?|optout|stopall',
  '(?:stop|dont|donot)(?:(?:text|texting|message|messaging)me|(?:send|sending)?(?:me)?(?:these)?(?:messages|texts|sms))',
];
const OPT_OUT = new RegExp(`^${WISH}${MESSAGES}(?:${REQUESTS.join('|')})${MESSAGES}(?:给我)?$`);
/** These count only as the whole reply: "T 38.5" is a temperature, and "it won't stop" a symptom. */
const SHORT_OPT_OUT = /^(?:回复?)?(?:t|r|(?:stop)+)(?:退订|拒收)?$/;
const OPT_IN = new RegExp(`^${WISH}(?:dy|start|unstop|(?:恢复|重新)?订阅|取消退订)${MESSAGES}$`);
/** 退订 also means to cancel a booking, and Td is a vaccine. */
const OTHER_MEANING = /预约|[挂的家]号|门诊|体检|床位|套餐|疫苗|vaccin|booster|shot|[按回点]错/;
/** A keyword next to a question word or a negation is only mentioned. */
const MENTION =
  /(?:怎么|如何|[不别没勿][要想用是有]?|not|n['’]?t|how.*) +(?:td|退订|拒收|unsub)|什么意思|是什么/;

const essenceOf = (text: string): string => foldKeyword(text).replaceAll(COURTESY, '');

/** @returns `saysMore` is true if the reply has other content, which an agent must read. */
export function findOptOut(
  reply: string,
): { readonly isOptedOut: boolean; readonly saysMore: boolean } | undefined {
  const text = foldText(reply);
  const whole = text.includes('?') ? '' : essenceOf(text);
  if (OPT_OUT.test(whole) || SHORT_OPT_OUT.test(whole)) return { isOptedOut: true, saysMore: false };
  if (OPT_IN.test(whole)) return { isOptedOut: false, saysMore: false };
  if (OTHER_MEANING.test(text) || MENTION.test(text)) return undefined;
  // In Chinese a space separates clauses.
  const clauses = text.split(/[,.;!。、~\n]|(?<=\?)|(?<=\p{Script=Han}|^td) | (?=\p{Script=Han})/u);
  const isAsked = clauses.some((clause) => !clause.includes('?') && OPT_OUT.test(essenceOf(clause)));
  return isAsked ? { isOptedOut: true, saysMore: true } : undefined;
}
