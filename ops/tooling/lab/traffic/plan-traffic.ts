/** Plans the simulated calls to the demonstration hospital. Pure; the same random sequence gives the same calls. */
import type { Rng } from '#cluster/base/rng.js';
import { findDemoPatients } from '../his/demo-patients.js';

export interface TrafficSettings {
  /** Mean rate of Poisson arrivals, plus one emergency call per minute. 0 disables calls. */
  readonly callsPerMinute: number;
  readonly talkMsMean: number;
  /** The share of ordinary calls that go to the IVR. Default: none. */
  readonly ivrShare?: number;
  readonly nodes: readonly string[];
}

/** What a caller does in the default hospital flow. */
interface IvrJourney {
  /** The keys to press, with a pause before each entry. An empty entry is only a pause. */
  readonly entries: readonly string[];
  /** Whether the caller then waits for an agent instead of hanging up. */
  readonly waitsForAgent: boolean;
}

export interface PlannedCall {
  readonly afterMs: number;
  readonly node: string;
  readonly dialled: string;
  /** The caller's number, unique per call. */
  readonly number: string;
  readonly isEmergency: boolean;
  readonly talkMs: number;
  /** The caller abandons the call after waiting this long. */
  readonly abandonAfterMs: number;
  /** Whether the agent transfers the call to a colleague. */
  readonly isTransferred: boolean;
  readonly ivr?: IvrJourney;
}

/** The numbers in defaults/example-routing.ts that are staffed around the clock, with their share of the calls. */
const NUMBERS: readonly (readonly [number: string, share: number])[] = [
  ['01065129000', 0.7],
  ['01065129114', 0.3],
];
const SELF_SERVICE = '01065129100';
const EMERGENCY = '01065129120';
const EMERGENCY_INTERVAL_MS = 60_000;
const TRANSFER_SHARE = 0.15;
const ABANDON_AFTER_MS = 90_000;
const TALK_MS_MIN = 4000;

/** Draws from an exponential (memoryless) distribution with the given mean. */
export function exponential(rng: Rng, mean: number): number {
  return -mean * Math.log(1 - rng.fraction());
}

function pickNumber(rng: Rng): string {
  let rest = rng.fraction();
  for (const [number, share] of NUMBERS) {
    if (rest < share) return number;
    rest -= share;
  }
  return NUMBERS[0]?.[0] ?? '';
}

/** No journey cancels or books, so the demo patients keep their appointments. */
function planJourney(rng: Rng, number: string): IvrJourney {
  const identity = ['2', '#', findDemoPatients(number)[0]?.birthDate ?? '20000202'];
  return rng.pick([
    { entries: [...identity, '2'], waitsForAgent: false },
    { entries: [...identity, '2', '2'], waitsForAgent: false },
    { entries: [...identity, '3'], waitsForAgent: false },
    { entries: [...identity, '4'], waitsForAgent: false },
    { entries: ['2'], waitsForAgent: false },
    { entries: ['4'], waitsForAgent: false },
    { entries: ['5', '', '', ''], waitsForAgent: false },
    { entries: ['3'], waitsForAgent: true },
    { entries: ['0'], waitsForAgent: true },
  ]);
}

/**
 * Plans the next ordinary call.
 * @param made Number of calls planned so far.
 */
export function planOrdinaryCall(settings: TrafficSettings, rng: Rng, made: number): PlannedCall {
  const call = {
    ...planCaller(settings, rng, made),
    afterMs: exponential(rng, 60_000 / settings.callsPerMinute),
    dialled: pickNumber(rng),
    isEmergency: false,
    isTransferred: rng.fraction() < TRANSFER_SHARE,
  };
  const { ivrShare } = settings;
  if (ivrShare === undefined || rng.fraction() >= ivrShare) return call;
  return { ...call, dialled: SELF_SERVICE, ivr: planJourney(rng, call.number) };
}

export function planEmergency(settings: TrafficSettings, rng: Rng, made: number): PlannedCall {
  return {
    ...planCaller(settings, rng, made),
    afterMs: EMERGENCY_INTERVAL_MS,
    dialled: EMERGENCY,
    isEmergency: true,
    isTransferred: false,
  };
}

function planCaller({ nodes, talkMsMean }: TrafficSettings, rng: Rng, made: number) {
  return {
    node: rng.pick(nodes),
    number: `139${String(made % 100_000_000).padStart(8, '0')}`,
    talkMs: TALK_MS_MIN + exponential(rng, talkMsMean),
    abandonAfterMs: ABANDON_AFTER_MS,
  };
}
