/** How a change of the site waits for a moment without calls. Pure. */
import { sum } from '#cluster/base/lists.js';
import type { SnapshotNode } from '#web-admin/site-state/site-snapshot.js';

export const IDLE_STEP_ID = 'waitForIdle';
export const IDLE_WAIT_MS = 600_000;

export function countCalls(nodes: readonly SnapshotNode[]): number {
  return sum(nodes.map(({ state, calls }) => (state === 'fresh' ? calls : 0)));
}
