/** The checks of several rqlited processes. In each, no acknowledged row may be missing from any replica. */
import { rm, writeFile } from 'node:fs/promises';
import type { EpochState } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH, raftIdOf } from '#cluster/dr/epoch-state.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import type { TrialNode } from './trial-node.js';
import { REQUEST_DEADLINE_MS, siteOf, type Check, type TrialSite } from './trial-site.js';

function* endlessZeros(): Generator<Buffer> {
  for (;;) yield Buffer.alloc(1 << 20);
}

async function restartAll(nodes: readonly TrialNode[], signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  await Promise.all(nodes.map((node) => node.stop(signal)));
  for (const node of nodes) await node.start();
}

async function awaitMember(
  site: TrialSite,
  node: TrialNode,
  raftId: string,
  isVoter: boolean,
): Promise<void> {
  const suffrage = isVoter ? 'Voter' : 'Nonvoter';
  await site.until(`${raftId} is a ${suffrage.toLowerCase()}`, () =>
    node.store.isMember(raftId, suffrage, REQUEST_DEADLINE_MS),
  );
}

/** The leader is killed between writes, and later all nodes are, with rows both in a snapshot and after it. */
const failover: Check = async (site) => {
  const nodes = await site.start(['a', 'b', 'd']);
  const [leader, writer] = [await site.getNodeIn('Leader'), await site.getNodeIn('Follower')];
  await site.append(writer, 30);
  await Promise.all([site.append(writer, 30), leader.stop('SIGKILL')]);
  await leader.start();
  await site.verify(...nodes);
  for (const node of nodes) await site.until('a snapshot is taken', () => node.backUp());
  await site.append(leader, 10);
  await restartAll(nodes, 'SIGKILL');
  await site.verify(...nodes);
};

/** The first node gets the arguments of the larger site while it is still the only member. */
const growth: Check = async (site) => {
  const [a] = await site.start(['a']);
  await site.append(a, 5);
  a.site = siteOf('a', 'b');
  await restartAll([a], 'SIGTERM');
  await site.append(a, 5);
  const b = await site.add('b', a.site);
  await b.members.markFounded();
  await b.start();
  await awaitMember(site, b, 'b', false);
  await b.accept();
  await restartAll([b], 'SIGTERM');
  await awaitMember(site, b, 'b', true);
  await site.append(b, 5);
  await site.verify(a, b);
};

/** A node receives the leader's snapshot over a stalled link while writes continue (cluster/base/snapshot-fault.ts). */
const slowJoin: Check = async (site) => {
  const [a, d] = await site.start(['a', 'd']);
  await site.append(a, 1, 90);
  await d.stop('SIGKILL');
  // A snapshot that does not compress, and more entries than the log keeps.
  await site.write(a, ['CREATE TABLE IF NOT EXISTS ballast AS SELECT randomblob(2000000)']);
  await site.append(a, 30);
  await site.until('a snapshot is taken', () => a.backUp());

  d.link = 'slow';
  await d.start();
  await site.until('a snapshot is in transit', () => d.link === 'stalled');
  await site.append(a, 1, 3000);
  // The snapshot of this backup fails, because the previous one is being sent.
  await a.backUp().catch(() => undefined);
  d.link = 'fast';
  await site.verify(a, d);
  await site.until('the next snapshot is taken', () => a.backUp());
  await restartAll([a, d], 'SIGTERM');
  await site.verify(a, d);
};

/** The DR node recovers alone. An old node opens its outdated replica, rejoins, and gets its vote back (docs/adr/0055). */
const promotion: Check = async (site) => {
  const [a, b, d] = await site.start(['a', 'b', 'd']);
  const inEpoch = (storeMode: EpochState['storeMode'], folderEpoch: number): EpochState => ({
    ...FIRST_EPOCH,
    epoch: 1,
    folderEpoch,
    storeMode,
  });
  await site.append(a, 10);
  await site.verify(a, b, d);
  await Promise.all([a, b, d].map((node) => node.stop('SIGKILL')));

  await Promise.all([d.enter(inEpoch('sole', 0)), a.enter(inEpoch('salvage', 0))]);
  const outdated = a.openOutdated();
  await site.until('the outdated replica is open', () => outdated.isReady(REQUEST_DEADLINE_MS));
  await site.verifyCopy('the outdated replica', outdated);
  await site.append(d, 10);

  for (const state of [inEpoch('replica', 1), inEpoch('voter', 1)]) {
    await a.enter(state);
    await awaitMember(site, a, raftIdOf(a.id, state), state.storeMode === 'voter');
    await site.append(a, 5);
    await site.verify(d, a);
    await a.accept();
  }
  await d.enter(inEpoch('voter', 0));
  await site.verify(d, a);

  // At the failback of a single site, the DR node leaves the group.
  const { raftId } = await d.store.raftStatus(REQUEST_DEADLINE_MS);
  await site.until('the DR node is removed', () => a.store.removeMember(raftId, REQUEST_DEADLINE_MS));
  await d.stop('SIGKILL');
  await site.verify(a);
};

/** The launcher stops rqlited on a full disk, and the replica must then be rebuilt from the log (docs/adr/0088). */
const fullDisk: Check = async (site) => {
  const nodes = await site.start(['a', 'b', 'd']);
  for (const state of ['Follower', 'Leader'] as const) {
    const full = await site.getNodeIn(state);
    const writer = nodes.find((node) => node !== full) ?? full;
    const filler = `${dataPath(full.config.paths, 'rqlite')}.filler`;
    const exitCount = full.exits.length;
    await writeFile(filler, endlessZeros()).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    });
    await site.append(writer, 10);
    await site.until('rqlited has stopped on the full disk', () => full.exits.length > exitCount);
    await rm(filler);
    await site.append(writer, 10);
    await site.verify(...nodes);
  }
};

export const CLUSTER_CHECKS = {
  failover,
  growth,
  'slow-join': slowJoin,
  promotion,
  'full-disk': fullDisk,
};
