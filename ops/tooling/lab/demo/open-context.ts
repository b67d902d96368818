/** Connects a program in a node's network namespace to the site, with the keys of that node's panel. */
import { chown, readFile, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient } from '#cluster/base/contract.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { createIdSource } from '#cluster/base/ids.js';
import { openLog } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { HashedFolder } from '#cluster/files/hashed-files.js';
import { openConnector } from '#cluster/outbound/open-connector.js';
import { readCredentials } from '#cluster/pki/credentials.js';
import { isIsolated } from '#cluster/site-role/site-role-monitor.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { DataKey } from '#cluster/store/data-key.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import { openStore } from '#cluster/store/open-store.js';
import { Ledger } from '#cluster/store/seals/ledger.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import { Seals } from '#cluster/store/seals/seals.js';
import { Store } from '#cluster/store/store.js';
import { getNode } from '#firmware-config/derive/site-nodes.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { pkiFiles } from '#firmware-config/paths/recording-files.js';
import { siteRoleFile } from '#firmware-config/paths/site-role-file.js';
import { dataKeyFile, sealKeyFile, storeLogin } from '#firmware-config/paths/store-files.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { backupHostOf } from '../../../backup/backup-host.js';
import { machineLayout, type MachineConfigs } from '../machine/machine-layout.js';
import { retrySetUp } from '../retry-set-up.js';
import type { DemoContext } from './context.js';

const DEADLINE_MS = 30_000;
/** The demo accounts do not exist until the first demo login, so that the site's setup code stays valid. */
const NAMES: Readonly<Record<string, string>> = {
  'demo-clinician': '医师 Clinician',
  'demo-complianceOfficer': '合规专员 Compliance',
  'demo-dutyManager': '值班主任 Duty manager',
};

/** The other panels fetch the files from this node. */
function openAttachments(path: string): DemoContext['files'] {
  const folder = new HashedFolder(path);
  return {
    find: (sha256) => folder.find(sha256),
    distribute: async (content) => {
      const sha256 = sha256Of(content);
      const { uid, gid } = await stat(dirname(path));
      await folder.put(sha256, content);
      for (const created of [path, folder.pathOf(sha256)]) await chown(created, uid, gid);
    },
  };
}

/**
 * @param stateFolder The machine's state folder.
 * @param root The path under which the host sees the machine's files.
 */
export async function openDemoContext(stateFolder: string, root: string): Promise<DemoContext> {
  const configs = JSON.parse(await readFile(machineLayout(stateFolder).configs, 'utf8')) as MachineConfigs;
  const { site } = configs;
  const { config, data, run } = DEFAULTS.paths;
  const paths = { ...configs.node.paths, config: root + config, data: root + data, run: root + run };
  const node = { ...configs.node, paths };
  const own = getNode(site, node.nodeId);
  const clock = new RealClock();
  const log = openLog({ name: 'demo', level: 'silent' });
  const socketOf = (service: string) => ({
    path: `${paths.run}/${service}/admin.sock`,
    deadlineMs: DEADLINE_MS,
    clock,
  });
  const calls = socketClient<CallControlContract>(socketOf('calls'));
  const directory = await calls('directory');
  const isClosed = (): Promise<boolean> => isIsolated(siteRoleFile(node));
  const port = openStore(own, { site, login: storeLogin(node, 'admin'), isClosed, clock });
  const store = new Store(port, clock, DEADLINE_MS);
  const dataKey = await DataKey.read(dataKeyFile(node, 'admin'));
  const key = await SealKey.read(sealKeyFile(node));
  const ledger = new Ledger({ read: () => Promise.resolve(undefined), write: () => Promise.resolve() }, log);
  const nextId = createIdSource({ node: own.id, clock, rng: systemRng() });
  return {
    siteId: site.siteId,
    timeZone: site.timeZone,
    store,
    dataKey,
    settingsVersions: new ProvenSettings(store.configVersions, dataKey),
    clock,
    log,
    nextId,
    seals: new Seals({ node: own.id, store: port, ledger, key, dataKey, clock }),
    credentials: () => readCredentials(pkiFiles(node, 'admin')),
    files: openAttachments(panelFiles(node).attachments),
    accounts: { accounts: [], findAccount: () => undefined, nameOf: (id) => NAMES[id] ?? id },
    business: socketClient(socketOf('business')),
    directory: () => directory,
    readRouting: () => calls('routing'),
    // The rosters depend only on the stored history.
    snapshot: () => ({ seats: [], nodes: [], capacity: { aloneCalls: 0 } }),
    audit: (actor, action, subject, outcome, detail) => {
      const entry = {
        entryId: nextId(),
        node: own.id,
        wallMs: clock.wallMs(),
        actor,
        action,
        subject,
        outcome,
        detail,
      };
      retrySetUp(clock, () => store.write([auditStatement(entry)])).catch(exitOnError);
    },
    host: backupHostOf({ site, node, own }),
    connector: openConnector({ site, nodeId: own.id, store: port, clock, log }),
    labFolder: dirname(stateFolder),
    findPartnerApi: () => Promise.resolve(`https://${own.address}:${String(site.ports.partner)}`),
  };
}
