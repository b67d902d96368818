/** Selects the queues for the wall board, which cannot be scrolled. Pure. */
import type { SnapshotQueue } from '../site-snapshot.js';

/** Two rows of cards. A third would leave no room for the chart. */
const CARDS_MAX = 10;

export interface WallQueues {
  readonly shown: readonly SnapshotQueue[];
  /** Totals of the queues that are not shown. */
  readonly others: { readonly count: number; readonly waiting: number };
}

/** Orders queues with emergencies first, then by longest wait. */
function compareUrgency(one: SnapshotQueue, other: SnapshotQueue): number {
  const sinceOf = ({ oldestWallMs }: SnapshotQueue): number => oldestWallMs ?? Number.MAX_VALUE;
  return Number(other.emergencies > 0) - Number(one.emergencies > 0) || sinceOf(one) - sinceOf(other);
}

/** Keeps the configured order if all queues fit, and otherwise shows the most urgent ones. */
export function decideWallQueues(queues: readonly SnapshotQueue[]): WallQueues {
  if (queues.length <= CARDS_MAX) return { shown: queues, others: { count: 0, waiting: 0 } };
  const sorted = queues.toSorted(compareUrgency);
  // The last card summarises the remaining queues.
  const others = sorted.splice(CARDS_MAX - 1);
  const waiting = others.reduce((sum, queue) => sum + queue.waiting, 0);
  return { shown: sorted, others: { count: others.length, waiting } };
}
