/** The callers of the scale benchmark. They arrive on schedule, however slow the node is. The phones answer at once. */
import type { Clock } from '#cluster/base/clock.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { pressClose } from '#test/support/box/emergency-ends.js';
import { FAILED_MS } from '../hospital/plan.js';
import { NUMBERS, planArrivals, RTP_EVERY, type Department, type Load } from './plan.js';

interface TrafficOptions {
  readonly phones: UaFarm;
  readonly trunk: UaFarm;
  readonly load: Load;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

interface Call {
  readonly id: string;
  readonly number: string;
}

/** The same for every size, or V8 would have compiled more of the larger site's call path. */
const WARM_UP_CALLS = 400;
/** Overload control never rejects calls at this rate. */
const WARM_UP_STEP_MS = 200;
const SHORT_CALL_MS = 2000;
const STEP_MS = 50;

export class Traffic {
  /** A line for each failed call. */
  readonly failures: string[] = [];
  /** The extension that each call has rung first. */
  readonly rung: string[] = [];
  readonly #options: TrafficOptions;
  /** The first INVITE at a seat, by the caller's number. */
  readonly #rings = new Map<string, { readonly call: string; readonly atMs: number }>();
  /** Oldest first, so the connected calls come before the waiting ones. */
  readonly #reception: Call[] = [];
  #placed = 0;

  constructor(options: TrafficOptions) {
    this.#options = options;
    options.phones.onEvent((event) => {
      if (event.event !== 'incoming' || this.#rings.has(event.caller)) return;
      this.#rings.set(event.caller, event);
      this.rung.push(event.agent);
    });
  }

  /** Fills reception's seats and its queue. */
  async warmUp(): Promise<void> {
    const { clock, signal } = this.#options;
    while (this.#placed < WARM_UP_CALLS) {
      await this.#callReception();
      await clock.sleep(WARM_UP_STEP_MS, signal);
    }
  }

  /** @returns The number of new calls, and the time to ring of those that had a free seat. */
  async run(forMs: number) {
    const { load, clock, signal } = this.#options;
    const ringsMs: Record<'appointments' | 'emergency', number[]> = { appointments: [], emergency: [] };
    const place = async (department: Department): Promise<void> => {
      try {
        if (department === 'reception') await this.#callReception();
        else ringsMs[department].push(await this.#callFreeSeat(department));
      } catch (error) {
        this.failures.push(`${department}: ${String(error)}`);
      }
    };
    const startMs = clock.monotonicMs();
    const calls: Promise<void>[] = [];
    for (const { department, atMs } of planArrivals(load, forMs)) {
      await clock.sleep(Math.max(0, startMs + atMs - clock.monotonicMs()), signal);
      calls.push(place(department));
    }
    await Promise.all(calls);
    return { placed: calls.length, ringsMs };
  }

  async hangUpAll(): Promise<void> {
    const { trunk, clock, signal } = this.#options;
    // The last caller may not have been greeted yet.
    await clock.sleep(SHORT_CALL_MS, signal);
    for (const call of this.#reception.splice(0).toReversed()) {
      await this.#check(call, 'mayWait');
      await trunk.command({ do: 'hangUp', call: call.id });
      await clock.sleep(STEP_MS, signal);
    }
  }

  async #dial(department: Department): Promise<Call> {
    this.#placed += 1;
    const number = `139${String(this.#placed).padStart(8, '0')}`;
    const id = await this.#options.trunk.call('carrier-a', NUMBERS[department], number, {
      rtpEvery: RTP_EVERY,
    });
    return { id, number };
  }

  /** Once the queue is full, the oldest conversation ends for each new caller. */
  async #callReception(): Promise<void> {
    const { trunk, load } = this.#options;
    this.#reception.push(await this.#dial('reception'));
    const oldest = this.#reception.length > load.receptionCalls ? this.#reception.shift() : undefined;
    if (oldest === undefined) return;
    await this.#check(oldest, 'connected');
    await trunk.command({ do: 'hangUp', call: oldest.id });
  }

  /** @returns The time to ring, or `FAILED_MS` if no seat rang. */
  async #callFreeSeat(department: Department): Promise<number> {
    const { phones, trunk, clock } = this.#options;
    const call = await this.#dial(department);
    const endMs = clock.monotonicMs() + FAILED_MS;
    while (!this.#rings.has(call.number) && clock.monotonicMs() < endMs) await clock.sleep(STEP_MS);
    await clock.sleep(SHORT_CALL_MS);
    const ring = this.#rings.get(call.number);
    const { invite = NaN } = (await trunk.report(call.id)).times;
    const isGood = await this.#check(call, 'connected');
    // An emergency with so little audio would be called back, so its agent closes it.
    if (isGood && ring !== undefined && department === 'emergency') await pressClose(phones, ring.call);
    else await trunk.command({ do: 'hangUp', call: call.id });
    return ring === undefined ? FAILED_MS : ring.atMs - invite;
  }

  /** The node also answers a caller who only waits, so a connection is judged by the audio at the seat. */
  async #check({ id, number }: Call, expected: 'connected' | 'mayWait'): Promise<boolean> {
    const { phones, trunk } = this.#options;
    const ring = this.#rings.get(number);
    const seat = ring && (await phones.report(ring.call));
    const { progress, status, dialled } = await trunk.report(id);
    const isServed =
      seat === undefined ? expected === 'mayWait' : seat.progress === 'up' && seat.audio.received > 0;
    if (progress === 'up' && isServed) return true;
    const atSeat =
      seat === undefined ? 'none rang' : `${seat.progress}, ${String(seat.audio.received)} packets`;
    this.failures.push(`${number} to ${dialled}: ${progress}, status ${String(status)}; seat: ${atSeat}`);
    return false;
  }
}
