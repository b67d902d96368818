/** Kills a sole voter in the middle of its snapshots, and fills its disk or cuts its power (docs/adr/0161). */
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, rmSync, statfsSync, statSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { RealClock } from '#cluster/base/clock.js';
import { FULL_SNAPSHOT_FLAG } from '#cluster/base/snapshot-fault.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import type { EpochNode } from '#test/support/store/epoch-node.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { SHORT_LOG, SoleVoter } from '#test/support/store/sole-voter.js';
import { waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const FREQUENT_SNAPSHOTS = [...SHORT_LOG, '-raft-snap-int=30ms'];
/** rqlited does not start from the last two. */
const STEPS = ['storing', 'applying', 'finishing', 'emptyMetadata', 'halfDeleted'] as const;
const AIM_MS_MAX = 3000;

const run = (program: string, ...args: string[]): string => execFileSync(program, args, { encoding: 'utf8' });

function findStep({ node, snapshotIds }: SoleVoter): (typeof STEPS)[number] | undefined {
  const sizeOf = (path: string) =>
    statSync(`${node.snapshotFolder}/${path}`, { throwIfNoEntry: false })?.size;
  const sizes = snapshotIds.map((id) => sizeOf(`${id}/meta.json`));
  if (sizes.includes(0)) return 'emptyMetadata';
  if (sizes.includes(undefined)) return 'halfDeleted';
  const names = readdirSync(node.snapshotFolder);
  if (names.some((name) => name.endsWith('.tmp'))) return 'storing';
  if (names.some((name) => name.endsWith('-wal'))) return 'applying';
  return sizes.length > 1 ? 'finishing' : undefined;
}

/** A file system of its own. A copy of its image lacks what the kernel has only in memory, as after a power cut. */
function openDisk(t: TestContext) {
  const image = `${makeFolder(t)}/disk`;
  // The journal is not written while the image is copied.
  const mount = ({ dataFolder }: EpochNode) => run('mount', '-o', 'loop,commit=600', image, dataFolder);
  return {
    insert: async (node: EpochNode): Promise<void> => {
      run('mkfs.ext4', '-qm0', '-N', '1000', '-J', 'size=16', '-E', 'lazy_itable_init=0', image, '2G');
      mount(node);
      t.defer(() => node.powerOff().then(() => void run('umount', '--lazy', node.dataFolder)));
    },
    loseCache: (node: EpochNode): void => {
      run('cp', '--sparse=always', image, `${image}.cut`);
      run('umount', '--lazy', node.dataFolder);
      run('mv', `${image}.cut`, image);
      mount(node);
    },
  };
}

/** Returns how often each step was interrupted. */
async function killRepeatedly(t: TestContext, voter: SoleVoter, kills: number, afterKill?: () => void) {
  const { node } = voter;
  const hits: Record<string, number> = {};
  for (let kill = 0; kill < kills; kill += 1) {
    const aim = STEPS[kill % STEPS.length];
    await voter.write(t.rng.integer(1, 30));
    const writing = voter.write(Infinity).catch(() => undefined);
    const endMs = clock.monotonicMs() + AIM_MS_MAX;
    if (kill % 4 === 3) run('touch', `${node.dataFolder}/${FULL_SNAPSHOT_FLAG}`);
    while (findStep(voter) !== aim && clock.monotonicMs() < endMs) await nextTurn();
    await Promise.all([node.powerOff(), writing]);
    afterKill?.();
    const step = findStep(voter) ?? 'none';
    hits[step] = (hits[step] ?? 0) + 1;
    await node.powerOn();
    await voter.assertAllRows();
  }
  process.stdout.write(`  ${JSON.stringify(hits)} `);
  return hits;
}

function untilProtected({ snapshotFolder }: EpochNode): Promise<unknown> {
  return waitFor('the snapshots are synchronous', () => /^\S*S/.test(run('lsattr', '-d', snapshotFolder)));
}

spec('a sole voter', { deadlineMs: 900_000 }, (it) => {
  it('loses no acknowledged row in a hundred kills that are aimed at its snapshots', async (t) => {
    const voter = await SoleVoter.start(t, FREQUENT_SNAPSHOTS, openDisk(t).insert);
    const { emptyMetadata = 0, halfDeleted = 0 } = await killRepeatedly(t, voter, 100);
    assert.ok(emptyMetadata > 0 && halfDeleted > 0, 'no kill has left one of the damaged states');
  });

  it('loses no acknowledged row if its disk fills up at any point of a snapshot', async (t) => {
    const voter = await SoleVoter.start(t, SHORT_LOG, openDisk(t).insert);
    const { node } = voter;
    const ballast = `${node.dataFolder}/ballast`;
    const steps = new Set<ReturnType<typeof findStep>>();
    // The room that is left, in percent of the changes that the snapshot has to store.
    for (let percent = 20; percent <= 130; percent += 4) {
      await voter.write(5);
      await node.takeSnapshot();
      await voter.write(20);
      const { bavail, bsize } = statfsSync(node.dataFolder);
      const roomBytes = Math.round((percent / 100) * statSync(`${node.dataFolder}/db.sqlite-wal`).size);
      // It fails if the file system needs the last blocks for itself, and leaves the disk full.
      spawnSync('fallocate', ['-l', String(bavail * bsize - roomBytes), ballast]);
      await node.takeSnapshot().catch(() => undefined);
      await node.powerOff();
      steps.add(findStep(voter));
      rmSync(ballast);
      await node.powerOn();
      await voter.assertAllRows();
    }
    assert.ok(steps.has('applying'), 'no snapshot has failed to apply its changes');
  });

  it('loses no acknowledged row if the power fails just after a snapshot', async (t) => {
    const disk = openDisk(t);
    const voter = await SoleVoter.start(t, SHORT_LOG, disk.insert);
    // The launcher protects the snapshots within a second of the first start.
    await clock.sleep(scaledMs(1500));
    // The first snapshot is a full one, and the second is not.
    for (let cut = 0; cut < 2; cut += 1) {
      await voter.write(40);
      await voter.node.takeSnapshot();
      await voter.node.powerOff();
      disk.loseCache(voter.node);
      await voter.node.powerOn();
      await voter.assertAllRows();
    }
  });

  it('loses no acknowledged row in 25 power cuts that are aimed at its snapshots', async (t) => {
    const disk = openDisk(t);
    const voter = await SoleVoter.start(t, FREQUENT_SNAPSHOTS, disk.insert);
    await untilProtected(voter.node);
    await killRepeatedly(t, voter, 25, () => {
      disk.loseCache(voter.node);
    });
  });
});
