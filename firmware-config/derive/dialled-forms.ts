/** How a number of a routing document is dialled: the way back of cluster/base/telephone-number.ts. Pure. */
import { hasNoPrefix, normalisePattern, type NumberPlan } from '../../cluster/base/telephone-number.js';
import type { TelephonyTrunk } from '../schema/telephony.js';

/** @param number normalised, or its beginning with `*` behind it @returns every spelling, the number itself first */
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
  // A shorter one is a number of the house.
  if (national.startsWith(areaCode) && local.length > shortDigitsMax) forms.push(local);
  return forms;
}

/** @param number normalised @returns national: as it is dialled in the country, `01088880000`, `13800138000`, `0049...` */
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
