/** Raises the alarm while the clock guard suspends expiry, and lets two people confirm the date. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { confirmClock, findExpiryWallMs, findTimeBeforeJump } from '#cluster/store/clock-guard.js';
import type { ApprovalAction } from '#web-admin/feature.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { retentionErrors } from './errors.js';
import { RETENTION_APPROVALS } from './model/approvals.js';

/** The approval may come on the day after the request. */
function isCurrentDay({ clock, settings }: RouteParts, day: string): boolean {
  return [0, DAY_MS].some((agoMs) => dayOf(clock.wallMs() - agoMs, settings.zone) === day);
}

/** The subject is the date that both people have seen, so an approval never covers a later jump. */
export const CONFIRM_DATE: ApprovalAction = {
  ...RETENTION_APPROVALS.confirmDate,
  isKnown: isCurrentDay,
  execute: async (parts, day) => {
    if (!isCurrentDay(parts, day)) throw retentionErrors.RETENTION_DATE_CHANGED({ day });
    await confirmClock(parts.store, parts.clock);
  },
};

export function addClockRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { schedule, isTaskRunner, live, store, clock, settings } = parts;
  const findJump = async () => {
    const lastWallMs = await findTimeBeforeJump(store, clock);
    if (lastWallMs === undefined) return undefined;
    return { today: dayOf(clock.wallMs(), settings.zone), lastDay: dayOf(lastWallMs, settings.zone) };
  };
  let alarms: readonly FeatureAlarm[] = [];
  schedule({
    name: 'clock-guard',
    scope: 'site',
    topics: ['clock_guard'],
    run: async () => {
      const params = (await findExpiryWallMs(store, clock)) === undefined ? await findJump() : undefined;
      alarms = params === undefined ? [] : [{ code: 'clockJumped', severity: 'warning', params }];
    },
  });
  live.addAlarms(() => (isTaskRunner() ? alarms : []));
  routes.add('GET /api/retention/clock', async () => ({ jump: (await findJump()) ?? null }));
}
