/**
 * Compares both site nodes of Wardline, with replication, against one unreplicated Asterisk. SIPp calls from a trunk into
 * a queue of 110 agents, who answer after 200 ms. The two systems take turns in one lab site, because the speed of a
 * virtual machine varies. Every ratio is Wardline's figure divided by Asterisk's.
 */
import { existsSync } from 'node:fs';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { openCarriers, withBenchBox } from '#test/support/box/bench-box.js';
import { ASTERISK, installAsterisk } from '#test/support/interop/tools.js';
import { chooseRecordingCodec } from '#test/support/recording/choose-codec.js';
import { AsteriskServer } from './asterisk/asterisk-server.js';
import {
  combine,
  findCpuRatio,
  Meter,
  programsOf,
  totalOf,
  withoutIdle,
  type Usage,
} from './asterisk/meter.js';
import { comparedHospital, staffWardline } from './asterisk/wardline-site.js';
import { figureOf, type Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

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
export const trials = { full: 3, quick: 1 };

const SIZES = {
  full: { warmUpCalls: 400, idleMs: 30_000, setupSeconds: 60, sampleMs: { plain: 30_000, recorded: 30_000 } },
  quick: { warmUpCalls: 60, idleMs: 10_000, setupSeconds: 8, sampleMs: { plain: 5000, recorded: 8000 } },
};
const TRIAL_MS_MAX = 480_000;

type Pair<T> = readonly [wardline: T, asterisk: T];

function describeUsage(usage: Usage): string {
  const parts = programsOf(usage)
    .filter(([, value]) => Math.abs(value) >= totalOf(usage) / 100)
    .map(([program, value]) => `${program} ${value.toFixed(1)}`);
  return `${totalOf(usage).toFixed(1)} (${parts.join(', ')})`;
}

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

/** A trial with an invalid measurement reports no ratio. The run fails if no trial is valid. */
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

  const findRatio = (
    what: string,
    results: Pair<{ readonly cpuMs: Usage }> | undefined,
  ): number | undefined => {
    if (results === undefined) return undefined;
    show(`${what}, CPU ms`, (side) => withoutIdle(results[side].cpuMs, idle[side]));
    return findCpuRatio([results[0].cpuMs, results[1].cpuMs], idle);
  };
  const ratios = Object.entries({
    setupCpuRatio: findRatio('one-second call', short),
    threeMinuteCallCpuRatio: findRatio('three-minute call', plain),
    recordedCallCpuRatio: findRatio('recorded call', recorded),
  });
  if (short === undefined || !ratios.every((entry): entry is [string, number] => entry[1] !== undefined)) {
    log('the trial is invalid and gives no ratios');
    return;
  }
  for (const [metric, ratio] of ratios) add(metric, ratio);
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
      for (let trial = 1; trial <= context.trials; trial += 1) {
        await runTrial(context, meters);
        if (context.remainingMs() < TRIAL_MS_MAX || context.signal.aborted) break;
      }
      context.add('failedCalls', meters[0].failedCalls + meters[1].failedCalls);
    } finally {
      await asterisk.stop();
    }
  });
}
