import type { ParamsOf } from '#cluster/base/contract.js';
import type { SmsContract } from '#cluster/contracts/sms.js';

export type SmsDraft = Omit<ParamsOf<SmsContract['sendSmsNow']>, 'purpose'>;

/** What is sent. Providers that send only approved templates use `providerId` and `values` instead of the text. */
export interface SmsContent {
  /** In E.164 form. */
  readonly number: string;
  /** With the signature. */
  readonly text: string;
  readonly providerId?: string | undefined;
  /** In the order in which the template uses them. */
  readonly values?: Readonly<Record<string, string>>;
}

/** @param values Keyed by the template's variables. Without a template, only `text` is used. */
export function draftSms(
  number: string,
  values: Readonly<Record<string, string>>,
  templateId?: string,
): SmsDraft {
  const listed = Object.entries(values).map(([name, value]) => ({ name, value }));
  return { number, values: listed, ...(templateId !== undefined && { templateId }) };
}
