/** Plans the recorder and the key vault. Each has its own user, and its folder is closed to all others. Pure. */
import { pkiFiles, recorderFiles, vaultFiles } from '../paths/recording-files.js';
import type { NodeConfig } from '../schema/node.js';
import { CALLS_USER } from './plan-telephony.js';
import {
  COMMON,
  grantSecrets,
  grantStoreLogin,
  NICENESS,
  ourCommand,
  OUT_OF_MEMORY,
  WATCHDOG_SECONDS,
} from './service-defaults.js';
import type { ServiceSpec } from './service-spec.js';

const RECORDER_USER = 'wardline-recorder';
const VAULT_USER = 'wardline-vault';

/**
 * The recorder's heap is small and turns over fast; by default V8 marks all of it every second at 100 calls. Its young
 * generation is smaller than that of the other services, because the audio is outside the heap.
 */
const RECORDER_FLAGS = [
  '--heap-growing-percent=200',
  '--min-semi-space-size=4',
  '--max-semi-space-size=4',
  '--v8-pool-size=1',
];

export function planRecorder(node: NodeConfig): ServiceSpec {
  const { folder, runFolder } = recorderFiles(node);
  return {
    ...COMMON,
    name: 'recorder',
    description: 'call recorder',
    command: ourCommand(node, 'recorder', RECORDER_FLAGS),
    prepare: [grantStoreLogin(node, 'recorder', RECORDER_USER)],
    user: RECORDER_USER,
    group: RECORDER_USER,
    needs: ['nodejs', 'interfaces', 'lowerPriority'],
    niceness: NICENESS.recorder,
    outOfMemoryScore: OUT_OF_MEMORY.recorder,
    readiness: 'notify',
    watchdogSeconds: WATCHDOG_SECONDS,
    openFilesMax: 65_535,
    directories: [
      // The socket inherits the directory's group, so that call control can use it.
      { path: runFolder, mode: 0o2750, owner: RECORDER_USER, group: CALLS_USER },
      { path: folder, mode: 0o700, owner: RECORDER_USER, group: RECORDER_USER },
    ],
    writablePaths: [runFolder, folder],
  };
}

export function planVault(node: NodeConfig): ServiceSpec {
  const { folder, runFolder } = vaultFiles(node);
  return {
    ...COMMON,
    name: 'vault',
    description: 'key vault for recordings',
    command: ourCommand(node, 'vault'),
    prepare: [grantSecrets(VAULT_USER, pkiFiles(node, 'vault').key)],
    user: VAULT_USER,
    group: VAULT_USER,
    needs: ['nodejs'],
    readiness: 'notify',
    // A hardware token can block the process for several seconds while it generates keys.
    watchdogSeconds: 6 * WATCHDOG_SECONDS,
    directories: [runFolder, folder].map((path) => ({
      path,
      mode: 0o700,
      owner: VAULT_USER,
      group: VAULT_USER,
    })),
    writablePaths: [runFolder, folder],
  };
}
