/** Brings the empty store of a witness into the Raft group. On a full node, the node service does that. */
import { findFileText } from '#cluster/base/durable-file.js';
import { every } from '#cluster/base/every.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { epochOfRaftId, FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { MemberKeeper } from '#cluster/dr/member-keeper.js';
import { compareReplica } from '#cluster/store/compare-replica.js';
import { openStoreNode } from '#cluster/store/open-store.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { storeTopology } from '#firmware-config/services/rqlited-arguments.js';
import type { HostContext } from './host-context.js';

const EPOCH_INTERVAL_MS = 5000;
const STORE_TIMEOUT_MS = 3000;

/** @throws DR_EPOCH_FILE */
export async function keepWitnessStore({ site, node, manager, clock, log }: HostContext): Promise<void> {
  const topology = storeTopology(site, node);
  const file = new EpochFile(epochFiles(node).epoch, topology);
  const members = new MemberFiles(epochFiles(node));
  const opening = { site, login: storeLogin(node, 'operator'), clock };
  const own = openStoreNode(topology.own, opening);
  const peers = new Map(topology.peers.map((peer) => [peer.id, openStoreNode(peer, opening)]));
  const storeOf = (nodeId: string): RqliteClient => peers.get(nodeId) ?? own;
  const restartStore = (): Promise<void> => manager.control('rqlited', 'restart');
  const launched = await findFileText(epochFiles(node).epoch);
  await file.open();
  // Opening the file brings its addresses up to date.
  if (launched !== (await findFileText(epochFiles(node).epoch))) await restartStore();

  // A site with a witness never starts a new epoch, but it may have done so before it grew.
  const enterEpoch = async (): Promise<void> => {
    const member = await members.find();
    if (member?.isLearner !== true) return;
    const answers = await Promise.allSettled(
      [...peers.values()].map((one) => one.raftStatus(STORE_TIMEOUT_MS)),
    );
    const epoch = Math.max(
      ...answers.map((one) => (one.status === 'fulfilled' ? epochOfRaftId(one.value.raftId) : 0)),
    );
    if (epoch <= epochOfRaftId(member.raftId)) return;
    await file.update(() => ({ ...FIRST_EPOCH, epoch, folderEpoch: epoch }));
    await restartStore();
  };
  every(EPOCH_INTERVAL_MS, { clock }, () =>
    enterEpoch().catch((error: unknown) => {
      log.warn({ err: error }, 'cannot join the current epoch yet');
    }),
  );
  new MemberKeeper({
    nodeId: node.nodeId,
    raftPort: topology.raftPort,
    file,
    members,
    storeOf,
    // The full nodes remove superseded members.
    recentStatuses: () => new Map(),
    compare: compareReplica,
    restartStore,
    clock,
    log,
  }).start();
}
