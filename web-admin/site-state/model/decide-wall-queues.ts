/** Which queues stand on the wall board, where nobody can scroll. Pure. */
import type { PictureQueue } from '../site-snapshot.js';

/** Two rows of cards: a third would leave no room for the chart. */
const CARDS_MAX = 10;

export interface WallQueues {
  readonly shown: readonly PictureQueue[];
  /** Besides those. */
  readonly others: { readonly count: number; readonly waiting: number };
}

/** Emergencies first, then whoever waits longest. */
function compareUrgency(one: PictureQueue, other: PictureQueue): number {
  const sinceOf = ({ oldestWallMs }: PictureQueue): number => oldestWallMs ?? Number.MAX_VALUE;
  return Number(other.emergencies > 0) - Number(one.emergencies > 0) || sinceOf(one) - sinceOf(other);
}

/** As long as there is room for all, each keeps its place. */
export function decideWallQueues(queues: readonly PictureQueue[]): WallQueues {
  if (queues.length <= CARDS_MAX) return { shown: queues, others: { count: 0, waiting: 0 } };
  const sorted = queues.toSorted(compareUrgency);
  // One card tells of them.
  const others = sorted.splice(CARDS_MAX - 1);
  const waiting = others.reduce((sum, queue) => sum + queue.waiting, 0);
  return { shown: sorted, others: { count: others.length, waiting } };
}
