import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { RECORD_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'context',
  'hooks',
  'identity',
  'live',
  'overload',
  'records',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const screenPop = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: RECORD_APPROVALS,
});
