import type { Feature } from '#web-admin/feature.js';
import { CONFERENCE_API } from './api.js';
import { messages } from './messages.js';
import { addConferenceRoutes } from './routes.js';

export const conference: Feature = {
  api: CONFERENCE_API,
  setUp: addConferenceRoutes,
  messages,
  errorStatus: {
    CONFERENCE_BAD_NUMBER: 400,
    CONFERENCE_BARRED: 403,
    CONFERENCE_LIMIT: 409,
    CONFERENCE_NO_ON_CALL: 409,
    CONFERENCE_NOT_CONNECTED: 409,
    CONFERENCE_PHONE_BUSY: 409,
    CONFERENCE_UNREACHABLE: 409,
    MONITOR_NO_PHONE: 400,
    MONITOR_OTHER_DEPARTMENT: 403,
  },
};
