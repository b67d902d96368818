/** Routes for rosters, availability, rest rules and adherence. */
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { addDays, instantOf, periodOf, weekdayOf } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { mayManageAgent, maySee } from '#appliance/business/base/model/supervised.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { DATE_FIX, MONDAY_FIX, type AdherenceView } from './api.js';
import { staffingErrors } from './errors.js';
import type { Forecasts } from './forecasts.js';
import { readAgentStates } from './history.js';
import { measureAdherence } from './model/adherence.js';
import { hoursOf, overlaps, spanOf, type Hours, type Shift } from './model/shifts.js';
import { datesOf, DAY_SLOTS, isDate, timeOf } from './model/week.js';
import { readRosters, saveRosters, type RosterChange } from './roster-store.js';
import {
  availabilitySetting,
  checkShifts,
  describeCoverage,
  proposeShifts,
  readRosterWeek,
  repeatPreviousWeek,
  rulesSetting,
  SITE_WIDE,
  type Member,
} from './roster-week.js';

/** @throws PANEL_BAD_REQUEST unless the date is a Monday. */
export function parseWeek({ week }: { readonly week: string }): string {
  if (!isDate(week) || weekdayOf(week) !== 0) throw badField('week', 'the date is not a Monday', MONDAY_FIX);
  return week;
}

function checkHours(field: string, list: readonly Hours[]): void {
  const at = list.findIndex(({ from, to }) => from === to);
  if (at >= 0)
    throw badField(
      `${field}.${String(at)}.to`,
      'the period is empty',
      'Choose an end that differs from the start.',
    );
}

