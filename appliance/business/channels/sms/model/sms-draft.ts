import type { ParamsOf } from '#cluster/base/contract.js';
import type { SmsContract } from '#cluster/contracts/sms.js';

export type SmsDraft = Omit<ParamsOf<SmsContract['sendSmsNow']>, 'purpose'>;

/** @param values Keyed by the template's variables. Without a template, only `text` is used. */
export function draftSms(
  number: string,
  values: Readonly<Record<string, string>>,
  templateId?: string,
): SmsDraft {
  const listed = Object.entries(values).map(([name, value]) => ({ name, value }));
  return { number, values: listed, ...(templateId !== undefined && { templateId }) };
}
