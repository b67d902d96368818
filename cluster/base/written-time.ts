/** Reads dates, times and periods as hospital systems write them. What can be read in two ways is not read. Pure. */
import { dateTimeText, isDay, wallMsOf, zoneOffsetMs } from './calendar.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './durations.js';
import { plainText } from './plain-text.js';

export interface WrittenTime {
  /** `YYYY-MM-DD` in the hospital's time zone. */
  readonly day: string;
  readonly wallMs: number;
  /** False for a date alone, and for midnight, which is how a database writes a date alone. */
  readonly hasTime: boolean;
  /** Only for a period. */
  readonly endWallMs?: number;
}

const LENGTH_MAX = 80;
const NOON_MS = 12 * HOUR_MS;
/** The year must come first: 01/02/2027 is in January or in February. */
const DATE = /^((?:19|20)\d\d)(?:(\d\d)(\d\d)| ?[-/.年] ?(\d\d?) ?[-/.月] ?(\d\d?)(?!\d) ?[日号]?)/;
const WEEKDAY = /^ ?\(?(?:周|星期)[一二三四五六日天]\)?/;
const CLOCK = /^(\d\d?)(?:[:点时](?:(\d\d?)(?:[:分](?:(\d\d?)(?:\.\d+|秒)?)?)?)?)$/;
const COMPACT_CLOCK = /^(\d\d)(\d\d)(?:(\d\d)(?:\.\d+|\d{3})?)?$/;
const HALF_OF_DAY = /凌晨|早[上晨]?|上午|中午|下午|傍?晚上?|[ap]\.?m\.?/i;
const OFFSET = /^(.+?) ?(?:Z|([+-])(0\d|1[0-4])(?::?([0-5]\d))?)$/;
/** Java and .NET serialise a time as milliseconds since 1970. */
const EPOCH = /^(1\d{12})$|^\/Date\((-?\d{1,13})(?:[+-]\d{4})?\)\/$/;

/** Returns milliseconds since midnight, up to 24:00. */
function findClock(text: string): number | undefined {
  const [half = ''] = HALF_OF_DAY.exec(text) ?? [];
  const digits = text.replace(half, '').trim().replace('点半', ':30');
  const [, hour, minute = '0', second = '0'] =
    CLOCK.exec(digits) ?? COMPACT_CLOCK.exec(digits) ?? (half === '' ? null : /^(\d\d?)$/.exec(digits)) ?? [];
  if (hour === undefined || Number(minute) > 59 || Number(second) > 59) return undefined;
  const ms = Number(hour) * HOUR_MS + Number(minute) * MINUTE_MS + Number(second) * 1000;
  if (half === '' || Number(hour) > 12) return ms > DAY_MS ? undefined : ms;
  // 晚上12点 and 晚上1点 may be on this date or on the next.
  if (half.startsWith('晚') && Number(hour) % 12 < 5) return undefined;
  const isLate = half === '中午' ? Number(hour) % 12 < 3 : /^[下傍晚p]/i.test(half);
  return (ms % NOON_MS) + (isLate ? NOON_MS : 0);
}

function findPeriod(text: string): readonly [startMs: number, endMs: number] | undefined {
  const [first = '', last = '', ...rest] = text.split(/--?|[~至到]/);
  const [startMs, endMs] = [findClock(first), findClock(last.replace(/上午 ?(?=12)/, ''))];
  if (startMs === undefined || endMs === undefined || rest.length > 0) return undefined;
  // In 下午2:00-5:00 and in 2:00-5:00 PM, one word applies to both times.
  const [hasFirstHalf, hasLastHalf] = [HALF_OF_DAY.test(first), HALF_OF_DAY.test(last)];
  const start = !hasFirstHalf && hasLastHalf && startMs + NOON_MS < endMs ? startMs + NOON_MS : startMs;
  const end = hasFirstHalf && !hasLastHalf && endMs < Math.min(start, NOON_MS) ? endMs + NOON_MS : endMs;
  return start < end ? [start, end] : undefined;
}

