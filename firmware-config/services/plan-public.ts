/** Plans the public listener. It has its own user, no writable folder, and the lowest priority on a node. Pure. */
import { publicFiles } from '../paths/public-files.js';
import type { NodeConfig } from '../schema/node.js';
import { installCertificate } from './own-certificate.js';
import { COMMON, NICENESS, ourCommand, OUT_OF_MEMORY, WATCHDOG_SECONDS } from './service-defaults.js';
import type { ServiceSpec } from './service-spec.js';

export const PUBLIC_USER = 'wardline-public';
const PUBLIC_FLAGS = ['--max-semi-space-size=4', '--max-old-space-size=256', '--v8-pool-size=1'];

export function planPublic(node: NodeConfig): ServiceSpec {
  const files = publicFiles(node);
  return {
    ...COMMON,
    name: 'public',
    description: 'public listener for web chat and surveys',
    command: ourCommand(node, 'public', PUBLIC_FLAGS),
    prepare: [
      installCertificate(PUBLIC_USER, {
        copy: [files.tlsKey, files.tlsCertificate],
        site: [files.siteKey, files.siteCertificate],
        hospital: [files.hospitalKey, files.hospitalCertificate],
      }),
    ],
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
    directories: [{ path: files.runFolder, mode: 0o750, owner: 'root', group: PUBLIC_USER }],
  };
}
