/** The colour of a node's state. Pure. */
import type { SnapshotNode } from '#web-admin/site-state/site-snapshot.js';

type Severity = 'good' | 'warn' | 'bad' | 'unknown';

export function severityOf(node: SnapshotNode): Severity {
  if (node.state === 'voter') return 'unknown';
  if (node.state === 'noPanel') return 'warn';
  if (node.state === 'silent' || !node.isControlReachable) return 'bad';
  const hasDown = node.daemons.some(({ state }) => state === 'down');
  return node.state !== 'fresh' || hasDown || !node.isMediaReachable ? 'warn' : 'good';
}
