/** Predicts how long a new caller would wait in each department. */
import type { QueueLoad } from '#cluster/contracts/surge.js';
import type { DispatchState } from '../../acd/model/dispatch-types.js';
import { estimateWait } from '../../acd/model/estimate-wait.js';
import { isDue } from '../../acd/model/queue-entry.js';
import { isAtWork } from '../../acd/model/seat.js';

/**
 * Returns the departments in which callers wait, on either node. A callback that is due counts, because it keeps its
 * position. Without agents or handling times, the longest wait of a caller on the line stands in for the prediction.
 */
export function measureQueues(
  { entries, seats, handling }: DispatchState,
  nowWallMs: number,
): readonly QueueLoad[] {
  const due = Object.values(entries).filter((entry) => isDue(entry, nowWallMs));
  return [...new Set(due.map(({ departmentId }) => departmentId))].map((departmentId) => {
    const queue = due.filter((entry) => entry.departmentId === departmentId);
    const agents = Object.values(seats).filter(
      ({ state, departmentIds }) => isAtWork(state) && departmentIds.includes(departmentId),
    );
    const waitsMs = queue.flatMap(({ callback, enteredWallMs }) =>
      callback === undefined ? nowWallMs - enteredWallMs : [],
    );
    const times = handling[departmentId] ?? { meanMs: undefined };
    const waitMs = estimateWait(queue.length + 1, agents.length, times) ?? Math.max(0, ...waitsMs);
    return { waiting: queue.length, waitSeconds: Math.round(waitMs / 1000) };
  });
}
