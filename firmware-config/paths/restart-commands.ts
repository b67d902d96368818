/**
 * How an order to restart a service gets to root: who takes it may restart nothing itself, and puts a file with the service's
 * name into this folder. Pure.
 */
import type { NodeDocument } from '../schema/node.js';

export function restartFolder(node: NodeDocument): string {
  return `${node.paths.run}/restart`;
}
