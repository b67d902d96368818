import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { ApprovalKeys } from './approval-keys.js';
import { messages } from './messages.js';
import { keyErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'schedule',
  'seals',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const keys = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [keyErrors],
  hooks: (parts) => ({ onAccountChanged: (saved, by) => new ApprovalKeys(parts).revokeLostKeys(saved, by) }),
});
