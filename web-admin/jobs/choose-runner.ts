/**
 * Selects the node of a pair that runs singleton tasks: the holder of the first service address. Address ownership acts
 * as the lease: it needs no quorum, moves to the partner within 0.1 s, and is held by both nodes only momentarily.
 * Pure.
 */

export interface HeldAddress {
  /** ID of the address's home node. */
  readonly homeNodeId: string;
  /** ID of the current holder; null if unknown. */
  readonly holder: string | null;
}

/** Returns the ID of the node that runs the tasks, or undefined if no address of the site has a holder. */
export function findTaskRunner(addresses: readonly HeldAddress[]): string | undefined {
  const inOrder = addresses.toSorted((one, other) => (one.homeNodeId < other.homeNodeId ? -1 : 1));
  return inOrder.find(({ holder }) => holder !== null)?.holder ?? undefined;
}
