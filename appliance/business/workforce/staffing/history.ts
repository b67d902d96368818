/** Reads the history for forecasts, adherence and suggestions from the report roll-ups in the local replica. */
import { addDays, dayOf, listDays, periodOf, type Days } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { LISTED } from '#cluster/store/store.js';
import type { Actor } from '../../base/model/actor.js';
import { maySee } from '../../base/model/supervised.js';
import type { StaffingContext } from './context.js';
import type { LoggedIn, Period } from './model/adherence.js';
import type { History } from './model/forecast.js';
import { EVIDENCE_DAYS, suggestRouting } from './model/suggestions.js';
import { DAY_SLOTS } from './model/week.js';

/** Handle time and patience are measured over this many of the latest days. */
const RECENT_DAYS = 28;
const ABANDONED_MIN = 10;
/** No stored piece of an agent's state is longer. */
const PIECE_MS_MAX = 3_600_000;

interface DepartmentDay {
  /** In the hospital's time zone, such as `2026-12-24`. */
  readonly day: string;
  readonly departmentId: string;
  /** A JSON object with the calls of each local half hour, from 0 to 47. */
  readonly offered: string;
  readonly answered: number;
  /** Without the short abandons. */
  readonly abandoned: number;
  /** The sum of all waits, whatever their outcome. Divided by `abandoned`, it estimates the mean patience. */
  readonly waitMs: number;
  /** Talk, hold and wrap-up time, including callbacks and transfers to a seat. */
  readonly handleMs: number;
}

/** The store adds up the half hours: twelve weeks have tens of thousands, which would take long to parse. */
const DEPARTMENT_DAYS = `SELECT day, department AS departmentId, json_group_object(CAST(slot AS TEXT), offered) AS offered /* string */,
    SUM(answered) AS answered /* number */, SUM(abandoned) AS abandoned /* number */, SUM(wait_ms) AS waitMs /* number */, SUM(handle_ms) AS handleMs /* number */
  FROM report_half_hours WHERE day BETWEEN ? AND ? AND channel = 'voice' GROUP BY day, department`;

export interface DepartmentHistory {
  readonly days: History;
  /** Undefined without an answered call. */
  readonly handleSeconds: number | undefined;
  /** The total wait of all callers divided by the number who abandoned; undefined if too few did. */
  readonly patienceSeconds: number | undefined;
}

/** A day on which the whole site had no call counts as a day without data. Pure. */
export function toHistories(
  rows: readonly DepartmentDay[],
  departmentIds: readonly string[],
  period: Days,
): Map<string, DepartmentHistory> {
  const dates = listDays(period);
  const withCalls = new Set(rows.map(({ day }) => day));
  const recentFrom = addDays(period[1], 1 - RECENT_DAYS);
  return new Map(
    departmentIds.map((id) => {
      const own = rows.filter(({ departmentId }) => departmentId === id);
      const counts = new Map([...withCalls].map((day) => [day, new Array<number>(DAY_SLOTS).fill(0)]));
      for (const { day, offered } of own) Object.assign(counts.get(day) ?? [], JSON.parse(offered));
      const recent = own.filter(({ day }) => day >= recentFrom);
      const total = (name: 'answered' | 'abandoned' | 'waitMs' | 'handleMs'): number =>
        sum(recent.map((one) => one[name]));
      const [answered, abandoned] = [total('answered'), total('abandoned')];
      const history = {
        days: dates.map((date) => counts.get(date)),
        handleSeconds: answered === 0 ? undefined : Math.max(1, total('handleMs') / answered / 1000),
        patienceSeconds:
          abandoned < ABANDONED_MIN ? undefined : Math.max(1, total('waitMs') / abandoned / 1000),
      };
      return [id, history];
    }),
  );
}

/** Returns the offered calls of every department, keyed by its ID. */
export async function readCallHistory(
  context: StaffingContext,
  period: Days,
): Promise<ReadonlyMap<string, DepartmentHistory>> {
  const ids = context.directory().departments.map(({ id }) => id);
  return toHistories(await context.store.scan([DEPARTMENT_DAYS, ...period]), ids, period);
}

