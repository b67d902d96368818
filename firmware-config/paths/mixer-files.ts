/** Paths of the mixer on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';

export function mixerSocket(node: NodeConfig): string {
  return `${node.paths.run}/mixer/admin.sock`;
}