/** @throws PANEL_BAD_REQUEST for a shift outside the week, or one that overlaps another. */
function checkDraft(week: string, shifts: readonly Shift[], neighbours: readonly Shift[]): void {
  checkHours('shifts', shifts);
  for (const [at, shift] of shifts.entries()) {
    const path = `shifts.${String(at)}`;
    if (!datesOf(week).includes(shift.date))
      throw badField(`${path}.date`, 'the date is outside the week', 'Choose a date in this week.');
    if (
      [...neighbours, ...shifts.slice(0, at)].some((other) =>
        overlaps(spanOf(week, other), spanOf(week, shift)),
      )
    )
      throw badField(
        `${path}.from`,
        'the shifts overlap',
        "Choose times that do not overlap the agent's other shifts.",
      );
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
  parts: RouteParts,
  week: string,
  agentIds: readonly string[],
): Promise<AdherenceView[]> {
  const { store, clock, settings } = parts;
  const { from, to } = periodOf([week, addDays(week, 6)], settings.zone);
  const period = { fromWallMs: from, toWallMs: Math.min(to + 1, clock.wallMs()) };
  const [rows, states] = await Promise.all([
    readRosters(store, week),
    readAgentStates(parts, period, agentIds),
  ]);
  const instants = new Map<number, number>();
  const instantAt = (slot: number): number => {
    const local = `${addDays(week, Math.floor(slot / DAY_SLOTS))} ${timeOf(slot + 7 * DAY_SLOTS)}:00`;
    const wallMs = instants.get(slot) ?? instantOf(local, settings.zone);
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

/** @param prepare Adds the demo's rosters before the first read. */
export function addRosterViews(
  routes: RouteRegistry,
  parts: RouteParts,
  forecasts: Forecasts,
  prepare: () => Promise<void>,
): void {
  const { live, store } = parts;
  routes.add('GET /api/rosters/:week', async ({ params, session: { account } }) => {
    const week = parseWeek(params);
    await prepare();
    const [roster, { departments }] = await Promise.all([
      readRosterWeek(parts, week),
      forecasts.getWeek(week),
    ]);
    const members = roster.members.filter((member) => maySee(account, member.departments));
    const agents = members.map((member) => ({
      agentId: member.agentId,
      mayEdit: mayManageAgent(account, member.departments),
      revision: member.row.revision,
      shifts: checkShifts(week, member),
      hasUnpublishedChanges: isChanged(member),
      availability: { revision: member.availability.revision, ...member.availability.value },
    }));
    const publications = members.flatMap(({ row }) => row.publishedWallMs ?? []);
    return {
      revision: sum(agents.map(({ mayEdit, revision }) => (mayEdit ? revision : 0))),
      publishedWallMs: publications.length === 0 ? null : Math.max(...publications),
      rules: { revision: roster.rules.revision, ...roster.rules.value },
      agents,
      coverage: describeCoverage(roster, departments).filter(({ departmentId }) =>
        maySee(account, [departmentId]),
      ),
    };
  });
  routes.add('GET /api/rosters/:week/adherence', async ({ params, session: { account } }) => {
    await prepare();
    const agentIds = live.directory.agents.flatMap(({ id, departments }) =>
      maySee(account, departments) ? id : [],
    );
    return { agents: await readAdherence(parts, parseWeek(params), agentIds) };
  });
  routes.add('GET /api/rosters/:week/own', async ({ params, session: { account } }) => {
    const week = parseWeek(params);
    const agent = findAgent(live.directory, account.name);
    if (agent === undefined)
      return { isAgent: false, publishedWallMs: null, shifts: [], leave: [], adherence: null };
    await prepare();
    const [rows, availabilities, [adherence = null]] = await Promise.all([
      readRosters(store, week),
      availabilitySetting(parts).readAll(),
      readAdherence(parts, week, [agent.id]),
    ]);
    const row = rows.find((one) => one.week === week && one.agentId === agent.id);
    return {
      isAgent: true,
      publishedWallMs: row?.publishedWallMs ?? null,
      shifts: row?.published ?? [],
      leave: availabilities.get(agent.id)?.value.leave ?? [],
      adherence,
    };
  });
}

export function addRosterChanges(routes: RouteRegistry, parts: RouteParts, forecasts: Forecasts): void {
  const { store, clock, identity } = parts;
  const readManaged = async (account: AccountRecord, week: string) => {
    const roster = await readRosterWeek(parts, week);
    return {
      roster,
      managed: roster.members.filter(({ departments }) => mayManageAgent(account, departments)),
    };
  };

  routes.add('POST /api/rosters/:week/fill', async ({ params, body, session: { account } }) => {
    const week = parseWeek(params);
    const { source, revision } = body;
    const { roster, managed } = await readManaged(account, week);
    const tomorrow = addDays(forecasts.today(), 1);
    if (source !== 'published' && addDays(week, 7) <= tomorrow)
      throw badField('week', 'the week is over', 'Choose a week that has days left to plan.');
    let proposed: ReadonlyMap<string, readonly Shift[]> | undefined;
    if (source === 'proposal') {
      const { departments } = await forecasts.getWeek(week);
      if (departments.length === 0) throw staffingErrors.ROSTER_NO_FORECAST({});
      proposed = await proposeShifts(roster, managed, departments, tomorrow);
    }
    const changes = managed.map((member) => {
      if (source === 'published') return withDraft(member, member.row.published);
      const added = proposed?.get(member.agentId) ?? repeatPreviousWeek(week, member);
      return withDraft(member, [
        ...member.row.draft.filter(({ date }) => date < tomorrow),
        ...added.filter(({ date }) => date >= tomorrow),
      ]);
    });
    await saveRosters(store, week, changes, revision, clock.wallMs());
    identity.audit(account.accountId, 'rosterFilled', week, 'done', { rosterSource: source });
    return { done: true };
  });

  routes.add('PUT /api/rosters/:week/agents/:agentId', async ({ params, body, session: { account } }) => {
    const week = parseWeek(params);
    const { managed } = await readManaged(account, week);
    const member = managed.find(({ agentId }) => agentId === params.agentId);
    if (member === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: params.agentId });
    checkDraft(week, body.shifts, member.neighbours);
    await saveRosters(store, week, [withDraft(member, body.shifts)], body.revision, clock.wallMs());
    identity.audit(account.accountId, 'shiftsChanged', member.agentId, 'done', { rosterWeek: week });
    return { done: true };
  });

  routes.add('POST /api/rosters/:week/publish', async ({ params, body, session: { account } }) => {
    const week = parseWeek(params);
    const { managed } = await readManaged(account, week);
    const shifts = managed.flatMap((member) => checkShifts(week, member));
    const count = shifts.filter(({ violations }) => violations.length > 0).length;
    if (count > 0 && body.acceptViolations !== true) throw staffingErrors.ROSTER_BREAKS_RULES({ count });
    const nowWallMs = clock.wallMs();
    const changes = managed.map((member) => ({
      ...member.row,
      published: member.row.draft,
      publishedWallMs: isChanged(member) ? nowWallMs : (member.row.publishedWallMs ?? nowWallMs),
    }));
    await saveRosters(store, week, changes, body.revision, nowWallMs);
    identity.audit(account.accountId, 'rosterPublished', week, 'done', { rosterViolations: String(count) });
    return { done: true };
  });

  routes.add('PUT /api/roster-rules', async ({ body: { revision, ...value }, session: { account } }) => {
    checkHours('patterns', value.patterns);
    const at = value.patterns.findIndex((pattern) => hoursOf([pattern]) > value.shiftHoursMax);
    if (at >= 0)
      throw badField(
        `patterns.${String(at)}.to`,
        'the shift is too long',
        'Shorten the pattern, or raise the longest shift.',
      );
    await rulesSetting(parts).save(SITE_WIDE, { revision, value });
    identity.audit(account.accountId, 'rosterRulesChanged', String(revision + 1), 'done', {});
    return { done: true };
  });

  routes.add(
    'PUT /api/availability/:agentId',
    async ({ params: { agentId }, body, session: { account } }) => {
      const { revision, ...value } = body;
      const agent = parts.live.directory.agents.find(({ id }) => id === agentId);
      if (agent === undefined || !mayManageAgent(account, agent.departments))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'agent', id: agentId });
      checkHours('unavailable', value.unavailable);
      for (const [at, { first, last }] of value.leave.entries()) {
        const path = `leave.${String(at)}`;
        if (!isDate(first)) throw badField(`${path}.first`, 'the date does not exist', DATE_FIX);
        if (!isDate(last)) throw badField(`${path}.last`, 'the date does not exist', DATE_FIX);
        if (last < first)
          throw badField(
            `${path}.last`,
            'the leave ends before it begins',
            'Enter a last day that is not before the first day.',
          );
      }
      await availabilitySetting(parts).save(agentId, { revision, value });
      identity.audit(account.accountId, 'availabilityChanged', agentId, 'done', {});
      return { done: true };
    },
  );
}
