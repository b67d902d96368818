/** The one format of each kind of value that the panel and its reports show. Pure. */
import { dateTimeText } from './calendar.js';
import { hasNoPrefix, normaliseNumber, type NumberPlan } from './telephone-number.js';

export const NO_VALUE = '–';

/**
 * Formats a phone number as it is dialled in the hospital's country: `13900000006`, `01065129000` or `+442079460000`.
 * A masked number keeps its mask. Extensions, prefixes such as `+86139*` and other text are returned unchanged.
 */
export function phoneText(written: string, plan: NumberPlan | undefined): string {
  const [maskedEnd = ''] = /\*{3,4}\d{4}$/.exec(written) ?? [];
  // Zeros stand in for the hidden digits, which keeps a 400 number recognisable. At the start they would be a prefix.
  const filler = written === maskedEnd ? '5' : '0';
  const digits = written.replace(maskedEnd, filler.repeat(maskedEnd.length));
  if (plan === undefined || digits.includes('*')) return written;
  const normal = normaliseNumber(digits, plan);
  if (normal === undefined) return written;
  // China has no local numbers of six digits, so this is a trunk's short number.
  if (plan.countryCode === '86' && /^[1-9]\d{5}$/.test(written)) return written;
  const home = `+${plan.countryCode}`;
  const national = normal.slice(home.length);
  const prefix = hasNoPrefix(national, plan) ? '' : plan.nationalPrefix;
  const shown = normal.startsWith(home) ? prefix + national : normal;
  return shown.slice(0, shown.length - maskedEnd.length) + maskedEnd;
}

/** Formats a duration as `1:05` or `1:02:03`. */
export function durationText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const two = (value: number): string => String(value).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  return hours > 0
    ? `${String(hours)}:${two(minutes % 60)}:${two(seconds % 60)}`
    : `${String(minutes)}:${two(seconds % 60)}`;
}

/** Adds the word for a unit in the reader's language. */
type WithUnit = (unit: 'days' | 'hours' | 'minutes' | 'seconds', count: string) => string;

/** Formats a lag or an age in its two largest units, `22 min 51 s`, because `22:51` reads as a time of day. */
export function spanText(ms: number, withUnit: WithUnit): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const parts = [
    ['days', Math.floor(seconds / 86_400)],
    ['hours', Math.floor(seconds / 3600) % 24],
    ['minutes', Math.floor(seconds / 60) % 60],
    ['seconds', seconds % 60],
  ] as const;
  // "1 days" would be wrong, so the first two days are counted in hours.
  const units =
    seconds < 2 * 86_400 ? [['hours', Math.floor(seconds / 3600)] as const, parts[2], parts[3]] : parts;
  const first = units.findIndex(([, count]) => count > 0);
  if (first < 0) return withUnit('seconds', '0');
  return units
    .slice(first, first + 2)
    .flatMap(([unit, count]) => (count === 0 ? [] : withUnit(unit, String(count))))
    .join(' ');
}

/** Formats a measured time, such as that of a failover: `0.1 s` or `12.35 s`, and from one minute on like `spanText`. */
export function elapsedText(ms: number, withUnit: WithUnit): string {
  const hundredths = Math.max(0, Math.round(ms / 10));
  return hundredths < 6000
    ? withUnit('seconds', numberText(hundredths / 100))
    : spanText(hundredths * 10, withUnit);
}

/**
 * Formats a count or another quantity as `12,345.6`.
 * @param decimals Without it, the value is not rounded.
 */
export function numberText(value: number, decimals?: number): string {
  const text = decimals === undefined ? String(value) : value.toFixed(decimals);
  return text.replace(/\d+/, (whole) => whole.replaceAll(/\B(?=(\d{3})+$)/g, ','));
}

/** The placeholders whose number identifies something. Any other number is a quantity. */
const IDENTIFIERS = ['code', 'extension', 'id', 'index', 'number', 'port', 'status', 'subject', 'version'];

/** Replaces each `{name}` of a UI text with its parameter, or with nothing if there is none. */
export function fillText(text: string, params: Readonly<Record<string, string | number>>): string {
  return text.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    const value = params[name] ?? '';
    return typeof value === 'number' && !IDENTIFIERS.includes(name) ? numberText(value) : String(value);
  });
}

/** Rounds a share to the nearest value, as a spreadsheet does. */
export function percentText(percent: number | undefined, decimals = 1): string {
  return levelText(percent === undefined ? undefined : percent + 0.5 / 10 ** decimals, decimals);
}

/** Rounds down, so that a service level just below its target is not shown as meeting it. */
export function levelText(percent: number | undefined, decimals = 1): string {
  if (percent === undefined) return NO_VALUE;
  return `${numberText(Math.floor(percent * 10 ** decimals + 1e-9) / 10 ** decimals, decimals)}%`;
}

/** Formats a planned time or a deadline as `2026-12-24 08:30`. */
export function minuteText(wallMs: number, zone: string): string {
  return dateTimeText(wallMs, zone).slice(0, -':00'.length);
}

/** Formats the label of a chart's time axis as `08:30`, or with the day as `12-24 08:30`. */
export function axisTimeText(wallMs: number, zone: string, withDay = false): string {
  return minuteText(wallMs, zone).slice((withDay ? 'YYYY-' : 'YYYY-MM-DD ').length);
}

export function timeText(wallMs: number, zone: string, withDate = false): string {
  return dateTimeText(wallMs, zone).slice(withDate ? 0 : 'YYYY-MM-DD '.length);
}

/** A generated ID, such as that of a call, a key or a grant. An address or a name is shorter, or has no digit. */
const GENERATED_ID = /(?<![\w.@-])(?=[\w-]*\d)[\w-]{22,}(?![\w.@-])/g;
const ID_END_SHOWN = 8;

/** Shortens each generated ID to its end, which is enough to see that two entries concern the same thing. */
export function shortenIds(text: string): string {
  return text.replaceAll(GENERATED_ID, (id) => `…${id.slice(-ID_END_SHOWN)}`);
}
