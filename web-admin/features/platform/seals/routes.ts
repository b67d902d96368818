/** Routes and the scheduled check for sealed rows. */
import Type from 'typebox';
import { frozen } from '#appliance/business/base/schemas.js';
import { observeSettingsJob } from '#cluster/store/config/proven-settings.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { SEAL_READERS } from './model/roles.js';
import { NodeSeals } from './schemas.js';
import { PEER_CONTRACT, SealMonitor } from './seal-monitor.js';

export function setUp(parts: Parts) {
  const { schedule, context, live } = parts;
  const monitor = new SealMonitor(parts);
  schedule({ name: 'seals', cron: '*/10 * * * * *', run: () => monitor.tick() });
  schedule(observeSettingsJob(context.store, context.dataKey, context.settingsVersions));
  live.addAlarms(() => monitor.alarms());
  parts.operations.addCommands(PEER_CONTRACT, { exchangeSeals: (message) => monitor.receive(message) });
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
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
