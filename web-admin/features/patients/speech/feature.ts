import { speechSetupErrors } from '#ops/speech/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { SPEECH_APPROVALS } from './model/approvals.js';
import { packRoutes } from './pack-routes.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'context',
  'hooks',
  'identity',
  'isTaskRunner',
  'live',
  'operations',
  'peers',
  'prompts',
  'records',
  'schedule',
  'settings',
  'speechPacks',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const speech = defineFeature(NEEDS, {
  routes: { ...routes, ...packRoutes },
  setUp,
  hooks: ({ live, speechPacks }) => ({
    inUse: { speech: () => live.siteSnapshot().nodes.some((node) => node.speech !== undefined) },
    peerFiles: {
      speechPack: ({ sha256, path = '', offset = 0 }) =>
        speechPacks.read(sha256, path, offset).catch(() => undefined),
    },
  }),
  messages,
  errors: [speechSetupErrors],
  approvals: SPEECH_APPROVALS,
});
