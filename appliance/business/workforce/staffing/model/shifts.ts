/** Shifts, availability and rest rules. Times are local, so a shift keeps its times across a daylight saving change. Pure. */
import { addDays, weekdayOf } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { DAY_SLOTS, daysBetween, slotOf } from './week.js';

/** Whole half hours, such as `08:30`. Unless `to` is later than `from`, it is on the next day. */
export interface Hours {
  readonly from: string;
  readonly to: string;
}

export interface Shift extends Hours {
  /** The day on which the shift starts. */
  readonly date: string;
}

export interface RosterRules {
  /** The shifts from which a proposal chooses. */
  readonly patterns: readonly Hours[];
  readonly weeklyHoursMax: number;
  readonly shiftHoursMax: number;
  /** Between the end of a shift and the start of the next. */
  readonly restHoursMin: number;
  readonly consecutiveDaysMax: number;
  /** The share of scheduled time in which an agent takes no calls: breaks, training and other work. */
  readonly shrinkagePercent: number;
}

export const DEFAULT_RULES: RosterRules = {
  patterns: [
    { from: '00:00', to: '08:00' },
    { from: '07:30', to: '15:30' },
    { from: '08:00', to: '16:00' },
    { from: '10:00', to: '18:00' },
    { from: '16:00', to: '24:00' },
  ],
  weeklyHoursMax: 40,
  shiftHoursMax: 12,
  restHoursMin: 11,
  consecutiveDaysMax: 6,
  shrinkagePercent: 15,
};

export interface Availability {
  /** For part-time work. Without it the site's limit applies. */
  readonly weeklyHoursMax?: number;
  /** Recurring times at which the agent cannot work; day 1 is Monday. */
  readonly unavailable: readonly (Hours & { readonly days: readonly number[] })[];
  /** Whole days, including both dates. */
  readonly leave: readonly { readonly first: string; readonly last: string }[];
}

export const ALWAYS_AVAILABLE: Availability = { unavailable: [], leave: [] };

/** Slots counted from the start of a week. `end` is exclusive, and both may lie outside the week. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

function slotCountOf({ from, to }: Hours): number {
  const count = slotOf(to) - slotOf(from);
  return count > 0 ? count : count + DAY_SLOTS;
}

export function hoursOf(shifts: readonly Hours[]): number {
  return sum(shifts.map(slotCountOf)) / 2;
}

export function spanOf(week: string, shift: Shift): Span {
  const start = daysBetween(week, shift.date) * DAY_SLOTS + slotOf(shift.from);
  return { start, end: start + slotCountOf(shift) };
}

export function overlaps(a: Span, b: Span): boolean {
  return a.start < b.end && b.start < a.end;
}

export function isOnLeave({ leave }: Pick<Availability, 'leave'>, date: string): boolean {
  return leave.some(({ first, last }) => first <= date && date <= last);
}

/** Returns the times at which an agent cannot work, from the day before the week until the day after it. */
function blockedSpans(week: string, { unavailable, leave }: Availability): readonly Span[] {
  return [-1, 0, 1, 2, 3, 4, 5, 6, 7].flatMap((day) => {
    const date = addDays(week, day);
    const hours = isOnLeave({ leave }, date)
      ? [{ from: '00:00', to: '24:00' }]
      : unavailable.filter(({ days }) => days.includes(weekdayOf(date) + 1));
    return hours.map(({ from, to }) => spanOf(week, { date, from, to }));
  });
}

export const VIOLATIONS = [
  'unavailable',
  'licence',
  'shiftHours',
  'rest',
  'consecutiveDays',
  'weeklyHours',
] as const;
export type Violation = (typeof VIOLATIONS)[number];

export interface Constraints {
  readonly rules: RosterRules;
  readonly weeklyHoursMax: number;
  readonly blocked: readonly Span[];
  /** The days on which the agent's licence has lapsed. */
  readonly unlicensed: readonly Span[];
}

export function constraintsOf(
  week: string,
  rules: RosterRules,
  availability: Availability,
  unlicensed: readonly Span[] = [],
): Constraints {
  const weeklyHoursMax = availability.weeklyHoursMax ?? rules.weeklyHoursMax;
  return { rules, weeklyHoursMax, blocked: blockedSpans(week, availability), unlicensed };
}

const dayOf = ({ start }: Span): number => Math.floor(start / DAY_SLOTS);

/**
 * Returns the rules that a shift of the week breaks.
 * @param others The agent's other shifts, including those of the weeks before and after.
 */
export function findViolations(shift: Span, others: readonly Span[], limits: Constraints): Violation[] {
  const { rules, weeklyHoursMax, blocked, unlicensed } = limits;
  const rest = 2 * rules.restHoursMin;
  const worked = new Set(others.map(dayOf));
  let days = 1;
  for (const step of [-1, 1]) for (let day = dayOf(shift) + step; worked.has(day); day += step) days += 1;
  // Only the shifts that take the week over its limit are marked.
  const inWeek = others.filter(({ start }) => start >= 0 && start < shift.start);
  const isBroken: Record<Violation, boolean> = {
    unavailable: blocked.some((span) => overlaps(span, shift)),
    licence: unlicensed.some((span) => overlaps(span, shift)),
    shiftHours: shift.end - shift.start > 2 * rules.shiftHoursMax,
    rest: others.some((other) => overlaps(other, { start: shift.start - rest, end: shift.end + rest })),
    consecutiveDays: days > rules.consecutiveDaysMax,
    weeklyHours: sum([shift, ...inWeek].map(({ start, end }) => end - start)) > 2 * weeklyHoursMax,
  };
  return VIOLATIONS.filter((violation) => isBroken[violation]);
}
