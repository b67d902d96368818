import type { Feature } from '#web-admin/feature.js';
import { COMPLIANCE_API } from './api.js';
import { messages } from './messages.js';
import { addComplianceRoutes } from './routes.js';

export const compliance: Feature = { api: COMPLIANCE_API, setUp: addComplianceRoutes, messages };
