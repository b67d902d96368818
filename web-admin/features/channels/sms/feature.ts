import type { Feature } from '#web-admin/feature.js';
import { SMS_API } from './api.js';
import { messages } from './messages.js';
import { SMS_APPROVALS } from './model/approvals.js';
import { addSmsRoutes } from './routes.js';

export const sms: Feature = {
  api: SMS_API,
  setUp: addSmsRoutes,
  messages,
  approvals: SMS_APPROVALS,
};
