/**
 * The directory through which restart requests reach root. The node service may not restart anything itself, so it
 * creates a file here that is named after the service. Pure.
 */
import type { NodeConfig } from '../schema/node.js';

export function restartFolder(node: NodeConfig): string {
  return `${node.paths.run}/restart`;
}
