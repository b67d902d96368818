/**
 * Compares the cost of this checkout with that of release 1.4.0, under the recorded calls of the comparison with Asterisk.
 * The two take turns, each time on a new lab site. Each release starts its site with its own code, and one meter measures both.
 */
import type * as BoxPlan from '#ops/tooling/lab/box-plan.js';
import type * as BenchBox from '#test/support/box/bench-box.js';
import { ensureSiteLeader } from '#test/support/box/store-leader.js';
import { clock } from '#test/support/box/test-box.js';
import { checkOutPastRelease } from '#test/support/containers/build-past-release.js';
import { projectRoot } from '#test/support/project-files.js';
import type * as ChooseCodec from '#test/support/recording/choose-codec.js';
import { combine, describeUsage, Meter, totalOf, withoutIdle, type Usage } from './asterisk/meter.js';
import type * as WardlineSite from './asterisk/wardline-site.js';
import type { Metrics } from './figures.js';
import { runValidTrials, type BenchContext } from './frame.js';

export const name = 'release-cost';
export const metrics: Metrics = {
  idleCpuRatio: {
    unit: 'ratio',
    help: 'CPU of both nodes with 110 agents and no calls, divided by that of 1.3.0',
  },
  recordedCallCpuRatio: {
    unit: 'ratio',
    help: 'the same for a three-minute call in G.711, without the idle load',
  },
  nodePssRatio: {
    unit: 'ratio',
    help: 'the same for the memory of the larger node with 50 such calls, without speech',
  },
};
export const trials = { full: 5, quick: 1 };
export const deadlineMs = 90 * 60_000;
/** Enough for `--trials 5`, and for building the release. */
export const quickMs = 25 * 60_000;

/** Many jobs run once a minute, so a full run samples a whole idle minute. */
const SIZES = {
  full: { warmUpCalls: 400, sampleMs: 30_000, idleMs: 60_000 },
  quick: { warmUpCalls: 60, sampleMs: 15_000, idleMs: 20_000 },
};

/** What each metric divides: % of a core, CPU milliseconds, and MiB. */
type Cost = Readonly<Record<string, Usage>>;

/** @param folder A built checkout. The imported functions have had the same signatures since 1.3. */
async function measureCost({ quick, signal }: BenchContext, folder: string): Promise<Cost> {
  signal.throwIfAborted();
  const load = (path: string): Promise<unknown> => import(`${folder}/dist/${path}.js`);
  const { getSpace } = (await load('ops/tooling/lab/box-plan')) as typeof BoxPlan;
  const { openCarriers, withBenchBox } = (await load('test/support/box/bench-box')) as typeof BenchBox;
  const { chooseRecordingCodec } = (await load('test/support/recording/choose-codec')) as typeof ChooseCodec;
  const site = (await load('test/bench/asterisk/wardline-site')) as typeof WardlineSite;
  const { warmUpCalls, sampleMs, idleMs } = quick ? SIZES.quick : SIZES.full;
  return withBenchBox(site.comparedHospital(), async (box, _phones, trunk) => {
    // The Opus encoder takes whatever CPU time is spare, so its cost would describe the machine.
    await chooseRecordingCodec(box, 'g711');
    await ensureSiteLeader(box);
    await openCarriers(trunk);
    const meter = new Meter(await site.staffWardline(box), {
      trunk: getSpace(box.plan, 'trunk').namespace,
      phones: getSpace(box.plan, 'phones').namespace,
    });
    await meter.warmUp(warmUpCalls);
    const { cpuMs, pssMiB } = await meter.measureLongCalls('recorded', sampleMs);
    await ensureSiteLeader(box);
    const idle = await meter.measureIdle(idleMs);
    return {
      idleCpuRatio: combine([idle, 100]),
      recordedCallCpuRatio: withoutIdle(cpuMs, idle),
      nodePssRatio: pssMiB,
    };
  });
}

export async function run(context: BenchContext): Promise<void> {
  const pastFolder = await checkOutPastRelease('1.4', clock);
  await runValidTrials(context, async () => {
    const past = await measureCost(context, pastFolder);
    for (const [metric, usage] of Object.entries(await measureCost(context, projectRoot))) {
      const before = past[metric] ?? {};
      context.log(`${metric}: 1.4.0 ${describeUsage(before)}, now ${describeUsage(usage)}`);
      context.add(metric, totalOf(usage) / totalOf(before));
    }
  });
}
