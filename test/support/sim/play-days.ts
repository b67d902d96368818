/** Runs simulated days of a node pair under random faults (pair-day.ts) and reports the days that break an invariant. */
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { PairDay, type PairDayOptions } from './pair-day.js';

/** Every fifth day includes a freeze or a partition, during which both nodes hold the same address. */
const HARD_DAY_INTERVAL = 5;

export async function playDay(seed: string, options: PairDayOptions = {}): Promise<PairDay> {
  const day = new PairDay(seededRng(seed), options);
  await day.run();
  return day;
}

/** The command that replays the day, followed by its events and the broken invariants. */
export function describeDay(seed: string, isHard: boolean, day: PairDay): string {
  const replay = `WARDLINE_DAY=${seed}${isHard ? ' WARDLINE_HARD=1' : ''} npm run test:faults -- pair-random`;
  return [replay, ...day.trail, day.model.describe(), ...day.broken].join('\n');
}

export function drawSeed(rng: Rng): string {
  return Buffer.from(rng.bytes(6)).toString('hex');
}

/** @returns A description of each faulty day among `count` days whose seeds are drawn from `rng`. */
export async function findFaultyDays(rng: Rng, count: number): Promise<string[]> {
  const faulty: string[] = [];
  for (let number = 0; number < count; number += 1) {
    const seed = drawSeed(rng);
    const isHard = number % HARD_DAY_INTERVAL === 0;
    const day = await playDay(seed, { isHard });
    if (day.broken.length > 0) faulty.push(describeDay(seed, isHard, day));
  }
  return faulty;
}
