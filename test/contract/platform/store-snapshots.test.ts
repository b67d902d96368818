/**
 * Each state that rqlited leaves if it is stopped during a snapshot, built from the files of a real one (docs/adr/0161).
 * test/faults/platform/store-power-cut.test.ts reaches them with real kills.
 */
import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { FULL_SNAPSHOT_FLAG } from '#cluster/base/snapshot-fault.js';
import { readRaftLog } from '#cluster/store/snapshots/raft-log.js';
import { decideSnapshotAlarms } from '#web-admin/features/site/dr-status/member-watch.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { eventually, settle, TIMEOUT_MS } from '#test/support/store/member-scene.js';
import { SoleVoter } from '#test/support/store/sole-voter.js';

const clock = new RealClock();

type Kind = 'first' | 'incremental' | 'full';

/** Takes a snapshot, cuts the power, and brings back what rqlited deletes only after it has written the size. */
async function interruptSnapshot(t: TestContext, voter: SoleVoter, kind: Kind) {
  const { dataFolder, snapshotFolder } = voter.node;
  const before = makeFolder(t);
  await cp(dataFolder, before, { recursive: true });
  const [olderId = ''] = voter.snapshotIds;
  if (kind === 'full') await writeFile(`${dataFolder}/${FULL_SNAPSHOT_FLAG}`, '');
  await voter.node.takeSnapshot();
  await voter.node.powerOff();
  const [id = ''] = voter.snapshotIds;
  await cp(`${dataFolder}/raft.db`, `${before}/shortened-raft.db`);
  await cp(`${before}/raft.db`, `${dataFolder}/raft.db`);
  for (const name of { first: [], incremental: [olderId], full: [olderId, `${olderId}.db`] }[kind])
    await cp(`${before}/rsnapshots/${name}`, `${snapshotFolder}/${name}`, { recursive: true });
  return { newest: `${snapshotFolder}/${id}`, older: `${snapshotFolder}/${olderId}`, before, olderId };
}

async function startWithRows(t: TestContext, kind: Kind): Promise<SoleVoter> {
  const voter = await SoleVoter.start(t);
  await voter.write(20);
  if (kind !== 'first') await voter.node.takeSnapshot();
  await voter.write(20);
  return voter;
}

async function listAlarms({ node }: SoleVoter): Promise<readonly string[]> {
  const members = await node.storeControl.listMembers();
  return decideSnapshotAlarms(members, clock.wallMs()).map(({ code }) => code);
}

type Damage = (paths: Awaited<ReturnType<typeof interruptSnapshot>>) => Promise<void>;
const metadataOf =
  (text: string): Damage =>
  ({ newest }) =>
    writeFile(`${newest}/meta.json`, text);
const deleteOlderMetadata: Damage = ({ older }) => rm(`${older}/meta.json`);
/** On a full disk, rqlited does not notice that it has failed to apply the changes, and goes on. */
const leaveChangesUnapplied: Damage = async ({ newest, before, olderId }) => {
  await cp(`${before}/rsnapshots/${olderId}.db`, `${newest}.db`);
  await cp(`${before}/db.sqlite-wal`, `${newest}.db-wal`);
};

const STATES: readonly (readonly [name: string, kind: Kind, damage: Damage, keptFiles: number])[] = [
  ['empty metadata of its first snapshot', 'first', metadataOf(''), 2],
  ['empty metadata of an incremental snapshot', 'incremental', metadataOf(''), 1],
  ['torn metadata of an incremental snapshot', 'incremental', metadataOf('{"Version":1,"ID\0\0\0'), 1],
  [
    'empty metadata over changes that are not applied',
    'incremental',
    (paths) => leaveChangesUnapplied(paths).then(() => metadataOf('')(paths)),
    1,
  ],
  ['empty metadata of a full snapshot', 'full', metadataOf(''), 2],
  [
    'a full snapshot whose data never reached the disk',
    'full',
    ({ newest }) => writeFile(`${newest}.db`, ''),
    2,
  ],
  ['a half-deleted snapshot before an incremental one', 'incremental', deleteOlderMetadata, 1],
  ['a half-deleted snapshot before a full one', 'full', deleteOlderMetadata, 2],
];

