/** Finds and kills the descendants of a process. */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { findStartTicks } from '../box-owner.js';
import { sendSignal } from './send-signal.js';

const EXIT_TIMEOUT_MS = 5000;
const POLL_INTERVAL_MS = 10;

/** Returns `pid` followed by the PIDs of its descendants. */
export async function descendants(pid: number): Promise<number[]> {
  const text = await readFile(`/proc/${String(pid)}/task/${String(pid)}/children`, 'utf8').catch(() => '');
  const children = text.split(' ').filter((word) => word !== '');
  const below = await Promise.all(children.map((child) => descendants(Number(child))));
  return [pid, ...below.flat()];
}

/** Kills a process with its descendants, and waits until they have exited. */
export async function killTree(root: number, clock: Clock): Promise<void> {
  // A stopped supervisor starts no service while the tree is read.
  sendSignal(root, 'SIGSTOP');
  const pids = await descendants(root);
  for (const pid of pids) sendSignal(pid, 'SIGKILL');
  const endMs = clock.monotonicMs() + EXIT_TIMEOUT_MS;
  for (const pid of pids)
    while ((await findStartTicks(pid)) !== undefined && clock.monotonicMs() < endMs)
      await clock.sleep(POLL_INTERVAL_MS);
}
