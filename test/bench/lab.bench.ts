/**
 * Measures the lab site itself: start and stop time, how long a service address is unreachable when its node fails, how
 * long the store rejects writes when its leader fails, and how long a node takes to rejoin.
 *
 * Each trial kills the node that is both the store leader and the owner of the pinged address. A write in flight at
 * that moment may still be acknowledged, so the write pause is the longest interval without an acknowledgement after
 * the failure.
 */
import type { BenchContext } from './frame.js';
import type { Metrics } from './figures.js';
import { BoxTraces } from '#test/support/box/box-traces.js';
import { longestSilenceMs, PingMonitor } from '#test/support/box/ping-watch.js';
import { StoreWriter } from '#test/support/box/store-writer.js';
import { ensureSiteLeader } from '#test/support/box/store-leader.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  partnerOf,
  SERVICE_ADDRESSES,
  until,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import type { Box } from '#ops/tooling/lab/box.js';

export const name = 'lab';
export const metrics: Metrics = {
  startMs: {
    unit: 'ms',
    help: 'time from lab site start until all daemons are up, replicas are in sync and addresses are on their home nodes',
  },
  stopMs: { unit: 'ms', help: 'time to stop the lab site, until no process or namespace remains' },
  vipMoveMs: { unit: 'ms', help: "longest outage of the failed node's service address, pinged every 5 ms" },
  storeWritePauseMs: {
    unit: 'ms',
    help: 'time from the failure of the store leader to the next acknowledged write on the surviving node',
  },
  rejoinMs: {
    unit: 'ms',
    help: 'time from power-on until the node is in sync and its service address has failed back',
  },
  vipReturnMs: { unit: 'ms', help: 'longest outage of the service address during failback' },
};
export const trials = { full: 20, quick: 5 };
export const deadlineMs = 30 * 60_000;

/** Upper bound for one trial, including all its waits. */
const TRIAL_MS_MAX = 40_000;
/** Number of start and stop cycles. The last one runs the trials. */
const STARTS = { full: 5, quick: 1 };
/** Delay around a node failure, so that the outage has ping replies on both sides. */
const SETTLE_MS = 500;
const AFTER_FAILURE_MS = 2500;

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = clock.monotonicMs();
  await work();
  return clock.monotonicMs() - startMs;
}

async function killLeader(box: Box, context: BenchContext): Promise<void> {
  const victim = await ensureSiteLeader(box);
  await until('everything is in sync', () => isEverythingInSync(box), 15_000);
  const ping = new PingMonitor(box, SERVICE_ADDRESSES[victim]);
  const writer = await StoreWriter.start(box, partnerOf(victim));
  try {
    await until(
      'the store acknowledges the first writes',
      () => Promise.resolve(writer.acksMs.length > 20),
      10_000,
    );
    await clock.sleep(SETTLE_MS);
    const [failureWallMs, failureMs] = [clock.wallMs(), clock.monotonicMs()];
    await box.kill(victim);
    await clock.sleep(AFTER_FAILURE_MS);
    const report = await ping.stop();
    context.add('vipMoveMs', longestSilenceMs(report, failureWallMs, failureWallMs + AFTER_FAILURE_MS));
    await until(
      'the store accepts writes again',
      () => Promise.resolve(writer.findAckAfter(failureMs + 100) !== undefined),
      15_000,
    );
    const after = writer.acksMs.filter((ackMs) => ackMs > failureMs);
    const gaps = after.map((ackMs, index) => ackMs - (index === 0 ? failureMs : (after[index - 1] ?? 0)));
    context.add('storeWritePauseMs', Math.max(...gaps));
  } finally {
    writer.stop();
  }
  await bringBack(box, victim, context);
}

async function bringBack(box: Box, victim: SiteNodeId, context: BenchContext): Promise<void> {
  const ping = new PingMonitor(box, SERVICE_ADDRESSES[victim]);
  await clock.sleep(SETTLE_MS);
  const startWallMs = clock.wallMs();
  context.add(
    'rejoinMs',
    await timed(async () => {
      await box.powerOn(victim);
      await until('everything is in sync', () => isEverythingInSync(box), 30_000);
    }),
  );
  context.add('vipReturnMs', longestSilenceMs(await ping.stop(), startWallMs, clock.wallMs()));
}

async function startAndStop(context: BenchContext, work: (box: Box) => Promise<void>): Promise<void> {
  const { box } = makeTestBox();
  const traces = new BoxTraces(box.plan.boxId);
  try {
    context.add(
      'startMs',
      await timed(async () => {
        await box.start();
        await until('everything is in sync', () => isEverythingInSync(box), 30_000);
      }),
    );
    await work(box);
    await traces.remember();
  } finally {
    context.add('stopMs', await timed(() => box.stop()));
  }
  const left = await traces.find();
  if (left.length > 0) throw new Error(`the lab site left behind: ${left.join('; ')}`);
}

export async function run(context: BenchContext): Promise<void> {
  const starts = context.quick ? STARTS.quick : STARTS.full;
  for (let index = 1; index < starts; index += 1) await startAndStop(context, () => Promise.resolve());
  await startAndStop(context, async (box) => {
    for (let trial = 1; trial <= context.trials; trial += 1) {
      if (context.signal.aborted || context.remainingMs() < TRIAL_MS_MAX) return;
      await killLeader(box, context);
      context.log(`node failure ${String(trial)} of ${String(context.trials)}`);
    }
  });
}
