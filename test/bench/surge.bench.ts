/**
 * Offers three times as many calls as the agents can handle and measures how soon a reserved seat rings for an
 * emergency, both in a lab site and in a simulation of the same rules.
 *
 * To collect about 300 emergencies within minutes, time runs 30 times faster than in a hospital and one call in ten is an
 * emergency, five times the usual share. The load on the reserve is therefore higher than in production.
 *
 * The lab site also gets twelve one-ring calls a minute to the emergency number, which the simulation lacks. They come from
 * domestic numbers, so they are called back while the queue has room, and a callback holds its seat for as long as any other call.
 */
import { every } from '#cluster/base/every.js';
import { seededRng } from '#cluster/base/rng.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { UaEvent } from '#ops/softphone/ua-commands.js';
import { openCarriers, staffSeat, withBenchBox } from '#test/support/box/bench-box.js';
import { greet, pressClose } from '#test/support/box/emergency-ends.js';
import { largeHospital, largeSeats } from '#test/support/box/large-hospital.js';
import { clock, SITE_NODES } from '#test/support/box/test-box.js';
import { drawExponential, SurgeModel, type SurgeRules } from '#test/support/surge-model.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'surge';
export const metrics: Metrics = {
  emergencyWithin10s: {
    unit: '%',
    help: 'emergency calls for which a seat rang within 10 s of simulated hospital time',
  },
  simulatedWithin10s: { unit: '%', help: 'the same figure from a simulation without the one-ring calls' },
  emergencyWaitMs: {
    unit: 'ms',
    help: 'time from the trunk INVITE to the INVITE at a seat, in simulated hospital time',
  },
  unrungEmergencies: { unit: 'calls', help: 'emergency calls for which no seat rang at all' },
  callbacks: { unit: 'calls', help: 'callbacks to one-ring calls for which a seat rang' },
  refusedCalls: { unit: 'calls', help: 'ordinary calls that were rejected' },
};
export const trials = { full: 1, quick: 1 };

const EMERGENCY_NUMBER = '01065129120';
const SCALE = 30;
const RULES: SurgeRules = {
  nodes: SITE_NODES,
  seats: 27,
  reserve: 1,
  handlingMs: 180_000,
  erlang: 67.5,
  emergencyShare: 0.1,
  // The queue is never empty at this load; further callers would only hear music on hold.
  waitingMax: 20,
};
const EMERGENCIES = { full: 310, quick: 100 };
const SIMULATED = 2000;
const TRIAL_MS_MAX = 310_000;
const ONE_RING_EVERY_MS = 5000;
const ONE_RING_MS = 1000;
const ONE_RING_PREFIX = '137';
const SOON_MS = 10_000;
/** Time allowed after the last emergency call for those still waiting. */
const LAST_MS = 3000;
/**
 * ACD settings, in unscaled time. The escalations are postponed, because in the surge no seat is free for ring-all and
 * no external line answers.
 */
const dispatch = {
  reserve: RULES.reserve,
  emergencyRingAllAfterMs: 60_000,
  emergencyExternalAfterMs: 120_000,
};

class Surge {
  readonly #phones: UaFarm;
  readonly #trunk: UaFarm;
  readonly #rng = seededRng('surge');
  /** Numbers of the ordinary callers for which no seat has rung yet. */
  readonly #waiting = new Set<string>();
  readonly #numbers = new Map<string, string>();
  /** When the first seat rang, by caller number. */
  readonly #rangMs = new Map<string, number>();
  /** When each emergency call was placed, by caller number. */
  readonly #calledMs = new Map<string, number>();
  /** Numbers of the one-ring calls that are still on the line. */
  readonly #oneRinging = new Set<string>();
  /** Numbers of the emergency callers, and the IDs of their calls at the seats. Without the caller's audio, only `##` finishes those. */
  readonly #urgent = new Set<string>();
  #calls = 0;
  callbacks = 0;
  refused = 0;

  constructor(phones: UaFarm, trunk: UaFarm) {
    this.#phones = phones;
    this.#trunk = trunk;
  }

