/** Reads the history for forecasts, adherence and suggestions from the report roll-ups in the local replica. */
import { addDays, listDays, periodOf, type Days } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import type { Row } from '#cluster/store/store-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { ensureDemoHistory } from '../reports/demo-history.js';
import { readHalfHours, type HalfHour } from '../reports/read-history.js';
import type { LoggedIn, Period } from './model/adherence.js';
import type { History } from './model/forecast.js';
import type { CallGroup } from './model/suggestions.js';
import { DAY_SLOTS } from './model/week.js';

/** Handle time and patience are measured over this many of the latest days. */
const RECENT_DAYS = 28;
const ABANDONED_MIN = 10;
/** No stored piece of an agent's state is longer. */
const PIECE_MS_MAX = 3_600_000;

export interface DepartmentHistory {
  readonly days: History;
  /** Undefined without an answered call. */
  readonly handleSeconds: number | undefined;
  /** The total wait of all callers divided by the number who abandoned; undefined if too few did. */
  readonly patienceSeconds: number | undefined;
}

/** A day on which the whole site had no call counts as a day without data. Pure. */
export function toHistories(
  halfHours: readonly HalfHour[],
  departmentIds: readonly string[],
  period: Days,
): Map<string, DepartmentHistory> {
  const dates = listDays(period);
  const withCalls = new Set(halfHours.map(({ day }) => day));
  const recentFrom = addDays(period[1], 1 - RECENT_DAYS);
  return new Map(
    departmentIds.map((id) => {
      const own = halfHours.filter(({ departmentId }) => departmentId === id);
      const counts = new Map([...withCalls].map((day) => [day, new Array<number>(DAY_SLOTS).fill(0)]));
      for (const { day, slot, offered } of own) counts.get(day)?.splice(slot, 1, offered);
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
  parts: RouteParts,
  period: Days,
): Promise<ReadonlyMap<string, DepartmentHistory>> {
  await ensureDemoHistory(parts);
  const ids = parts.live.directory.departments.map(({ id }) => id);
  return toHistories(await readHalfHours(parts.store, period), ids, period);
}

/** Joins consecutive pieces, because a week of a large site has hundreds of thousands. */
const STATES = `SELECT agent, isWorking, MIN(from_wall_ms) AS fromWallMs, MAX(to_wall_ms) AS toWallMs FROM (
    SELECT *, SUM(isFirst) OVER (PARTITION BY agent, isWorking ORDER BY from_wall_ms) AS run FROM (
      SELECT agent, from_wall_ms, to_wall_ms, state <> 'notReady' AS isWorking,
        from_wall_ms > LAG(to_wall_ms, 1, 0) OVER (PARTITION BY agent, state <> 'notReady' ORDER BY from_wall_ms) AS isFirst
      FROM agent_states WHERE from_wall_ms >= ? AND from_wall_ms < ? AND agent IN (SELECT value FROM json_each(?))))
  GROUP BY agent, isWorking, run ORDER BY fromWallMs`;

/** Returns the agents' logged-in periods that touch a period, keyed by agent ID. */
export async function readAgentStates(
  parts: RouteParts,
  { fromWallMs, toWallMs }: Period,
  agentIds: readonly string[],
): Promise<ReadonlyMap<string, readonly LoggedIn[]>> {
  const { store, live, clock } = parts;
  await ensureDemoHistory(parts);
  const rows = await store.scan([STATES, fromWallMs - PIECE_MS_MAX, toWallMs, JSON.stringify(agentIds)]);
  const states = new Map(agentIds.map((id): [string, LoggedIn[]] => [id, []]));
  for (const row of rows)
    states.get(String(row['agent']))?.push({
      fromWallMs: Number(row['fromWallMs']),
      toWallMs: Number(row['toWallMs']),
      isWorking: row['isWorking'] === 1,
    });
  // A state is stored only when it ends.
  for (const { agentId, state, stateSinceWallMs } of live.siteSnapshot().seats)
    if (agentId !== null && stateSinceWallMs !== undefined && state !== 'loggedOut')
      states
        .get(agentId)
        ?.push({ fromWallMs: stateSinceWallMs, toWallMs: clock.wallMs(), isWorking: state !== 'notReady' });
  return states;
}

const CALL_GROUPS = `SELECT department AS departmentId, COALESCE(enquiry, '') AS intent, outcome,
    COALESCE(transferred_to, '') AS transferredTo, COUNT(*) AS calls
  FROM report_segments WHERE wall_ms BETWEEN ? AND ? AND part = 0 AND channel = 'voice'
    AND (kind = 'queue' AND outcome = 'answered' OR kind = 'unqueued' AND outcome = 'closed')
  GROUP BY 1, 2, 3, 4`;

export async function readCallGroups(parts: RouteParts, period: Days): Promise<readonly CallGroup[]> {
  await ensureDemoHistory(parts);
  const { from, to } = periodOf(period, parts.settings.zone);
  return (await parts.store.scan([CALL_GROUPS, from, to])) as readonly (Row & CallGroup)[];
}