/** Whether the recent history has generated contacts, which the pages must label. */
export async function hasDemoHistory({ store }: StaffingContext, today: string): Promise<boolean> {
  const sql = 'SELECT 1 FROM report_days WHERE day >= ? AND demo_rows > 0 LIMIT 1';
  return (await store.scan([sql, addDays(today, -RECENT_DAYS)])).length > 0;
}

/** Joins consecutive pieces, because a week of a large site has hundreds of thousands. */
const STATES = `SELECT agent /* string */, isWorking /* number */, MIN(from_wall_ms) AS fromWallMs /* number */, MAX(to_wall_ms) AS toWallMs /* number */ FROM (
    SELECT *, SUM(isFirst) OVER (PARTITION BY agent, isWorking ORDER BY from_wall_ms) AS run FROM (
      SELECT agent, from_wall_ms, to_wall_ms, state <> 'notReady' AS isWorking,
        from_wall_ms > LAG(to_wall_ms, 1, 0) OVER (PARTITION BY agent, state <> 'notReady' ORDER BY from_wall_ms) AS isFirst
      FROM agent_states WHERE from_wall_ms >= ? AND from_wall_ms < ? AND agent IN ${LISTED}))
  GROUP BY agent, isWorking, run ORDER BY fromWallMs`;

/** Returns the agents' logged-in periods that touch a period, keyed by agent ID. */
export async function readAgentStates(
  context: StaffingContext,
  { fromWallMs, toWallMs }: Period,
  agentIds: readonly string[],
): Promise<ReadonlyMap<string, readonly LoggedIn[]>> {
  const { store, snapshot, clock } = context;
  const rows = await store.mergedHistory(
    [STATES, fromWallMs - PIECE_MS_MAX, toWallMs, JSON.stringify(agentIds)],
    { series: 'activity', fromWallMs: fromWallMs - PIECE_MS_MAX, toWallMs },
  );
  const states = new Map(agentIds.map((id): [string, LoggedIn[]] => [id, []]));
  for (const { agent, ...row } of rows) states.get(agent)?.push({ ...row, isWorking: row.isWorking === 1 });
  // A state is stored only when it ends.
  for (const { agentId, state, stateSinceWallMs } of snapshot().seats)
    if (agentId !== null && stateSinceWallMs !== undefined && state !== 'loggedOut')
      states
        .get(agentId)
        ?.push({ fromWallMs: stateSinceWallMs, toWallMs: clock.wallMs(), isWorking: state !== 'notReady' });
  return states;
}

const CALL_GROUPS = `SELECT department AS departmentId, COALESCE(enquiry, '') AS intent /* string */, outcome /* 'answered' | 'closed' */,
    COALESCE(transferred_to, '') AS transferredTo /* string */, COUNT(*) AS calls
  FROM report_segments WHERE wall_ms BETWEEN ? AND ? AND part = 0 AND channel = 'voice'
    AND (kind = 'queue' AND outcome = 'answered' OR kind = 'unqueued' AND outcome = 'closed')
  GROUP BY 1, 2, 3, 4`;

/** Suggests routing changes for the account's departments from their recent calls. */
export async function readSuggestions(context: StaffingContext, actor: Actor) {
  const { store, clock, timeZone, readRouting } = context;
  const today = dayOf(clock.wallMs(), timeZone);
  const { from, to } = periodOf([addDays(today, -EVIDENCE_DAYS), addDays(today, -1)], timeZone);
  const [{ config: routing, version }, groups, isDemo] = await Promise.all([
    readRouting(),
    store.scan([CALL_GROUPS, from, to]),
    hasDemoHistory(context, today),
  ]);
  const suggestions = suggestRouting(routing, groups)
    .filter((suggestion) => maySee(actor, [suggestion.from]))
    .map((suggestion) => {
      const { kind, ruleId } = suggestion;
      const number = kind === 'number' ? routing.numbers.find(({ id }) => id === ruleId)?.number : undefined;
      const names = kind === 'keyword' ? routing.keywords.find(({ id }) => id === ruleId)?.names : undefined;
      const subject = names ?? { zh: number ?? ruleId, en: number ?? ruleId };
      return { ...suggestion, subject };
    });
  const calls = sum(groups.map((group) => (maySee(actor, [group.departmentId]) ? group.calls : 0)));
  return { routingVersion: version, calls, suggestions, isDemo };
}