  /** Runs the surge and returns the waiting time of each emergency call, in unscaled milliseconds. */
  async run(emergencies: number, signal: AbortSignal): Promise<readonly number[]> {
    const ends = [
      this.#phones.onEvent((event) => {
        this.#onSeat(event);
      }),
      this.#trunk.onEvent((event) => {
        this.#onCaller(event);
      }),
    ];
    const endMs = clock.monotonicMs() + TRIAL_MS_MAX;
    const stopping = new AbortController();
    every(ONE_RING_EVERY_MS / SCALE, { clock, signal: stopping.signal }, () => void this.#ringOnce());
    let isFull = false;
    while (this.#calledMs.size < emergencies && clock.monotonicMs() < endMs && !signal.aborted) {
      await clock.sleep(drawExponential(this.#rng, RULES.handlingMs / SCALE / RULES.erlang));
      isFull ||= this.#waiting.size >= RULES.waitingMax;
      this.#arrive(isFull);
    }
    stopping.abort();
    await clock.sleep(LAST_MS);
    for (const end of ends) end();
    // An emergency call for which no seat has rung counts as an infinite wait.
    return [...this.#calledMs].map(([number, calledMs]) => (this.#rangMs.get(number) ?? Infinity) - calledMs);
  }

  #arrive(isCounted: boolean): void {
    const isEmergency = this.#rng.fraction() < RULES.emergencyShare;
    if (!isEmergency && this.#waiting.size >= RULES.waitingMax) return;
    this.#calls += 1;
    const number = `139${String(this.#calls).padStart(8, '0')}`;
    (isEmergency ? this.#urgent : this.#waiting).add(number);
    void this.#call(number, isEmergency, isEmergency && isCounted);
  }

  async #call(number: string, isEmergency: boolean, isCounted: boolean): Promise<void> {
    const dialled = isEmergency ? EMERGENCY_NUMBER : '01065129000';
    const id = await this.#trunk.call(`carrier-${this.#rng.pick(SITE_NODES)}`, dialled, number);
    this.#numbers.set(id, number);
    const { times } = await this.#trunk.report(id);
    if (isCounted && times.invite !== undefined) this.#calledMs.set(number, times.invite);
  }

  async #ringOnce(): Promise<void> {
    this.#calls += 1;
    const number = `${ONE_RING_PREFIX}${String(this.#calls).padStart(8, '0')}`;
    const node = SITE_NODES[this.#calls % SITE_NODES.length] ?? 'a';
    this.#oneRinging.add(number);
    const call = await this.#trunk.call(`carrier-${node}`, EMERGENCY_NUMBER, number);
    await clock.sleep(ONE_RING_MS / SCALE);
    await this.#trunk.command({ do: 'hangUp', call });
    // On a busy machine the seat's INVITE can arrive after the hang-up, and must not be answered.
    await clock.sleep(ONE_RING_MS / SCALE);
    this.#oneRinging.delete(number);
  }

  #onSeat(event: UaEvent): void {
    if (event.event === 'incoming') {
      if (this.#oneRinging.delete(event.caller)) return;
      if (event.caller.startsWith(ONE_RING_PREFIX)) this.callbacks += 1;
      this.#phones.command({ do: 'answer', call: event.call }).catch(() => undefined);
      if (this.#urgent.has(event.caller)) this.#urgent.add(event.call);
      this.#waiting.delete(event.caller);
      if (!this.#rangMs.has(event.caller)) this.#rangMs.set(event.caller, event.atMs);
    } else if (event.event === 'up') {
      const { call } = event;
      if (this.#urgent.has(call)) greet(this.#phones, call).catch(() => undefined);
      clock.schedule(drawExponential(this.#rng, RULES.handlingMs / SCALE), () => {
        this.#finish(call).catch(() => undefined);
      });
    }
  }

  async #finish(call: string): Promise<void> {
    if (this.#urgent.has(call)) await pressClose(this.#phones, call);
    await this.#phones.command({ do: 'hangUp', call });
  }

  #onCaller(event: UaEvent): void {
    if (event.event !== 'over') return;
    const number = this.#numbers.get(event.call) ?? '';
    this.#numbers.delete(event.call);
    if (this.#waiting.delete(number)) this.refused += 1;
  }
}

function percentSoon(waitsMs: readonly number[]): number {
  return (waitsMs.filter((ms) => ms <= SOON_MS).length / waitsMs.length) * 100;
}

export async function run(context: BenchContext): Promise<void> {
  // Run the simulation before the lab site starts, because the lab site needs both cores.
  const simulated = await new SurgeModel(RULES, seededRng('surge')).run(SIMULATED);
  context.add('simulatedWithin10s', percentSoon(simulated.slice(SIMULATED / 10)));
  const seats = Math.ceil(RULES.seats / SITE_NODES.length);
  await withBenchBox(largeHospital(RULES.seats, seats, { dispatch }), async (_box, phones, trunk) => {
    // The surge answers the calls, except those that ring once.
    for (const seat of largeSeats(RULES.seats)) await staffSeat(phones, seat, { policy: { kind: 'ring' } });
    await openCarriers(trunk);
    context.log(`${String(RULES.seats)} seats are ready`);
    const surge = new Surge(phones, trunk);
    const emergencies = context.quick ? EMERGENCIES.quick : EMERGENCIES.full;
    const waitsMs = (await surge.run(emergencies, context.signal)).map((ms) => ms * SCALE);
    context.add('emergencyWithin10s', percentSoon(waitsMs));
    context.add('unrungEmergencies', waitsMs.filter((ms) => !Number.isFinite(ms)).length);
    context.add('callbacks', surge.callbacks);
    context.add('refusedCalls', surge.refused);
    for (const ms of waitsMs) if (Number.isFinite(ms)) context.add('emergencyWaitMs', ms);
  });
}
