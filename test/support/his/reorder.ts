/** Simulates a sender that delivers in any order and more than once. */
import type { Rng } from '#cluster/base/rng.js';

export function reorderWithRepeats<Item>(items: readonly Item[], rng: Rng): readonly Item[] {
  const result: Item[] = [];
  for (const item of [...items, rng.pick(items), rng.pick(items)])
    result.splice(rng.integer(0, result.length), 0, item);
  return result;
}
