/**
 * A business process with planted faults. It is killed when a reader meets the word "deadly", or the patient index meets the
 * number 13900100666, and a reader throws for the word "faulty".
 *
 *     node --import fragile-readers-main.js fragile-node-main.js <store port> <HL7 port> <folder with data.key>
 */
import { composeBusiness } from '#appliance/business/compose.js';
import { createFeatures } from '#appliance/business/features.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { IndexWriter } from '#appliance/business/patients/patient-index/index-writer.js';
import { RealClock } from '#cluster/base/clock.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { DataKey } from '#cluster/store/data-key.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { Store } from '#cluster/store/store.js';
import { inboundOn } from '../his/hl7-peer.js';
import { connector } from '../loopback-connector.js';
import { withSettings } from './data-context.js';

// oxlint-disable-next-line typescript/unbound-method -- It is called with its receiver.
const { plan } = IndexWriter.prototype;
IndexWriter.prototype.plan = function (this: IndexWriter, change, rows) {
  if (JSON.stringify(change.events).includes('13900100666')) process.kill(process.pid, 'SIGKILL');
  return plan.call(this, change, rows);
};

const [storePort, hl7Port, folder = ''] = process.argv.slice(2);
const clock = new RealClock();
const log = openLog({ name: 'business', level: 'warn' });
const client = new RqliteClient({ host: '127.0.0.1', port: Number(storePort), access: 'plain', clock });
const context = withSettings({
  nodeId: 'a',
  timeZone: 'Asia/Shanghai',
  store: new Store(client, clock),
  dataKey: await DataKey.read(`${folder}/data.key`),
  attempts: new Attempts(log, `${folder}/attempts`),
  isServing: () => true,
  connector,
  clock,
  log,
});
const features = createFeatures(context, {
  his: {
    createAdapter: (config, rest) =>
      createAdapter(config.kind === 'hl7' ? { ...config, inbound: inboundOn(Number(hl7Port)) } : config, {
        ...rest,
        listenAddress: '127.0.0.1',
      }),
    breakerOpenMs: 1000,
  },
});
// The pipe closes when the test ends.
process.stdin.resume().on('end', () => process.exit(0));
const business = composeBusiness(context, features, new ChangeFeed(client).start(clock));
await business.start();
for (const feature of features) feature.checkConnections?.();
await serveRpc(`${folder}/public.sock`, business.publicMethods, 0o600);