export const ALL_DAY = /全天|24 ?(?:小时|hours|h)/gi;
const WRITTEN_CLOCK = String.raw`(?:${HALF_OF_DAY.source})? ?\d\d?(?:[:点时](?:\d\d分?|半)?)?(?: ?[ap]\.?m\.?)?`;
const WRITTEN_PERIOD = new RegExp(
  String.raw`(${WRITTEN_CLOCK} ?(?:--?|[~至到]) ?${WRITTEN_CLOCK})(?!\d)[\s,;、/和]*`,
  'giy',
);

/**
 * Reads the opening hours of a day, such as `上午8:00-12:00 下午2:00-5:30`. An empty text has none.
 * @returns The periods as `HH:MM`, or undefined unless every character is understood.
 */
export function findDailyHours(written: string): { from: string; to: string }[] | undefined {
  const text = plainText(written).replaceAll(ALL_DAY, '00:00-24:00');
  const matches = [...text.matchAll(WRITTEN_PERIOD)];
  const clockOf = (ms: number): string =>
    ms === DAY_MS ? '24:00' : new Date(ms).toISOString().slice(11, 16);
  const hours = matches.flatMap(([, words = '']) => {
    // A bare 2:00 probably means the afternoon, but may mean the night.
    const period = /^[1-5]\D/.test(words) && !HALF_OF_DAY.test(words) ? undefined : findPeriod(words);
    return period === undefined ? [] : { from: clockOf(period[0]), to: clockOf(period[1]) };
  });
  return hours.length === matches.length && matches.map(([all]) => all).join('') === text ? hours : undefined;
}

function describe(wallMs: number, zone: string): WrittenTime {
  const local = dateTimeText(wallMs, zone);
  return { day: local.slice(0, 10), wallMs, hasTime: !local.endsWith('00:00:00') };
}

/** @param isStandard The text is in the form of ISO 8601 or HL7, in which a minus sign starts an offset. */
function findOnDay(day: string, text: string, zone: string, isStandard: boolean): WrittenTime | undefined {
  const midnightMs = Date.parse(day);
  const local = (ms: number): WrittenTime => describe(wallMsOf(midnightMs + ms, zone), zone);
  const plainMs = text === '' ? 0 : findClock(text);
  if (plainMs !== undefined) return local(plainMs);
  const period = findPeriod(text);
  const [, clock = '', sign, hours = '0', minutes = '0'] = OFFSET.exec(text) ?? [];
  const clockMs = findClock(clock);
  if (clockMs !== undefined) {
    const offsetMs = (Number(hours) * HOUR_MS + Number(minutes) * MINUTE_MS) * (sign === '-' ? -1 : 1);
    const wallMs = midnightMs + clockMs - offsetMs;
    const isOwn = zoneOffsetMs(wallMs, zone) === offsetMs;
    if (sign !== '-' || (period === undefined ? isStandard || isOwn : isStandard && isOwn))
      return describe(wallMs, zone);
    if (isStandard || isOwn) return undefined;
  }
  return period && { ...local(period[0]), hasTime: true, endWallMs: local(period[1]).wallMs };
}

/**
 * @param zone The hospital's time zone, for a time without an offset.
 * @param defaultDay `YYYY-MM-DD`, for a time or a period without a date.
 */
export function findWrittenTime(written: string, zone: string, defaultDay?: string): WrittenTime | undefined {
  if (written.length > LENGTH_MAX) return undefined;
  const text = plainText(written);
  const epoch = EPOCH.exec(text);
  if (epoch !== null) return describe(Number(epoch[1] ?? epoch[2]), zone);
  const date = DATE.exec(text);
  if (date === null) return defaultDay === undefined ? undefined : findOnDay(defaultDay, text, zone, false);
  const day = [date[1], date[2] ?? date[4], date[3] ?? date[5]]
    .map((part = '') => part.padStart(2, '0'))
    .join('-');
  // HL7 allows a time that is precise only to the hour.
  const whole = /^\d{10}$/.test(text) ? `${text}00` : text;
  // A period may repeat its date before its end.
  const time = whole.slice(date[0].length).replace(`${date[0].trim()} `, '').replace(WEEKDAY, '');
  const isStandard = /^\d{12}|\dT\d/.test(text);
  return isDay(day) ? findOnDay(day, time.replace(/^T/, '').trim(), zone, isStandard) : undefined;
}
