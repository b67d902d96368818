/** The arithmetic of wanted and refused times. A range has days and hours, and either may be open. Pure. */
import { addDays, listDays, weekdayOf } from '../../../base/calendar.js';
import type { TimeRange } from './understanding.js';

/** Minutes since midnight. The end is excluded. */
export type Minutes = readonly [number, number];

export const NOON = 720;
export const WHOLE_DAY: Minutes = [0, 1440];
const PERIODS = { morning: [0, NOON], afternoon: [NOON, 1080], evening: [1020, 1440] } as const;
/** Bounds the dialogue's state, because alternatives of days and of hours multiply. */
const ALTERNATIVES_MAX = 10;

export function minutesOf(time: string): number {
  return Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
}

export function addMinutes(time: string, count: number): string {
  return new Date((minutesOf(time) + count) * 60_000).toISOString().slice(11, 16);
}

export function daysOf({ from, to, weekdays }: TimeRange): TimeRange {
  return { ...(from && { from }), ...(to && { to }), ...(weekdays && { weekdays }) };
}

export function hoursOf({ period, time, minutes }: TimeRange): TimeRange {
  return { ...(period && { period }), ...(time && { time }), ...(minutes && { minutes }) };
}

export function hasDays({ from, to, weekdays }: TimeRange): boolean {
  return (from ?? to ?? weekdays) !== undefined;
}

export function hasHours({ period, time, minutes }: TimeRange): boolean {
  return (period ?? time ?? minutes) !== undefined;
}

export function includesDay({ from, to, weekdays }: TimeRange, day: string): boolean {
  return day >= (from ?? day) && day <= (to ?? day) && (weekdays?.includes(weekdayOf(day)) ?? true);
}

function intersect(a: Minutes, b: Minutes): Minutes {
  return [Math.max(a[0], b[0]), Math.min(a[1], b[1])];
}

export function overlaps(a: Minutes, b: Minutes): boolean {
  const [first, end] = intersect(a, b);
  return first < end;
}

/** @param nearMinutes How far from a named time still counts. */
export function windowOf({ period, time, minutes = WHOLE_DAY }: TimeRange, nearMinutes = 0): Minutes {
  if (time === undefined) return intersect(minutes, period === undefined ? WHOLE_DAY : PERIODS[period]);
  return intersect(minutes, [minutesOf(time) - nearMinutes, minutesOf(time) + nearMinutes + 1]);
}

/** Returns what is left of a window on one day. */
export function subtract(window: Minutes, refused: readonly TimeRange[], day: string): readonly Minutes[] {
  let left = [window];
  for (const [first, end] of refused.filter((one) => includesDay(one, day)).map((one) => windowOf(one)))
    left = left
      .flatMap((one) => [intersect(one, [0, first]), intersect(one, [end, WHOLE_DAY[1]])])
      .filter(([a, b]) => a < b);
  return left;
}

export function sharesDay(a: TimeRange, b: TimeRange): boolean {
  const first = [a.from ?? [], b.from ?? []].flat().toSorted().at(-1);
  if (first === undefined) return a.weekdays?.some((one) => b.weekdays?.includes(one) ?? true) ?? true;
  return listDays([first, addDays(first, 6)]).some((day) => includesDay(a, day) && includesDay(b, day));
}

function narrowHours(old: TimeRange, said: TimeRange): TimeRange {
  if (!hasHours(said)) return hoursOf(old);
  const { time: _time, ...lasting } = hoursOf(old);
  if (!overlaps(windowOf(lasting), windowOf(said))) return hoursOf(said);
  // A new bound replaces the old one on its own side only.
  const [[first, end], [oldFirst, oldEnd]] = [said.minutes ?? WHOLE_DAY, old.minutes ?? WHOLE_DAY];
  const minutes: Minutes = [first > 0 ? first : oldFirst, end < WHOLE_DAY[1] ? end : oldEnd];
  return { ...lasting, ...hoursOf(said), ...(said.minutes && { minutes }) };
}

function narrowDays(old: TimeRange, said: TimeRange): TimeRange {
  if (!hasDays(said)) return daysOf(old);
  const isBound = said.from === undefined || said.to === undefined;
  return { ...(isBound && sharesDay(old, said) && daysOf(old)), ...daysOf(said) };
}

/**
 * Adds what is said to what was wanted before; both are lists of alternatives. It narrows those that it fits, and otherwise
 * replaces only what it names: "Tuesday instead" keeps the morning, and "the afternoon instead" keeps the day.
 */
export function narrow(old: readonly TimeRange[], said: readonly TimeRange[]): readonly TimeRange[] {
  if (old.length === 0 || said.length === 0) return [...old, ...said].slice(0, ALTERNATIVES_MAX);
  const ranges = said.flatMap((one) => {
    const fitting = old.filter((range) => sharesDay(range, one) && overlaps(windowOf(range), windowOf(one)));
    return (fitting.length > 0 ? fitting : old).map((range) => ({
      ...narrowDays(range, one),
      ...narrowHours(range, one),
    }));
  });
  return [...new Map(ranges.map((one) => [JSON.stringify(one), one])).values()].slice(0, ALTERNATIVES_MAX);
}
