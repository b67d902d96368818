/** One week's roster together with everything that it is checked against. */
import { addDays, periodOf } from '#cluster/base/calendar.js';
import { hasLapsedLicence, listBarredQueues } from '#cluster/rules/qualifications/eligibility.js';
import { readQualifications } from '#cluster/store/read-qualifications.js';
import { DepartmentSetting, type Revised } from '../../base/department-settings.js';
import type { DataContext } from '../../base/context.js';
import type { StaffingContext } from './context.js';
import type { Candidate } from './model/propose-roster.js';
import {
  ALWAYS_AVAILABLE,
  constraintsOf,
  DEFAULT_RULES,
  findViolations,
  spanOf,
  type Availability,
  type RosterRules,
  type Shift,
} from './model/shifts.js';
import { datesOf, DAY_SLOTS } from './model/week.js';
import { readRosters, type RosterRow } from './roster-store.js';
import type { RosterAgent } from './schemas.js';

/** The rules belong to no department, so their document has an empty key. */
export const SITE_WIDE = '';

export const rulesSetting = ({ store }: DataContext) =>
  new DepartmentSetting<RosterRules>(store, 'rosterRules');
/** Keyed by agent ID. */
export const availabilitySetting = ({ store }: DataContext) =>
  new DepartmentSetting<Availability>(store, 'availability');

export async function readRules(context: DataContext): Promise<Revised<RosterRules>> {
  return (await rulesSetting(context).readAll()).get(SITE_WIDE) ?? { revision: 0, value: DEFAULT_RULES };
}

export interface Member extends Omit<Candidate, 'fixed'> {
  readonly row: RosterRow;
  /** The draft shifts of the weeks before and after. */
  readonly neighbours: readonly Shift[];
  readonly availability: Revised<Availability>;
  /** As configured. If it is empty, the agent takes the calls of the seat. */
  readonly departments: readonly string[];
}

export interface RosterWeek {
  readonly week: string;
  readonly rules: Revised<RosterRules>;
  readonly members: readonly Member[];
}

export async function readRosterWeek(context: StaffingContext, week: string): Promise<RosterWeek> {
  const { agents, seats, departments: queues } = context.directory();
  const [rules, availabilities, rows, qualifications] = await Promise.all([
    readRules(context),
    availabilitySetting(context).readAll(),
    readRosters(context.store, week),
    readQualifications((statement) => context.store.readReplica(statement)),
  ]);
  // A licence or course must be valid until the end of the day. A night shift on Sunday reaches into an eighth day.
  const dayEnds = [...datesOf(week), addDays(week, 7)].map(
    (date) => periodOf([date, date], context.timeZone).to,
  );
  const ofAnySeat = [...new Set(seats.flatMap(({ departments }) => departments))];
  const members = agents.map(({ id: agentId, departments, skills }): Member => {
    const own = rows.filter((row) => row.agentId === agentId);
    const availability = availabilities.get(agentId) ?? { revision: 0, value: ALWAYS_AVAILABLE };
    const served = queues.filter(({ id }) => (departments.length > 0 ? departments : ofAnySeat).includes(id));
    const empty = { week, agentId, revision: 0, draft: [], published: [], publishedWallMs: null };
    const unlicensed = dayEnds.flatMap((wallMs, day) =>
      hasLapsedLicence(qualifications, agentId, served, wallMs)
        ? { start: day * DAY_SLOTS, end: (day + 1) * DAY_SLOTS }
        : [],
    );
    return {
      agentId,
      departments,
      skills,
      departmentsByDay: dayEnds.map((wallMs) => {
        const barred = listBarredQueues(qualifications, agentId, served, wallMs);
        return served.flatMap(({ id }) => (barred.includes(id) ? [] : id));
      }),
      constraints: constraintsOf(week, rules.value, availability.value, unlicensed),
      availability,
      row: own.find((row) => row.week === week) ?? empty,
      neighbours: own.flatMap((row) => (row.week === week ? [] : row.draft)),
    };
  });
  return { week, rules, members };
}

/** Returns the agent's draft shifts, each with the rules that it breaks. */
export function checkShifts(week: string, { row, neighbours, constraints }: Member): RosterAgent['shifts'] {
  return row.draft.map((shift) => {
    const others = [...neighbours, ...row.draft]
      .filter((other) => other !== shift)
      .map((other) => spanOf(week, other));
    return { ...shift, violations: findViolations(spanOf(week, shift), others, constraints) };
  });
}

/** Returns the agent's shifts of the previous week, seven days later. */
export function repeatPreviousWeek(week: string, { neighbours }: Member): readonly Shift[] {
  return neighbours
    .filter(({ date }) => date < week)
    .map((shift) => ({ ...shift, date: addDays(shift.date, 7) }));
}
