/**
 * Converts a normalised number of the routing config to the forms in which it is dialled; the inverse of
 * cluster/base/telephone-number.ts. Pure.
 */
import { hasNoPrefix, normalisePattern, type NumberPlan } from '#cluster/base/telephone-number.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';

/**
 * Returns every dialled form of a number, starting with the number itself.
 * @param number A normalised number, or a prefix followed by `*`.
 */
export function dialledForms(number: string, plan: NumberPlan): readonly string[] {
  if (!number.startsWith('+')) return [number];
  const { countryCode, areaCode, nationalPrefix, internationalPrefix, shortDigitsMax } = plan;
  const digits = number.slice(1);
  const forms = [number, `${internationalPrefix}${digits}`];
  if (!digits.startsWith(countryCode)) return forms;
  const national = digits.slice(countryCode.length);
  const prefixed = `${nationalPrefix}${national}`;
  const written = [digits, prefixed, national, `+${countryCode}${prefixed}`, `${countryCode}${prefixed}`];
  forms.push(...written.filter((form) => normalisePattern(form, plan) === number));
  const local = national.slice(areaCode.length);
  // A shorter local form would be an internal number.
  if (national.startsWith(areaCode) && local.length > shortDigitsMax) forms.push(local);
  return forms;
}

/**
 * Formats a number for a trunk. The national format is what is dialled within the country: `01088880000`,
 * `13800138000`, `0049...`.
 * @param number A normalised number.
 */
export function writeNumber(
  number: string,
  plan: NumberPlan,
  format: TelephonyTrunk['numberFormat'],
): string {
  if (format === 'e164' || !number.startsWith('+')) return number;
  const { countryCode, nationalPrefix, internationalPrefix } = plan;
  const digits = number.slice(1);
  if (!digits.startsWith(countryCode)) return `${internationalPrefix}${digits}`;
  const rest = digits.slice(countryCode.length);
  return hasNoPrefix(rest, plan) ? rest : `${nationalPrefix}${rest}`;
}
