/** What an SMS connection can do, and how a text is fitted to it. Pure. */
import { fillVariables } from '#cluster/rules/sms/model/sms-text.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import { PROVIDERS, takesCallbacks } from './providers.js';

/** The template of free text. */
export const TEXT_TEMPLATE = { id: 'text', name: '自由文本 Free text', text: '{text}' };
/** Templates with these IDs replace Wardline's own wording. */
export const CODE_TEMPLATE = 'identity-code';
/** A cloud provider's template for verification codes takes at most six digits, so a long code needs one for notices. */
export const LONG_CODE_TEMPLATE = 'long-code';
export const CHANGE_TEMPLATE = 'appointment-change';
/** Its variables are `date` and `time`. */
export const NOTICE_TEMPLATE = 'clinic-cancellation';

export const EMERGENCY_ADVICE = '您描述的情况可能危及生命，请立即拨打120。回复1，我们马上给您回电。';
/** Is sent instead of an alarm's title, which is free text. */
export const ALERT_TEXT = '医院呼叫中心有新的告警通知，请登录管理面板查看。';
export const CODE_TEXT = '您的电话自助服务验证码是{code}，请勿告诉任何人。如未收到更新的验证码，请使用本条。';
export const REMINDER_PROMPT = '确认请回复1，取消请回复2。';
export const NOTICE_PROMPT = '已知悉请回复1，需要改约请回复2。';

export const SMS_ABILITIES = [
  'receipts',
  'replies',
  'freeText',
  'emergencyAdvice',
  'codes',
  'longCodes',
  'changes',
  'clinicNotices',
] as const;
export type SmsAbility = (typeof SMS_ABILITIES)[number];

/** Carriers require an opt-out hint, and the provider acts on it, so it does not count as a request. */
const OPT_OUT_HINT = /(?:退订|拒收)请?回复? ?(?:TD?|R|N)|回复? ?(?:TD?|R|N) ?(?:退订|拒收)/gi;
const NO_REQUEST = /(?:勿|无[需须]|不[要用必可])(?:直接)?回复|(?:not|n't) reply|reply stop/gi;
const REQUEST =
  /回复[ :“"「【]{0,2}(?:[\da-z是否]|数字|字母|确认|取消|[本此]?短信)|(?:请您?|可以?)(?:直接|及时|尽快|短信)?回复|(?:确认|取消)请?回[\da-z]|please reply|\breply "?(?:\d|(?:with|to this|y|n|yes|no)\b)/i;

export function asksForReply(text: string): boolean {
  return REQUEST.test(text.normalize('NFKC').replaceAll(OPT_OUT_HINT, ' ').replaceAll(NO_REQUEST, ' '));
}

/** Removes Wardline's own requests. An author's words are never cut, because the same clause may say to call 120. */
export function withoutPrompts(text: string): string {
  return text.replace(REMINDER_PROMPT, '').replace(NOTICE_PROMPT, '需要改约请致电医院。');
}

/** On an account without replies not even the provider gets an opt-out, so the patient is given another way. */
export function withOptOutByPhone(text: string): string {
  return text.replaceAll(OPT_OUT_HINT, '退订请致电医院');
}

/** Returns the values with which a template gives exactly this text. */
function findValues(template: string, text: string): Readonly<Record<string, string>> | undefined {
  const [start = '', ...rest] = template.split(/\{([A-Za-z]\w*)\}/);
  const values: Record<string, string> = {};
  let at = start.length;
  for (let index = 0; index < rest.length; index += 2) {
    const [name = '', after = ''] = rest.slice(index);
    const end = index + 2 === rest.length ? text.length - after.length : text.indexOf(after, at + 1);
    if (end <= at) return undefined;
    values[name] = text.slice(at, end);
    at = end + after.length;
  }
  return fillVariables(template, values) === text ? values : undefined;
}

/** Returns the approved template that gives this text, and leaves the least of it to variables. */
export function findApproved({ templates }: SmsSettings, text: string) {
  const lengthOf = (values: object): number => Object.values(values).join('').length;
  return templates
    .flatMap(({ providerId, text: template }) => {
      const values = providerId === undefined ? undefined : findValues(template, text);
      return values === undefined ? [] : { providerId, values };
    })
    .sort((a, b) => lengthOf(a.values) - lengthOf(b.values))
    .at(0);
}

/** @param acceptsCallbacks Whether a token exists that some address may use. */
export function listAbilities(settings: SmsSettings, acceptsCallbacks: boolean): readonly SmsAbility[] {
  const { gateway, templates } = settings;
  const receipts = acceptsCallbacks || !takesCallbacks(gateway);
  const replies = receipts && gateway.isOneWay !== true;
  const find = (id: string) => templates.find((one) => one.id === id);
  const canSend = (id: string): boolean =>
    PROVIDERS[gateway.kind].needsTemplates !== true ||
    (find(id) ?? find(TEXT_TEMPLATE.id))?.providerId !== undefined;
  const freeText = canSend(TEXT_TEMPLATE.id);
  const notice = find(NOTICE_TEMPLATE);
  const noticeText = notice?.providerId === undefined ? withoutPrompts(notice?.text ?? '') : notice.text;
  const has: Record<SmsAbility, boolean> = {
    receipts,
    replies,
    freeText,
    emergencyAdvice: replies && (freeText || findApproved(settings, EMERGENCY_ADVICE) !== undefined),
    codes: canSend(CODE_TEMPLATE),
    longCodes:
      PROVIDERS[gateway.kind].needsTemplates !== true || find(LONG_CODE_TEMPLATE)?.providerId !== undefined,
    changes: canSend(CHANGE_TEMPLATE),
    clinicNotices: canSend(NOTICE_TEMPLATE) && (replies || !asksForReply(noticeText)),
  };
  return SMS_ABILITIES.filter((ability) => has[ability]);
}
