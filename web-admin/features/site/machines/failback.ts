/**
 * Automatic failback. Each node's panel watches its partner's address, so that the back-off outlives the reboots of a
 * partner that keeps failing.
 */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict } from '#appliance/business/base/schemas.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { VIEWERS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { findFaults } from '../drills/drill-site.js';
import { findPartnerId } from '../drills/node-failover.js';
import { readFailbackMinutes, saveFailbackMinutes } from './failback-store.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { decideFailback, NO_FAILBACK } from './model/decide-failback.js';

const Failback = Type.Object(
  {
    afterMinutes: Type.Integer({
      minimum: 0,
      maximum: 1440,
      description: hints.failbackMinutes.en,
    }),
  },
  strict,
);

export function setUpFailback({
  settings,
  live,
  operations,
  store,
  clock,
  commands,
  identity,
  log,
  schedule,
}: Parts): void {
  const { node } = settings;
  let state = NO_FAILBACK;
  const check = async (): Promise<void> => {
    const snapshot = live.siteSnapshot();
    const partner = findPartnerId(snapshot, node);
    if (partner === undefined) return;
    const pair = snapshot.nodes.filter(({ nodeId }) => nodeId === node || nodeId === partner);
    const isAddressHome = snapshot.addresses.some(
      ({ homeNodeId, holder }) => homeNodeId === partner && holder === partner,
    );
    const isHealthy = pair.every(
      (one) => findFaults(one).length === 0 && !(one.nodeId === partner && one.isDraining),
    );
    const decided = decideFailback(state, {
      // A drill or a restart moves the address itself.
      isReady: isHealthy && (isAddressHome || (await operations.findUnfinished()).length === 0),
      isAddressHome,
      wasTakenOver: snapshot.takeovers.find(({ homeNodeId }) => homeNodeId === partner)?.isPlanned === false,
      afterMinutes: isAddressHome ? 0 : await readFailbackMinutes(store.toleratingLag()).catch(() => 0),
      nowMs: clock.monotonicMs(),
    });
    state = decided.state;
    if (!decided.isDue) return;
    try {
      await commands.ask('node', 'move', { homeNodeId: partner });
      identity.audit('', 'addressFailedBack', partner, 'done', { from: node });
    } catch (error) {
      log.warn({ err: error }, 'automatic failback failed');
      identity.audit('', 'addressFailedBack', partner, 'failed', { from: node });
    }
  };
  schedule({ name: 'failback', cron: '*/5 * * * * *', run: check });
}

const route = routeWith<Parts>();

export const failbackRoutes = {
  'GET /api/failback': route({
    summary: 'Get the time after which a healthy node takes its service address back',
    access: VIEWERS,
    response: Type.Object({ ...Failback.properties, revision: Type.String() }),
    async handle({ pageStore }) {
      const afterMinutes = await readFailbackMinutes(pageStore);
      return { afterMinutes, revision: revisionOf(afterMinutes) };
    },
  }),
  'PUT /api/failback': route({
    summary: 'Set the time after which a healthy node takes its service address back',
    access: OPERATOR_ROLES,
    body: Failback,
    revision: ({ store }) => readFailbackMinutes(store).then(revisionOf),
    async handle({ store, settings, body: { afterMinutes }, audit }) {
      await saveFailbackMinutes(store, afterMinutes);
      audit('failbackChanged', settings.siteId, { afterMinutes: String(afterMinutes) });
    },
  }),
};
