import type { Feature } from '#web-admin/feature.js';
import { PATIENT_ACCESS_API } from './api.js';
import { messages } from './messages.js';
import { addPatientAccessRoutes } from './routes.js';

export const patientAccess: Feature = {
  api: PATIENT_ACCESS_API,
  setUp: addPatientAccessRoutes,
  messages,
  errorStatus: {
    PATIENT_ANONYMOUS_CHAT: 403,
    PATIENT_CLINICS_NOT_MAPPED: 403,
    PATIENT_OTHER_DEPARTMENT: 403,
    PATIENT_OTHER_TRANSCRIPT: 403,
  },
};
