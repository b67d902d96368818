/** Decides whether a department is open. Pure: the caller supplies the local time and handles time zones. */
import type { BusinessHours, OpenHours } from './routing-types.js';

export interface LocalTime {
  /** `2026-11-26` */
  readonly date: string;
  /** 1 is Monday. */
  readonly weekday: number;
  /** Minutes since midnight. */
  readonly minutes: number;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** The maximum number of consecutive days for which a department is assumed to be closed. */
const HOLIDAYS_MAX = 14;

/** Converts a time such as `08:30` to minutes since midnight. */
export function minutesOf(text: string): number {
  return Number(text.slice(0, 2)) * 60 + Number(text.slice(3, 5));
}

function isWithin({ from, to }: OpenHours, minutes: number): boolean {
  return minutes >= minutesOf(from) && minutes < minutesOf(to);
}

function hoursOf({ weekly, exceptions }: BusinessHours, { date, weekday }: LocalTime): readonly OpenHours[] {
  const exception = exceptions.find((one) => one.date === date);
  return exception?.hours ?? weekly.filter(({ days }) => days.includes(weekday));
}

export function isOpen(hours: BusinessHours | undefined, at: LocalTime): boolean {
  return hours === undefined || hoursOf(hours, at).some((open) => isWithin(open, at.minutes));
}

/** Returns when the department next opens or must be checked again; undefined if it is open. */
export function closedUntil(
  hours: BusinessHours | undefined,
  nowWallMs: number,
  localTimeOf: (wallMs: number) => LocalTime,
): number | undefined {
  const { minutes } = localTimeOf(nowWallMs);
  if (hours === undefined || isOpen(hours, localTimeOf(nowWallMs))) return undefined;
  for (let day = 0; day < HOLIDAYS_MAX; day += 1) {
    const wallMs = nowWallMs + day * DAY_MS;
    const openings = hoursOf(hours, localTimeOf(wallMs)).map(({ from }) => minutesOf(from) - minutes);
    const [first] = openings.filter((inMinutes) => day > 0 || inMinutes > 0).sort((a, b) => a - b);
    if (first !== undefined) return wallMs + first * MINUTE_MS;
  }
  return nowWallMs + HOLIDAYS_MAX * DAY_MS;
}
