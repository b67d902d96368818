/**
 * The HIS integration of a business process, which a test can kill.
 *
 *     node feed-node-main.js <node ID> <store port> <HL7 port> <data key file>
 */
import { composeBusiness } from '#appliance/business/compose.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { DataKey } from '#cluster/store/data-key.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { Store } from '#cluster/store/store.js';
import { withSettings } from '../business/data-context.js';
import { connector } from '../loopback-connector.js';
import { inboundOn, TIME_ZONE } from './hl7-peer.js';

const [nodeId = '', storePort, hl7Port, keyFile = ''] = process.argv.slice(2);
const clock = new RealClock();
const client = new RqliteClient({ host: '127.0.0.1', port: Number(storePort), access: 'plain', clock });
const context = withSettings({
  nodeId,
  timeZone: TIME_ZONE,
  store: new Store(client, clock, 2000),
  dataKey: await DataKey.read(keyFile),
  isServing: () => true,
  connector,
  clock,
  log: openLog({ name: 'business', node: nodeId, level: 'warn' }),
});
const his = new HisFeature(
  context,
  {
    createAdapter: (config, rest) =>
      createAdapter(config.kind === 'hl7' ? { ...config, inbound: inboundOn(Number(hl7Port)) } : config, {
        ...rest,
        listenAddress: '127.0.0.1',
      }),
    breakerOpenMs: 1000,
  },
  // Only self-service and consent forms use these.
  {} as never,
);
// The pipe closes when the test ends.
process.stdin.resume().on('end', () => process.exit(0));
await composeBusiness(context, [his], new ChangeFeed(client).start(clock)).start();
