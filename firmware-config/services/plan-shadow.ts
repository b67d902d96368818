/** Plans the service in which a DR node runs shadow drills (docs/adr/0057). Pure. */
import { shadowFiles } from '../paths/shadow-files.js';
import type { NodeConfig } from '../schema/node.js';
import { ADMIN_USER, COMMON, NICENESS, ourCommand, OUT_OF_MEMORY } from './service-defaults.js';
import type { DirectorySpec, ServiceSpec } from './service-spec.js';

const SHADOW_USER = 'wardline-shadow';

/** The panel's sockets inherit the directory's group, so that the shadow service can use them. */
export function shadowGatewayFolder(node: NodeConfig): DirectorySpec {
  return { path: shadowFiles(node).gatewayFolder, mode: 0o2750, owner: ADMIN_USER, group: SHADOW_USER };
}

/** The service gets none of the node's keys or passwords. */
export function planShadow(node: NodeConfig): ServiceSpec {
  const { folder, runFolder } = shadowFiles(node);
  return {
    ...COMMON,
    name: 'shadow',
    description: 'isolated instance for shadow drills',
    command: ourCommand(node, 'shadow', []),
    user: SHADOW_USER,
    group: SHADOW_USER,
    needs: ['nodejs', 'interfaces', 'lowerPriority', 'privateNetwork'],
    niceness: NICENESS.shadow,
    outOfMemoryScore: OUT_OF_MEMORY.shadow,
    readiness: 'notify',
    directories: [
      { path: runFolder, mode: 0o2750, owner: SHADOW_USER, group: ADMIN_USER },
      { path: folder, mode: 0o700, owner: SHADOW_USER, group: SHADOW_USER },
    ],
    writablePaths: [runFolder, folder],
  };
}
