/** A carrier and a desk phone for a site of containers. */
import { UaFarm } from '../../../ops/softphone/ua-farm.js';
import { notYet, waitFor } from '../wait.js';
import { CARRIER_ADDRESS, clock, type ContainerSite } from './container-site.js';
import { ANSWERS, SLOW, type Operator } from './operator.js';

const server = { address: ANSWERS.serviceAddress, port: 5060 };
const DEPARTMENTS = ANSWERS.departments.map(({ id }) => id);
const PACKETS_MIN = 100;

/** Starts a carrier that delivers calls to the hospital's numbers back to it. The caller must stop the result. */
export async function startCarrier(site: ContainerSite): Promise<UaFarm> {
  const farm = await UaFarm.start(site.router, clock);
  const policy = { kind: 'return', prefix: '+8610651' } as const;
  await farm.open({ agent: 'carrier', address: CARRIER_ADDRESS, port: 5060, server, policy });
  return farm;
}

/** Adds a phone and an agent in the panel, registers the phone and logs the agent in. */
export async function addAgent(farm: UaFarm, operator: Operator): Promise<void> {
  // The first phone must take emergencies, and such a phone would be reserved for them.
  const reserved = { extension: '8000', departments: DEPARTMENTS, takesEmergencies: true };
  await operator.call('POST /api/phones', reserved);
  const phone = { extension: '8001', media: 'rtp', departments: DEPARTMENTS };
  const { user, password } = await operator.call('POST /api/phones', phone);
  const agent = { name: 'Wang Fang', pin: '4831', departments: DEPARTMENTS, skills: [], language: 'zh' };
  await operator.call('POST /api/staff/agents/:agentId', agent, '1001');
  const policy = { kind: 'answer', afterMs: 0 } as const;
  await farm.open({ agent: 'phone', user, password: password ?? '', address: '10.77.0.254', server, policy });
  await waitFor('the phone is registered', async () => (await farm.register('phone')) === 200, SLOW);
  const login = await farm.call('phone', '*11*1001*4831#');
  await waitFor('the login has ended', async () => (await farm.report(login)).endedBy, SLOW);
}

/** Calls the reception from outside, and hangs up once the agent has heard the caller. */
export async function callReception(farm: UaFarm): Promise<void> {
  const before = (await farm.calls('phone')).length;
  const call = await farm.call('carrier', '+861065129000', '+8613800000001');
  await waitFor(
    'the agent hears the caller',
    async () => {
      const [answered] = (await farm.calls('phone')).slice(before);
      return (answered?.audio.received ?? 0) > PACKETS_MIN || notYet([answered, await farm.report(call)]);
    },
    { ...SLOW, deadlineMs: 45_000 },
  );
  await farm.command({ do: 'hangUp', call });
}
