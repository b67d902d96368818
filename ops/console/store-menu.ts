/** The repairs of a store that does not start, for which the panel cannot be used. */
import { readdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import { refusal, type Dialog } from './dialog.js';
import { openStore, QUERY_DEADLINE_MS, type LocalStore } from './local-store.js';
import type { MenuEntry } from './session.js';

const RQLITED = unitName('rqlited');
const START_DEADLINE_MS = 120_000;
const RETRY_MS = 1000;

async function awaitLeader({ terminal, clock }: Dialog, hasLeader: () => Promise<boolean>): Promise<void> {
  terminal.print('Waiting for the store...');
  const endMs = clock.monotonicMs() + START_DEADLINE_MS;
  while (!(await hasLeader())) {
    if (clock.monotonicMs() > endMs)
      throw new Error('The store has no leader yet. See the log of rqlited under Maintenance.');
    await clock.sleep(RETRY_MS);
  }
  terminal.print('The store works.');
}

/** rqlited's launcher repairs a snapshot by itself, unless that needs an operator's word on the voters (docs/adr/0161). */
async function repairSnapshot(dialog: Dialog, store: LocalStore): Promise<void> {
  const { site, own, hasLeader, hasLeaderElsewhere, inEpochFolder, findSnapshotReport } = store;
  if (await hasLeader()) throw refusal('The store needs no repair.');
  // The second word has the peers of a node that has made itself the sole voter (cluster/dr/epoch-state.ts).
  const [, peers = '-'] = (await inEpochFolder('[ ! -e epoch ] || head -n 1 epoch')).trim().split(' ');
  const isOnlyPrimary = site.nodes.every(({ id, location }) => (id === own.id) === (location === 'site'));
  // With an outdated list of members, this node would elect itself beside the real leader.
  if ((peers === '-' && !isOnlyPrimary) || (await hasLeaderElsewhere()))
    throw refusal('This node is not the sole voter. Repair the database in the panel of another node.');
  const report = await findSnapshotReport();
  if (report === undefined || report.state === 'repaired')
    throw refusal('No snapshot is damaged. The log of rqlited may name another cause.');
  const { state, snapshotId } = report;
  if (state === 'unrepairable')
    throw refusal(`Snapshot ${snapshotId} cannot be repaired. Empty the store, and restore a backup.`);
  await dialog.confirmByName(
    `Snapshot ${snapshotId} has its data, but has lost the list of the store's members.`,
    'The store will start with this node as its only member. Restart the other nodes afterwards.',
    'If another node has become a voter, cancel: the site would get two stores.',
  );
  await inEpochFolder(`echo ${snapshotId} >sole-voter; chmod 644 sole-voter`);
  await dialog.restart(RQLITED);
  await awaitLeader(dialog, hasLeader);
}

async function copyAgain(dialog: Dialog, store: LocalStore): Promise<void> {
  const { hasLeaderElsewhere, setAside } = store;
  await dialog.confirmByName(
    "This sets this node's store aside, and copies that of the other nodes.",
    'Records that only this node has are not merged.',
  );
  await dialog.run('systemctl', 'stop', RQLITED);
  try {
    // Asked only now, because this node may have been the leader, or needed for the quorum.
    await dialog.clock.sleep(QUERY_DEADLINE_MS);
    if (!(await hasLeaderElsewhere()))
      throw refusal('The other nodes have no working store without this one.');
    await setAside();
  } finally {
    await dialog.restart(RQLITED);
  }
  dialog.terminal.print('The node is copying the store. Follow it on the Nodes page.');
}

async function empty(dialog: Dialog, store: LocalStore): Promise<void> {
  const { site, units, hasLeader, setAside, inEpochFolder } = store;
  await dialog.confirmByName(
    ...((await hasLeader()) ? ['THE STORE IS WORKING.'] : []),
    'This sets aside all accounts, settings and records, so that a backup can be restored.',
    'Until then, calls may follow the routing of the first setup.',
    'WITHOUT THE RECOVERY KIT AND ITS PASSPHRASE, NO BACKUP CAN BE READ AFTERWARDS.',
  );
  await dialog.run('systemctl', 'stop', ...units);
  await setAside();
  // With either file, an empty node waits to join the old store.
  await inEpochFolder('rm -f epoch founded; sync .');
  if (site.nodes.length === 1) return start(dialog, store);
  const nodeIds = site.nodes.map(({ id }) => id).join(', ');
  dialog.terminal.print(`Once the store is empty on all of ${nodeIds}, choose "Start the store" on each.`);
}

async function start(dialog: Dialog, store: LocalStore): Promise<void> {
  const { site, units, hasLeader } = store;
  await dialog.run('systemctl', 'reset-failed', ...units);
  await dialog.run('systemctl', 'start', ...units);
  if (site.nodes.length === 1) await awaitLeader(dialog, hasLeader);
  dialog.terminal.print('Started. If the store is empty, choose "Restore a backup" on one node.');
}

async function deleteOld(dialog: Dialog, { folder }: LocalStore): Promise<void> {
  const parent = dirname(folder);
  const names = (await readdir(parent)).filter((name) => /^rqlite-before(?:-\d+)?$/.test(name));
  if (names.length === 0) throw refusal('No store was set aside on this machine.');
  await dialog.confirmByName(
    `This deletes ${names.join(', ')} for good.`,
    'First check that the Nodes page shows no problems.',
  );
  for (const name of names) await rm(`${parent}/${name}`, { recursive: true });
  dialog.terminal.print('Deleted.');
}

export function listStoreMenu(dialog: Dialog, open = openStore): readonly MenuEntry[] {
  const withStore = (run: typeof start) => async () => run(dialog, await open(dialog));
  return [
    { title: "Repair a sole voter's snapshot", run: withStore(repairSnapshot) },
    { title: 'Copy it from the other nodes', run: withStore(copyAgain) },
    { title: 'Empty the store', run: withStore(empty) },
    { title: 'Start the store', run: withStore(start) },
    { title: 'Delete old stores', run: withStore(deleteOld) },
  ];
}
