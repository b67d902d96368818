/** Runs a lab site with a custom hospital configuration and both user-agent farms for the duration of a benchmark. */
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';
import { waitFor } from '../wait.js';
import { largeSeats, PASSWORD, PIN, type LargeSeat } from './large-hospital.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  SITE_NODES,
  type TestBoxOptions,
} from './test-box.js';

const PHONE_ADDRESSES = 16;

/**
 * Registers the seat's phone and logs its agent in. Unless `more` overrides it, the phone answers immediately and sends
 * no RTP.
 */
export async function staffSeat(
  phones: UaFarm,
  { extension, node, agent }: LargeSeat,
  more: Partial<OpenUaCommand> = {},
): Promise<void> {
  await phones.open({
    agent: extension,
    password: PASSWORD,
    rtpEvery: 0,
    policy: { kind: 'answer', afterMs: 0 },
    address: `10.77.0.${String(100 + (Number(extension) % PHONE_ADDRESSES))}`,
    server: { address: SERVICE_ADDRESSES[node], port: 5060 },
    ...more,
  });
  const status = await phones.register(extension, 3600);
  if (status !== 200) throw new Error(`${extension} cannot register: ${String(status)}`);
  const id = await phones.call(extension, `*11*${agent}*${PIN}#`);
  await waitFor(`${agent} is logged in`, async () => {
    const { progress } = await phones.report(id);
    return progress === 'up' || progress === 'over';
  });
  await phones.command({ do: 'hangUp', call: id });
}

export async function staffSeats(phones: UaFarm, seats: number): Promise<void> {
  for (const seat of largeSeats(seats)) await staffSeat(phones, seat);
}

/** Opens `carrier-a` and `carrier-b`. Each calls one service address and sends no RTP. */
export async function openCarriers(trunk: UaFarm): Promise<void> {
  for (const [index, node] of SITE_NODES.entries())
    await trunk.open({
      agent: `carrier-${node}`,
      address: '10.77.0.20',
      port: 5060 + index * 10,
      rtpEvery: 0,
      server: { address: SERVICE_ADDRESSES[node], port: 5060 },
    });
}

export async function withBenchBox<T>(
  calls: CallConfigs,
  use: (box: Box, phones: UaFarm, trunk: UaFarm) => Promise<T>,
  options: TestBoxOptions = {},
): Promise<T> {
  const { box } = makeTestBox({ ...options, calls });
  const farms: UaFarm[] = [];
  const farm = async (id: string): Promise<UaFarm> => {
    const started = await UaFarm.start(getSpace(box.plan, id).namespace, clock);
    farms.push(started);
    return started;
  };
  try {
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    return await use(box, await farm('phones'), await farm('trunk'));
  } finally {
    for (const one of farms) await one.stop();
    await box.stop();
  }
}
