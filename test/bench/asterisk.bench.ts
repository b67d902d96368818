/**
 * Compares both site nodes of Wardline, with replication, against one unreplicated Asterisk. SIPp calls from a trunk into
 * a queue of 110 agents, who answer after 200 ms. The two systems take turns in one lab site, because the speed of a
 * virtual machine varies. Every ratio is Wardline's figure divided by Asterisk's. A result is the median of five
 * trials with their range, because single trials have differed by more than half.
 */
import { existsSync } from 'node:fs';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { openCarriers, withBenchBox } from '#test/support/box/bench-box.js';
import { ensureSiteLeader } from '#test/support/box/store-leader.js';
import { ASTERISK, installAsterisk } from '#test/support/interop/tools.js';
import { chooseRecordingCodec } from '#test/support/recording/choose-codec.js';
import { AsteriskServer } from './asterisk/asterisk-server.js';
import {
  combine,
  describeUsage,
  findCpuRatio,
  Meter,
  totalOf,
  withoutIdle,
  type Usage,
} from './asterisk/meter.js';
import { comparedHospital, staffWardline } from './asterisk/wardline-site.js';
import { figureOf, type Metrics } from './figures.js';
import { runValidTrials, type BenchContext } from './frame.js';

export const name = 'asterisk';
export const metrics: Metrics = {
  setupCpuRatio: {
    unit: 'ratio',
    help: 'CPU time of a one-second call at 10 calls/s, without the idle load',
  },
  ringP99Ratio: {
    unit: 'ratio',
    help: "p99 of the time from the trunk's INVITE to the agent's at 10 calls/s",
  },
  threeMinuteCallCpuRatio: {
    unit: 'ratio',
    help: 'CPU time of a three-minute call, extrapolated from 100 calls',
  },
  recordedCallCpuRatio: {
    unit: 'ratio',
    help: 'the same from 50 recorded calls: encrypted and replicated against MixMonitor',
  },
  setupWithIdleCpuRatio: { unit: 'ratio', help: 'setupCpuRatio with the idle load included' },
  threeMinuteCallWithIdleCpuRatio: {
    unit: 'ratio',
    help: 'threeMinuteCallCpuRatio with the idle load, which 100 calls share',
  },
  recordedCallWithIdleCpuRatio: {
    unit: 'ratio',
    help: 'recordedCallCpuRatio with the idle load, which 50 calls share',
  },
  idleCorePercent: { unit: '%', help: 'CPU of all processes of both nodes, with 110 agents and no calls' },
  nodePssMiB: {
    unit: 'MiB',
    help: 'memory of the larger node, without speech, while the site has 100 calls',
  },
  warmUpFailedCalls: {
    unit: 'calls',
    help: 'failures among the first calls of a new site, at 10 calls/s',
  },
  failedCalls: { unit: 'calls', help: 'failures among the measured calls of both systems' },
};
export const trials = { full: 5, quick: 1 };
export const deadlineMs = 75 * 60_000;
/** Enough for `--trials 5`. */
export const quickMs = 15 * 60_000;

const SIZES = {
  full: { warmUpCalls: 400, idleMs: 30_000, setupSeconds: 60, sampleMs: { plain: 30_000, recorded: 30_000 } },
  quick: { warmUpCalls: 60, idleMs: 10_000, setupSeconds: 8, sampleMs: { plain: 5000, recorded: 8000 } },
};

type Pair<T> = readonly [wardline: T, asterisk: T];

/** Returns a function that measures both systems in turn. Each call of it measures those without a valid result. */
function inTurn<T>(
  { log, remainingMs }: BenchContext,
  meters: Pair<Meter>,
  what: string,
  measure: (meter: Meter) => Promise<T>,
): () => Promise<Pair<T> | undefined> {
  const results: (T | undefined)[] = [];
  const tookMs: [number, number] = [0, 0];
  return async () => {
    for (const side of [0, 1] as const) {
      const beforeMs = remainingMs();
      if (results[side] !== undefined || beforeMs <= tookMs[side]) continue;
      log(
        `measuring ${what} of ${side === 0 ? 'Wardline' : 'Asterisk'}; ${(beforeMs / 1000).toFixed(0)} s left`,
      );
      results[side] = await measure(meters[side]).catch((error: unknown) => {
        log(`invalid measurement: ${String(error)}`);
        return undefined;
      });
      tookMs[side] = beforeMs - remainingMs();
    }
    const [ours, theirs] = results;
    return ours === undefined || theirs === undefined ? undefined : [ours, theirs];
  };
}

