import { inboxErrors } from '#appliance/business/channels/inbox/errors.js';
import { findConversation, isHandledBy } from '#appliance/business/channels/inbox/index.js';
import type { Feature } from '#web-admin/feature.js';
import { INBOX_API } from './api.js';
import { messages } from './messages.js';
import { addInboxRoutes } from './routes.js';

export const inbox: Feature = {
  api: INBOX_API,
  setUp: addInboxRoutes,
  messages,
  errors: [inboxErrors],
  findHandledConversation: async ({ context }, conversationId, agentId) => {
    const found = await findConversation(context, conversationId);
    return found !== undefined && isHandledBy(found, agentId, context.clock.wallMs()) ? found : undefined;
  },
};
