/**
 * Measures packet loss through rtpengine on calls that last several minutes, compared with a direct stream that
 * bypasses it.
 */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { largeHospital, largeSeats, PASSWORD, PIN } from '#test/support/box/large-hospital.js';
import { clock, SERVICE_ADDRESSES, SITE_NODES } from '#test/support/box/test-box.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { withBenchBox } from '#test/support/box/bench-box.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'media';
export const metrics: Metrics = {
  heldCalls: { unit: 'calls', help: 'concurrent connected calls across both nodes' },
  brokenCalls: { unit: 'calls', help: 'calls that ended prematurely' },
  sentPackets: { unit: 'packets', help: 'RTP packets sent by all parties' },
  lostPackets: { unit: 'packets', help: 'RTP packets lost, by sequence number' },
  besideLostPackets: {
    unit: 'packets',
    help: 'RTP packets lost in a direct call of the same length between two phones (baseline)',
  },
};
export const trials = { full: 1, quick: 1 };

const CALLS = { full: 200, quick: 40 };
const SECONDS = { full: 300, quick: 20 };
/** One packet every 100 ms. The test machine cannot generate 50 packets per second for 200 calls. */
const RTP_EVERY = 5;
const MAIN = '01065129000';
/** Seats reserved for emergency calls. */
const RESERVED = 2;
const PHONE_ADDRESSES = 16;

class MediaLoad {
  readonly #phones: UaFarm;
  readonly #trunk: UaFarm;

  constructor(phones: UaFarm, trunk: UaFarm) {
    this.#phones = phones;
    this.#trunk = trunk;
  }

  async open(calls: number): Promise<void> {
    for (const [index, { extension, node, agent }] of largeSeats(calls + RESERVED)
      .slice(RESERVED)
      .entries()) {
      await this.#phones.open({
        agent: extension,
        password: PASSWORD,
        rtpEvery: RTP_EVERY,
        address: `10.77.0.${String(100 + (index % PHONE_ADDRESSES))}`,
        policy: { kind: 'answer', afterMs: 0 },
        server: { address: SERVICE_ADDRESSES[node], port: 5060 },
      });
      await this.#phones.register(extension, 3600);
      await this.#phones.call(extension, `*11*${agent}*${PIN}#`);
    }
    for (const [index, node] of SITE_NODES.entries())
      await this.#trunk.open({
        agent: `carrier-${node}`,
        address: '10.77.0.20',
        port: 5060 + index * 10,
        rtpEvery: RTP_EVERY,
        server: { address: SERVICE_ADDRESSES[node], port: 5060 },
      });
    const beside = { address: '10.77.0.115', port: 5090 };
    await this.#phones.open({
      agent: 'beside',
      ...beside,
      rtpEvery: RTP_EVERY,
      policy: { kind: 'answer', afterMs: 0 },
      server: { address: SERVICE_ADDRESSES.a, port: 5060 },
    });
    await this.#trunk.call('carrier-a', 'sip:beside@10.77.0.115:5090');
  }

  async dial(calls: number): Promise<void> {
    for (let index = 0; index < calls; index += 1) {
      await this.#trunk.call(
        `carrier-${SITE_NODES[index % 2] ?? 'a'}`,
        MAIN,
        `139${String(index).padStart(8, '0')}`,
      );
      await clock.sleep(50);
    }
    await waitFor(
      'all calls are connected',
      async () => {
        const talking = await this.calls();
        return talking.length === calls * 2 || notYet(talking.length);
      },
      { deadlineMs: 30_000 },
    );
    for (const farm of [this.#phones, this.#trunk])
      for (const { id, progress } of await farm.allCalls())
        if (progress === 'up') await farm.command({ do: 'reset', call: id });
  }

  /** Returns the reports of both parties of every connected call. */
  async calls(): Promise<readonly CallReport[]> {
    const all = await this.#all();
    return all.filter(
      ({ progress, dialled, agent }) =>
        progress === 'up' && agent !== 'beside' && !dialled.startsWith('*') && dialled !== 'beside',
    );
  }

  async beside(): Promise<readonly CallReport[]> {
    return (await this.#all()).filter(({ dialled }) => dialled === 'beside');
  }

  async #all(): Promise<readonly CallReport[]> {
    return [...(await this.#phones.allCalls()), ...(await this.#trunk.allCalls())];
  }
}

function sum(calls: readonly CallReport[], what: 'sent' | 'lost'): number {
  return calls.reduce((total, { audio }) => total + audio[what], 0);
}

export async function run(context: BenchContext): Promise<void> {
  const [calls, seconds] = context.quick ? [CALLS.quick, SECONDS.quick] : [CALLS.full, SECONDS.full];
  await withBenchBox(largeHospital(calls + RESERVED, RESERVED / 2), async (_box, phones, trunk) => {
    const load = new MediaLoad(phones, trunk);
    await load.open(calls);
    await load.dial(calls);
    context.log(`${String(calls)} calls stay connected for ${String(seconds)} s`);
    await clock.sleep(seconds * 1000);
    const talking = await load.calls();
    context.add('heldCalls', calls);
    context.add('brokenCalls', calls - talking.length / 2);
    context.add('sentPackets', sum(talking, 'sent'));
    context.add('lostPackets', sum(talking, 'lost'));
    context.add('besideLostPackets', sum(await load.beside(), 'lost'));
  });
}
