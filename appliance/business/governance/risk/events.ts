/** The events that the rules have raised, their trend and their alarms. */
import type { FeatureAlarm } from '../../base/alarm.js';
import { dayOf, lastDays, listDays, utcDayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { IS_IN_FORCE } from '#cluster/store/risk-numbers.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { ACTIVE_PACK_ID } from './applied-packs.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import { DETECTORS, type Detector, type RiskRule, type SubjectKind } from '#cluster/schema/risk.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { IS_LISTED, PAGE_ROWS, saveEntries, showTo } from './numbers.js';
import type { EventFilter, RiskOverview, RiskEvent } from './schemas.js';

const TREND_DAYS = 30;
/** Every time zone's day starts at a multiple of this. */
const BUCKET_MS = 900_000;
const ALARM_TIMEOUT_MS = 2000;

const GROUPS = {
  caller: 'callers',
  phone: 'phones',
  address: 'phones',
  account: 'staff',
} as const satisfies Record<SubjectKind, string>;
const IS_RESTRICTION = `${IS_IN_FORCE} AND rule ->> 'action' <> 'warn'`;
const FILTERS = { all: '?1', restrictions: IS_RESTRICTION, shadow: '?1 AND is_shadow' } as const;
const TREND =
  `SELECT MIN(wall_ms) AS wall_ms /* number */, rule ->> 'detector' AS detector /* string */, COUNT(*) AS count FROM risk_events
  WHERE wall_ms > ? AND NOT is_shadow GROUP BY wall_ms / ${String(BUCKET_MS)}, detector` as const;
const countListed = (list: string): string =>
  `(SELECT COUNT(*) FROM risk_numbers WHERE list = '${list}' AND ${IS_LISTED})`;
const COUNTS =
  `SELECT (SELECT COUNT(*) FROM risk_events WHERE ${IS_RESTRICTION}) AS restrictions /* number */,
  ${countListed('block')} AS block /* number */, ${countListed('watch')} AS watch /* number */, ${countListed('allow')} AS allow /* number */` as const;
/** An event about a caller is routine, unless it has opened a case. */
const ALARMS =
  `SELECT (SELECT COUNT(*) FROM risk_events WHERE wall_ms > ?1 - ${String(HOUR_MS)} AND ${IS_IN_FORCE}
    AND (has_case OR number IS NULL)) AS riskDetected /* number */,
  (SELECT json ->> 'error' FROM risk_settings WHERE name = 'feedCheck') AS riskFeedFailed /* string | null */,
  (SELECT pack ->> 'expiresOn' FROM risk_packs WHERE pack_id = ${ACTIVE_PACK_ID} AND pack ->> 'expiresOn' < ?2) AS riskPackExpired /* string | null */` as const;

export async function readOverview(context: ServiceContext): Promise<RiskOverview> {
  const zone = context.timeZone;
  const nowWallMs = nowOf(context.clock);
  const days = listDays(lastDays(TREND_DAYS, nowWallMs, zone)).map((date) => ({
    date,
    callers: 0,
    phones: 0,
    staff: 0,
  }));
  const [trend, [counts]] = await Promise.all([
    context.store.readLatest([TREND, nowWallMs - TREND_DAYS * DAY_MS]),
    context.store.readLatest([COUNTS, nowWallMs]),
  ]);
  for (const row of trend) {
    const date = dayOf(row.wall_ms, zone);
    const day = days.find((one) => one.date === date);
    if (day !== undefined) day[GROUPS[DETECTORS[row.detector as Detector]]] += row.count;
  }
  const { restrictions, ...listed } = counts as ResultRow<typeof COUNTS>;
  return { days, restrictions, listed };
}

function findNumber({ dataKey }: ServiceContext, { number }: TableRow<'risk_events'>): string | undefined {
  return typeof number === 'string' ? decryptForDisplay(dataKey, 'risk_events.number', number) : undefined;
}

export async function listEvents(
  context: ServiceContext,
  account: Actor,
  { only, untilWallMs = Number.MAX_SAFE_INTEGER }: EventFilter,
): Promise<readonly RiskEvent[]> {
  const { accounts } = context;
  const sql =
    `SELECT * FROM risk_events WHERE ${FILTERS[only ?? 'all']} AND wall_ms <= ?2 ORDER BY wall_ms DESC LIMIT ${String(PAGE_ROWS)}` as const;
  return (await context.store.readLatest([sql, nowOf(context.clock), untilWallMs])).map((row) => {
    const [eventId, number, liftedBy] = [row.event_id, findNumber(context, row), row.lifted_by];
    return {
      eventId,
      wallMs: row.wall_ms,
      rule: JSON.parse(row.rule) as RiskRule,
      isShadow: row.is_shadow === 1,
      subject: number === undefined ? accounts.nameOf(row.subject) : showTo(account, number),
      count: row.count,
      untilWallMs: row.until_wall_ms,
      liftedBy: typeof liftedBy === 'string' ? accounts.nameOf(liftedBy) : null,
      ticketId: row.has_case === 1 ? `risk-${eventId}` : null,
    };
  });
}

/**
 * The event keeps its end, so the rule does not trigger again for this subject before then.
 * @returns Whether a number was put on the allow list.
 */
export async function liftEvent(
  context: ServiceContext,
  accountId: string,
  eventId: string,
  isAllowed: boolean,
): Promise<boolean> {
  const [row] = await context.store.readLatest(['SELECT * FROM risk_events WHERE event_id = ?', eventId]);
  // A user must not silence the alarm about their own account.
  if (row === undefined || row.subject === accountId)
    throw requestErrors.PANEL_NOT_FOUND({ what: 'risk event', id: eventId });
  const number = isAllowed ? findNumber(context, row) : undefined;
  if (number !== undefined)
    await saveEntries(context, accountId, [{ number, list: 'allow', note: '', expiresWallMs: null }]);
  const sql = `UPDATE risk_events SET lifted_by = ?, changed_wall_ms = MAX(?, changed_wall_ms + 1)
    WHERE event_id = ? AND lifted_by IS NULL`;
  await context.store.write([[sql, accountId, nowOf(context.clock), eventId]]);
  return number !== undefined;
}

/** Wallboards show alarms, so these name neither a number nor a user. */
export async function readAlarms(context: ServiceContext): Promise<readonly FeatureAlarm[]> {
  const today = utcDayOf(nowOf(context.clock));
  const [row = {}] = await context.store
    .within(ALARM_TIMEOUT_MS)
    .readReplica([ALARMS, nowOf(context.clock), today]);
  return Object.entries(row as Record<string, string | number | null>).flatMap(([code, detail]) =>
    detail ? { code, severity: 'warning', params: { detail: String(detail) } } : [],
  );
}
