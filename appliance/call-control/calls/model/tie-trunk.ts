/**
 * A tie trunk leads to the call control of another node (emergency/tie-trunks.ts). To a call it is a trunk like any
 * other, with an ID that no configured trunk can have.
 */
import type { CallState, Party, Target } from './call-types.js';

const PREFIX = 'node:';

export function tieTarget(nodeId: string): Target {
  return { kind: 'trunk', trunkIds: [`${PREFIX}${nodeId}`], number: '' };
}

/** Returns the node at the far end; undefined for a seat or a carrier. */
export function findTieNodeId(end: Party | Target): string | undefined {
  if (end.kind === 'seat') return undefined;
  const trunkId = 'trunkId' in end ? end.trunkId : end.trunkIds[0];
  return trunkId?.startsWith(PREFIX) === true ? trunkId.slice(PREFIX.length) : undefined;
}

/**
 * Whether another node has offered the call and no person has answered it here. That node is then in charge of the
 * caller, so this one only rings its seats. In particular it does not offer the call on or back, which rules out loops.
 */
export function isOfferedByOtherNode({ handedOverBy, caller }: CallState): boolean {
  return handedOverBy !== undefined && !caller.isAnswered;
}
