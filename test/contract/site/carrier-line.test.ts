/**
 * Sends datagrams through the kernel's rules for a dedicated line, between a carrier and two nodes that run no service.
 * @needs root
 */
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { BoxNetwork } from '#ops/tooling/lab/box-network.js';
import { claimBox, releaseBox } from '#ops/tooling/lab/leftovers.js';
import { planBox } from '#ops/tooling/lab/box-plan.js';
import { run } from '#ops/tooling/lab/shell.js';
import { NO_IMPAIRMENT } from '#ops/tooling/lab/wan/impairment.js';
import { openLineKernel, type Path } from '#test/support/box/line-kernel.js';
import { linePlans, lineTrunk, site } from '#test/support/line-trunk.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, spec } from '#test/support/spec.js';

const clock = new RealClock();
const boxId = `t${String(systemRng().integer(0, 999_999))}`;
const ROUTED = linePlans(lineTrunk({ gateway: '10.79.5.1', routes: ['172.20.0.0/16'] }));
const SERVER = '10.79.5.1:5060';

const { shell, exchange, assertOpen, apply, prepareNodes, describeNode } = openLineKernel(boxId, (command) =>
  run(command, { clock, deadlineMs: 60_000 }),
);

spec('a dedicated line in the kernel', { deadlineMs: 90_000 }, (it, before) => {
  let untouched = '';

  before(skipWithoutNamespaces);
  before(async (t) => {
    const programs = { nodeProgram: '', shuttleProgram: '', seed: '', report: () => undefined };
    const network = new BoxNetwork({ plan: planBox(boxId, site), clock, wan: NO_IMPAIRMENT, ...programs });
    t.defer(() => releaseBox(boxId, clock));
    t.defer(() => network.close());
    await claimBox(boxId, clock);
    await network.open();
    await network.connectLine();
    await shell(
      'line',
      'ip address add 172.20.0.9/32 dev lo; sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2',
    );
    await prepareNodes();
    untouched = await describeNode();
  });

  for (const holder of ['b', 'a'])
    it(`carries SIP and the RTP of both nodes on one address while ${holder} holds it`, async () => {
      await apply(ROUTED, holder);
      await assertOpen(
        [`line ${SERVER}`, '10.79.5.2:5060', 'a 10.77.0.11:5060'],
        ['line 10.79.5.1:7000', '10.79.5.2:30000', 'a 10.77.0.11:30000'],
        ['line 10.79.5.1:7000', '10.79.5.2:40000', 'b 10.77.0.12:30000'],
        ['line 172.20.0.9:7000', '10.79.5.2:39999', 'a 10.77.0.11:39999'],
        ['line 172.20.0.9:7000', '10.79.5.2:49999', 'b 10.77.0.12:39999'],
        ['phones 10.77.0.100:7000', '10.77.0.12:30000', 'b 10.77.0.12:30000'],
      );
    });

  it('lets nothing else in or out, even for a carrier that routes to the LAN or forges its source', async () => {
    await shell('line', 'ip route add default via 10.79.5.2');
    await shell('phones', 'ip route add 10.79.5.0/29 via 10.77.0.1');
    const paths: Path[] = [
      [`line ${SERVER}`, '10.79.5.2:161', 'a 0.0.0.0:161'],
      [`line ${SERVER}`, '10.77.0.1:5060', 'a 0.0.0.0:5060'],
      [`line ${SERVER}`, '10.77.0.11:5060', 'a 0.0.0.0:5060'],
      [`line ${SERVER}`, '10.77.0.100:5060', 'phones 0.0.0.0:5060'],
      ['line 10.77.0.20:5060', '10.79.5.2:5060', 'a 0.0.0.0:5060'],
      ['line 10.77.0.100:7000', '10.79.5.2:30000', 'a 0.0.0.0:30000'],
      ['phones 10.77.0.100:5060', SERVER, `line ${SERVER}`],
      ['a 10.77.0.11:161', SERVER, `line ${SERVER}`],
    ];
    assert.equal(
      await exchange(paths, 0.1),
      paths.map(() => 'lost'),
    );
  });

  it("shares the LAN's port with a line to a NAT router", async () => {
    await shell('his', 'ip address add 198.51.100.7/32 dev lo');
    const line = { port: 'eth0', address: '10.77.0.13/24', gateway: '10.77.0.30' };
    await apply(linePlans(lineTrunk(line, { host: '198.51.100.7' })), 'a');
    await assertOpen(
      ['his 198.51.100.7:5060', '10.77.0.13:5060', 'a 10.77.0.11:5060'],
      ['his 198.51.100.7:7000', '10.77.0.13:40002', 'b 10.77.0.12:30002'],
      ['his 10.77.0.30:7000', '10.77.0.1:161', 'a 10.77.0.1:161'],
    );
  });

  it('leaves a port alone that has another use', async () => {
    await shell('b', 'ip address add 10.79.5.6/29 dev eth1');
    assert.equal(await apply(ROUTED, 'a'), ['10.79.5.2', '']);
    await assertOpen([`line ${SERVER}`, '10.79.5.6:161', 'b 10.79.5.6:161']);
  });

  it('leaves nothing behind when the line is removed', async () => {
    await apply(undefined, 'a');
    assert.is(await describeNode(), untouched);
  });
});
