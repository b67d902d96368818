/** Calculates with a department's business hours. Pure. */
import { localTimeOf, type LocalTime } from './calendar.js';
import { DAY_MS, MINUTE_MS } from './durations.js';

/**
 * An interval such as `08:00` to `17:30`; midnight at the end is `24:00`. Hours that span midnight need two intervals.
 */
export interface OpenHours {
  readonly from: string;
  readonly to: string;
}

export interface BusinessHours {
  /** Weekdays follow ISO 8601: 1 is Monday. */
  readonly weekly: readonly (OpenHours & { readonly days: readonly number[] })[];
  /** The department's own special dates, from before the hospital calendar. An empty `hours` means closed all day. */
  readonly exceptions: readonly { readonly date: string; readonly hours: readonly OpenHours[] }[];
  /** Set by `departmentHours`, through which all of a department's hours must be read. */
  readonly findSpecial?: (date: string) => readonly OpenHours[] | undefined;
}

/** The maximum number of consecutive days for which a department is assumed to be closed. */
const HOLIDAYS_MAX = 14;

/** A department that is closed for this long is assumed to have no business hours. */
const SEARCHED_DAYS_MAX = 400;

/** Converts a time such as `08:30` to minutes since midnight. */
export function minutesOf(text: string): number {
  return Number(text.slice(0, 2)) * 60 + Number(text.slice(3, 5));
}

function isWithin({ from, to }: OpenHours, minutes: number): boolean {
  return minutes >= minutesOf(from) && minutes < minutesOf(to);
}

export function usualHoursOf({ weekly }: BusinessHours, weekday: number): readonly OpenHours[] {
  return weekly.filter(({ days }) => days.includes(weekday));
}

function hoursOf(hours: BusinessHours, { date, weekday }: LocalTime): readonly OpenHours[] {
  const exception = hours.exceptions.find((one) => one.date === date);
  return exception?.hours ?? hours.findSpecial?.(date) ?? usualHoursOf(hours, weekday);
}

export function isOpen(hours: BusinessHours | undefined, at: LocalTime): boolean {
  return hours === undefined || hoursOf(hours, at).some((open) => isWithin(open, at.minutes));
}

/** Returns when the department next opens or must be checked again; undefined if it is open. */
export function closedUntil(
  hours: BusinessHours | undefined,
  nowWallMs: number,
  timeOf: (wallMs: number) => LocalTime,
): number | undefined {
  const { minutes } = timeOf(nowWallMs);
  if (hours === undefined || isOpen(hours, timeOf(nowWallMs))) return undefined;
  for (let day = 0; day < HOLIDAYS_MAX; day += 1) {
    const wallMs = nowWallMs + day * DAY_MS;
    const openings = hoursOf(hours, timeOf(wallMs)).map(({ from }) => minutesOf(from) - minutes);
    const [first] = openings.filter((inMinutes) => day > 0 || inMinutes > 0).sort((a, b) => a - b);
    if (first !== undefined) return wallMs + first * MINUTE_MS;
  }
  return nowWallMs + HOLIDAYS_MAX * DAY_MS;
}

/** Returns the time at which a department will have been open for `minutes`, counted from `fromWallMs`. */
export function addBusinessMinutes(
  hours: BusinessHours | undefined,
  fromWallMs: number,
  minutes: number,
  zone: string,
): number {
  let wallMs = fromWallMs;
  let left = minutes;
  while (hours !== undefined && wallMs < fromWallMs + SEARCHED_DAYS_MAX * DAY_MS) {
    const at = localTimeOf(wallMs, zone);
    const changes = hoursOf(hours, at).flatMap(({ from, to }) => [minutesOf(from), minutesOf(to)]);
    const next = Math.min(DAY_MS / MINUTE_MS, ...changes.filter((one) => one > at.minutes));
    // Steps end on a whole minute, at which the department may open or close.
    const step = next - at.minutes - (wallMs % MINUTE_MS) / MINUTE_MS;
    if (isOpen(hours, at)) {
      if (left <= step) return Math.round(wallMs + left * MINUTE_MS);
      left -= step;
    }
    wallMs = Math.round(wallMs + step * MINUTE_MS);
  }
  return fromWallMs + minutes * MINUTE_MS;
}
