/** Raises the alarm while the clock guard suspends expiry, and lets two people confirm the date. */
import Type from 'typebox';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { nullable } from '#appliance/business/base/schemas.js';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { confirmClock, findExpiryWallMs, findTimeBeforeJump } from '#cluster/store/clock-guard.js';
import type { ApprovalAction } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { retentionErrors } from './errors.js';
import type { Parts } from './feature.js';
import { RETENTION_APPROVALS } from './model/approvals.js';
import { RETENTION_READER_ROLES } from './model/retention-rules.js';

/** The approval may come on the day after the request. */
function isCurrentDay({ clock, settings }: Parts, day: string): boolean {
  return [0, DAY_MS].some((agoMs) => dayOf(clock.wallMs() - agoMs, settings.zone) === day);
}

/** The subject is the date that both people have seen, so an approval never covers a later jump. */
export const CONFIRM_DATE: ApprovalAction<Parts> = {
  ...RETENTION_APPROVALS.confirmDate,
  isKnown: isCurrentDay,
  execute: async (parts, day) => {
    if (!isCurrentDay(parts, day)) throw retentionErrors.RETENTION_DATE_CHANGED({ day });
    await confirmClock(parts.store, parts.clock);
  },
};

async function findJump({ store, clock, settings }: Parts) {
  const lastWallMs = await findTimeBeforeJump(store, clock);
  if (lastWallMs === undefined) return undefined;
  return { today: dayOf(clock.wallMs(), settings.zone), lastDay: dayOf(lastWallMs, settings.zone) };
}

export function setUpClockWatch(parts: Parts): void {
  const { schedule, store, clock, live, isTaskRunner } = parts;
  let alarms: readonly FeatureAlarm[] = [];
  schedule({
    name: 'clock-guard',
    scope: 'site',
    topics: ['clock_guard'],
    run: async () => {
      const params = (await findExpiryWallMs(store, clock)) === undefined ? await findJump(parts) : undefined;
      alarms = params === undefined ? [] : [{ code: 'clockJumped', severity: 'warning', params }];
    },
  });
  live.addAlarms(() => (isTaskRunner() ? alarms : []));
}

const route = routeWith<Parts>();

export const clockWatchRoutes = {
  'GET /api/retention/clock': route({
    summary: 'Tell whether expiry is suspended because the clock has jumped',
    access: RETENTION_READER_ROLES,
    response: Type.Object({
      jump: nullable(
        Type.Object({
          today: Type.String({ description: 'The subject of a confirmDate request (POST /api/approvals).' }),
          lastDay: Type.String({ description: 'The last date on which the site ran with a trusted clock.' }),
        }),
      ),
    }),
    handle: async ({ parts }) => ({ jump: (await findJump(parts)) ?? null }),
  }),
};
