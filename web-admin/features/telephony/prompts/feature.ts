import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['prompts'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const prompts = defineFeature(NEEDS, {
  routes,
  messages,
  hooks: (parts) => ({ peerFiles: { prompt: ({ sha256 }) => parts.prompts.findRecording(sha256) } }),
});
