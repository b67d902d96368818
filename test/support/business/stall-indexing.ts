import { clusterErrors } from '#cluster/errors.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { BusinessNode } from './business-node.js';

const isIndexing = (statements: readonly Statement[]): boolean =>
  statements.some(([sql]) => sql.startsWith('DELETE FROM his_queue'));

/** Lets the nodes acknowledge HL7 messages, but not index them. @returns The function that ends this. */
export function stallIndexing(...nodes: readonly BusinessNode[]): () => void {
  for (const node of nodes)
    node.beforeWrite = (statements) =>
      isIndexing(statements) ? Promise.reject(clusterErrors.STORE_CLOSED()) : undefined;
  return () => {
    for (const node of nodes) node.beforeWrite = undefined;
  };
}
