import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { askNode, callNodesOf } from './call-nodes.js';
import { messages } from './messages.js';
import { version } from './schemas.js';

const NEEDS = ['commands', 'live', 'peers', 'settings'] as const;
const route = routeWith<PartsOf<typeof NEEDS>>();

const routes = {
  'GET /api/config-rollout': route({
    summary:
      'List the nodes that have not confirmed that they use a version of the routing, settings or flows',
    access: OPERATOR_ROLES,
    query: Type.Object(
      {
        kind: Type.Enum(['routing', 'settings', 'flows'], { description: requestHints.listedValue.en }),
        version,
      },
      strict,
    ),
    response: Type.Object({
      pendingNodes: Type.Array(Type.String()),
      isUnderWay: Type.Boolean({ description: 'A node is about to load the version; ask again.' }),
    }),
    async handle({ parts, query }) {
      const nodes = await Promise.all(
        callNodesOf(parts).map(async ({ id, isUp }) => ({
          id,
          status: isUp ? await askNode(parts, id, 'calls', query.kind).catch(() => undefined) : undefined,
        })),
      );
      const pending = nodes.filter(({ status }) => status?.version !== query.version);
      return {
        pendingNodes: pending.map(({ id }) => id),
        isUnderWay: pending.some(
          ({ status }) => status?.isFollowing === true && status.refused?.version !== query.version,
        ),
      };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

export const configVersions = defineFeature(NEEDS, { routes, messages });
