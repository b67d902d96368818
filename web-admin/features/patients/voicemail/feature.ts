import type { Feature } from '#web-admin/feature.js';
import { VOICEMAIL_API } from './api.js';
import { messages } from './messages.js';
import { addVoicemailRoutes } from './routes.js';
import { addStandingGrant } from './grant-store.js';
import { voicemailErrors } from './errors.js';

export const voicemail: Feature = {
  api: VOICEMAIL_API,
  setUp: addVoicemailRoutes,
  messages,
  errors: [voicemailErrors],
  onGrantApproved: async (parts, grant, request) => {
    if (grant.kind === 'voicemail') await addStandingGrant(parts, grant, request);
  },
};
