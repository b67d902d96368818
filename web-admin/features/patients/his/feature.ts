import type { Feature } from '#web-admin/feature.js';
import { HIS_API } from './api.js';
import { messages } from './messages.js';
import { HIS_APPROVALS } from './model/approvals.js';
import { addHisRoutes } from './routes.js';
import { checkInterfaces } from './upgrade-check.js';
import { interfaceErrors } from './errors.js';

export const his: Feature = {
  api: HIS_API,
  setUp: addHisRoutes,
  messages,
  errors: [interfaceErrors],
  approvals: HIS_APPROVALS,
  upgradeChecks: { interfaces: checkInterfaces },
};
