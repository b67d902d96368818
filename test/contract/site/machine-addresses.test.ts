/**
 * Tries and takes new addresses with the real kernel, iproute2 and arping, in a namespace on a LAN with a router.
 * @needs root
 */
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { RealClock } from '#cluster/base/clock.js';
import type { AddressRequest } from '#cluster/contracts/addresses.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { listFormerAddresses, planAddresses } from '#ops/addresses/plan-addresses.js';
import { keepOwnAddress, takeOwnAddress } from '#ops/membership/own-address.js';
import { findDefaultRoute, readLinks, type Run } from '#ops/membership/read-links.js';
import { endAddressTrial, startAddressTrial } from '#ops/network/address-trial.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { inNamespace, run } from '#ops/tooling/lab/shell.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const clock = new RealClock();
const SITE = parseSite(exampleSite());
const AT_BOOT = '10.78.0.1/24 via 10.78.0.254';
const TRIAL = {
  device: 'eth0',
  newAddresses: ['10.20.0.1'],
  network: { address: '10.20.0.1/24', gateway: '10.20.0.254' },
  port: 0,
};

const moveTo = (address: string, serviceAddress: string) => [{ hostId: 'd', address, serviceAddress }];
const MOVES: readonly (readonly [Partial<AddressRequest>, string])[] = [
  [{ hosts: moveTo('10.78.0.5', '10.78.0.1') }, '10.78.0.5/24 via 10.78.0.254'],
  [{ subnet: '10.78.0.0/23' }, '10.78.0.1/23 via 10.78.0.254'],
  [{ gateway: '10.78.0.253' }, '10.78.0.1/24 via 10.78.0.253'],
  [
    { subnet: '10.20.0.0/24', gateway: '10.20.0.254', hosts: moveTo('10.20.0.1', '10.20.0.11') },
    '10.20.0.1/24 via 10.20.0.254',
  ],
];

async function openMachine(t: TestContext) {
  skipWithoutNamespaces(t);
  // With the lab's prefix, a site that starts meanwhile would delete them as leftovers.
  const [own, lan] = [`machine-${randomUUID()}`, `lan-${randomUUID()}`];
  for (const name of [own, lan]) {
    await run(['ip', 'netns', 'add', name], { clock });
    t.defer(() => run(['ip', 'netns', 'delete', name], { clock }));
  }
  const inMachine: Run = (...command) => run(inNamespace(own, command), { clock });
  const shell = (script: string) => inMachine('sh', '-ec', script);
  await shell(`ip link set lo up; ip link add eth0 up type veth peer name lan netns ${lan}; ip -n ${lan} link set lan up
    for net in 78 20; do ip -n ${lan} address add 10.$net.0.254/24 dev lan; done`);
  const boot = () =>
    shell(
      'ip -4 address flush dev eth0; ip address add 10.78.0.1/24 dev eth0; ip route add default via 10.78.0.254',
    );
  await boot();
  const describe = async (): Promise<string> => {
    const addresses = (await readLinks(inMachine)).addresses.map(({ address }) => address);
    return `${addresses.join(' ')} via ${(await findDefaultRoute(inMachine))?.gateway ?? ''}`;
  };
  return { inMachine, shell, boot, describe };
}

spec("a machine's new address", { deadlineMs: 90_000 }, (it) => {
  it('is tried without changing the routes of the services, and leaves nothing behind', async (t) => {
    const { inMachine, shell, describe } = await openMachine(t);
    const readRouting = () => shell('ip -4 rule; ip -4 route show table all | sed "s/linkdown //"');
    const before = await readRouting();
    await startAddressTrial(TRIAL, inMachine);
    assert.match(await shell('ip route get 10.77.0.1 from 10.20.0.1'), 'via 10.20.0.254');
    assert.match(await shell('ip route get 10.20.0.99'), 'via 10.78.0.254 dev eth0 src 10.78.0.1');
    for (let time = 0; time < 2; time += 1) await endAddressTrial(TRIAL, inMachine);
    assert.equal([await describe(), await readRouting()], [AT_BOOT, before]);
  });

  it('is refused if another device has it, or if the gateway does not answer', async (t) => {
    const { inMachine } = await openMachine(t);
    const taken = { ...TRIAL, newAddresses: ['10.20.0.254'] };
    await assertRejects(startAddressTrial(taken, inMachine), /another device answers for 10.20.0.254/);
    const mistyped = { ...TRIAL, network: { ...TRIAL.network, gateway: '10.20.0.245' } };
    await assertRejects(startAddressTrial(mistyped, inMachine), /gateway 10.20.0.245 does not answer/);
  });

  it('replaces the former one after an interruption at any command, and again after a boot', async (t) => {
    const { inMachine, boot, describe } = await openMachine(t);
    const data = await mkdtemp(`${tmpdir()}/wardline-addresses-`);
    t.defer(() => rm(data, { recursive: true }));
    const node = parseNode({ version: 1, nodeId: 'd', interface: 'eth0', paths: { data, config: data } });
    for (const [request, expected] of MOVES) {
      const site = planAddresses(SITE, { location: 'dr', hosts: [], ...request });
      const newMove = () => ({ site, moved: listFormerAddresses(SITE, site, randomUUID()) });
      for (let count = 1, isComplete = false; !isComplete; count += 1) {
        const state = newMove();
        let left = count;
        const interrupted: Run = (...command) =>
          (left -= 1) < 0 ? Promise.reject(new Error('killed')) : inMachine(...command);
        await boot();
        await takeOwnAddress(state, node, interrupted).catch(() => takeOwnAddress(state, node, inMachine));
        assert.is(await describe(), expected);
        isComplete = left >= 0;
      }
      await boot();
      await keepOwnAddress(newMove(), node, inMachine);
      assert.is(await describe(), expected);
    }
  });
});
