/**
 * Where a node's processes read whether it is an island (cluster/site-role): `island`, `fenced` or `full`. In the folder of sockets, which a
 * restart of a process leaves and a power cut does not. Pure.
 */
import type { NodeDocument } from '../schema/node.js';

export function standingFile(node: NodeDocument): string {
  return `${node.paths.run}/node/standing`;
}
