/** The Service-Route of a registration (RFC 3608), on a pair of nodes. */
import type { RegistrationAnswer } from '#appliance/call-control/ports/signalling-port.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { sipPeersOf } from '#firmware-config/render/sip-engine-json.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { site } from '#test/support/line-trunk.js';
import { assert, spec } from '#test/support/spec.js';

const FIRST = '<sip:orig@scscf1.ims.example;lr>';
const SECOND = '<sip:orig@scscf2.ims.example;lr>';
const LINE = { port: 'eth1', address: '10.79.5.2/29' };

async function open(settings: Partial<TelephonyTrunk>) {
  const clock = new FakeClock();
  const carrier = { status: 200, serviceRoute: FIRST as string | undefined, isSilent: false };
  const register = (): Promise<RegistrationAnswer> =>
    new Promise((resolve) => {
      if (!carrier.isSilent) resolve({ ...carrier, expiresSeconds: 60 });
    });
  const changes: string[] = [];
  const start = (id: 'a' | 'b'): FakeCallNode => {
    const node = new FakeCallNode(id, clock, undefined, {
      signalling: { register },
      onServiceRouteChanged: () => void changes.push(id),
    });
    edit(node, {});
    return node;
  };
  const edit = (node: FakeCallNode, more: Partial<TelephonyTrunk>): void => {
    const [main, ...others] = node.telephony.trunks;
    node.telephony.trunks = [
      { ...main!, kind: 'registering', user: 'ward', ...settings, ...more },
      ...others,
    ];
    node.control.onTelephonyChanged();
  };
  const [a, b] = [start('a'), start('b')];
  a.connect(b);
  a.control.registrar.setHeld('a', true);
  b.control.registrar.setHeld('b', true);
  await clock.advance(1000);
  return { clock, carrier, a, b, start, edit, changes };
}

function routeOf({ control }: FakeCallNode, homeNodeId: string): string | undefined {
  const route = control.destinations.findAutomated({ trunkId: 'main', number: '+8613900000042', homeNodeId });
  return route!.headers['X-Preloaded-Route'];
}

spec('the Service-Route of a trunk', (it) => {
  it('is used by the node that does not register a dedicated line, also after its restart', async () => {
    const { clock, a, b, start } = await open({ line: LINE });
    assert.equal([routeOf(a, 'a'), routeOf(b, 'b')], [FIRST, FIRST]);
    a.disconnect();
    const restarted = start('b');
    a.connect(restarted);
    await clock.advance(1000);
    assert.is(routeOf(restarted, 'b'), FIRST);
  });

  it('is that of the calling address, from the first moment of a takeover', async () => {
    const { clock, carrier, a, b } = await open({});
    carrier.serviceRoute = SECOND;
    a.control.registrar.refresh();
    await clock.advance(1000);
    carrier.isSilent = true;
    a.disconnect();
    b.control.registrar.setHeld('a', true);
    await clock.advance(1000);
    assert.equal([routeOf(b, 'a'), routeOf(b, 'b')], [SECOND, FIRST]);
  });

  it('is not replaced by the older one of a partner that returns', async () => {
    const { clock, carrier, a, b } = await open({ line: LINE });
    a.disconnect();
    a.control.registrar.setHeld('a', false);
    carrier.serviceRoute = SECOND;
    b.control.registrar.setHeld('a', true);
    await clock.advance(1000);
    a.connect(b);
    await clock.advance(1000);
    assert.equal([routeOf(a, 'a'), routeOf(b, 'b')], [SECOND, SECOND]);
  });

  for (const [name, answer, route] of [
    ['is dropped by a refresh without one', { serviceRoute: undefined }, undefined],
    ['is dropped by a refused refresh', { status: 403 }, undefined],
    ['outlasts a refresh that gets no response', { status: 408, serviceRoute: undefined }, FIRST],
  ] as const)
    it(name, async () => {
      const { clock, carrier, a, b } = await open({ line: LINE });
      assert.is(routeOf(b, 'b'), FIRST);
      Object.assign(carrier, answer);
      await clock.advance(31_000);
      assert.equal([routeOf(a, 'a'), routeOf(b, 'b')], [route, route]);
    });

  it("reaches each node's SIP engine for the emergency fallback whenever it changes", async () => {
    const { clock, carrier, a, b, changes } = await open({ line: LINE });
    const fallbackRouteOf = ({ telephony, control }: FakeCallNode): string | undefined => {
      const configs = { ...parseExampleCalls(site), telephony };
      const findRoute = (id: string) => control.registrar.findServiceRoute(id);
      const { fallback } = sipPeersOf(site, { nodeId: 'b' } as NodeConfig, configs, findRoute);
      return fallback?.routes[0]?.targets.flatMap((target) => ('route' in target ? target.route : [])).join();
    };
    await clock.advance(31_000);
    assert.equal([changes, fallbackRouteOf(b)], [['a', 'b'], FIRST]);
    carrier.serviceRoute = SECOND;
    await clock.advance(31_000);
    assert.equal([changes.length, fallbackRouteOf(a), fallbackRouteOf(b)], [4, SECOND, SECOND]);
  });

  it('is not sent to another server', async () => {
    const { carrier, a, edit } = await open({});
    assert.is(routeOf(a, 'a'), FIRST);
    carrier.isSilent = true;
    edit(a, { host: '10.77.0.21' });
    assert.is(routeOf(a, 'a'), undefined);
  });
});
