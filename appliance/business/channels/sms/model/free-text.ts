/** Tells a sender's own words from the values of an approved template. Pure. */
import { fillVariables } from '#cluster/rules/sms/model/sms-text.js';

/** Enough for a name, a date or a room. Aliyun allows a variable as much. */
const VALUE_LENGTH_MAX = 35;
const VALUES_LENGTH_MAX = 100;
const LINK = /:\/\/|[a-z\d][.。][a-z]{2}/i;
const PHONE_NUMBER = /(?<!\d)(?:(?:86)?1[3-9]\d{9}|0\d{9,14}|[48]00\d{7})(?!\d)/;

/** Returns true if the values could carry a message of their own, or send the reader to a site or a phone number. */
export function isFreeText(template: string, values: Readonly<Record<string, string>>): boolean {
  const given = Object.values(values);
  // Adjacent variables can form a link between them.
  const joined = given
    .join('')
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '');
  return (
    fillVariables(template, values, () => '').trim() === '' ||
    given.some(({ length }) => length > VALUE_LENGTH_MAX) ||
    joined.length > VALUES_LENGTH_MAX ||
    LINK.test(joined) ||
    given.some((value) => PHONE_NUMBER.test(value.normalize('NFKC').replaceAll(/[\s+-]/g, '')))
  );
}
