/** Plans the public listener. It has its own user, no writable folder, and the lowest priority on a node. Pure. */
import { publicFiles } from '../paths/public-files.js';
import type { NodeConfig } from '../schema/node.js';
import { COMMON, NICENESS, ourCommand, OUT_OF_MEMORY, WATCHDOG_SECONDS } from './service-defaults.js';
import type { Command, ServiceSpec } from './service-spec.js';

export const PUBLIC_USER = 'wardline-public';
const PUBLIC_FLAGS = ['--max-semi-space-size=4', '--max-old-space-size=256', '--v8-pool-size=1'];

/** The hospital's own certificate takes precedence. */
function installCertificate(node: NodeConfig): Command {
  const { tlsKey, tlsCertificate, siteKey, siteCertificate, hospitalKey, hospitalCertificate } =
    publicFiles(node);
  const install = `install -m 0440 -g ${PUBLIC_USER}`;
  const script = `[ -s "$6" ] && set -- "$1" "$2" "$5" "$6"; ${install} "$3" "$1" && ${install} "$4" "$2"`;
  return [
    'sh',
    '-c',
    script,
    'sh',
    tlsKey,
    tlsCertificate,
    siteKey,
    siteCertificate,
    hospitalKey,
    hospitalCertificate,
  ];
}

export function planPublic(node: NodeConfig): ServiceSpec {
  return {
    ...COMMON,
    name: 'public',
    description: 'public listener for web chat and surveys',
    command: ourCommand(node, 'public', PUBLIC_FLAGS),
    prepare: [installCertificate(node)],
    user: PUBLIC_USER,
    group: PUBLIC_USER,
    needs: ['nodejs', 'noLoopback'],
    niceness: NICENESS.public,
    outOfMemoryScore: OUT_OF_MEMORY.public,
    readiness: 'notify',
    watchdogSeconds: 6 * WATCHDOG_SECONDS,
    openFilesMax: 16_384,
    restartDelayMs: 1000,
    after: ['node'],
    directories: [{ path: publicFiles(node).runFolder, mode: 0o750, owner: 'root', group: PUBLIC_USER }],
  };
}
