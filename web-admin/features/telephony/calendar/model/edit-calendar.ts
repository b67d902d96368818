/** Reads and edits the calendar of a routing config. Pure. */
import { addDays, listDays } from '#cluster/base/calendar.js';
import { entryOfException, findCalendarEntry, findSpecialHours } from '#cluster/base/hospital-calendar.js';
import type { Routing } from '#cluster/schema/routing.js';

export type Entry = NonNullable<Routing['calendar']>[number];
export type WithCalendar = Routing & { calendar: Entry[] };

/** The notice for the next year has usually been published by then. */
const REMINDER_FROM = '11-15';
const LAST_HOLIDAY = '10-01';

/** Moves the departments' special dates into the calendar, as ranges that departments share. No department's hours change. */
export function withOneCalendar(routing: Routing): WithCalendar {
  const ranges = routing.departments.flatMap(({ id, hours }) => {
    const own: Entry[] = [];
    for (const day of hours?.exceptions.toSorted((a, b) => a.date.localeCompare(b.date)) ?? []) {
      const [before, entry] = [own.at(-1), entryOfException(day, id) as Entry];
      // A stored config may have a date twice, or one that does not exist. Neither has an effect.
      if (before?.last === day.date || addDays(day.date, 0) !== day.date) continue;
      if (
        before?.last === addDays(day.date, -1) &&
        JSON.stringify(before.hours) === JSON.stringify(entry.hours)
      )
        before.last = day.date;
      else own.push(entry);
    }
    return own;
  });
  const shared = new Map<string, Entry>();
  for (const { departmentIds = [], ...range } of ranges) {
    const key = JSON.stringify(range);
    shared.set(key, {
      ...range,
      departmentIds: [...(shared.get(key)?.departmentIds ?? []), ...departmentIds],
    });
  }
  return {
    ...routing,
    departments: routing.departments.map((one) =>
      one.hours === undefined ? one : { ...one, hours: { ...one.hours, exceptions: [] } },
    ),
    calendar: [...(routing.calendar ?? []), ...shared.values()],
  };
}

/** An entry has no ID. Two with the same days and departments cannot both apply. */
export function keyOf({ first, last, departmentIds = [] }: Entry): string {
  return [first, last, ...departmentIds.toSorted()].join();
}

/** Adds entries in place of `removed` and of those with the same days and departments, so it is safe to repeat. */
export function putEntries(routing: WithCalendar, added: readonly Entry[], removed?: Entry): WithCalendar {
  const gone = new Set([...added, ...(removed === undefined ? [] : [removed])].map(keyOf));
  return { ...routing, calendar: [...routing.calendar.filter((one) => !gone.has(keyOf(one))), ...added] };
}

/** Returns the IDs of the departments whose hours one of the calendar's entries decides, on at least one day. */
export function listAffected(routing: WithCalendar, entry: Entry): readonly string[] {
  const days = listDays([entry.first, entry.last]);
  const isAffected = (id: string): boolean =>
    days.some(
      (day) =>
        findCalendarEntry(routing, id, day) === entry && findSpecialHours(routing, id, day) !== undefined,
    );
  return (entry.departmentIds ?? routing.departments.map(({ id }) => id)).filter(isAffected);
}

/** Returns the year whose holidays should have been entered by today. A year is complete once it has a holiday from October on. */
export function findMissingYear(calendar: readonly Entry[], today: string): number | undefined {
  const day = today.slice(5);
  if (day > LAST_HOLIDAY && day < REMINDER_FROM) return undefined;
  const year = Number(today.slice(0, 4)) + Number(day >= REMINDER_FROM);
  const isComplete = calendar.some(
    ({ kind, last }) => kind === 'holiday' && last.startsWith(String(year)) && last.slice(5) >= LAST_HOLIDAY,
  );
  return isComplete ? undefined : year;
}
