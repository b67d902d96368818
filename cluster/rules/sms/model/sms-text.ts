/** Composes SMS texts and splits them into parts. Pure. */

/** In UTF-16 code units. A concatenation header takes the place of three (3GPP TS 23.040 section 9.2.3.24.1). */
const SINGLE_UNITS = 70;
const PART_UNITS = 67;
const VARIABLE = /\{([A-Za-z]\w*)\}/g;

export const SMS_PARTS_MAX = 10;

/** Returns the names of a template's variables, in the order of their first use. */
export function listVariables(template: string): readonly string[] {
  return [...new Set([...template.matchAll(VARIABLE)].map(([, name = '']) => name))];
}

/** Replaces the variables that have a value. Variables inside a value stay as they are. */
export function fillVariables(
  template: string,
  values: Readonly<Record<string, string>>,
  escape = (value: string): string => value,
): string {
  return template.replaceAll(VARIABLE, (whole, name: string) =>
    Object.hasOwn(values, name) ? escape(values[name] ?? '') : whole,
  );
}

export function withSignature(text: string, signature: string | undefined): string {
  return signature === undefined ? text : `【${signature}】${text}`;
}

/** Splits a text for UCS-2 encoding, and never between the halves of a surrogate pair. */
export function splitSms(text: string): readonly string[] {
  if (text.length <= SINGLE_UNITS) return [text];
  const parts: string[] = [];
  let part = '';
  for (const character of text) {
    if (part.length + character.length > PART_UNITS) {
      parts.push(part);
      part = '';
    }
    part += character;
  }
  return [...parts, part];
}

/** Whether a normalised number can receive SMS. Only China's landlines are recognised. */
export function isMobileNumber(number: string): boolean {
  return number.startsWith('+') && !/^\+86(?!1[3-9]\d{9}$)/.test(number);
}

/** The limit of the settings that have none for users. */
export const RECIPIENTS_PER_USER = 30;

/** The lengths of a one-time code. It is long while the site has had many wrong ones (ADR 150). */
export const CODE_DIGITS = { short: 6, long: 10 } as const;
