/**
 * Emergencies on the rungs of continuity rule 19 on which call control answers (the other one: fallback.bench.ts): how soon
 * it rings, and whether both hear each other. Each trial is ten callers within a second on each rung.
 */
import type { Box } from '../../ops/lab/box.js';
import type { CallReport } from '../../ops/softphone/ua-call.js';
import type { UaFarm } from '../../ops/softphone/ua-farm.js';
import { staffSeat, withBenchBox } from '../support/box/bench-box.js';
import { CARRIER_HZ, hears, SEAT_HZ } from '../support/box/hearing.js';
import { largeHospital, largeSeats } from '../support/box/large-hospital.js';
import { clock, isEverythingInSync, SERVICE_ADDRESSES, until } from '../support/box/test-box.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'ladder';
export const metrics: Metrics = {
  partnerSeatRingMs: {
    unit: 'ms',
    help: '19a, only the partner has seats, and one is busy: INVITE to ringing',
  },
  noRelayRingMs: { unit: 'ms', help: '19c, the relay has stood still since just before the first caller' },
  noLiveStateRingMs: { unit: 'ms', help: '19d, live state stands still' },
  drOutsideRingMs: { unit: 'ms', help: '19e, nobody is logged in at the DR site: until it rings outside' },
  drSeatRingMs: { unit: 'ms', help: '19e, at a seat of the DR site' },
  unheardCalls: { unit: 'calls', help: 'of ten: not answered, or one of the two hears nothing' },
};
export const trials = { full: 6, quick: 2 };

const CALLS = 10;
const CALL_EVERY_MS = 100;
/** At either site; the first of a is busy. */
const SEATS = CALLS + 1;
const EMERGENCY = '01065129120';
const DR_ADDRESS = '10.78.0.11';
/** Longer than ten callers need, and shorter than the node service waits before it starts a relay anew (ADR 36). */
const STANDS_MS = 4500;
/** Below the 15 s after which the outside line would answer in place of a seat. */
const HEARD_MS_MAX = 10_000;
const CALM_MS_MAX = 30_000;
const CARRIERS = { a: SERVICE_ADDRESSES.a, b: SERVICE_ADDRESSES.b, d: DR_ADDRESS } as const;

interface Rung {
  readonly metric: string;
  /** Whom the carrier calls. */
  readonly node: keyof typeof CARRIERS;
  /** Service of that node that stands still meanwhile. */
  readonly frozen?: string;
  /** The carrier's own line answers, and no seat. */
  readonly isOutside?: boolean;
}

class LadderBench {
  readonly #context: BenchContext;
  readonly #box: Box;
  readonly #phones: UaFarm;
  readonly #trunk: UaFarm;

  constructor(context: BenchContext, box: Box, phones: UaFarm, trunk: UaFarm) {
    this.#context = context;
    this.#box = box;
    this.#phones = phones;
    this.#trunk = trunk;
  }

  async climb(rung: Rung): Promise<void> {
    const { trials: times, signal, say } = this.#context;
    for (let trial = 0; trial < times && !signal.aborted; trial += 1) {
      const { node, frozen } = rung;
      const standing = frozen === undefined ? undefined : this.#box.freezeService(node, frozen, STANDS_MS);
      if (frozen !== undefined) await until('it stands still', () => this.#isFrozen(node, frozen), STANDS_MS);
      await this.#call(rung);
      await standing;
      await until('all is well again', () => this.#isCalm(node), CALM_MS_MAX);
      for (const farm of [this.#phones, this.#trunk]) await farm.takeEnded();
    }
    say(rung.metric);
  }

  async #call({ metric, node, isOutside = false }: Rung): Promise<void> {
    const ids: string[] = [];
    for (let count = 0; count < CALLS; count += 1) {
      ids.push(await this.#trunk.call(`carrier-${node}`, EMERGENCY, `1390000${String(1000 + count)}`));
      await clock.sleep(CALL_EVERY_MS);
    }
    const [takers, takerHz] = isOutside ? [this.#trunk, CARRIER_HZ] : [this.#phones, SEAT_HZ];
    const patients = async (): Promise<readonly CallReport[]> =>
      (await this.#trunk.allCalls()).filter(({ id }) => ids.includes(id));
    const taken = async (): Promise<readonly CallReport[]> =>
      (await takers.allCalls()).filter(({ isIncoming, progress }) => isIncoming && progress === 'up');
    const countHeard = async (): Promise<number> =>
      Math.min(
        (await patients()).filter((call) => hears(call, takerHz)).length,
        (await taken()).filter((call) => hears(call, CARRIER_HZ)).length,
      );
    await until('all hear', async () => (await countHeard()) === CALLS, HEARD_MS_MAX).catch(() => undefined);
    const unheard = CALLS - (await countHeard());
    this.#context.add('unheardCalls', unheard);
    if (unheard > 0) this.#context.say(`${metric}: ${String(unheard)} unheard`);
    // The caller hears ringing before anything rings; whoever is rung answers at once.
    for (const { times } of await patients())
      if (times.up !== undefined) this.#context.add(metric, times.up - (times.invite ?? times.up));
    for (const call of ids) await this.#trunk.order({ do: 'hangUp', call });
  }

  async #isFrozen(node: string, service: string): Promise<boolean> {
    const { services } = await this.#box.inspect(node);
    return services.some(({ name: one, isFrozen }) => one === service && isFrozen);
  }

  async #isCalm(node: string): Promise<boolean> {
    const status = await this.#box.askCalls(node, 'status');
    const { calls, isMediaReachable } = status as { calls: number; isMediaReachable: boolean };
    return calls === 0 && isMediaReachable && isEverythingInSync(this.#box);
  }
}

export async function run(context: BenchContext): Promise<void> {
  await withBenchBox(largeHospital(SEATS * 2, SEATS), async (box, phones, trunk) => {
    for (const [index, [node, address]] of Object.entries(CARRIERS).entries())
      await trunk.open({
        agent: `carrier-${node}`,
        address: '10.77.0.20',
        port: 5060 + index * 10,
        hz: CARRIER_HZ,
        server: { address, port: 5060 },
        policy: { kind: 'answer', afterMs: 0 },
      });
    const staff = async (node: string, address: string): Promise<void> => {
      const seats = largeSeats(SEATS * 2).filter((seat) => seat.node === node);
      for (const seat of seats)
        await staffSeat(phones, seat, { hz: SEAT_HZ, rtpEvery: 1, server: { address, port: 5060 } });
    };
    const bench = new LadderBench(context, box, phones, trunk);
    await staff('a', SERVICE_ADDRESSES.a);
    await phones.order({ do: 'policy', agent: '8001', policy: { kind: 'refuse', status: 486 } });
    await bench.climb({ metric: 'partnerSeatRingMs', node: 'b' });
    await bench.climb({ metric: 'noRelayRingMs', node: 'a', frozen: 'rtpengine' });
    await bench.climb({ metric: 'noLiveStateRingMs', node: 'a', frozen: 'redis-own' });
    await bench.climb({ metric: 'drOutsideRingMs', node: 'd', isOutside: true });
    await staff('b', DR_ADDRESS);
    await bench.climb({ metric: 'drSeatRingMs', node: 'd' });
  });
}
