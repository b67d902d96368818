import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { certificateRoutes } from './certificate-routes.js';
import { siteSettingsErrors } from './errors.js';
import { setUp } from './jobs.js';
import { lostSettingRoutes } from './lost-settings.js';
import { messages } from './messages.js';
import { SITE_SETTINGS_APPROVALS } from './model/approvals.js';
import { signInRoutes } from './sign-in-routes.js';

const NEEDS = [
  'archives',
  'clock',
  'commands',
  'connector',
  'context',
  'dataKey',
  'identity',
  'live',
  'log',
  'schedule',
  'seals',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const siteSettings = defineFeature(NEEDS, {
  routes: { ...certificateRoutes, ...signInRoutes, ...lostSettingRoutes },
  setUp,
  messages,
  errors: [siteSettingsErrors],
  approvals: SITE_SETTINGS_APPROVALS,
});
