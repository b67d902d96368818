import { accessErrors } from '#appliance/business/patients/access/errors.js';
import type { Feature } from '#web-admin/feature.js';
import { PATIENT_ACCESS_API } from './api.js';
import { messages } from './messages.js';
import { addPatientAccessRoutes } from './routes.js';

export const patientAccess: Feature = {
  api: PATIENT_ACCESS_API,
  setUp: addPatientAccessRoutes,
  messages,
  errors: [accessErrors],
};
