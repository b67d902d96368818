/**
 * Moves the recordings to their own pair of disks. It keeps a copy current until the console allows the switch, and then
 * deletes the old files. It needs a private mount namespace, in which the old folder stays visible.
 */
import { chmodSync, chownSync, existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { copyFolder } from './copy-folder.js';
import { openDiskMachine } from './machine.js';
import {
  MOVE_FILES,
  moveRecordings,
  PAIR_UNIT,
  PAIR_VOLUME,
  RECORDINGS,
  switchToPair,
  type MoveState,
} from './recordings-pair.js';

const COPY = '/mnt';
const POLL_INTERVAL_MS = 1000;
const SETTLED_MS = 2000;

const clock = new RealClock();
const machine = openDiskMachine(clock);
const { run } = machine;
const report = (state: MoveState): Promise<void> => machine.write(MOVE_FILES.state, JSON.stringify(state));

/** The recorder could replace any entry of its folder with a link to one of root's files. */
function asOwner(work: () => void): void {
  const { uid, gid } = statSync(RECORDINGS);
  process.setgroups?.([]);
  process.setegid?.(gid);
  process.seteuid?.(uid);
  try {
    work();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
  }
}

/** @returns How long it took, in milliseconds. */
function copy(settledWallMs = clock.wallMs() - SETTLED_MS): number {
  const startMs = clock.monotonicMs();
  const { uid, gid } = statSync(RECORDINGS);
  chownSync(COPY, uid, gid);
  asOwner(() => {
    copyFolder(RECORDINGS, COPY, settledWallMs);
  });
  return clock.monotonicMs() - startMs;
}

async function copyAndSwitch(): Promise<void> {
  mkdirSync(dirname(RECORDINGS), { recursive: true });
  mkdirSync(RECORDINGS, { recursive: true, mode: 0o700 });
  await run(['systemctl', 'start', PAIR_UNIT]);
  await run(['mount', PAIR_VOLUME, COPY]);
  chmodSync(COPY, 0o700);
  await run(['rm', '-rf', `${COPY}/lost+found`]);
  copy();
  let dueMs = 0;
  while (!existsSync(MOVE_FILES.consent)) {
    if (clock.monotonicMs() >= dueMs) {
      await report({ passMs: copy() });
      dueMs = clock.monotonicMs() + HOUR_MS;
    }
    await clock.sleep(POLL_INTERVAL_MS);
  }
  await switchToPair(machine, async () => {
    copy(Infinity);
    // Unlike umount, this reports a failed write.
    await run(['sync', '--file-system', COPY]);
    await run(['umount', COPY]);
  });
}

function deleteOld(): void {
  asOwner(() => {
    for (const name of readdirSync(RECORDINGS)) rmSync(`${RECORDINGS}/${name}`, { recursive: true });
  });
}

const isOldFolderVisible = (): boolean => statSync(RECORDINGS).dev === statSync(dirname(RECORDINGS)).dev;

moveRecordings(machine, { copyAndSwitch, isOldFolderVisible, deleteOld }).catch(async (error: unknown) => {
  await report({ problem: describeErrorChain(error) }).catch(() => undefined);
  exitOnError(error);
});
