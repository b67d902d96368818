import { inboxErrors } from '#appliance/business/channels/inbox/errors.js';
import { findConversation, isHandledBy } from '#appliance/business/channels/inbox/index.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'context',
  'hooks',
  'identity',
  'isTaskRunner',
  'live',
  'overload',
  'peers',
  'records',
  'schedule',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const inbox = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [inboxErrors],
  hooks: ({ context }) => ({
    inUse: { conversations: 'SELECT 1 FROM conversations' },
    findHandledConversation: async (conversationId, agentId) => {
      const found = await findConversation(context, conversationId);
      return found !== undefined && isHandledBy(found, agentId, context.clock.wallMs()) ? found : undefined;
    },
  }),
});
