import type { Feature } from '#web-admin/feature.js';
import { VOICEMAIL_API } from './api.js';
import { messages } from './messages.js';
import { addVoicemailRoutes } from './routes.js';
import { addStandingGrant } from './grant-store.js';

export const voicemail: Feature = {
  api: VOICEMAIL_API,
  setUp: addVoicemailRoutes,
  messages,
  errorStatus: { VOICEMAIL_NO_AUDIO: 404, VOICEMAIL_NO_GRANT: 403 },
  onGrantApproved: async (parts, grant, request) => {
    if (grant.kind === 'voicemail') await addStandingGrant(parts, grant, request);
  },
};
