/** A business process for the `his-poll` benchmark. Each message of its parent names a method of the panel's socket. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { RealClock } from '#cluster/base/clock.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { BusinessNode } from '#test/support/business/business-node.js';

const clock = new RealClock();
const store = new RqliteClient({ host: '127.0.0.1', port: Number(process.argv[2]), access: 'plain', clock });
const node = new BusinessNode({ defer: () => undefined }, store, createAdapter);

async function answer([name, params]: [string, Record<string, unknown>]): Promise<void> {
  const result: unknown = await node.business.panelMethods[name]!(params);
  process.send!({
    result,
    transactions: node.transactions,
    peakRssMiB: process.resourceUsage().maxRSS / 1024,
  });
}

node.changes.start(clock);
await node.business.start();
process.on('message', (message: Parameters<typeof answer>[0]) => void answer(message));
process.on('disconnect', () => process.exit(0));
