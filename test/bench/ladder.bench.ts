/**
 * Measures emergency calls at each level of continuity rule 19 where call control still answers (fallback.bench.ts
 * covers the remaining level): the time to ringing, and whether there is two-way audio. Each trial places ten calls
 * within one second at each level.
 */
import type { Box } from '#ops/tooling/lab/box.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { staffSeat, withBenchBox } from '#test/support/box/bench-box.js';
import { CARRIER_HZ, hears, SEAT_HZ } from '#test/support/box/hearing.js';
import { confirmConversations } from '#test/support/box/emergency-ends.js';
import { largeHospital, largeSeats } from '#test/support/box/large-hospital.js';
import { clock, isEverythingInSync, SERVICE_ADDRESSES, until } from '#test/support/box/test-box.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'ladder';
export const metrics: Metrics = {
  partnerSeatRingMs: {
    unit: 'ms',
    help: 'target 19a: time from INVITE to ringing when only the partner has seats and one is busy',
  },
  noRelayRingMs: {
    unit: 'ms',
    help: 'target 19c: time to ringing when rtpengine stalls just before the first call',
  },
  noLiveStateRingMs: { unit: 'ms', help: 'target 19d: time to ringing while Redis is stalled' },
  drOutsideRingMs: {
    unit: 'ms',
    help: 'target 19e: time until the external number rings when no agent is logged in at the DR site',
  },
  drSeatRingMs: { unit: 'ms', help: 'target 19e: time until a seat at the DR site rings' },
  unheardCalls: { unit: 'calls', help: 'calls out of ten that were unanswered or lacked two-way audio' },
};
export const trials = { full: 6, quick: 2 };

const CALLS = 10;
const CALL_INTERVAL_MS = 100;
/** Seats per node. One more than the number of calls, because the first seat of node a is busy. */
const SEATS = CALLS + 1;
const EMERGENCY = '01065129120';
const DR_ADDRESS = '10.78.0.11';
/**
 * Duration of a freeze: longer than ten calls need, and shorter than the node service waits before it restarts
 * rtpengine (ADR 12).
 */
const STALL_MS = 4500;
/** Below the 15 s after which the external line would answer instead of a seat. */
const AUDIO_TIMEOUT_MS = 10_000;
const RECOVERY_TIMEOUT_MS = 30_000;
const CARRIERS = { a: SERVICE_ADDRESSES.a, b: SERVICE_ADDRESSES.b, d: DR_ADDRESS } as const;

interface Rung {
  readonly metric: string;
  /** The node that the carrier calls. */
  readonly node: keyof typeof CARRIERS;
  /** The service on that node that is frozen during the calls. */
  readonly frozen?: string;
  /** True if the carrier's external line answers instead of a seat. */
  readonly isExternal?: boolean;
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
    const { trials: times, signal, log } = this.#context;
    for (let trial = 0; trial < times && !signal.aborted; trial += 1) {
      const { node, frozen } = rung;
      const stall = frozen === undefined ? undefined : this.#box.freezeService(node, frozen, STALL_MS);
      if (frozen !== undefined)
        await until('the service is frozen', () => this.#isFrozen(node, frozen), STALL_MS);
      await this.#call(rung);
      await stall;
      await until('the node has recovered', () => this.#hasRecovered(node), RECOVERY_TIMEOUT_MS);
      for (const farm of [this.#phones, this.#trunk]) await farm.takeEnded();
    }
    log(rung.metric);
  }

  async #call({ metric, node, isExternal = false }: Rung): Promise<void> {
    const ids: string[] = [];
    for (let count = 0; count < CALLS; count += 1) {
      ids.push(await this.#trunk.call(`carrier-${node}`, EMERGENCY, `1390000${String(1000 + count)}`));
      await clock.sleep(CALL_INTERVAL_MS);
    }
    const [takers, takerHz] = isExternal ? [this.#trunk, CARRIER_HZ] : [this.#phones, SEAT_HZ];
    const patients = async (): Promise<readonly CallReport[]> =>
      (await this.#trunk.allCalls()).filter(({ id }) => ids.includes(id));
    const taken = async (): Promise<readonly CallReport[]> =>
      (await takers.allCalls()).filter(({ isIncoming, progress }) => isIncoming && progress === 'up');
    const countHeard = async (): Promise<number> =>
      Math.min(
        (await patients()).filter((call) => hears(call, takerHz)).length,
        (await taken()).filter((call) => hears(call, CARRIER_HZ)).length,
      );
    await until('all parties have audio', async () => (await countHeard()) === CALLS, AUDIO_TIMEOUT_MS).catch(
      () => undefined,
    );
    const withoutAudio = CALLS - (await countHeard());
    this.#context.add('unheardCalls', withoutAudio);
    if (withoutAudio > 0) this.#context.log(`${metric}: ${String(withoutAudio)} calls without audio`);
    // The caller gets ringback before any phone rings. Phones answer immediately, so the answer time stands in for the
    // ring time.
    for (const { times } of await patients())
      if (times.up !== undefined) this.#context.add(metric, times.up - (times.invite ?? times.up));
    await confirmConversations(this.#box);
    for (const call of ids) await this.#trunk.command({ do: 'hangUp', call });
  }

  async #isFrozen(node: string, service: string): Promise<boolean> {
    const { services } = await this.#box.inspect(node);
    return services.some(({ name: one, isFrozen }) => one === service && isFrozen);
  }

  async #hasRecovered(node: string): Promise<boolean> {
    const { calls, isMediaReachable } = await this.#box.requestCallControl(node, 'status');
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
    await phones.command({ do: 'policy', agent: '8001', policy: { kind: 'refuse', status: 486 } });
    await bench.climb({ metric: 'partnerSeatRingMs', node: 'b' });
    await bench.climb({ metric: 'noRelayRingMs', node: 'a', frozen: 'rtpengine' });
    await bench.climb({ metric: 'noLiveStateRingMs', node: 'a', frozen: 'redis-own' });
    await bench.climb({ metric: 'drOutsideRingMs', node: 'd', isExternal: true });
    await staff('b', DR_ADDRESS);
    await bench.climb({ metric: 'drSeatRingMs', node: 'd' });
  });
}
