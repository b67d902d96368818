import { staffingErrors } from '#appliance/business/workforce/staffing/errors.js';
import { HISTORY_DAYS_MIN } from '#appliance/business/workforce/staffing/model/forecast.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['commands', 'context', 'live', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const staffing = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: () => ({
    inUse: {
      roster: 'SELECT 1 FROM rosters',
      forecast: `SELECT 1 FROM (SELECT DISTINCT day FROM report_days LIMIT 1 OFFSET ${String(HISTORY_DAYS_MIN - 1)})`,
    },
  }),
  errors: [staffingErrors],
});