spec('a sole voter that was stopped during a snapshot', { deadlineMs: 60_000 }, (it) => {
  for (const [name, kind, damage, keptFiles] of STATES)
    it(`starts by itself, keeps the files and says so: ${name}`, async (t) => {
      const voter = await startWithRows(t, kind);
      await damage(await interruptSnapshot(t, voter, kind));
      await voter.node.powerOn();
      await voter.assertAllRows();
      assert.equal(await listAlarms(voter), ['snapshotRepaired']);
      const kept = `${voter.node.dataFolder}/set-aside/snapshots`;
      assert.is((await readdir(`${kept}/${String(await readdir(kept))}`)).length, keptFiles);

      // The repaired files also carry the next snapshot.
      await voter.write(10);
      await voter.node.takeSnapshot();
      await voter.node.powerOff();
      await voter.node.powerOn();
      await voter.assertAllRows();
    });

  it('deletes the database of a snapshot whose folder is gone, and raises no alarm', async (t) => {
    const voter = await startWithRows(t, 'full');
    const { older } = await interruptSnapshot(t, voter, 'full');
    await rm(older, { recursive: true });
    await voter.node.powerOn();
    await voter.assertAllRows();
    assert.equal([existsSync(`${older}.db`), await listAlarms(voter)], [false, []]);
  });

  it('applies the changes of its only snapshot, and does not start without them', async (t) => {
    const voter = await startWithRows(t, 'incremental');
    const { node } = voter;
    const paths = await interruptSnapshot(t, voter, 'incremental');
    await leaveChangesUnapplied(paths);
    await rm(paths.older, { recursive: true });
    // The log can no longer make up for the snapshot.
    await cp(`${paths.before}/shortened-raft.db`, `${node.dataFolder}/raft.db`);
    const wal = await readFile(`${paths.newest}.db-wal`);
    await writeFile(`${paths.newest}.db-wal`, wal.subarray(0, -100));
    await node.powerOn();
    await node.untilOpenedOrExited();
    assert.equal([node.isStoreRunning, await listAlarms(voter)], [false, ['snapshotDamaged']]);

    await node.powerOff();
    await writeFile(`${paths.newest}.db-wal`, wal);
    await node.powerOn();
    await voter.assertAllRows();
  });

  it('does not elect itself if another voter has joined since the snapshot before', async (t) => {
    const voter = await startWithRows(t, 'incremental');
    const { node: a } = voter;
    const b = await a.admit(t, 'b');
    await settle(a, b);
    await eventually('the pair accepts writes', () => voter.write(10));
    await b.powerOff();
    await metadataOf('')(await interruptSnapshot(t, voter, 'incremental'));
    await a.powerOn();
    await a.untilOpenedOrExited();
    const { members } = await a.store.raftStatus(TIMEOUT_MS);
    assert.equal(members.map(({ nodeId, isVoter }) => `${nodeId} ${String(isVoter)}`).toSorted(), [
      'a true',
      'b true',
    ]);
    await b.powerOn();
    await voter.assertAllRows();
  });

  it('raises the alarm if nothing names the members, and starts once the console has confirmed them', async (t) => {
    const voter = await startWithRows(t, 'incremental');
    const { node } = voter;
    await node.takeSnapshot();
    await voter.write(3);
    await node.powerOff();
    const [snapshotId = ''] = voter.snapshotIds;
    await writeFile(`${node.snapshotFolder}/${snapshotId}/meta.json`, 'rot');
    const order = `${node.dataFolder}/../sole-voter`;
    await writeFile(order, '1-1-1\n');
    await node.powerOn();
    await node.untilOpenedOrExited();
    assert.equal(await node.members.findSnapshotReport(), { state: 'membersUnknown', snapshotId });
    assert.equal(await listAlarms(voter), ['snapshotDamaged']);
    assert.is(await readFile(`${node.snapshotFolder}/${snapshotId}/meta.json`, 'utf8'), 'rot');

    await node.powerOff();
    await writeFile(order, `${snapshotId}\n`);
    await node.powerOn();
    await voter.assertAllRows();
    assert.equal(await listAlarms(voter), ['snapshotRepaired']);
  });

  it('keeps the files of the last three repairs, for 30 days', async (t) => {
    const { node } = await SoleVoter.start(t);
    const kept = `${node.dataFolder}/set-aside/snapshots`;
    const nowWallMs = Math.floor(clock.wallMs());
    const nameOf = (days: number): string => String(nowWallMs - days * 86_400_000);
    const restartWith = async (ages: readonly number[]): Promise<readonly string[]> => {
      await node.powerOff();
      await rm(kept, { recursive: true, force: true });
      for (const days of ages) await mkdir(`${kept}/${nameOf(days)}/2-9-1`, { recursive: true });
      await node.powerOn();
      await node.untilOpenedOrExited();
      return (await readdir(kept)).toSorted();
    };
    assert.equal(await restartWith([5, 4, 3, 2]), [4, 3, 2].map(nameOf));
    assert.equal(await restartWith([31, 29]), [nameOf(29)]);
  });
});

spec("the reader of rqlited's Raft log", { deadlineMs: 60_000 }, (it) => {
  it('finds every entry in a tree of several levels, and survives a torn last transaction', async (t) => {
    const voter = await SoleVoter.start(t, []);
    await voter.write(600);
    const { lastLogIndex, term, raftId, address } = await voter.node.store.raftStatus(TIMEOUT_MS);
    await voter.node.powerOff();
    const path = `${voter.node.dataFolder}/raft.db`;
    const log = readRaftLog(path);
    assert.equal(
      [log.size, log.get(1), log.get(lastLogIndex)],
      [lastLogIndex, { term: 1, servers: [{ Suffrage: 0, ID: raftId, Address: address }] }, { term }],
    );
    const bytes = await readFile(path);
    const sizes = [];
    // The checksum of each of the two pages from which a transaction starts.
    for (const offset of [72, 4096 + 72]) {
      await writeFile(path, Buffer.from(bytes).fill(0, offset, offset + 8));
      sizes.push(lastLogIndex - readRaftLog(path).size);
    }
    assert.equal(sizes.toSorted(), [0, 1]);
    await writeFile(path, bytes.subarray(0, 5 * 4096));
    assert.throws(() => readRaftLog(path), /cut short/);
  });
});
