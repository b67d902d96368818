/**
 * Lab checks that take too long for a test. Repeated starts and stops must leave nothing behind. Then the site is
 * observed while other processes saturate every core; neither the store leader nor the owner of any address may change.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { diesWithParent } from '#ops/tooling/lab/shell.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { BoxTraces } from '#test/support/box/box-traces.js';
import type { Metrics } from '#test/bench/figures.js';
import type { BenchContext } from '#test/bench/frame.js';
import {
  clock,
  findLeader,
  isEverythingInSync,
  makeTestBox,
  SITE_NODES,
  until,
} from '#test/support/box/test-box.js';

export const name = 'lab';
export const metrics: Metrics = {
  cycleStartMs: { unit: 'ms', help: 'time to start a lab site, over many consecutive cycles' },
  cycleStopMs: { unit: 'ms', help: 'time to stop the lab site and remove all its resources' },
  watchedSeconds: { unit: 's', help: 'observation time while four processes load every core' },
  answeredLooks: { unit: '%', help: 'status polls that the lab site answered' },
  termChanges: { unit: 'changes', help: 'Raft term changes during the observation; must be 0' },
  addressMoves: {
    unit: 'moves',
    help: 'changes of address owner or generation during the observation; must be 0',
  },
};
export const trials = { full: 20, quick: 2 };

const HOGS = 4;
const WATCH_MS = { full: 600_000, quick: 30_000 };
const POLL_INTERVAL_MS = 2000;

async function cycle(context: BenchContext): Promise<void> {
  const { box, warnings } = makeTestBox();
  const traces = new BoxTraces(box.plan.boxId);
  const startMs = clock.monotonicMs();
  try {
    await box.start();
    await until('everything is in sync', () => isEverythingInSync(box), 30_000);
    context.add('cycleStartMs', clock.monotonicMs() - startMs);
    await traces.remember();
  } finally {
    const stopMs = clock.monotonicMs();
    await box.stop();
    context.add('cycleStopMs', clock.monotonicMs() - stopMs);
  }
  const left = await traces.find();
  if (left.length > 0) throw new Error(`the lab site left behind: ${left.join('; ')}`);
  if (warnings.length > 0) throw new Error(`the lab site reported: ${warnings.join('; ')}`);
}

function startHogs(): ChildProcess[] {
  return Array.from({ length: HOGS }, () => {
    const [program, ...args] = diesWithParent(['sh', '-c', 'while :; do :; done']);
    return spawn(program, args, { stdio: 'ignore' });
  });
}

interface Seen {
  readonly term: number;
  /** Generation and holder of each service address as seen by both partners, for example `a: 1 a, 1 a`. */
  readonly owners: string;
}

/** Reads the Raft term and the address owners. Returns undefined if a node does not respond or there is no leader. */
async function poll(box: Box): Promise<Seen | undefined> {
  try {
    const leader = await findLeader(box);
    const known = (await Promise.all(SITE_NODES.map((id) => box.ownership(id)))).flat();
    if (leader === undefined) return undefined;
    const owners = SITE_NODES.map((homeNodeId) => {
      const both = known.filter((entry) => entry.homeNodeId === homeNodeId);
      return `${homeNodeId}: ${both.map(({ generation, holder }) => `${String(generation)} ${holder}`).join(', ')}`;
    });
    return { term: leader.term, owners: owners.join('; ') };
  } catch {
    return undefined;
  }
}

/** Minimum share of successful polls. With fewer, the observation proves little. */
const ANSWERED_MIN = 0.8;

async function watch(context: BenchContext, watchMs: number): Promise<void> {
  const { box, warnings } = makeTestBox();
  const hogs: ChildProcess[] = [];
  try {
    await box.start();
    await until('everything is in sync', () => isEverythingInSync(box), 30_000);
    const first = await poll(box);
    if (first === undefined) throw new Error('the lab site does not respond');
    hogs.push(...startHogs());
    const startMs = clock.monotonicMs();
    const polls: (Seen | undefined)[] = [];
    while (clock.monotonicMs() - startMs < watchMs && !context.signal.aborted) {
      await clock.sleep(POLL_INTERVAL_MS);
      polls.push(await poll(box));
    }
    for (const hog of hogs.splice(0)) hog.kill('SIGKILL');
    await until('the lab site responds', async () => (await poll(box)) !== undefined, 10_000);
    polls.push(await poll(box));
    const answered = polls.filter((seen) => seen !== undefined);
    context.add('watchedSeconds', (clock.monotonicMs() - startMs) / 1000);
    context.add('answeredLooks', (100 * answered.length) / polls.length);
    context.add('termChanges', new Set([first, ...answered].map(({ term }) => term)).size - 1);
    context.add('addressMoves', new Set([first, ...answered].map(({ owners }) => owners)).size - 1);
    const moved = answered.find(({ term, owners }) => term !== first.term || owners !== first.owners);
    if (moved !== undefined)
      throw new Error(
        `the Raft term or address ownership changed under load: ${JSON.stringify({ first, moved })}`,
      );
    if (answered.length < ANSWERED_MIN * polls.length)
      throw new Error('the lab site answered too few status polls');
    if (warnings.length > 0) throw new Error(`the lab site reported: ${warnings.join('; ')}`);
  } finally {
    for (const hog of hogs) hog.kill('SIGKILL');
    await box.stop();
  }
}

export async function run(context: BenchContext): Promise<void> {
  for (let number = 1; number <= context.trials && !context.signal.aborted; number += 1) {
    await cycle(context);
    context.log(`cycle ${String(number)} of ${String(context.trials)} left nothing behind`);
  }
  await watch(context, context.quick ? WATCH_MS.quick : WATCH_MS.full);
}
