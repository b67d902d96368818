/** Stalls the nodes of a lab site, and counts what that does to the service addresses. */
import type { Rng } from '#cluster/base/rng.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { clock, SITE_NODES } from './test-box.js';

/**
 * Freezes each node at random for 50 ms to `stallMsMax`, every few seconds.
 * @returns A function that ends the stalls.
 */
export function startStalls(box: Box, rng: Rng, stallMsMax: number): () => Promise<void> {
  const stop = new AbortController();
  const stalling = SITE_NODES.map(async (node) => {
    while (!stop.signal.aborted) {
      await clock.sleep(rng.integer(1000, 5000));
      if (box.isOn(node)) await box.freeze(node, rng.integer(50, stallMsMax));
    }
  });
  return async () => {
    stop.abort();
    await Promise.all(stalling);
  };
}

/** Returns the sum of both addresses' generations, which each move raises. */
export async function sumGenerations(box: Box): Promise<number> {
  const known = (await Promise.all(SITE_NODES.map((id) => box.ownership(id)))).flat();
  const highest = SITE_NODES.map((id) =>
    Math.max(...known.filter(({ homeNodeId }) => homeNodeId === id).map(({ generation }) => generation)),
  );
  return highest.reduce((sum, generation) => sum + generation);
}
