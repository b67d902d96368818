/**
 * Rebuilds the `meta.json` of a snapshot, which rqlited rewrites in place and cannot start without. rqlited's launcher does
 * this by itself only for a node with other voters (firmware-config/services/rqlited-launcher.ts).
 */
import type { Clock } from '#cluster/base/clock.js';
import { findJson } from '#cluster/base/json.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import { FULL_SNAPSHOT_FLAG } from '#cluster/base/snapshot-fault.js';
import { refusal } from './dialog.js';

interface Metadata {
  readonly Configuration?: {
    readonly Servers?: readonly { readonly ID: string; readonly Suffrage: number }[];
  };
}

export interface SnapshotRepair {
  readonly snapshotId: string;
  /** The Raft IDs that the store will start with. They come from the snapshot before, so they may be outdated. */
  readonly voters: readonly string[];
  /** rqlited must be stopped. */
  readonly apply: () => Promise<void>;
}

/**
 * Changes nothing.
 * @param folder The store's top folder.
 * @param epochFolder The Raft directory within it.
 * @throws If there is no damage, or it cannot be repaired.
 */
export async function planSnapshotRepair(
  folder: string,
  epochFolder: string,
  clock: Clock,
): Promise<SnapshotRepair> {
  const run = (script: string, id = '', input = ''): Promise<string> =>
    runAsOwner(folder, ['sh', '-ec', `cd "$0"; ${script}`, `${folder}/${epochFolder}`, `rsnapshots/${id}`], {
      clock,
      input,
    });
  const names = (await run('[ ! -e "$1" ] || ls -v "$1"')).split('\n');
  const snapshots = await Promise.all(
    names
      .filter((name) => /^\d+-\d+-\d+$/.test(name))
      .map(async (id) => {
        const metadata = findJson(await run('[ ! -e "$1/meta.json" ] || cat "$1/meta.json"', id)) as
          | Metadata
          | null
          | undefined;
        return { id, metadata, servers: metadata?.Configuration?.Servers };
      }),
  );
  const position = snapshots.findIndex(({ servers }) => servers === undefined);
  const [snapshotId, before] = [snapshots[position]?.id, snapshots[position - 1]];
  if (snapshotId === undefined)
    throw refusal('No snapshot is damaged. The log of rqlited may name another cause.');
  const bytes = names.includes(`${snapshotId}.db`) ? Number(await run('stat -c %s "$1.db"', snapshotId)) : 0;
  if (before?.servers === undefined || bytes === 0)
    throw refusal(`Snapshot ${snapshotId} cannot be repaired. Empty the store, and restore a backup.`);
  const [term, index] = snapshotId.split('-').map(Number);
  const metadata = { ...before.metadata, ID: snapshotId, Index: index, Term: term, Size: bytes };
  const write = `true >${FULL_SNAPSHOT_FLAG}; cd "$1"; cat >meta.new; sync meta.new; mv meta.new meta.json; sync . ..`;
  return {
    snapshotId,
    voters: before.servers.filter((server) => server.Suffrage === 0).map((server) => server.ID),
    apply: async () => {
      await run(write, snapshotId, JSON.stringify(metadata));
    },
  };
}
