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

/**
 * @param values Keyed by the template's variables. Without a template, `text` is used, or else `fallback` if the provider has
 *   approved only that wording.
 */
export function draftSms(
  number: string,
  values: Readonly<Record<string, string>>,
  templateId?: string,
): SmsDraft {
  const listed = Object.entries(values).map(([name, value]) => ({ name, value }));
  return { number, values: listed, ...(templateId !== undefined && { templateId }) };
}

/** A provider whose variables are too short for a long code gets it in two halves. */
export function draftCode(
  number: string,
  code: string,
  text: string,
  templateId: string | undefined,
): SmsDraft {
  const [first, last] = [code.slice(0, code.length / 2), code.slice(code.length / 2)];
  return draftSms(number, { code, first, last, text: text.replace('{code}', code) }, templateId);
}
