/** The store of this machine, as the console reaches it. */
import { rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import type { SnapshotReport } from '#cluster/contracts/node-service.js';
import { findSnapshotReport } from '#cluster/dr/member-files.js';
import { openStoreNode } from '#cluster/store/open-store.js';
import { getNode } from '#firmware-config/derive/site-nodes.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { epochFiles } from '#firmware-config/paths/epoch-files.js';
import { storeLogin } from '#firmware-config/paths/store-files.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { readMember, refusal, type Dialog } from './dialog.js';

export const QUERY_DEADLINE_MS = 5000;

export type LocalStore = Awaited<ReturnType<typeof openStore>>;

/** Returns undefined if rqlited's launcher has reported nothing, or has not run. */
export async function readSnapshotReport(
  node: NodeConfig,
  clock: Clock,
): Promise<SnapshotReport | undefined> {
  const { runFolder, launched } = epochFiles(node);
  const command = ['head', '-c', '200', `${launched}.snapshot`] as const;
  const options = { clock, deadlineMs: QUERY_DEADLINE_MS };
  return findSnapshotReport(await runAsOwner(runFolder, command, options).catch(() => ''));
}

export async function openStore(dialog: Dialog) {
  const { clock } = dialog;
  const { site, node } = await readMember();
  if (!site.nodes.some(({ id }) => id === node.nodeId)) throw refusal('A vault host has no store.');
  const own = getNode(site, node.nodeId);
  const [folder, epochs] = [dataPath(node.paths, 'rqlite'), epochFiles(node)];
  const hasLeader = async (host = own): Promise<boolean> => {
    try {
      const store = openStoreNode(host, { site, login: storeLogin(node, 'operator'), clock });
      await store.query(['SELECT 1'], 'weak', QUERY_DEADLINE_MS);
      return true;
    } catch {
      return false;
    }
  };
  return {
    site,
    own,
    folder,
    hasLeader,
    hasLeaderElsewhere: async () =>
      (
        await Promise.all(site.nodes.filter(({ id }) => id !== own.id).map((host) => hasLeader(host)))
      ).includes(true),
    findSnapshotReport: () => readSnapshotReport(node, clock),
    /** rqlited, and the services that would write to it or to the epoch file. */
    units: ['rqlited', 'raft-guard', ...(own.role === 'full' ? ['node', 'admin'] : ['host'])].map(unitName),
    inEpochFolder: (script: string) =>
      runAsOwner(epochs.folder, ['sh', '-ec', `cd "$0"; ${script}`, epochs.folder], { clock }),
    setAside: async (): Promise<void> => {
      await rename(folder, `${folder}-before-${dialog.timestamp}`).catch(ifMissing);
      await syncPath(dirname(folder));
    },
  };
}
