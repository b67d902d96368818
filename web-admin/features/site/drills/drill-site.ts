/** What the drills need from the site, and the checks that they share. */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Store } from '#cluster/store/store.js';
import type { PeerCommandsPort } from '#web-admin/site-state/commands-port.js';
import type { Archives, Vaults } from '#web-admin/site-state/service-group.js';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.js';
import { drillErrors } from './errors.js';

export interface DrillSite {
  /** The last known state, which may be a few seconds old. */
  readonly snapshot: () => SiteSnapshot;
  /** Waits for the nodes to be polled again, and returns the new state. */
  readonly poll: (signal?: AbortSignal) => Promise<SiteSnapshot>;
  /** Sends a command to any node, including this one. */
  readonly command: PeerCommandsPort['command'];
  readonly archives: Pick<Archives, 'refresh'>;
  readonly vaults: Pick<Vaults, 'refresh'>;
  readonly store: Store;
  readonly clock: Clock;
}

const RETRY_MS = 500;

/** Repeats `work` while it throws operational errors, and throws the last one after `forMs`. */
export async function retryFor<T>(
  clock: Clock,
  forMs: number,
  signal: AbortSignal,
  work: () => Promise<T>,
): Promise<T> {
  const endMs = clock.monotonicMs() + forMs;
  for (;;) {
    signal.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      if (!isOperatingError(error) || clock.monotonicMs() >= endMs) throw error;
    }
    await clock.sleep(RETRY_MS, signal);
  }
}

/** Lists the services of a node that do not work. */
export function findFaults(node: SnapshotNode): readonly string[] {
  if (node.state === 'voter') return [];
  if (node.state !== 'fresh') return [node.state === 'silent' ? 'not responding' : 'node'];
  const conditions = {
    calls: node.isControlReachable,
    'sip-engine': node.isEngineReachable,
    rtpengine: node.isMediaReachable,
    'partner link': node.aloneSinceWallMs === null,
    'call replication': node.unheldSinceWallMs === null,
    isolated: node.isolatedSinceWallMs === null,
    fenced: !node.isFenced,
  };
  // The vault is checked separately: calls do not need it.
  const down = node.daemons
    .filter(({ name, state }) => state !== 'up' && name !== 'vault')
    .map(({ name }) => name);
  const unmet = Object.entries(conditions).flatMap(([name, isMet]) => (isMet ? [] : name));
  return [...new Set([...down, ...unmet])];
}

/** @throws DRILL_NODE_UNHEALTHY */
export function assertHealthy(nodes: readonly SnapshotNode[]): void {
  for (const node of nodes) {
    const parts = findFaults(node).join(', ');
    if (parts !== '') throw drillErrors.DRILL_NODE_UNHEALTHY({ node: node.nodeId, parts });
  }
}

/**
 * Places a call with a tone in each direction through the node's media relay.
 * @throws DRILL_TEST_CALL_FAILED
 */
export async function placeSelfTest({ command }: DrillSite, node: string): Promise<void> {
  const { fault } = await command(node, 'calls', 'selfTest');
  if (fault !== undefined) throw drillErrors.DRILL_TEST_CALL_FAILED({ node, problem: fault });
}
