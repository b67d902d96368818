/** What patients read and hear. No text names the plan, the department or a diagnosis. */
import { draftSms, type SmsDraft } from '../sms/model/sms-draft.js';
import { isClinical } from './model/plan.js';
import type { ProgrammeSettings, Plan } from './schemas.js';

export const GREETING = '您好，这里是医院的随访电话。';

/** Keeps the end of a Chinese name, because a family shares its beginning. */
export function shortName(name = ''): string {
  const characters = Array.from(name.trim());
  return /\p{Script=Han}/u.test(name) ? `*${characters.at(-1) ?? ''}` : `${characters[0] ?? ''}*`;
}

/** The short code of a link has this many letters and digits, which makes 47 bits. */
export const CODE_LENGTH = 8;

export const codeOf = (token: string): string => token.replaceAll(/[-_]/g, '').slice(0, CODE_LENGTH);

/** Returns undefined if the links have no address. */
export function draftInvitation(
  { publicUrl, templateId }: ProgrammeSettings,
  plan: Pick<Plan, 'purpose'>,
  { number, name: fullName }: { readonly number: string; readonly name: string | undefined },
  token: string,
): SmsDraft | undefined {
  if (publicUrl === undefined) return undefined;
  const [link, name] = [`${publicUrl.replace(/\/$/, '')}/f/${token}`, shortName(fullName)];
  const wish = isClinical(plan) ? '医院想了解您的近况' : '医院想听取您对服务的意见';
  const text = `${name}您好，${wish}，请填写问卷 ${link} 退订回TD`;
  return draftSms(number, { link, token, code: codeOf(token), name, text }, templateId);
}

export const PAGE_TEXTS = {
  zh: {
    title: '医院问卷',
    questionnaire: '问卷',
    identify: '这份问卷是给 {name} 的。为保护隐私，请输入这位患者的出生日期。',
    birthDate: '出生日期（8 位数字，如 19650308）',
    wrong: '出生日期不符。请确认填写的是短信中这位患者的出生日期。',
    repeated: '该题此前已提交，不能修改。如答错了或情况有变，请致电医院；紧急时请拨打 120。',
    unsaved: '刚才的回答没有保存，医院尚未收到。如感到不适，请致电医院；紧急时请拨打 120。',
    next: '继续',
    optional: '没有可不填。',
    number: '请填写 {min} 至 {max} 的数字；没有测量可不填。',
    pressure: '低压应低于高压，这两项没有保存。请核对后重新填写。',
    invalid: '这个回答无法识别，没有保存。请重新填写。',
    decline: '不再接收这份问卷',
    declineConfirm: '确认停止',
    declined: '已停止发送这份问卷。',
    done: '问卷已提交，感谢您的配合。',
    worrying: '问卷已提交，护士会尽快与您联系。如症状加重，请立即就医。',
    emergency: '您的情况可能很紧急，请立即拨打 120。我们已通知医院，并会尽快给您来电。',
    locked: '错误次数过多，链接已锁定。如需帮助，请致电医院。',
    closed: '链接无效或已结束。',
    unavailable: '暂时无法保存，请稍后再试。如感到不适，请致电医院或拨打 120。',
    footer: '如有急症，请立即拨打 120。',
  },
  en: {
    title: 'Hospital questionnaire',
    questionnaire: 'Questionnaire',
    identify:
      "This questionnaire is for {name}. To protect their privacy, please enter this patient's date of birth.",
    birthDate: 'Date of birth (8 digits, such as 19650308)',
    wrong: 'The date does not match. Please enter that of the patient whom the message names.',
    repeated:
      'That question was already answered, and cannot be changed. To correct it, call the hospital, or 120 in an emergency.',
    unsaved: 'Your last answer was not saved. If you feel unwell, call the hospital, or 120 in an emergency.',
    next: 'Continue',
    optional: 'You can leave this empty.',
    number: 'Enter a number from {min} to {max}. If you have not measured it, leave this empty.',
    pressure: 'The lower reading must be below the upper, so neither was saved. Please enter both again.',
    invalid: 'That answer could not be read, and was not saved. Please try again.',
    decline: 'Stop sending this questionnaire',
    declineConfirm: 'Yes, stop it',
    declined: 'This questionnaire has been stopped.',
    done: 'Thank you. Your answers have been submitted.',
    worrying: 'Thank you. A nurse will contact you soon. If you get worse, see a doctor at once.',
    emergency:
      'This may be an emergency. Call 120 now. We have alerted the hospital, and will call you as soon as we can.',
    locked: 'There were too many wrong attempts, and the link is locked. Please call the hospital.',
    closed: 'This link is not valid, or is no longer open.',
    unavailable:
      'We cannot save your answer now. Please try again later. If you feel unwell, call the hospital or 120.',
    footer: 'In an emergency, call 120 now.',
  },
} as const;