/** @throws Error if a measurement is invalid. The trial then reports no ratio. */
async function runTrial(context: BenchContext, meters: Pair<Meter>): Promise<void> {
  const { add, log, quick } = context;
  const { idleMs, setupSeconds, sampleMs } = quick ? SIZES.quick : SIZES.full;
  const show = (what: string, usageOf: (side: 0 | 1) => Usage): number => {
    log(`${what}: Asterisk ${totalOf(usageOf(1)).toFixed(1)}, Wardline ${describeUsage(usageOf(0))}`);
    return totalOf(usageOf(0));
  };
  const longCalls = (kind: 'plain' | 'recorded') =>
    inTurn(context, meters, `${kind} long calls`, (meter) => meter.measureLongCalls(kind, sampleMs[kind]));
  const measurePlain = longCalls('plain');
  const measureRecorded = longCalls('recorded');
  const measureShort = inTurn(context, meters, 'short calls', (meter) => meter.measureSetup(setupSeconds));
  for (const measure of [measurePlain, measureShort, measureRecorded]) await measure();
  // The idle load comes last, when the panels have started and most SIP transactions have expired.
  const idle = await Promise.all([meters[0].measureIdle(idleMs), meters[1].measureIdle(idleMs)]);
  add(
    'idleCorePercent',
    show('idle, % of a core', (side) => combine([idle[side], 100])),
  );
  // A disturbed measurement is repeated once, if the time allows.
  const [recorded, plain, short] = [await measureRecorded(), await measurePlain(), await measureShort()];
  if (plain !== undefined)
    add(
      'nodePssMiB',
      show('memory of a machine, MiB', (side) => plain[side].pssMiB),
    );

  if (short === undefined || plain === undefined || recorded === undefined)
    throw new Error('a load could not be measured');
  const loads = { setup: short, threeMinuteCall: plain, recordedCall: recorded };
  const ratios = Object.entries<Pair<{ readonly cpuMs: Usage }>>(loads).map(([load, results]) => {
    const cpuMs = [results[0].cpuMs, results[1].cpuMs] as const;
    show(`${load}, CPU ms`, (side) => withoutIdle(cpuMs[side], idle[side]));
    const ratio = findCpuRatio(cpuMs, idle);
    if (ratio === undefined) throw new Error(`the idle load explains the CPU time of ${load}`);
    return { load, ratio, withIdle: totalOf(cpuMs[0]) / totalOf(cpuMs[1]) };
  });
  for (const { load, ratio, withIdle } of ratios) {
    add(`${load}CpuRatio`, ratio);
    add(`${load}WithIdleCpuRatio`, withIdle);
  }
  const [ours, theirs] = [figureOf('ms', short[0].ringMs), figureOf('ms', short[1].ringMs)];
  for (const rank of ['median', 'p95', 'p99'] as const)
    log(`time to ring, ${rank} ms: Asterisk ${theirs[rank].toFixed(1)}, Wardline ${ours[rank].toFixed(1)}`);
  add('ringP99Ratio', ours.p99 / theirs.p99);
}

export async function run(context: BenchContext): Promise<void> {
  if (!existsSync(ASTERISK)) {
    context.log('downloading Asterisk from Debian sid');
    installAsterisk();
  }
  await withBenchBox(comparedHospital(), async (box, _phones, trunk) => {
    // Asterisk does not compress its recordings either.
    await chooseRecordingCodec(box, 'g711');
    const namespaceOf = (id: string): string => getSpace(box.plan, id).namespace;
    const asterisk = new AsteriskServer(namespaceOf('his'));
    try {
      // The carriers answer Wardline's trunk probes.
      await openCarriers(trunk);
      const parties = { trunk: namespaceOf('trunk'), phones: namespaceOf('phones') };
      const meters = [new Meter(await staffWardline(box), parties), new Meter(asterisk, parties)] as const;
      await asterisk.waitUntilReady();
      const { warmUpCalls } = context.quick ? SIZES.quick : SIZES.full;
      context.add('warmUpFailedCalls', await meters[0].warmUp(warmUpCalls));
      await meters[1].warmUp(warmUpCalls / 10);
      await runValidTrials(context, async () => {
        await ensureSiteLeader(box);
        await runTrial(context, meters);
      });
      if (context.trials < trials.full) context.log('these ratios are no comparison: that needs --trials 5');
      context.add('failedCalls', meters[0].failedCalls + meters[1].failedCalls);
    } finally {
      await asterisk.stop();
    }
  });
}
