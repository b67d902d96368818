/** Fits the values of an approved template to the provider's limit for one variable. Pure. */
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import { PROVIDERS } from './providers.js';

type Values = Readonly<Record<string, string>>;

/** What may be left out of Wardline's own values, one piece at a time. What remains is still true. Other values are never cut. */
const DISPENSABLE: Readonly<Record<string, RegExp>> = {
  // The name and then the time.
  visit: /(?<=^\d+月\d+日.*) [^ ]+$/,
  // The end of a period.
  time: /-\d\d:\d\d$/,
  // The queue number and then the campus.
  change: /(?<=.)（[^（]*$/,
};

export function valueLengthMaxOf({ kind, valueLengthMax }: SmsGatewaySettings): number {
  const usual = PROVIDERS[kind].valueLengthMax;
  return usual === undefined ? Infinity : (valueLengthMax ?? usual);
}

export function areWithin(values: Values, lengthMax: number): boolean {
  return Object.values(values).every(({ length }) => length <= lengthMax);
}

export function fitValues(values: Values, lengthMax: number): Values {
  const fit = (name: string, value: string): string => {
    const piece = Object.hasOwn(DISPENSABLE, name) ? DISPENSABLE[name] : undefined;
    return value.length > lengthMax && piece?.test(value) === true
      ? fit(name, value.replace(piece, ''))
      : value;
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, fit(name, value)]));
}
