import { accessErrors } from '#appliance/business/patients/access/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { ACCESS_APPROVALS } from './model/approvals.js';
import { routes } from './routes.js';

const NEEDS = ['context', 'identity'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const patientAccess = defineFeature(NEEDS, {
  routes,
  messages,
  approvals: ACCESS_APPROVALS,
  errors: [accessErrors],
});
