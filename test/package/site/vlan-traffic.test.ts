/**
 * Tagged traffic under Debian's own kernel, because the host's may lack 802.1Q. systemd-networkd sets up the service
 * interface from the rendered files, and the node service's code sets up the line. No service runs.
 */
import { dirname } from 'node:path';
import { renderNetwork } from '#firmware-config/render/machine-network.js';
import { namespaceName } from '#ops/tooling/lab/box-plan.js';
import { openLineKernel } from '#test/support/box/line-kernel.js';
import { startDebianKernel, type Execute } from '#test/support/image/debian-kernel.js';
import { linePlans, lineTrunk } from '#test/support/line-trunk.js';
import { assert, spec } from '#test/support/spec.js';

const BOX = 'vlan';
const PREFIX = namespaceName(BOX, '');
/** Each machine has two ports, on two switches that pass tags through. */
const CABLES = `ip netns add switch
  for port in eth0 eth1; do ip -n switch link add $port up type bridge; done
  for id in a b phones line; do
    ip netns add ${PREFIX}$id; ip -n ${PREFIX}$id link set lo up
    for port in eth0 eth1; do
      ip -n switch link add $id$port up master $port type veth peer name $port netns ${PREFIX}$id
    done
  done`;

function planHost(port: string, vlan: number, address: string): string {
  return `ip link set ${port} up; ip link add link ${port} name own up type vlan id ${String(vlan)}; ip address add ${address} dev own`;
}

/** Without udev, networkd manages a port only if /sys is read-only. */
function planNetworkd(address: string): string {
  const service = { ports: ['eth0'], vlan: 20, address, gateway: '10.77.0.254' };
  const files = renderNetwork({ service, dnsServers: [], timeServers: [], openings: [] });
  return [
    'mkdir -p /run/systemd; mount -t tmpfs tmpfs /run/systemd; mount -t tmpfs tmpfs /etc/systemd/network; mount -o remount,ro /sys',
    ...files.map(({ path, content }) => `mkdir -p ${dirname(path)}; cat >${path} <<'END'\n${content}END`),
    '/lib/systemd/systemd-networkd &',
    'for _ in $(seq 60); do ip route | grep -q default && exit; sleep 1; done; ip address >&2; exit 1',
  ].join('\n');
}

spec('traffic on a VLAN', { deadlineMs: 600_000 }, (it, before) => {
  let execute: Execute;
  const { shell, exchange, assertOpen, apply, prepareNodes, describeNode } = openLineKernel(
    BOX,
    (command) => execute(command),
    'vlan20',
  );
  let untouched = '';

  before({ deadlineMs: 900_000 }, async (t) => {
    execute = await startDebianKernel(t);
    await execute(['sh', '-ec', CABLES]);
    await shell('a', planNetworkd('10.77.0.1/24'));
    await shell('b', planNetworkd('10.77.0.2/24'));
    await shell('phones', planHost('eth0', 20, '10.77.0.100/24'));
    await prepareNodes();
    untouched = await describeNode();
  });

  it('reaches the service addresses and the partner over a tagged service interface', () =>
    assertOpen(
      ['phones 10.77.0.100:5060', '10.77.0.11:5060', 'a 10.77.0.11:5060'],
      ['phones 10.77.0.100:7000', '10.77.0.12:30000', 'b 10.77.0.12:30000'],
      ['a 10.77.0.1:7000', '10.77.0.2:7000', 'b 10.77.0.2:7000'],
    ));

  for (const [name, port, vlan, holder] of [
    ["the LAN's port", 'eth0', 30, 'b'],
    ['a port of its own', 'eth1', 4094, 'a'],
  ] as const)
    it(`carries a dedicated line on ${name}, for both nodes`, async () => {
      await shell('line', `ip link delete own || true; ${planHost(port, vlan, '10.79.5.1/29')}`);
      assert.equal(await apply(linePlans(lineTrunk({ port, vlan })), holder, true), [
        '10.79.5.2',
        '10.79.5.2',
      ]);
      await assertOpen(
        ['line 10.79.5.1:5060', '10.79.5.2:5060', 'a 10.77.0.11:5060'],
        ['line 10.79.5.1:7000', '10.79.5.2:30000', 'a 10.77.0.11:30000'],
        ['line 10.79.5.1:7000', '10.79.5.2:40000', 'b 10.77.0.12:30000'],
        ['phones 10.77.0.100:7000', '10.77.0.12:30000', 'b 10.77.0.12:30000'],
      );
    });

  it("admits nothing else on the line's VLAN, and nothing untagged on its port", async () => {
    await shell('line', 'ip route add default via 10.79.5.2');
    assert.equal(await exchange([['line 10.79.5.1:5060', '10.77.0.1:161', 'a 0.0.0.0:161']], 2), ['lost']);
    await shell('line', 'ip link delete own; ip address add 10.79.5.1/29 dev eth1');
    assert.equal(await exchange([['line 10.79.5.1:5060', '10.79.5.2:5060', 'a 0.0.0.0:5060']], 2), ['lost']);
  });

  it('leaves nothing behind when the line is removed', async () => {
    await apply(undefined, 'a');
    assert.is(await describeNode(), untouched);
    assert.not.match(await shell('a', 'ip -brief link'), /wl\d/);
  });
});
