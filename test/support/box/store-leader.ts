/**
 * Chooses the store's leader. The election is a matter of chance, and decides a benchmark's result: under a leader at the DR
 * site each write crosses the WAN twice, and the leader's work is missing from the CPU time of the pair.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import { waitFor } from '../wait.js';
import { findLeader, isEverythingInSync, SITE_NODES, type SiteNodeId } from './test-box.js';

const ELECTIONS_MAX = 20;
/** A follower notices a silent leader within three timeouts. */
const FROZEN_TIMEOUTS = 5;
const WAIT = { deadlineMs: 60_000, intervalMs: 250 };

/** The test build of rqlited cannot be asked to step down, so each other leader is frozen until it has been replaced. */
export async function ensureLeader<Id extends string>(box: Box, wanted: readonly Id[]): Promise<Id> {
  for (let election = 0; election < ELECTIONS_MAX; election += 1) {
    const { id } = await waitFor('the store has a leader', () => findLeader(box), WAIT);
    const leader = wanted.find((one) => one === id);
    if (leader !== undefined) return leader;
    await box.freezeService(id, 'rqlited', FROZEN_TIMEOUTS * box.site.raft.heartbeatTimeoutMs);
    await waitFor('everything is in sync', () => isEverythingInSync(box), WAIT);
  }
  throw new Error(`none of ${wanted.join(', ')} became the store leader`);
}

export function ensureSiteLeader(box: Box): Promise<SiteNodeId> {
  return ensureLeader(box, SITE_NODES);
}
