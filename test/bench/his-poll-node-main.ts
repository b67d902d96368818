/** A business process for the `his-poll` benchmark. Each message of its parent names a method of the panel's socket, or `skip`. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { Poll } from '#appliance/business/patients/connectors/his-adapter.js';
import { RealClock } from '#cluster/base/clock.js';
import { POLL_NAMES } from '#cluster/schema/his-catalogue.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { BusinessNode } from '#test/support/business/business-node.js';

const clock = new RealClock();
const store = new RqliteClient({ host: '127.0.0.1', port: Number(process.argv[2]), access: 'plain', clock });
let polledRows = 0;
const node = new BusinessNode({ defer: () => undefined }, store, async (config, context) => {
  const adapter = await createAdapter(config, context);
  const counted = POLL_NAMES.flatMap((name) => {
    const poll = adapter[name];
    if (poll === undefined) return [];
    const count: Poll = async (...request) => {
      const rows = await poll(...request);
      polledRows += rows.length;
      return rows;
    };
    return [[name, count] as const];
  });
  return { ...adapter, ...Object.fromEntries(counted) };
});
const methods = {
  ...node.business.panelMethods,
  skip: ({ ms }: Record<string, unknown>) => (node.clock.shiftMs += Number(ms)),
} as typeof node.business.panelMethods;

async function answer([name, params]: [string, Record<string, unknown>]): Promise<void> {
  const result: unknown = await methods[name]!(params);
  process.send!({
    result,
    polledRows,
    transactions: node.transactions,
    peakRssMiB: process.resourceUsage().maxRSS / 1024,
  });
}

node.changes.start(clock);
await node.business.start();
process.on('message', (message: Parameters<typeof answer>[0]) => void answer(message));
process.on('disconnect', () => process.exit(0));
