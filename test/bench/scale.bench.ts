/**
 * Gives one node the same load per agent with 65 and with 300 agents, to find costs that grow faster than the site. A pair
 * then gets the larger load, with every call arriving at one node and each phone registered at only one.
 */
import type { Layout } from '#cluster/base/site-layout.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { openCarriers, staffSeat, withBenchBox } from '#test/support/box/bench-box.js';
import { largeSeats } from '#test/support/box/large-hospital.js';
import { clock, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';
import { measureCpu } from './hospital/cpu.js';
import { compareShares, configureSite, planLoad, RTP_EVERY } from './scale/plan.js';
import { withStreams } from './scale/streams.js';
import { Traffic } from './scale/traffic.js';

export const name = 'scale';
export const metrics: Metrics = {
  cpuPerCallGrowth: { unit: 'ratio', help: 'cpuMsPerCall divided by cpuMsPerCallAt65' },
  cpuPerCallGrowthWithIdle: {
    unit: 'ratio',
    help: 'the same with the idle load, which favours the larger site',
  },
  cpuMsPerCallAt65: { unit: 'ms', help: "CPU time of all the node's processes above idle, with 65 agents" },
  cpuMsPerCall: { unit: 'ms', help: 'the same with 300 agents, like all figures below' },
  ringMs: { unit: 'ms', help: 'time from the trunk INVITE to the INVITE at a free seat' },
  emergencyRingMs: { unit: 'ms', help: 'the same for emergency calls' },
  phonesStallMs: {
    unit: 'ms',
    help: "longest stall of the simulated phones: the most of a ring's time that is not the node's",
  },
  failedCalls: {
    unit: 'calls',
    help: 'rejected, dropped or not answered in their turn, including the warm-up',
  },
  waitingCalls: { unit: 'calls', help: 'in the queue at the end; about 75 if the load was reached' },
  unusedCorePercent: { unit: '% of a core', help: 'below 30, the times describe the machine' },
  pairRingMs: { unit: 'ms', help: 'ringMs on two nodes, with all calls arriving at one' },
  pairSharesDifferPercent: { unit: '%', help: "between the calls per agent of the pair's two nodes" },
  pairFailedCalls: { unit: 'calls', help: 'failedCalls on the pair' },
  pairUnusedCorePercent: { unit: '% of a core', help: 'unusedCorePercent on the pair' },
};
/** Seconds of measurement on each site. */
export const trials = { full: 240, quick: 45 };
export const quickMs = 24 * 60_000;

const SETTLE_MS = 10_000;
const IDLE_MS = 20_000;

async function untilReady(box: Box): Promise<void> {
  const probe = async () => {
    const others = (await box.requestCallControl('a', 'seats')).filter(({ state }) => state !== 'ready');
    return others.length === 0 || notYet(others.map(({ extension, state }) => `${extension} ${state}`));
  };
  await waitFor('every agent is ready', probe, { deadlineMs: 30_000, intervalMs: 1000 });
}

function measureSite(context: BenchContext, agents: number, layout: Layout = 'single') {
  const { signal } = context;
  const log = (line: string): void => context.log(`${String(agents)} agents, ${layout}: ${line}`);
  const load = planLoad(agents);
  const measuredMs = context.trials * 1000;
  const configs = configureSite(load, layout);
  return withBenchBox(
    configs,
    async (box, phones, trunk) => {
      for (const seat of largeSeats(agents, layout)) await staffSeat(phones, seat, { rtpEvery: RTP_EVERY });
      await openCarriers(trunk);
      await untilReady(box);
      const traffic = new Traffic({ phones, trunk, load, clock, signal });
      const [busy, calls] = await withStreams(box, agents, async () => {
        log('the workspaces are open');
        await traffic.warmUp();
        await traffic.run(SETTLE_MS);
        log('measuring');
        await phones.command({ do: 'stall' });
        return Promise.all([measureCpu(box, [], measuredMs, signal), traffic.run(measuredMs)]);
      });
      const stallMs = (await phones.command({ do: 'stall' })) as number;
      const { length: waiting } = await box.requestCallControl('a', 'queue');
      await traffic.hangUpAll();
      // A node that has just started is not idle yet, so this comes last.
      await clock.sleep(SETTLE_MS, signal);
      const idle = await measureCpu(box, [], IDLE_MS, signal);
      for (const [metric, value] of busy)
        if (value >= 1) log(`${metric} ${value.toFixed(1)}, idle ${(idle.get(metric) ?? 0).toFixed(1)}`);
      for (const failure of traffic.failures.slice(0, 10)) log(failure);
      const perCall = (cpu: typeof busy): number =>
        (((cpu.get('siteCorePercent') ?? NaN) / 100) * measuredMs) / calls.placed;
      return {
        ...calls,
        waiting,
        sharesDifferPercent: compareShares(configs, traffic.rung),
        stallMs,
        failed: traffic.failures.length,
        unusedPercent: busy.get('unusedCorePercent') ?? NaN,
        cpuMs: perCall(busy) - perCall(idle),
        cpuWithIdleMs: perCall(busy),
      };
    },
    { hasDemoLogin: true, site: { ...labSite(layout), ...RELAXED_TIMERS } },
  );
}

export async function run(context: BenchContext): Promise<void> {
  const { add } = context;
  const small = await measureSite(context, 65);
  if (small.failed > 0 || small.cpuMs <= 0)
    throw new Error(
      'the run with 65 agents is no baseline: calls have failed, or it used no more CPU than idle',
    );
  add('cpuMsPerCallAt65', small.cpuMs);
  const large = await measureSite(context, 300);
  add('cpuMsPerCall', large.cpuMs);
  add('cpuPerCallGrowth', large.cpuMs / small.cpuMs);
  add('cpuPerCallGrowthWithIdle', large.cpuWithIdleMs / small.cpuWithIdleMs);
  for (const ms of large.ringsMs.appointments) add('ringMs', ms);
  for (const ms of large.ringsMs.emergency) add('emergencyRingMs', ms);
  add('phonesStallMs', large.stallMs);
  add('failedCalls', large.failed);
  add('waitingCalls', large.waiting);
  add('unusedCorePercent', large.unusedPercent);
  const pair = await measureSite(context, 300, 'pair');
  for (const ms of pair.ringsMs.appointments) add('pairRingMs', ms);
  add('pairSharesDifferPercent', pair.sharesDifferPercent);
  add('pairFailedCalls', pair.failed);
  add('pairUnusedCorePercent', pair.unusedPercent);
}
