/** Turns a draft into the number and the text of a message. Pure. */
import { requestHints } from '#cluster/base/request-hints.js';
import { normaliseNumber, type NumberPlan } from '#cluster/base/telephone-number.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import {
  fillVariables,
  isMobileNumber,
  listVariables,
  SMS_PARTS_MAX,
  splitSms,
  withSignature,
} from '#cluster/rules/sms/model/sms-text.js';
import { businessErrors } from '../../errors.js';
import { areWithin, fitValues, valueLengthMaxOf } from './model/fit-values.js';
import { draftSms, type SmsContent, type SmsDraft } from './model/sms-draft.js';
import { abilitiesOf, type ActiveSettings } from './sms-settings.js';
import {
  asksForReply,
  findApproved,
  TEXT_TEMPLATE,
  withOptOutByPhone,
  withoutPrompts,
} from './model/abilities.js';
import { PROVIDERS } from './model/providers.js';
import { smsHints } from './model/hints.js';

export function invalid(field: string, fix: string): Error {
  return businessErrors.SMS_INVALID({
    field,
    fix,
    problems: [{ path: field, problem: 'is missing or invalid', fix }],
  });
}

/** Returns the number in E.164 form. Gateways write the country code without a plus. */
export function findNumber(plan: NumberPlan | undefined, written: string): string | undefined {
  if (plan === undefined) return undefined;
  const hasCode = written.startsWith(plan.countryCode) && written.length >= plan.countryCode.length + 10;
  const number = normaliseNumber(hasCode ? `+${written}` : written.trim(), plan);
  return number?.startsWith('+') === true ? number : undefined;
}

/** @throws SMS_INVALID */
export function getMobileNumber(plan: NumberPlan | undefined, written: string): string {
  const number = findNumber(plan, written);
  if (number === undefined || !isMobileNumber(number)) throw invalid('number', requestHints.mobileNumber.en);
  return number;
}

/** @throws SMS_INVALID unless it is a whole mobile or landline number. */
export function getAnyNumber(plan: NumberPlan | undefined, written: string): string {
  const number = findNumber(plan, written);
  if (number === undefined || /^\+86(?!1[3-9]\d{9}$|10\d{8}$|[2-9]\d{9,10}$)/.test(number))
    throw invalid('number', requestHints.phoneNumber.en);
  return number;
}

function composeWording(
  { templateId = TEXT_TEMPLATE.id, values: given }: SmsDraft,
  active: ActiveSettings,
): Omit<SmsContent, 'number'> {
  const { settings } = active;
  const templates: SmsSettings['templates'] = [...settings.templates, TEXT_TEMPLATE];
  const template = templates.find(({ id }) => id === templateId);
  if (template === undefined) throw invalid('templateId', requestHints.existingTemplate.en);
  const values = Object.fromEntries(
    listVariables(template.text).map((name) => {
      const value = given.find((one) => one.name === name)?.value ?? '';
      if (value === '') throw invalid(`values.${name}`, smsHints.allVariables.en);
      return [name, value];
    }),
  );
  const { providerId } = template;
  const filled = fillVariables(template.text, values);
  const unasked = abilitiesOf(active).includes('replies') ? filled : withoutPrompts(filled);
  const { kind, isOneWay = false } = settings.gateway;
  const { needsTemplates = false } = PROVIDERS[kind];
  const byPhone = isOneWay ? withOptOutByPhone(unasked) : unasked;
  // A reminder with a useless hint is better than none.
  const fitted = needsTemplates && findApproved(settings, byPhone) === undefined ? unasked : byPhone;
  // Wardline's own texts, such as the emergency advice, name no template. They go out under one with the same wording.
  const isSought = fitted !== filled || providerId === undefined || templateId === TEXT_TEMPLATE.id;
  const approved = isSought && needsTemplates ? findApproved(settings, fitted) : undefined;
  // The provider has the wording of a template with a code, so nothing can be removed from it.
  const text = withSignature(
    approved === undefined && providerId !== undefined ? filled : fitted,
    settings.signature,
  );
  if (splitSms(text).length > SMS_PARTS_MAX) throw invalid('values', smsHints.messageTooLong.en);
  return { text, providerId, values, ...approved };
}

/** @throws SMS_INVALID */
export function composeText(draft: SmsDraft, active: ActiveSettings): Omit<SmsContent, 'number'> {
  const { gateway, templates, signature } = active.settings;
  const own = composeWording(draft, active);
  if (!PROVIDERS[gateway.kind].needsTemplates) return own;
  const fallback = draft.values.find(
    ({ name }) => name === 'fallback' && draft.templateId === undefined,
  )?.value;
  const content =
    own.providerId === undefined && fallback !== undefined
      ? composeWording(draftSms(draft.number, { text: fallback }), active)
      : own;
  const { providerId, values = {} } = content;
  const template =
    providerId === undefined ? undefined : templates.find((one) => one.providerId === providerId);
  const lengthMax = valueLengthMaxOf(gateway);
  if (template === undefined || areWithin(values, lengthMax)) return content;
  const fitted = fitValues(values, lengthMax);
  return { providerId, values: fitted, text: withSignature(fillVariables(template.text, fitted), signature) };
}

export type SmsObstacle = 'noTemplate' | 'noReplies';

/** Returns what the connection lacks for a message. */
export function findObstacle(
  { text, providerId }: Omit<SmsContent, 'number'>,
  active: ActiveSettings,
): SmsObstacle | undefined {
  if (PROVIDERS[active.settings.gateway.kind].needsTemplates && providerId === undefined) return 'noTemplate';
  return !abilitiesOf(active).includes('replies') && asksForReply(text) ? 'noReplies' : undefined;
}
