/**
 * Compares both site nodes of Wardline, with replication, against one unreplicated Asterisk. SIPp calls from a trunk into
 * a queue of 110 agents, who answer after 200 ms. The two systems take turns in one lab site, because the speed of a
 * virtual machine varies. Every ratio is Wardline's figure divided by Asterisk's.
 */
import { getSpace } from '#ops/lab/box-plan.js';
import { openCarriers, withBenchBox } from '#test/support/box/bench-box.js';
import { AsteriskServer } from './asterisk/asterisk-server.js';
import { ensureAsterisk } from './asterisk/fetch-asterisk.js';
import { combine, Meter, programsOf, totalOf, withoutIdle, type Usage } from './asterisk/meter.js';
import { comparedHospital, staffWardline } from './asterisk/wardline-site.js';
import { figureOf, type Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'asterisk';
export const metrics: Metrics = {
  setupCpuRatio: {
    unit: 'ratio',
    help: 'CPU time of a one-second call at 20 calls/s, without the idle load',
  },
  ringP99Ratio: {
    unit: 'ratio',
    help: "p99 of the time from the trunk's INVITE to the agent's at 20 calls/s",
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
    help: 'failures among the first 400 calls of a new site, at 20 calls/s',
  },
  failedCalls: { unit: 'calls', help: 'failures among the measured calls of both systems' },
};
export const trials = { full: 3, quick: 1 };

const WARM_UP_CALLS = { wardline: 400, asterisk: 60 };
const DURATIONS = {
  full: { idleMs: 30_000, setupSeconds: 30, sampleMs: 30_000 },
  quick: { idleMs: 8000, setupSeconds: 8, sampleMs: 6000 },
};
const TRIAL_MS_MAX = 420_000;

type Pair<T> = readonly [wardline: T, asterisk: T];

function describeUsage(usage: Usage): string {
  const parts = programsOf(usage)
    .filter(([, value]) => Math.abs(value) >= totalOf(usage) / 100)
    .map(([program, value]) => `${program} ${value.toFixed(1)}`);
  return `${totalOf(usage).toFixed(1)} (${parts.join(', ')})`;
}

function both<T>(make: (side: 0 | 1) => T): Pair<T> {
  return [make(0), make(1)];
}

async function runTrial({ add, log, quick }: BenchContext, meters: Pair<Meter>): Promise<void> {
  const { idleMs, setupSeconds, sampleMs } = quick ? DURATIONS.quick : DURATIONS.full;
  const inTurn = async <T>(what: string, measure: (meter: Meter) => Promise<T>): Promise<Pair<T>> => {
    log(`measuring ${what}`);
    return [await measure(meters[0]), await measure(meters[1])];
  };
  const first = await inTurn('short calls', (meter) => meter.measureSetup(setupSeconds));
  const second = await inTurn('short calls again', (meter) => meter.measureSetup(setupSeconds));
  // An invalid measurement leaves its metric without a sample. The run then fails, but reports the other figures.
  const measureLongCalls = (kind: 'plain' | 'recorded') =>
    inTurn(`${kind} long calls`, (meter) => meter.measureLongCalls(kind, sampleMs)).catch(
      (error: unknown) => {
        log(String(error));
        return undefined;
      },
    );
  const plain = await measureLongCalls('plain');
  const recorded = await measureLongCalls('recorded');
  // The idle load comes last, when the panels have started and Wardline's SIP transactions have expired.
  const idle = await Promise.all([meters[0].measureIdle(idleMs), meters[1].measureIdle(idleMs)]);

  const show = (what: string, [ours, theirs]: Pair<Usage>): Pair<number> => {
    log(`${what}: Asterisk ${totalOf(theirs).toFixed(1)}, Wardline ${describeUsage(ours)}`);
    return [totalOf(ours), totalOf(theirs)];
  };
  const cpuRatio = (what: string, cpuMsOf: (side: 0 | 1) => Usage): number => {
    const [ours, theirs] = show(
      `${what}, CPU ms`,
      both((side) => withoutIdle(cpuMsOf(side), idle[side])),
    );
    return ours / theirs;
  };
  const setupCpuMsOf = (side: 0 | 1): Usage => combine([first[side].cpuMs, 0.5], [second[side].cpuMs, 0.5]);
  add('setupCpuRatio', cpuRatio('one-second call', setupCpuMsOf));
  if (plain !== undefined) {
    add(
      'threeMinuteCallCpuRatio',
      cpuRatio('three-minute call', (side) => plain[side].cpuMs),
    );
    add(
      'nodePssMiB',
      show(
        'memory of a machine, MiB',
        both((side) => plain[side].pssMiB),
      )[0],
    );
  }
  if (recorded !== undefined)
    add(
      'recordedCallCpuRatio',
      cpuRatio('recorded call', (side) => recorded[side].cpuMs),
    );
  add(
    'idleCorePercent',
    show(
      'idle, % of a core',
      both((side) => combine([idle[side], 100])),
    )[0],
  );
  const [ours, theirs] = both((side) => figureOf('ms', [...first[side].ringMs, ...second[side].ringMs]));
  for (const rank of ['median', 'p95', 'p99'] as const)
    log(`time to ring, ${rank} ms: Asterisk ${theirs[rank].toFixed(1)}, Wardline ${ours[rank].toFixed(1)}`);
  add('ringP99Ratio', ours.p99 / theirs.p99);
}

export async function run(context: BenchContext): Promise<void> {
  const root = await ensureAsterisk(context.log);
  await withBenchBox(comparedHospital(), async (box, _phones, trunk) => {
    const namespaceOf = (id: string): string => getSpace(box.plan, id).namespace;
    const asterisk = new AsteriskServer(root, namespaceOf('his'));
    try {
      // The carriers answer Wardline's trunk probes.
      await openCarriers(trunk);
      const parties = { trunk: namespaceOf('trunk'), phones: namespaceOf('phones') };
      const meters = [new Meter(await staffWardline(box), parties), new Meter(asterisk, parties)] as const;
      await asterisk.waitUntilReady();
      context.add('warmUpFailedCalls', await meters[0].warmUp(WARM_UP_CALLS.wardline));
      await meters[1].warmUp(WARM_UP_CALLS.asterisk);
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
