/** A box with a hospital of its own and both farms of user agents, for as long as a bench needs it. */
import type { CallDocuments } from '../../../firmware-config/render/render-node.js';
import type { Box } from '../../../ops/lab/box.js';
import { getSpace } from '../../../ops/lab/box-plan.js';
import { UaFarm } from '../../../ops/softphone/ua-farm.js';
import type { AgentOrder } from '../../../ops/softphone/ua-commands.js';
import { waitFor } from '../wait.js';
import { largeSeats, PASSWORD, PIN, type LargeSeat } from './large-hospital.js';
import { clock, isEverythingInSync, makeTestBox, SERVICE_ADDRESSES, SITE_NODES } from './test-box.js';

const PHONE_ADDRESSES = 16;

/** A phone that answers at once and sends nothing, unless `more` says otherwise, and a call-taker who is logged in. */
export async function staffSeat(
  phones: UaFarm,
  { extension, node, callTaker }: LargeSeat,
  more: Partial<AgentOrder> = {},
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
  const id = await phones.call(extension, `*11*${callTaker}*${PIN}#`);
  await waitFor(`${callTaker} is logged in`, async () => {
    const { progress } = await phones.report(id);
    return progress === 'up' || progress === 'over';
  });
  await phones.order({ do: 'hangUp', call: id });
}

export async function staffSeats(phones: UaFarm, seats: number): Promise<void> {
  for (const seat of largeSeats(seats)) await staffSeat(phones, seat);
}

/** `carrier-a` and `carrier-b`, each of which calls one service address and sends nothing. */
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

export async function withBenchBox(
  calls: CallDocuments,
  use: (box: Box, phones: UaFarm, trunk: UaFarm) => Promise<void>,
): Promise<void> {
  const { box } = makeTestBox({ calls });
  const farms: UaFarm[] = [];
  const farm = async (id: string): Promise<UaFarm> => {
    const started = await UaFarm.start(getSpace(box.plan, id).namespace, clock);
    farms.push(started);
    return started;
  };
  try {
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
    await use(box, await farm('phones'), await farm('trunk'));
  } finally {
    for (const one of farms) await one.stop();
    await box.stop();
  }
}
