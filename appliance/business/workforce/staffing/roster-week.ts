/** One week's roster together with everything that it is checked against. */
// oxlint-disable-next-line no-restricted-imports -- It only yields to the event loop, and waits for no time.
import { setImmediate } from 'node:timers/promises';
import { addDays, periodOf } from '#cluster/base/calendar.js';
import { listBarredQueues } from '#cluster/qualifications/eligibility.js';
import { readQualifications } from '#cluster/qualifications/read-qualifications.js';
import { DepartmentSetting, type Revised } from '../../base/department-settings.js';
import type { DataContext } from '../../base/context.js';
import type { StaffingContext } from './context.js';
import { Coverage } from './model/coverage.js';
import type { Demand } from './model/demand.js';
import { proposeRoster, type Candidate } from './model/propose-roster.js';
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
import { datesOf, range, WEEK_SLOTS } from './model/week.js';
import { readRosters, type RosterRow } from './roster-store.js';
import type { RosterAgent, RosterView } from './schemas.js';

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
    readQualifications((statement) => context.store.scan(statement)),
  ]);
  // A licence or course must be valid until the end of the day.
  const dayEnds = datesOf(week).map((date) => periodOf([date, date], context.timeZone).to);
  const ofAnySeat = [...new Set(seats.flatMap(({ departments }) => departments))];
  const members = agents.map(({ id: agentId, departments, skills }): Member => {
    const own = rows.filter((row) => row.agentId === agentId);
    const availability = availabilities.get(agentId) ?? { revision: 0, value: ALWAYS_AVAILABLE };
    const served = queues.filter(({ id }) => (departments.length > 0 ? departments : ofAnySeat).includes(id));
    const empty = { week, agentId, revision: 0, draft: [], published: [], publishedWallMs: null };
    return {
      agentId,
      departments,
      skills,
      departmentsByDay: dayEnds.map((wallMs) => {
        const barred = listBarredQueues(qualifications, agentId, served, wallMs);
        return served.flatMap(({ id }) => (barred.includes(id) ? [] : id));
      }),
      constraints: constraintsOf(week, rules.value, availability.value),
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

export function describeCoverage(
  { week, rules, members }: RosterWeek,
  demands: readonly Demand[],
): RosterView['coverage'] {
  const coverage = new Coverage(demands, rules.value.shrinkagePercent);
  for (const member of members)
    for (const shift of [...member.neighbours, ...member.row.draft])
      coverage.add(member, spanOf(week, shift));
  return demands.map(({ departmentId }) => ({
    departmentId,
    slots: range(WEEK_SLOTS).map((slot) => {
      const { scheduled, required, missingSkills } = coverage.at(departmentId, slot);
      return { scheduled, required, missingSkills };
    }),
  }));
}

/** Returns the agent's shifts of the previous week, seven days later. */
export function repeatPreviousWeek(week: string, { neighbours }: Member): readonly Shift[] {
  return neighbours
    .filter(({ date }) => date < week)
    .map((shift) => ({ ...shift, date: addDays(shift.date, 7) }));
}

/**
 * Proposes shifts for some agents from `firstDate` on, around all other draft shifts.
 * @returns The new shifts by agent ID.
 */
export async function proposeShifts(
  { week, rules, members }: RosterWeek,
  planned: readonly Member[],
  demands: readonly Demand[],
  firstDate: string,
): Promise<ReadonlyMap<string, readonly Shift[]>> {
  const coverage = new Coverage(demands, rules.value.shrinkagePercent);
  const candidates = members.flatMap((member) => {
    const isPlanned = planned.includes(member);
    const kept = member.row.draft.filter(({ date }) => !isPlanned || date < firstDate);
    const candidate = { ...member, fixed: [...member.neighbours, ...kept] };
    for (const shift of candidate.fixed) coverage.add(member, spanOf(week, shift));
    return isPlanned ? [candidate] : [];
  });
  const choices = datesOf(week)
    .filter((date) => date >= firstDate)
    .flatMap((date) => rules.value.patterns.map(({ from, to }) => ({ date, from, to })));
  const search = proposeRoster(week, choices, candidates, coverage);
  for (;;) {
    const step = search.next();
    if (step.done === true) return step.value;
    // A large roster takes seconds, and the same process sends the live state to every open page.
    await setImmediate();
  }
}
