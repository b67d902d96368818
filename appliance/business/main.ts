/**
 * The business process: everything that is not real-time (docs/developer/business.md).
 *
 *     node dist/appliance/business/main.js --site <site config> --node <node config>
 *
 * Invariant: no call waits for this process, and it keeps no data outside the store.
 */
import '#cluster/base/start-progress-first.js';
import { RealClock } from '#cluster/base/clock.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { serveRpc } from '#cluster/base/local-rpc.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify } from '#cluster/base/service-notify.js';
import { openConnector } from '#cluster/outbound/open-connector.js';
import { findSiteRole, isDrSending, isStoreClosed } from '#cluster/site-role/site-role-monitor.js';
import { ChangeFeed } from '#cluster/store/changes.js';
import { DataKey } from '#cluster/store/data-key.js';
import { openStore } from '#cluster/store/open-store.js';
import { Store } from '#cluster/store/store.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { readReadings } from '#firmware-config/load/read-readings.js';
import { businessFiles } from '#firmware-config/paths/business-files.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { dataKeyFile, storeLogin, storeMemberFile } from '#firmware-config/paths/store-files.js';
import { triageSettingFile } from '#firmware-config/paths/triage-files.js';
import { withArchiveFolder } from '#cluster/archive/archive-reader.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import { JobRunner } from '#cluster/jobs/job.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { openChangeSignal } from './channels/conversations/change-signal.js';
import { composeBusiness } from './compose.js';
import { createFeatures } from './features.js';
import { createAdapter } from './patients/connectors/adapters.js';

/** Short, because a caller in the IVR may be waiting for the answer. */
const STORE_DEADLINE_MS = 2000;
const BREAKER_OPEN_MS = 8000;
/** Less than the unit's stop timeout. */
const STOP_MS = 4000;

async function main(): Promise<void> {
  const { site, node, own } = await readConfigs(process.argv.slice(2));
  const clock = new RealClock();
  const log = openLog({ name: 'business', node: own.id, level: node.logLevel });
  const files = businessFiles(node);
  const roleFile = siteRoleFile(node);
  const isServing = (): boolean =>
    own.location === 'dr' ? isDrSending(roleFile) : findSiteRole(roleFile) === 'full';
  const isClosed = (): Promise<boolean> => isStoreClosed(roleFile);
  // The signal uses the number of the node link's TCP port, over UDP.
  const endpointOf = ({ address }: { address: string }) => ({ address, port: site.ports.nodeLink });
  const peers = site.nodes.filter(
    ({ id, role, location }) => id !== own.id && role === 'full' && location === own.location,
  );
  const signal = openChangeSignal(endpointOf(own), peers.map(endpointOf), log);
  const store = openStore(own, {
    site,
    login: storeLogin(node, 'business'),
    memberFile: storeMemberFile(node),
    isClosed,
    clock,
  });
  const dataKey = await DataKey.read(dataKeyFile(node, 'business'));
  const changes = new ChangeFeed(store).start(clock);
  dataKey.follow(store, changes, { clock, log });
  void new JobRunner({ clock, log }, dataKey.archiveKeysJob(store)).follow(changes);
  const featureStore = new Store(
    withArchiveFolder(store, dataPath(node.paths, 'archive'), clock),
    clock,
    STORE_DEADLINE_MS,
  );
  const context = {
    nodeId: own.id,
    timeZone: site.timeZone,
    store: featureStore,
    dataKey,
    settingsVersions: new ProvenSettings(featureStore.configVersions, dataKey),
    isServing,
    attempts: new Attempts(log, files.attempts),
    connector: openConnector({ site, nodeId: own.id, store, clock, log }),
    clock,
    log,
  };
  const readings = await readReadings(node.paths.wardline).catch((error: unknown) => {
    log.error({ err: error }, 'failed to load the readings; phrases match no homophones');
    return () => undefined;
  });
  const features = createFeatures(context, {
    his: {
      createAdapter: (config, context) =>
        createAdapter(config, { ...context, listenAddress: node.loopbackAddress }),
      breakerOpenMs: BREAKER_OPEN_MS,
      location: own.location === 'dr' ? 'dr' : 'site',
    },
    signal,
    triage: {
      readings,
      model: {
        program: `${node.paths.wardline}/artefacts/programs/triage-model.js`,
        settingFile: triageSettingFile(node),
      },
    },
  });
  const business = composeBusiness(context, features, changes);

  // After a restart, the first requests should find the interfaces running.
  await Promise.race([business.start(), clock.sleep(1000)]);
  const servers = await Promise.all([
    serveRpc(files.callsSocket, business.callMethods, 0o660),
    serveRpc(files.adminSocket, business.panelMethods, 0o660),
    serveRpc(files.publicSocket, business.publicMethods, 0o660),
  ]);

  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env;
  const notify = openServiceNotify({ socketPath: NOTIFY_SOCKET, watchdogUsec: WATCHDOG_USEC, clock, log });
  notify.ready('business process is ready');
  log.info('business process is ready');
  notify.startWatchdog(() => Promise.resolve(true));

  const stop = async (): Promise<void> => {
    notify.stop();
    await Promise.race([business.stop(), clock.sleep(STOP_MS)]);
    await Promise.all(servers.map((server) => server.close()));
  };
  process.once('SIGTERM', () => void stop().then(() => process.exit(0), exitOnError));
}

main().catch(exitOnError);
