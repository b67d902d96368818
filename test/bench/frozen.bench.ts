/**
 * The live state of b stands still again and again while calls come in at both nodes: how much later seats ring for callers of a,
 * whose answers wait for the word of b (continuity rule 12), than before it stood still for the first time. Who calls while it
 * comes back belongs to no time.
 */
import type { Box } from '../../ops/lab/box.js';
import type { UaFarm } from '../../ops/softphone/ua-farm.js';
import { withBenchBox } from '../support/box/bench-box.js';
import { BenchHospital, type Load, type Reports } from '../support/box/bench-hospital.js';
import { largeHospital } from '../support/box/large-hospital.js';
import { clock } from '../support/box/test-box.js';
import { nearestRank, type Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'frozen';
export const metrics: Metrics = {
  beforeMs: { unit: 'ms', help: 'callers of a, before: INVITE of the trunk to the INVITE at a seat' },
  firstMs: {
    unit: 'ms',
    help: 'the same for who calls in the first 100 ms after live state of b stood still',
  },
  laterMs: { unit: 'ms', help: 'the same for who calls after that, while it stands still' },
  firstAddedMs: { unit: 'ms', help: 'p99 of the first 100 ms, less p99 of the time before' },
  laterAddedMs: { unit: 'ms', help: 'p99 after that, less p99 of the time before' },
  silentCalls: { unit: 'calls', help: 'callers of a for whom no seat rang, of all times' },
};
/** How often it stands still. */
export const trials = { full: 60, quick: 20 };
export const quickMs = 300_000;

interface Size {
  readonly load: Load;
  /** The time before. */
  readonly beforeMs: number;
  readonly seats: number;
}

/** The bar is of 50 calls a second; a machine of two cores carries 20 safely. */
const FULL: Size = { load: { callsPerSecond: 50, emergencyEvery: Infinity }, beforeMs: 60_000, seats: 120 };
const QUICK: Size = { load: { callsPerSecond: 20, emergencyEvery: Infinity }, beforeMs: 20_000, seats: 80 };
/** Of the first calls, which find every process cold. */
const WARM_UP_MS = 3000;
const FIRST_MS = 100;
const STILL_MS = 2000;
const EVERY_MS = 5070;
/** In which some answers are due at a. */
const LOOK_MS = 300;
const LOOKS_MAX = 5;

/** How many answers the engine of a sent with the word of b, and without. */
async function countHeld(box: Box): Promise<{ readonly ack: number; readonly alone: number }> {
  const status = (await box.askEngine('a', 'status')) as { readonly held: { ack: number; alone: number } };
  return status.held;
}

/** A node that had no answer for a while waits for none; then there is nothing to measure. */
async function waitsForPartner(box: Box): Promise<boolean> {
  let before = await countHeld(box);
  for (let look = 0; look < LOOKS_MAX; look += 1) {
    await clock.sleep(LOOK_MS);
    const now = await countHeld(box);
    if (now.ack > before.ack && now.alone === before.alone) return true;
    before = now;
  }
  return false;
}

/** Both Redis of b: its own facts, and its copy of those of a. @returns when, by the clock of reports */
async function freezeAgain(
  context: BenchContext,
  box: Box,
  phones: UaFarm,
  startMs: number,
): Promise<readonly number[]> {
  const frozenMs: number[] = [];
  for (let time = 0; time < context.trials; time += 1) {
    await clock.sleep(Math.max(0, startMs + time * EVERY_MS - clock.monotonicMs()));
    if (!(await waitsForPartner(box))) {
      context.say('a does not wait for b: nothing to measure this time');
      continue;
    }
    frozenMs.push(await phones.nowMs());
    await Promise.all(
      ['redis-own', 'redis-partner'].map((service) => box.freezeService('b', service, STILL_MS)),
    );
  }
  return frozenMs;
}

type Time = 'beforeMs' | 'firstMs' | 'laterMs';

function timeOf(invitedMs: number, rangMs: number, frozenMs: readonly number[]): Time | undefined {
  const last = frozenMs.findLast((ms) => ms <= invitedMs);
  if (last === undefined) return rangMs < (frozenMs[0] ?? Infinity) ? 'beforeMs' : undefined;
  const sinceMs = invitedMs - last;
  if (sinceMs < FIRST_MS) return 'firstMs';
  return sinceMs < STILL_MS ? 'laterMs' : undefined;
}

function addCalls(context: BenchContext, { trunk, seats }: Reports, frozenMs: readonly number[]): void {
  const samples: Readonly<Record<Time, number[]>> = { beforeMs: [], firstMs: [], laterMs: [] };
  const invitesMs = [...trunk.values()].map(({ times }) => times.invite ?? Infinity);
  const warmMs = invitesMs.reduce((one, other) => Math.min(one, other), Infinity) + WARM_UP_MS;
  const silent: string[] = [];
  for (const [number, { agent, times, status, progress }] of trunk) {
    const [invitedMs, rangMs] = [times.invite, seats.get(number)?.times.invite];
    if (agent !== 'carrier-a' || invitedMs === undefined || invitedMs < warmMs) continue;
    if (rangMs === undefined) silent.push(`${progress}, status ${String(status)}`);
    else {
      const time = timeOf(invitedMs, rangMs, frozenMs);
      if (time !== undefined) samples[time].push(rangMs - invitedMs);
    }
  }
  const p99 = (time: Time): number =>
    nearestRank(
      samples[time].toSorted((one, other) => one - other),
      99,
    );
  for (const time of ['beforeMs', 'firstMs', 'laterMs'] as const)
    for (const ms of samples[time]) context.add(time, ms);
  context.add('silentCalls', silent.length);
  for (const how of new Set(silent))
    context.say(`no seat rang for ${String(silent.filter((one) => one === how).length)}: ${how}`);
  context.add('firstAddedMs', p99('firstMs') - p99('beforeMs'));
  context.add('laterAddedMs', p99('laterMs') - p99('beforeMs'));
}

export async function run(context: BenchContext): Promise<void> {
  const { load, beforeMs, seats } = context.quick ? QUICK : FULL;
  await withBenchBox(largeHospital(seats, 1), async (box, phones, trunk) => {
    const hospital = new BenchHospital(phones, trunk);
    await hospital.open(seats);
    context.say(`${String(seats)} seats are ready`);
    const firstMs = WARM_UP_MS + beforeMs;
    const [reports, frozenMs] = await Promise.all([
      hospital.run(load, Math.ceil((firstMs + context.trials * EVERY_MS) / 1000)),
      freezeAgain(context, box, phones, clock.monotonicMs() + firstMs),
    ]);
    addCalls(context, reports, frozenMs);
  });
}
