import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { HIS_APPROVALS } from './model/approvals.js';
import { checkInterfaces } from './upgrade-check.js';
import { interfaceErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'connector',
  'context',
  'identity',
  'live',
  'metricSources',
  'peers',
  'schedule',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const his = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [interfaceErrors],
  approvals: HIS_APPROVALS,
  hooks: (parts) => ({
    inUse: {
      his: `SELECT 1 FROM config_versions WHERE kind = 'interfaces'
        UNION ALL SELECT 1 FROM his_files`,
    },
    upgradeChecks: { interfaces: checkInterfaces(parts) },
  }),
});
