/** Applies the hospital calendar to a department's forecast. Pure. */
import { isOpen } from '#cluster/base/business-hours.js';
import { addDays, weekdayOf } from '#cluster/base/calendar.js';
import {
  departmentHours,
  findCalendarEntry,
  takesEmergencies,
  type Hospital,
} from '#cluster/base/hospital-calendar.js';
import { sum } from '#cluster/base/lists.js';
import { forecastWeek, type History } from './forecast.js';
import { datesOf, range, SLOT_MINUTES } from './week.js';

const SUNDAY = 6;

/**
 * Returns the expected calls in each half hour of a week, or undefined if the history is too short.
 * @param origin The day after the last one of the history.
 */
export function forecastCalls(
  hospital: Hospital,
  departmentId: string,
  history: History,
  origin: string,
  week: string,
): number[] | undefined {
  const entryOn = (date: string) => findCalendarEntry(hospital, departmentId, date);
  // A week's holiday would otherwise lower the forecast of the weeks after it.
  const ordinary = history.map((day, at) =>
    entryOn(addDays(origin, at - history.length)) === undefined ? day : undefined,
  );
  const days = forecastWeek(ordinary) ?? forecastWeek(history);
  if (days === undefined) return undefined;
  const usual = (weekday: number): number[] => days[(weekday - weekdayOf(origin) + 7) % 7] ?? [];
  const isEmergency = takesEmergencies(hospital, departmentId);
  const hours = departmentHours(hospital, departmentId);
  return datesOf(week).flatMap((date, day) => {
    const entry = entryOn(date);
    // A holiday is like a Sunday, and a make-up day like the weekday that it replaces, if the department has calls then.
    const madeUp = (entry?.weekday ?? (day < 5 ? day + 1 : 1)) - 1;
    const alike = entry === undefined ? [] : [entry.kind === 'holiday' ? SUNDAY : madeUp, day, ...range(7)];
    const expected = alike.map(usual).find((calls) => sum(calls) > 0) ?? usual(day);
    // The calendar never lowers the staff of an emergency department.
    if (isEmergency) return expected.map((count, slot) => Math.max(count, usual(day)[slot] ?? 0));
    const isOpenAt = (minutes: number): boolean => isOpen(hours, { date, weekday: day + 1, minutes });
    return expected.map((count, slot) =>
      isOpenAt(slot * SLOT_MINUTES) || isOpenAt((slot + 1) * SLOT_MINUTES - 1) ? count : 0,
    );
  });
}
