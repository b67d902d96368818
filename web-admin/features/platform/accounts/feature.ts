import type { Feature } from '#web-admin/feature.js';
import { ACCOUNTS_API } from './api.js';
import { addConfirmationRoutes } from './confirmation-routes.js';
import { messages } from './messages.js';
import { ACCOUNT_APPROVALS } from './model/approvals.js';
import { addAccountRoutes } from './routes.js';

export const accounts: Feature = {
  api: ACCOUNTS_API,
  setUp: (routes, parts) => {
    addAccountRoutes(routes, parts);
    addConfirmationRoutes(routes, parts);
  },
  messages,
  approvals: ACCOUNT_APPROVALS,
};
