/** Plans the host service, which does the few things that need root. Pure. */
import { epochFiles } from '../paths/epoch-files.js';
import { dataPath } from '../paths/data-folders.js';
import { hostFiles, membershipFolder } from '../paths/host-files.js';
import type { NodeConfig } from '../schema/node.js';
import { ADMIN_USER, COMMON, ourCommand, OUT_OF_MEMORY } from './service-defaults.js';
import type { ServiceSpec } from './service-spec.js';

/** Nothing urgent waits for this service, and a starved machine must not restart it in a loop. */
const WATCHDOG_SECONDS = 60;

export function planHost(node: NodeConfig): ServiceSpec {
  const { folder, runFolder } = hostFiles(node);
  return {
    ...COMMON,
    name: 'host',
    description: 'host service: service control, firewall and machine statistics',
    command: ourCommand(node, 'host', ['--max-semi-space-size=1', '--v8-pool-size=1']),
    user: 'root',
    group: 'root',
    // Needed to ask call control for the number of calls.
    moreGroups: [ADMIN_USER],
    // Needed to read and load the packet filter.
    capabilities: ['net_admin'],
    needs: ['nodejs', 'interfaces', 'otherProcesses', 'machineStatistics'],
    outOfMemoryScore: OUT_OF_MEMORY.store,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    directories: [
      // The socket inherits the directory's group, so that the panel can use it.
      { path: runFolder, mode: 0o2750, owner: 'root', group: ADMIN_USER },
      { path: folder, mode: 0o700, owner: 'root', group: 'root' },
      { path: membershipFolder(node), mode: 0o700, owner: 'root', group: 'root' },
    ],
    writablePaths: [runFolder, folder, membershipFolder(node)],
  };
}

/** On a full node it also links the speech pack (ops/host/speech-pack.ts). */
export function planNodeHost(node: NodeConfig): ServiceSpec {
  const host = planHost(node);
  const folders = [dataPath(node.paths, 'speech'), dataPath(node.paths, 'triage')];
  return {
    ...host,
    directories: [
      ...host.directories,
      ...folders.map((path) => ({ path, mode: 0o755, owner: 'root', group: 'root' })),
    ],
    writablePaths: [...host.writablePaths, ...folders],
  };
}

/** A witness has no node service, so its host service tells rqlited its identity (ops/host/witness-store.ts). */
export function planWitnessHost(node: NodeConfig): ServiceSpec {
  const host = planHost(node);
  const { folder } = epochFiles(node);
  return {
    ...host,
    directories: [...host.directories, { path: folder, mode: 0o755, owner: 'root', group: 'root' }],
    writablePaths: [...host.writablePaths, folder],
  };
}
