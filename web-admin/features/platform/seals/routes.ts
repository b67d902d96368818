/** Routes and the scheduled check for sealed rows. */
import Type from 'typebox';
import { frozen } from '#appliance/business/base/schemas.js';
import { observeSettingsJob } from '#cluster/store/config/proven-settings.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { SEAL_READERS } from './model/roles.js';
import { NodeSeals, NodeSealsView, PeerMessage } from './schemas.js';
import { SealMonitor } from './seal-monitor.js';

export function setUp(parts: Parts) {
  const { schedule, context, live } = parts;
  const monitor = new SealMonitor(parts);
  schedule({ name: 'seals', cron: '*/10 * * * * *', run: () => monitor.tick() });
  schedule(observeSettingsJob(context.store, context.dataKey, context.settingsVersions));
  live.addAlarms(() => monitor.alarms());
  return { monitor };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/seals': route({
    summary: 'List the sealed rows that were changed outside the panel',
    access: SEAL_READERS,
    response: frozen(Type.Object({ nodes: Type.Array(NodeSeals), silentNodes: Type.Array(Type.String()) })),
    handle: ({ monitor }) => monitor.broadcast(),
  }),
  'POST /api/seals/clear': route({
    summary: 'Remove the rows without a valid seal, and clear the alarm on all nodes that respond',
    access: ['securityAdministrator'],
    async handle({ monitor, audit }) {
      await monitor.clear().catch((error: unknown) => {
        audit('sealAlarmCleared', '', {}, 'failed');
        throw error;
      });
      audit('sealAlarmCleared');
    },
  }),
  'POST /api/peer/seals': route({
    summary: 'Exchange the state of the sealed rows (node to node)',
    access: 'peer',
    bodyBytesMax: 8 * 1024 * 1024,
    body: PeerMessage,
    response: NodeSealsView,
    handle: ({ monitor, body }) => monitor.receive(body),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
