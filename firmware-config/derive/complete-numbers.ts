/**
 * Decides which numbers a provisioned phone sends without waiting for another digit (docs/adr/0179). A phone keeps that
 * list until it fetches its file again, so a change that would extend a listed number is refused. Pure.
 */
import { matchesDigits } from '#cluster/base/digit-pattern.js';
import type { Devices } from '#cluster/schema/devices.js';
import { configHints } from '#cluster/schema/hints.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { Routing } from '#cluster/schema/routing.js';

export interface Numbering {
  readonly devices: Pick<Devices, 'seats' | 'trunks' | 'phonesWaitForDigits'>;
  readonly routing: Pick<Routing, 'numberPlan' | 'numbers' | 'outbound'>;
}

/** A number of the site's own, in which `X` is any digit, and the field that defines it. */
interface OwnNumber {
  readonly pattern: string;
  readonly path: string;
  readonly fix?: string;
}

/** No public number in China begins with one of these. */
const EMERGENCY_NUMBERS = ['110', '119', '120', '122'];
/** The outbound rules for China's public services. */
const PUBLIC_RANGES = ['11*', '12*'];
/** 179 is left out, because it begins the IP-call prefixes, which a whole number follows. */
const MOBILES = ['1[3-6]xxxxxxxxx', '17[0-8]xxxxxxxx', '1[8-9]xxxxxxxxx'];
/** An area code and eight digits. A number of seven digits waits, because the pattern does not know the area. */
const LANDLINES = ['010xxxxxxxx', '02xxxxxxxxx', '0[3-9]xxxxxxxxxx'];
const LONG_NUMBERS = [...MOBILES, ...MOBILES.map((mobile) => `0${mobile}`), ...LANDLINES];

function isChinese({ countryCode, nationalPrefix, internationalPrefix }: Routing['numberPlan']): boolean {
  return countryCode === '86' && nationalPrefix === '0' && internationalPrefix === '00';
}

function* listOwnNumbers({ devices, routing }: Numbering): Generator<OwnNumber> {
  const at = (list: string, index: number, field: string): string => `${list}[${String(index)}].${field}`;
  for (const [index, { extension }] of devices.seats.entries())
    yield { pattern: extension, path: at('seats', index, 'extension') };
  for (const [index, { shortNumbers = [], digitRules = [] }] of devices.trunks.entries()) {
    for (const pattern of shortNumbers) yield { pattern, path: at('trunks', index, 'shortNumbers') };
    for (const { of, match } of digitRules)
      if (of === 'outgoing') yield { pattern: match, path: at('trunks', index, 'digitRules') };
  }
  for (const [index, { number }] of routing.numbers.entries())
    yield { pattern: number, path: at('numbers', index, 'number') };
  const unlisted = devices.trunks.filter(
    ({ isPbx, shortNumbers = [] }) => isPbx === true && shortNumbers.length === 0,
  );
  for (const [index, { number, trunkIds }] of routing.outbound.entries()) {
    const path = at('outbound', index, 'number');
    if (trunkIds.length > 0) yield { pattern: number, path };
    // Without short numbers, a route such as 6* is all that says which extensions a PBX has.
    const isRange = number.endsWith('*') && !PUBLIC_RANGES.includes(number);
    if (isRange && unlisted.some(({ id }) => trunkIds.includes(id)))
      yield { pattern: number.slice(0, -1).padEnd(4, 'X'), path, fix: configHints.unlistedExtensions.en };
  }
}

/** Returns a short number of the site that begins with this emergency number, as extension 1201 does. */
function findLonger(numbering: Numbering, number: string): OwnNumber | undefined {
  // A trunk's short number has at most six digits. A longer pattern describes public numbers.
  const digitsMax = Math.max(6, numbering.routing.numberPlan.shortDigitsMax);
  return listOwnNumbers(numbering).find(({ pattern }) => {
    const { length } = pattern.replace('*', '');
    const isLonger = length > number.length && length <= digitsMax;
    return isLonger && matchesDigits(pattern.slice(0, number.length), number);
  });
}

/**
 * Lists the numbers that cannot be the beginning of another. An extension never qualifies: 8005 begins a local number,
 * and the site may add 80051 at any time.
 * @returns Patterns in the syntax that the four vendors share: `x` is any digit, and `[3-6]` a range.
 */
export function planCompleteNumbers(numbering: Numbering): readonly string[] {
  if (numbering.devices.phonesWaitForDigits === true || !isChinese(numbering.routing.numberPlan)) return [];
  return [
    ...EMERGENCY_NUMBERS.filter((number) => findLonger(numbering, number) === undefined),
    ...LONG_NUMBERS,
  ];
}

/** Reports the new numbers that a phone with the file from before the change would cut short. */
export function checkCutShort(before: Numbering, after: Numbering): Problem[] {
  const sent = before.devices.seats.some(({ mac }) => mac !== undefined) ? planCompleteNumbers(before) : [];
  if (sent.length === 0) return [];
  const fix = configHints.cutShort.en;
  if (!isChinese(after.routing.numberPlan))
    return [{ path: 'numberPlan', problem: "provisioned phones dial by China's number lengths", fix }];
  return EMERGENCY_NUMBERS.filter((number) => sent.includes(number))
    .flatMap((number) => {
      const longer = findLonger(after, number);
      const problem = `provisioned phones would call ${number} after the first three digits`;
      return longer === undefined ? [] : { path: longer.path, problem, fix: longer.fix ?? fix };
    })
    .filter((one, index, all) => all.findIndex(({ path }) => path === one.path) === index);
}
