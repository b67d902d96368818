import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { addStandingGrant } from './grant-store.js';
import { voicemailErrors } from './errors.js';
import { routes, setUp } from './routes.js';
import { taskSources } from './task-sources.js';

const NEEDS = [
  'archives',
  'auditLog',
  'clock',
  'commands',
  'context',
  'credentials',
  'dataKey',
  'identity',
  'live',
  'peers',
  'schedule',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const voicemail = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [voicemailErrors],
  hooks: (parts) => ({
    taskSources: taskSources(parts),
    onGrantApproved: async (grant, request) => {
      if (grant.kind === 'voicemail') await addStandingGrant(parts, grant, request);
    },
  }),
});
