import type { Feature } from '#web-admin/feature.js';
import { KEYS_API } from './api.js';
import { ApprovalKeys } from './approval-keys.js';
import { messages } from './messages.js';
import { addKeyRoutes } from './routes.js';
import { keyErrors } from './errors.js';

export const keys: Feature = {
  api: KEYS_API,
  setUp: addKeyRoutes,
  messages,
  errors: [keyErrors],
  onAccountChanged: (parts, saved, by) => new ApprovalKeys(parts).revokeLostKeys(saved, by),
};
