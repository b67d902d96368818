/** Measures `configApplyMs`: how long a change in the panel takes to work on every node. */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { Applied, Credentials } from '#web-admin/features/telephony/phones/schemas.js';
import { clock, DR_ADDRESSES, SERVICE_ADDRESSES } from '../box/test-box.js';
import { notYet, waitFor } from '../wait.js';

export interface PhonesApi {
  readonly add: (phone: object) => Promise<Applied & Credentials>;
  readonly remove: (id: string) => Promise<unknown>;
}

const SERVERS = Object.values({ ...SERVICE_ADDRESSES, ...DR_ADDRESSES });

/**
 * Adds a phone through the panel, and deletes it afterwards.
 * @param servers Default: both nodes and the DR site.
 * @returns The milliseconds from sending the request until the phone has registered at every server.
 */
export async function measureConfigApply(
  phones: UaFarm,
  panel: PhonesApi,
  phoneAddress = '10.77.0.115',
  servers: readonly string[] = SERVERS,
): Promise<number> {
  const startedMs = clock.monotonicMs();
  const added = await panel.add({ extension: '8999', media: 'rtp' });
  const { id, user, password } = added;
  if (typeof password !== 'string') throw new Error(`the phone was not added: ${JSON.stringify(added)}`);
  await Promise.all(
    servers.map(async (address) => {
      const agent = `new phone at ${address}`;
      await phones.open({ agent, user, password, address: phoneAddress, server: { address, port: 5060 } });
      await waitFor(`the ${agent} registers`, async () => {
        const answer = await phones.register(agent);
        return answer === 200 || notYet(answer);
      });
      await phones.command({ do: 'close', agent });
    }),
  );
  const elapsedMs = clock.monotonicMs() - startedMs;
  await panel.remove(id);
  return elapsedMs;
}
