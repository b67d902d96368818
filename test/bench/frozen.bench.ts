/**
 * Freezes Redis on node b repeatedly while calls arrive at both nodes. Node a holds its SIP responses until b
 * acknowledges them (continuity rule 12), so this measures how much later seats ring for callers of a than before the
 * first freeze. Calls that arrive while Redis is recovering are not counted in any phase.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import { BenchHospital, type Load, type Reports } from '#test/support/box/bench-hospital.js';
import { largeHospital } from '#test/support/box/large-hospital.js';
import { clock } from '#test/support/box/test-box.js';
import { nearestRank, type Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'frozen';
export const metrics: Metrics = {
  beforeMs: { unit: 'ms', help: 'baseline time from the trunk INVITE to the INVITE at a seat on node a' },
  firstMs: {
    unit: 'ms',
    help: 'the same for calls in the first 100 ms after Redis on node b stalls',
  },
  laterMs: { unit: 'ms', help: 'the same for later calls during the stall' },
  firstAddedMs: { unit: 'ms', help: 'p99 of the first 100 ms minus the baseline p99' },
  laterAddedMs: { unit: 'ms', help: 'p99 of the later calls minus the baseline p99' },
  silentCalls: { unit: 'calls', help: 'calls to node a for which no seat rang, in all phases' },
};
/** Number of freezes. */
export const trials = { full: 60, quick: 20 };
export const quickMs = 300_000;

interface Size {
  readonly load: Load;
  /** Duration of the baseline phase before the first freeze. */
  readonly beforeMs: number;
  readonly seats: number;
}

/** The performance target is defined at 50 calls per second. A two-core machine sustains 20 reliably. */
const FULL: Size = { load: { callsPerSecond: 50, emergencyEvery: Infinity }, beforeMs: 60_000, seats: 120 };
const QUICK: Size = { load: { callsPerSecond: 20, emergencyEvery: Infinity }, beforeMs: 20_000, seats: 80 };
/** Calls in this initial period are not counted, because every process is still cold. */
const WARM_UP_MS = 3000;
const FIRST_MS = 100;
const STALL_MS = 2000;
const STALL_INTERVAL_MS = 5070;
/** Long enough for node a to send several responses. */
const POLL_INTERVAL_MS = 300;
const POLLS_MAX = 5;

/**
 * Returns how many responses the SIP engine of node a sent with (`ack`) and without (`alone`) an acknowledgement from
 * b.
 */
async function countHeld(box: Box): Promise<{ readonly ack: number; readonly alone: number }> {
  const status = await box.requestEngine('a', 'status');
  return status.held;
}

/**
 * Checks that node a waits for acknowledgements from b. A node that has received none for a while stops waiting, and
 * there is then nothing to measure.
 */
async function waitsForPartner(box: Box): Promise<boolean> {
  let before = await countHeld(box);
  for (let poll = 0; poll < POLLS_MAX; poll += 1) {
    await clock.sleep(POLL_INTERVAL_MS);
    const now = await countHeld(box);
    if (now.ack > before.ack && now.alone === before.alone) return true;
    before = now;
  }
  return false;
}

/**
 * Repeatedly freezes both Redis instances of node b: its own live state and its replica of node a.
 * @returns The start time of each freeze, on the clock used in call reports.
 */
async function freezeRepeatedly(
  context: BenchContext,
  box: Box,
  phones: UaFarm,
  startMs: number,
): Promise<readonly number[]> {
  const frozenMs: number[] = [];
  for (let time = 0; time < context.trials; time += 1) {
    await clock.sleep(Math.max(0, startMs + time * STALL_INTERVAL_MS - clock.monotonicMs()));
    if (!(await waitsForPartner(box))) {
      context.log('node a is not waiting for node b: nothing to measure in this trial');
      continue;
    }
    frozenMs.push(await phones.nowMs());
    await Promise.all(
      ['redis-own', 'redis-partner'].map((service) => box.freezeService('b', service, STALL_MS)),
    );
  }
  return frozenMs;
}

type Phase = 'beforeMs' | 'firstMs' | 'laterMs';

function phaseOf(invitedMs: number, rangMs: number, frozenMs: readonly number[]): Phase | undefined {
  const last = frozenMs.findLast((ms) => ms <= invitedMs);
  if (last === undefined) return rangMs < (frozenMs[0] ?? Infinity) ? 'beforeMs' : undefined;
  const sinceMs = invitedMs - last;
  if (sinceMs < FIRST_MS) return 'firstMs';
  return sinceMs < STALL_MS ? 'laterMs' : undefined;
}

function addCalls(context: BenchContext, { trunk, seats }: Reports, frozenMs: readonly number[]): void {
  const samples: Readonly<Record<Phase, number[]>> = { beforeMs: [], firstMs: [], laterMs: [] };
  const invitesMs = [...trunk.values()].map(({ times }) => times.invite ?? Infinity);
  const warmMs = invitesMs.reduce((one, other) => Math.min(one, other), Infinity) + WARM_UP_MS;
  const silent: string[] = [];
  for (const [number, { agent, times, status, progress }] of trunk) {
    const [invitedMs, rangMs] = [times.invite, seats.get(number)?.times.invite];
    if (agent !== 'carrier-a' || invitedMs === undefined || invitedMs < warmMs) continue;
    if (rangMs === undefined) silent.push(`${progress}, status ${String(status)}`);
    else {
      const time = phaseOf(invitedMs, rangMs, frozenMs);
      if (time !== undefined) samples[time].push(rangMs - invitedMs);
    }
  }
  const p99 = (time: Phase): number =>
    nearestRank(
      samples[time].toSorted((one, other) => one - other),
      99,
    );
  for (const time of ['beforeMs', 'firstMs', 'laterMs'] as const)
    for (const ms of samples[time]) context.add(time, ms);
  context.add('silentCalls', silent.length);
  for (const how of new Set(silent))
    context.log(`no seat rang for ${String(silent.filter((one) => one === how).length)}: ${how}`);
  context.add('firstAddedMs', p99('firstMs') - p99('beforeMs'));
  context.add('laterAddedMs', p99('laterMs') - p99('beforeMs'));
}

export async function run(context: BenchContext): Promise<void> {
  const { load, beforeMs, seats } = context.quick ? QUICK : FULL;
  await withBenchBox(largeHospital(seats, 1), async (box, phones, trunk) => {
    const hospital = new BenchHospital(phones, trunk);
    await hospital.open(seats);
    context.log(`${String(seats)} seats are ready`);
    const firstMs = WARM_UP_MS + beforeMs;
    const [reports, frozenMs] = await Promise.all([
      hospital.run(load, Math.ceil((firstMs + context.trials * STALL_INTERVAL_MS) / 1000)),
      freezeRepeatedly(context, box, phones, clock.monotonicMs() + firstMs),
    ]);
    addCalls(context, reports, frozenMs);
  });
}
