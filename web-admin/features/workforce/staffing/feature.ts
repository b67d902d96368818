import { staffingErrors } from '#appliance/business/workforce/staffing/errors.js';
import type { Feature } from '#web-admin/feature.js';
import { STAFFING_API } from './api.js';
import { messages } from './messages.js';
import { addStaffingRoutes } from './routes.js';

export const staffing: Feature = {
  api: STAFFING_API,
  setUp: addStaffingRoutes,
  messages,
  errors: [staffingErrors],
};
