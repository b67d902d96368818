import type { Feature } from '#web-admin/feature.js';
import { SITE_API } from './api.js';
import { messages } from './messages.js';
import { NODE_APPROVALS } from './model/approvals.js';
import { addSiteRoutes } from './routes.js';

export const nodes: Feature = {
  api: SITE_API,
  setUp: addSiteRoutes,
  messages,
  approvals: {
    endIsolation: {
      ...NODE_APPROVALS.endIsolation,
      isKnown: ({ live }, id) => live.siteSnapshot().nodes.some(({ nodeId }) => nodeId === id),
      execute: ({ commands, peers, settings }, id) =>
        id === settings.node ? commands.ask('node', 'confirm') : peers.command(id, 'node', 'confirm', {}),
    },
  },
};
