/** The hospital calendar: holidays and make-up working days (调休), and what they do to a department's hours. Pure. */
import { isOpen, usualHoursOf, type BusinessHours, type OpenHours } from './business-hours.js';
import type { LocalTime } from './calendar.js';

export interface CalendarEntry {
  readonly name?: string;
  readonly kind: 'holiday' | 'workday';
  /** Both days are included. */
  readonly first: string;
  readonly last: string;
  /** Absent if the entry is for the whole hospital. */
  readonly departmentIds?: readonly string[];
  /** The hours on these days. Without them, a holiday is closed, and a working day has the hours of `weekday`. */
  readonly hours?: readonly OpenHours[];
  /** 1 is Monday, the default. */
  readonly weekday?: number;
}

interface Department {
  readonly id: string;
  readonly hours?: BusinessHours & { readonly ignoresCalendar?: boolean };
}

/** The parts of the routing config that decide when a department is open. */
export interface Hospital {
  readonly calendar?: readonly CalendarEntry[];
  readonly departments: readonly Department[];
  readonly numbers: readonly { readonly departmentId: string; readonly isEmergency: boolean }[];
}

const ALWAYS: BusinessHours = {
  weekly: [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '24:00' }],
  exceptions: [],
};

export function takesEmergencies({ numbers }: Pick<Hospital, 'numbers'>, departmentId: string): boolean {
  return numbers.some((rule) => rule.isEmergency && rule.departmentId === departmentId);
}

/**
 * Whether entries for the whole hospital change a department's hours. An emergency department and one that is open around
 * the clock must not close as a side effect, so only an entry that names them does.
 */
export function followsCalendar(hospital: Hospital, { id, hours }: Department): boolean {
  return hours !== undefined && hours.ignoresCalendar !== true && !takesEmergencies(hospital, id);
}

/** Reads a special date in the hours of one department as an entry. */
export function entryOfException(
  { date, hours }: BusinessHours['exceptions'][number],
  departmentId: string,
): CalendarEntry {
  const day = { first: date, last: date, departmentIds: [departmentId] };
  return hours.length === 0 ? { kind: 'holiday', ...day } : { kind: 'workday', ...day, hours };
}

/**
 * Returns what kind of day it is for a department, even if it stays open. An entry that names the department comes first,
 * then the shorter one, and then the one that was added later.
 */
export function findCalendarEntry(
  { calendar = [], departments }: Hospital,
  departmentId: string,
  date: string,
): CalendarEntry | undefined {
  const own = departments
    .find(({ id }) => id === departmentId)
    ?.hours?.exceptions.find((one) => one.date === date);
  if (own !== undefined) return entryOfException(own, departmentId);
  const ofDay = calendar.filter(({ first, last }) => first <= date && date <= last);
  const named = ofDay.filter(({ departmentIds }) => departmentIds?.includes(departmentId) === true);
  const found = named.length > 0 ? named : ofDay.filter(({ departmentIds }) => departmentIds === undefined);
  const lengthOf = ({ first, last }: CalendarEntry): number => Date.parse(last) - Date.parse(first);
  return found.toSorted((a, b) => lengthOf(b) - lengthOf(a)).at(-1);
}

/** Returns the hours that the calendar gives a department on a day: none if it is closed, and undefined on an ordinary day. */
export function findSpecialHours(
  hospital: Hospital,
  departmentId: string,
  date: string,
): readonly OpenHours[] | undefined {
  const entry = findCalendarEntry(hospital, departmentId, date);
  const department = hospital.departments.find(({ id }) => id === departmentId);
  if (entry === undefined || department === undefined) return undefined;
  if (entry.departmentIds === undefined && !followsCalendar(hospital, department)) return undefined;
  if (entry.hours !== undefined) return entry.hours;
  if (entry.kind === 'holiday') return [];
  // A working day never closes a department, such as a weekend clinic.
  const madeUp = usualHoursOf(department.hours ?? ALWAYS, entry.weekday ?? 1);
  return madeUp.length > 0 ? madeUp : undefined;
}

/** Returns a department's hours with the calendar applied; undefined if it never closes. */
export function departmentHours(hospital: Hospital, departmentId: string): BusinessHours | undefined {
  const { calendar = [], departments } = hospital;
  const hours = departments.find(({ id }) => id === departmentId)?.hours;
  if (
    hours === undefined &&
    !calendar.some(({ departmentIds }) => departmentIds?.includes(departmentId) === true)
  )
    return undefined;
  return { ...(hours ?? ALWAYS), findSpecial: (date) => findSpecialHours(hospital, departmentId, date) };
}

export function isDepartmentOpen(hospital: Hospital, departmentId: string, at: LocalTime): boolean {
  return isOpen(departmentHours(hospital, departmentId), at);
}
