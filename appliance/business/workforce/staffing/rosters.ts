/** Rosters, availability, rest rules and adherence. A week must have passed `parseWeek`. */
import type { DataContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { findAgent } from '../../base/model/directory-lookups.js';
import { addDays, instantOf, periodOf, weekdayOf } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { configHints } from '#cluster/schema/hints.js';
import { mayManageAgent, maySee } from '../../base/model/supervised.js';
import type { StaffingContext } from './context.js';
import { staffingErrors } from './errors.js';
import type { Forecasts } from './forecasts.js';
import { readAgentStates } from './history.js';
import { measureAdherence } from './model/adherence.js';
import type { describeCoverage, InWorker, proposeShifts } from './model/plan-week.js';
import {
  hoursOf,
  overlaps,
  spanOf,
  type Availability,
  type Hours,
  type RosterRules,
  type Shift,
} from './model/shifts.js';
import { datesOf, DAY_SLOTS, isDate, timeOf } from './model/week.js';
import { readRosters, saveRosters, type RosterChange } from './roster-store.js';
import {
  availabilitySetting,
  checkShifts,
  readRosterWeek,
  repeatPreviousWeek,
  rulesSetting,
  SITE_WIDE,
  type Member,
} from './roster-week.js';
import { RosterView, type AdherenceView } from './schemas.js';
import { staffingHints } from './model/hints.js';

/** A change, with the revision that the user has read. */
type Edit<T> = Readonly<T & { revision: number }>;

/** @throws PANEL_BAD_REQUEST unless the date is a Monday. */
export function parseWeek({ week }: { readonly week: string }): string {
  if (!isDate(week) || weekdayOf(week) !== 0)
    throw badField('week', 'the date is not a Monday', staffingHints.monday.en);
  return week;
}

function checkHours(field: string, list: readonly Hours[]): void {
  const at = list.findIndex(({ from, to }) => from === to);
  if (at >= 0)
    throw badField(`${field}.${String(at)}.to`, 'the period is empty', staffingHints.emptyShift.en);
}

/** @throws PANEL_BAD_REQUEST for a shift outside the week, or one that overlaps another. */
function checkDraft(week: string, shifts: readonly Shift[], neighbours: readonly Shift[]): void {
  checkHours('shifts', shifts);
  for (const [at, shift] of shifts.entries()) {
    const path = `shifts.${String(at)}`;
    if (!datesOf(week).includes(shift.date))
      throw badField(`${path}.date`, 'the date is outside the week', staffingHints.dateInWeek.en);
    if (
      [...neighbours, ...shifts.slice(0, at)].some((other) =>
        overlaps(spanOf(week, other), spanOf(week, shift)),
      )
    )
      throw badField(`${path}.from`, 'the shifts overlap', staffingHints.overlap.en);
  }
}

/** Orders the shifts and their fields, so that equal drafts have the same JSON. */
function withDraft({ row }: Member, shifts: readonly Shift[]): RosterChange {
  const draft = shifts
    .map(({ date, from, to }) => ({ date, from, to }))
    .sort((a, b) => (a.date + a.from).localeCompare(b.date + b.from));
  return { ...row, draft };
}

const isChanged = ({ row }: Member): boolean => JSON.stringify(row.draft) !== JSON.stringify(row.published);

async function readAdherence(
  context: StaffingContext,
  week: string,
  agentIds: readonly string[],
): Promise<AdherenceView[]> {
  const { store, clock, timeZone } = context;
  const { from, to } = periodOf([week, addDays(week, 6)], timeZone);
  const period = { fromWallMs: from, toWallMs: Math.min(to + 1, clock.wallMs()) };
  const [rows, states] = await Promise.all([
    readRosters(store, week),
    readAgentStates(context, period, agentIds),
  ]);
  const instants = new Map<number, number>();
  const instantAt = (slot: number): number => {
    const local = `${addDays(week, Math.floor(slot / DAY_SLOTS))} ${timeOf(slot + 7 * DAY_SLOTS)}:00`;
    const wallMs = instants.get(slot) ?? instantOf(local, timeZone);
    instants.set(slot, wallMs);
    return wallMs;
  };
  return agentIds.map((agentId) => {
    const shifts = rows
      .flatMap((row) => (row.agentId === agentId ? row.published : []))
      .map((shift) => spanOf(week, shift))
      .map(({ start, end }) => ({ fromWallMs: instantAt(start), toWallMs: instantAt(end) }));
    return { agentId, ...measureAdherence(period, shifts, states.get(agentId) ?? []) };
  });
}

export async function viewRoster(
  context: StaffingContext & { readonly describeCoverage: InWorker<typeof describeCoverage> },
  forecasts: Forecasts,
  actor: Actor,
  week: string,
): Promise<RosterView> {
  const [roster, { departments }] = await Promise.all([
    readRosterWeek(context, week),
    forecasts.getWeek(week, context.store),
  ]);
  const members = roster.members.filter((member) => maySee(actor, member.departments));
  const agents = members.map((member) => ({
    agentId: member.agentId,
    mayEdit: mayManageAgent(actor, member.departments),
    revision: member.row.revision,
    shifts: checkShifts(week, member),
    hasUnpublishedChanges: isChanged(member),
    availability: { revision: member.availability.revision, ...member.availability.value },
  }));
  const coverage = await context.describeCoverage({ roster, demands: departments });
  const publications = members.flatMap(({ row }) => row.publishedWallMs ?? []);
  return {
    revision: sum(agents.map(({ mayEdit, revision }) => (mayEdit ? revision : 0))),
    publishedWallMs: publications.length === 0 ? null : Math.max(...publications),
    rules: { revision: roster.rules.revision, ...roster.rules.value },
    agents,
    coverage: coverage.filter(({ departmentId }) => maySee(actor, [departmentId])),
  };
}

export function viewAdherence(context: StaffingContext, actor: Actor, week: string) {
  const { agents } = context.directory();
  const agentIds = agents.flatMap(({ id, departments }) => (maySee(actor, departments) ? id : []));
  return readAdherence(context, week, agentIds);
}

export async function viewOwnShifts(context: StaffingContext, actor: Actor, week: string) {
  const agent = findAgent(context.directory(), actor.name);
  if (agent === undefined)
    return { isAgent: false, publishedWallMs: null, shifts: [], leave: [], adherence: null };
  const [rows, availabilities, [adherence = null]] = await Promise.all([
    readRosters(context.store, week),
    availabilitySetting(context).readAll(),
    readAdherence(context, week, [agent.id]),
  ]);
  const row = rows.find((one) => one.week === week && one.agentId === agent.id);
  return {
    isAgent: true,
    publishedWallMs: row?.publishedWallMs ?? null,
    shifts: row?.published ?? [],
    leave: availabilities.get(agent.id)?.value.leave ?? [],
    adherence,
  };
}

async function readManaged(context: StaffingContext, actor: Actor, week: string) {
  const roster = await readRosterWeek(context, week);
  const managed = roster.members.filter(({ departments }) => mayManageAgent(actor, departments));
  return { roster, managed };
}

/** Replaces the draft shifts from tomorrow on, or resets the whole draft to the published shifts. */
export async function fillRoster(
  context: StaffingContext & { readonly proposeShifts: InWorker<typeof proposeShifts> },
  forecasts: Forecasts,
  actor: Actor,
  week: string,
  { source, revision }: Edit<{ source: 'proposal' | 'previousWeek' | 'published' }>,
): Promise<void> {
  const { roster, managed } = await readManaged(context, actor, week);
  const tomorrow = addDays(forecasts.today(), 1);
  if (source !== 'published' && addDays(week, 7) <= tomorrow)
    throw badField('week', 'the week is over', staffingHints.weekOver.en);
  let proposed: ReadonlyMap<string, readonly Shift[]> | undefined;
  if (source === 'proposal') {
    const { departments } = await forecasts.getWeek(week);
    if (departments.length === 0) throw staffingErrors.ROSTER_NO_FORECAST({});
    proposed = await context.proposeShifts({
      roster,
      planned: managed,
      demands: departments,
      firstDate: tomorrow,
    });
  }
  const changes = managed.map((member) => {
    if (source === 'published') return withDraft(member, member.row.published);
    const added = proposed?.get(member.agentId) ?? repeatPreviousWeek(week, member);
    return withDraft(member, [
      ...member.row.draft.filter(({ date }) => date < tomorrow),
      ...added.filter(({ date }) => date >= tomorrow),
    ]);
  });
  await saveRosters(context, week, changes, revision);
}

export async function saveShifts(
  context: StaffingContext,
  actor: Actor,
  week: string,
  agentId: string,
  { shifts, revision }: Edit<{ shifts: readonly Shift[] }>,
): Promise<void> {
  const { managed } = await readManaged(context, actor, week);
  const member = managed.find((one) => one.agentId === agentId);
  if (member === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
  checkDraft(week, shifts, member.neighbours);
  await saveRosters(context, week, [withDraft(member, shifts)], revision);
}

/** @returns The number of published shifts that break a rule. */
export async function publishRoster(
  context: StaffingContext,
  actor: Actor,
  week: string,
  { acceptViolations, revision }: Edit<{ acceptViolations?: boolean }>,
): Promise<number> {
  const { managed } = await readManaged(context, actor, week);
  const shifts = managed.flatMap((member) => checkShifts(week, member));
  const count = shifts.filter(({ violations }) => violations.length > 0).length;
  if (count > 0 && acceptViolations !== true) throw staffingErrors.ROSTER_BREAKS_RULES({ count });
  const nowWallMs = context.clock.wallMs();
  const changes = managed.map((member) => ({
    ...member.row,
    published: member.row.draft,
    publishedWallMs: isChanged(member) ? nowWallMs : (member.row.publishedWallMs ?? nowWallMs),
  }));
  await saveRosters(context, week, changes, revision);
  return count;
}

export async function saveRules(
  context: DataContext,
  { revision, ...value }: Edit<RosterRules>,
): Promise<void> {
  checkHours('patterns', value.patterns);
  const at = value.patterns.findIndex((pattern) => hoursOf([pattern]) > value.shiftHoursMax);
  if (at >= 0)
    throw badField(`patterns.${String(at)}.to`, 'the shift is too long', staffingHints.patternTooLong.en);
  await rulesSetting(context).save(SITE_WIDE, { revision, value });
}

export async function saveAvailability(
  context: StaffingContext,
  actor: Actor,
  agentId: string,
  { revision, ...value }: Edit<Availability>,
): Promise<void> {
  const agent = context.directory().agents.find(({ id }) => id === agentId);
  if (agent === undefined || !mayManageAgent(actor, agent.departments))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
  checkHours('unavailable', value.unavailable);
  for (const [at, { first, last }] of value.leave.entries()) {
    const path = `leave.${String(at)}`;
    if (!isDate(first)) throw badField(`${path}.first`, 'the date does not exist', configHints.date.en);
    if (!isDate(last)) throw badField(`${path}.last`, 'the date does not exist', configHints.date.en);
    if (last < first)
      throw badField(`${path}.last`, 'the leave ends before it begins', staffingHints.dayOrder.en);
  }
  await availabilitySetting(context).save(agentId, { revision, value });
}
