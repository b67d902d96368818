/**
 * Installed nodes get new addresses from the panel. Node a has the vault, and Wardline configures its interface, as on an
 * appliance. Node b is a hospital's own Debian, which boots with its first address every time.
 */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import type { Body } from '#web-admin/http/contract.js';
import { ContainerSite } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { ANSWERS, Operator, PARTNER, SLOW } from '#test/support/containers/operator.js';
import { callEmergency, startCarrier } from '#test/support/containers/telephones.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const LONG = { deadlineMs: 420_000 };

function untilAddresses(machine: Container, expected: string): Promise<unknown> {
  const probe = async () => {
    const found = await machine.run('ip -4 -brief address show dev eth0; ip route show default');
    return (
      found
        .match(/10\.[\d./]+/g)
        ?.toSorted()
        .join(' ') === expected || notYet(found)
    );
  };
  return waitFor(`${machine.name} has the addresses and the gateway ${expected}`, probe, SLOW);
}

spec('new addresses for installed nodes', (it, before) => {
  let site: ContainerSite;
  let a: Container, b: Container;
  let farm: UaFarm;
  let operator: Operator;
  let login: { user: string; password: string };

  async function readdress(request: Omit<Body<'POST /api/addresses/changes'>, 'location'>): Promise<void> {
    const { state, steps } = await operator.readdress({ location: 'site', ...request });
    process.stdout.write(`${steps.map(({ id, durationMs = 0 }) => `${id} ${durationMs} ms`).join(', ')}\n`);
    assert.is(state, 'passed', JSON.stringify(steps));
  }

  /** The phone was added before the first change, so its password shows that the store has been kept. */
  async function assertServing(address: string, phoneAddress: string): Promise<void> {
    const agent = `8000 at ${address}`;
    const policy = { kind: 'answer', afterMs: 0 } as const;
    await farm.open({ agent, ...login, address: phoneAddress, server: { address, port: 5060 }, policy });
    await waitFor('the phone is registered', async () => (await farm.register(agent, 3600)) === 200, SLOW);
    await farm.command({ do: 'hangUp', call: await callEmergency(farm, address) });
    const hasKeys = async () => (await operator.call('GET /api/vaults'))[0]?.state === 'unsealed';
    await waitFor('the vault has its keys', hasKeys, SLOW);
  }

  before({ deadlineMs: 600_000 }, async (t) => {
    site = await ContainerSite.start();
    t.defer(() => site.stop());
    const built = await site.buildPackage();
    farm = await startCarrier(site);
    t.defer(() => farm.stop());
    [a, b] = await Promise.all([
      site.addMachine('a', '10.77.0.1', built),
      site.addMachine('b', '10.77.0.2', built),
    ]);
    const service = { ports: ['eth0'], address: '10.77.0.1/24', gateway: '10.77.0.254' };
    await a.run('touch /etc/wardline-appliance && systemctl enable systemd-networkd');
    await a.run('wardline network change - && wardline network confirm', JSON.stringify({ service }));
    operator = await Operator.initialise(site, a);
    const departments = ANSWERS.departments.map(({ id }) => id);
    const phone = { extension: '8000', media: 'rtp', departments, takesEmergencies: true };
    const { user, password } = await operator.call('POST /api/phones', phone);
    login = { user, password: password ?? '' };
  });

  it('moves the only node', LONG, async () => {
    await readdress({ hosts: [{ hostId: 'a', address: '10.77.0.5' }] });
    await untilAddresses(a, '10.77.0.11/32 10.77.0.254 10.77.0.5/24');
  });

  it('moves the first node of a pair, with its data and its keys', LONG, async () => {
    await operator.join(b, PARTNER);
    await readdress({ hosts: [{ hostId: 'a', address: '10.77.0.3', serviceAddress: '10.77.0.13' }] });
    await untilAddresses(a, '10.77.0.13/32 10.77.0.254 10.77.0.3/24');
    await assertServing('10.77.0.13', '10.77.0.254');
  });

  it(
    'moves the pair to another subnet once that is routed, although a node loses its power',
    LONG,
    async () => {
      const request: Body<'POST /api/addresses/changes'> = {
        location: 'site',
        subnet: '10.77.1.0/24',
        gateway: '10.77.1.254',
        hosts: [
          { hostId: 'a', address: '10.77.1.1', serviceAddress: '10.77.1.11' },
          { hostId: 'b', address: '10.77.1.2', serviceAddress: '10.77.1.12' },
        ],
      };
      assert.is((await operator.readdress(request)).steps[0]?.failure?.code, 'ADDRESS_NO_GATEWAY');
      await untilAddresses(a, '10.77.0.13/32 10.77.0.254 10.77.0.3/24');

      await site.runInRouter(['ip', 'address', 'add', '10.77.1.254/24', 'dev', 'br77']);
      const cutPower = async (): Promise<void> => {
        await b.run('until grep -q 10.77.1.2 /var/lib/wardline/site/state.json; do sleep 0.2; done');
        await b.powerOff();
        await b.powerOn();
      };
      await Promise.all([readdress(request), cutPower()]);
      await untilAddresses(a, '10.77.1.1/24 10.77.1.11/32 10.77.1.254');
      await untilAddresses(b, '10.77.1.12/32 10.77.1.2/24 10.77.1.254');
      assert.match(await a.run('cat /etc/systemd/network/05-wardline-1-*'), 'Address=10.77.1.1/24');
      await assertServing('10.77.1.11', '10.77.1.254');
    },
  );
});
