import type { DrStatus } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';

/** A DR node on standby. With `silentMs`, it has lost the primary site and the quorum. */
export function standbyStatus(silentMs = 0): DrStatus {
  const own = { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true };
  const isSilent = silentMs > 0;
  return {
    nodeId: 'd',
    isDrNode: true,
    layout: 'pair+dr',
    own,
    peers: ['a', 'b'].map((nodeId) => ({ nodeId, silentMs, clockAheadMs: 0, report: isSilent ? null : own })),
    hasLeader: !isSilent,
    outOfSyncMs: silentMs,
    newestCallWallMs: null,
    storeBytes: 0,
    freeBytes: 2 ** 40,
  };
}
