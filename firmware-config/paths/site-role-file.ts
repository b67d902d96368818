/**
 * Path of the file from which a node's processes read its site role (cluster/site-role): `isolated`, `fenced` or `full`
 * at the primary site, and `waiting`, `promoting`, `recovering`, `serving` or `drill` at the DR site.
 * It is in the run directory, which survives a process restart but not a power cut. Pure.
 */
import type { NodeConfig } from '../schema/node.js';

export function siteRoleFile(node: NodeConfig): string {
  return `${node.paths.run}/node/site-role`;
}
