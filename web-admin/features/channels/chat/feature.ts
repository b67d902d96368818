import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['commands', 'context', 'identity', 'live', 'peers', 'settings'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const chat = defineFeature(NEEDS, {
  routes,
  messages,
  hooks: () => ({
    inUse: {
      chat: "SELECT 1 FROM config_versions WHERE kind = 'chat'",
      conversations: "SELECT 1 FROM config_versions WHERE kind = 'chat'",
    },
  }),
});
