import type { Feature } from '#web-admin/feature.js';
import { SMS_API } from './api.js';
import { messages } from './messages.js';
import { SMS_APPROVALS } from './model/approvals.js';
import { addSmsRoutes } from './routes.js';

export const sms: Feature = {
  api: SMS_API,
  setUp: addSmsRoutes,
  messages,
  errorStatus: {
    SMS_CALLBACK_SOURCE: 403,
    SMS_FOREIGN_NUMBER: 403,
    SMS_NO_CALLBACK_SOURCES: 409,
    SMS_NOT_FOUND: 404,
    SMS_RECIPIENT_LIMIT: 403,
    SMS_SETTINGS_CHANGED: 409,
  },
  approvals: SMS_APPROVALS,
};
