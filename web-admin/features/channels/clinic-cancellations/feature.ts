import type { Feature } from '#web-admin/feature.js';
import { CLINIC_API } from './api.js';
import { messages } from './messages.js';
import { addClinicRoutes } from './routes.js';

export const clinicCancellations: Feature = { api: CLINIC_API, setUp: addClinicRoutes, messages };
