import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { NODE_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'hooks',
  'identity',
  'live',
  'operations',
  'peers',
  'readStatus',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const nodes = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: {
    endIsolation: {
      ...NODE_APPROVALS.endIsolation,
      isKnown: ({ live }, id) => live.siteSnapshot().nodes.some(({ nodeId }) => nodeId === id),
      execute: ({ commands, peers, settings }, id) =>
        id === settings.node ? commands.ask('node', 'confirm') : peers.command(id, 'node', 'confirm', {}),
    },
  },
});
