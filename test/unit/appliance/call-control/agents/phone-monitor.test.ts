import { PhoneMonitor } from '#appliance/call-control/agents/phone-monitor.js';
import { RefusedCalls } from '#appliance/call-control/agents/refused-calls.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const URI = 'sip:8005@10.77.0.105:5061;transport=tls';

function register(node: FakeCallNode, protocol: string, cseq = 1) {
  return node.control.sip.onRegister({
    user: '8005',
    aor: '8005',
    isRemoveAll: false,
    sipCallId: 'r',
    cseq,
    source: { address: '10.77.0.105', port: 40_000, protocol },
    contacts: [{ uri: URI, expiresSeconds: 90, instance: 'phone', regId: undefined }],
  });
}

/** Monitors node a, whose engine has no open connection. */
function open(probeStatus: number) {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  const engine = { probeStatus, isUp: true, open: [] as string[], probes: 0 };
  const monitor = new PhoneMonitor({
    seats: a.control.seats,
    partner: a.control.partner,
    connectedContacts: () => (engine.isUp ? Promise.resolve(engine.open) : Promise.reject(new Error('down'))),
    signalling: {
      probe: () => {
        engine.probes += 1;
        return Promise.resolve({ status: engine.probeStatus, isUntrusted: false });
      },
    },
    clock,
    log: openLog({ name: 'test', level: 'silent' }),
  });
  void monitor.start();
  const isReachable = (node = a): boolean | undefined =>
    node.control.seats.list().find(({ extension }) => extension === '8005')?.isReachable;
  return { clock, a, b, engine, monitor, isReachable };
}

spec('a phone without a connection', (it) => {
  it('is unreachable on both nodes until it registers again', async () => {
    const { clock, a, b, isReachable } = open(503);
    register(a, 'tls');
    await clock.advance(600);
    assert.equal([isReachable(), isReachable(b), a.control.seats.devicesOf('seat-8005')], [false, false, []]);
    register(a, 'tls', 2);
    assert.ok(isReachable());
  });

  it('stays reachable if it accepts a connection or uses UDP', async () => {
    for (const [protocol, status] of [
      ['tcp', 200],
      ['udp', 503],
    ] as const) {
      const { clock, a, isReachable } = open(status);
      register(a, protocol);
      await clock.advance(600);
      assert.ok(isReachable(), protocol);
    }
  });

  it("is checked by the node that has taken over the phone's address", async () => {
    const { clock, a, b, isReachable } = open(503);
    register(b, 'tls');
    await clock.advance(600);
    assert.ok(isReachable());
    a.disconnect();
    a.control.seats.setHolder('b', 'a', 2);
    await clock.advance(600);
    assert.not.ok(isReachable());
  });

  it('is told to refresh soon over TLS, but stays registered if it misses a refresh', async () => {
    const { a, clock, isReachable } = open(200);
    const answers = [register(a, 'udp'), register(a, 'tcp', 2), register(a, 'tls', 3)];
    assert.equal(
      answers.map(({ contacts }) => contacts[0]?.expiresSeconds),
      [90, 90, 10],
    );
    await clock.advance(60_000);
    assert.ok(isReachable());
  });
});

spec('a TLS phone that is registered only at the partner', (it) => {
  it('is unreachable while the partner is, unless the engines are still linked', async () => {
    for (const isLinked of [false, true]) {
      const { clock, a, b, engine, isReachable } = open(503);
      engine.open = isLinked ? [URI] : [];
      register(b, 'tls');
      await clock.advance(10);
      a.disconnect();
      await clock.advance(600);
      assert.is(isReachable(), isLinked);
    }
  });

  it("is reported as cut off after 15 s without the engines' link, and still takes the partner's calls", async () => {
    const { clock, b, engine, monitor, isReachable } = open(503);
    register(b, 'tls');
    await clock.advance(14_000);
    assert.equal(monitor.cutOffSeatIds, []);
    await clock.advance(2000);
    assert.equal([monitor.cutOffSeatIds, isReachable()], [['seat-8005'], true]);
    engine.open = [URI];
    await clock.advance(600);
    assert.equal(monitor.cutOffSeatIds, []);
  });
});

spec('a UDP phone', (it) => {
  /** Returns when the phone has responded to its first probe. The next is due in 15 s. */
  async function openConfirmed() {
    const site = open(200);
    register(site.a, 'udp');
    await site.clock.advance(16_000);
    site.engine.probeStatus = 408;
    return site;
  }

  it('is unreachable on both nodes when it stops responding, and reachable when it responds again', async () => {
    const { clock, b, engine, isReachable } = await openConfirmed();
    await clock.advance(16_000);
    assert.equal([isReachable(), isReachable(b)], [false, false]);
    engine.probeStatus = 405;
    await clock.advance(6000);
    assert.equal([isReachable(), isReachable(b)], [true, true]);
  });

  it('stays reachable after a single missed probe', async () => {
    const { clock, engine, isReachable } = await openConfirmed();
    await clock.advance(14_700);
    assert.is(engine.probes, 2);
    engine.probeStatus = 200;
    assert.ok(isReachable());
    await clock.advance(1000);
    assert.ok(isReachable());
  });

  it('is not blamed while the SIP engine is down', async () => {
    const { clock, engine, isReachable } = await openConfirmed();
    engine.isUp = false;
    await clock.advance(40_000);
    assert.ok(isReachable());
  });

  it('keeps getting calls if it has never responded to OPTIONS', async () => {
    const { clock, a, isReachable } = open(408);
    register(a, 'udp');
    await clock.advance(70_000);
    assert.ok(isReachable());
    assert.is(a.control.seats.ownBindingsOf('seat-8005')[0]?.answersOptions, false);
  });
});

spec('a phone whose connection stays open', (it) => {
  function openConnected(protocol: string) {
    const site = open(408);
    site.engine.open = [URI];
    register(site.a, protocol);
    return site;
  }

  it('is not probed while it refreshes its registration', async () => {
    const { clock, a, engine, isReachable } = openConnected('tls');
    for (let cseq = 2; cseq < 8; cseq += 1) {
      await clock.advance(10_000);
      register(a, 'tls', cseq);
    }
    assert.equal([engine.probes, isReachable()], [0, true]);
  });

  it('is unreachable once it has neither refreshed nor responded, and stays so until it responds', async () => {
    const { clock, a, b, engine, monitor, isReachable } = openConnected('tls');
    await clock.advance(17_000);
    assert.equal([isReachable(), isReachable(b)], [false, false]);
    await clock.advance(2000);
    assert.not.ok(isReachable());
    engine.probeStatus = 200;
    const pluggedInWallMs = clock.wallMs();
    await clock.advance(5000);
    assert.equal([isReachable(), isReachable(b)], [true, true]);
    assert.ok(monitor.findRespondedWallMs(a.control.seats.ownBindingsOf('seat-8005')[0]!)! > pluggedInWallMs);
  });

  it('keeps getting calls over TCP if it has never responded to OPTIONS', async () => {
    const { clock, isReachable } = openConnected('tcp');
    await clock.advance(70_000);
    assert.ok(isReachable());
  });
});

spec('a phone that ignores OPTIONS, and has not responded to an INVITE', (it) => {
  /** The phone is registered at node a, which monitors it. */
  async function openUnreached(callNode: 'a' | 'b') {
    const site = open(408);
    const { clock, a, [callNode]: node } = site;
    const { events, seats, sip } = node.control;
    const calls = new RefusedCalls({ events, seats, clock });
    register(a, 'udp');
    await a.control.phones.command('seat-8005', { kind: 'login', agentId: '1005', pin: examplePin('1005') });
    await clock.advance(1100);
    const legId = `${node.calls('13800138000', '01065129000')}-1`;
    await clock.advance(2000);
    sip.onLeg({ kind: 'noResponse', legId });
    return { ...site, calls, ring: () => sip.onLeg({ kind: 'ringing', legId }) };
  }

  for (const callNode of ['a', 'b'] as const) {
    it(`of node ${callNode} is unreachable on both nodes until it registers again`, async () => {
      const { clock, a, b, calls, isReachable } = await openUnreached(callNode);
      await clock.advance(600);
      assert.equal(
        [isReachable(), isReachable(b), calls.findRefusal('seat-8005')?.status],
        [false, false, 408],
      );
      register(a, 'udp', 2);
      await clock.advance(30_000);
      assert.equal([isReachable(), isReachable(b)], [true, true]);
    });

    it(`of node ${callNode} stays reachable if it then rings`, async () => {
      const { clock, b, ring, isReachable } = await openUnreached(callNode);
      ring();
      await clock.advance(20_000);
      assert.equal([isReachable(), isReachable(b)], [true, true]);
    });
  }

  it('stays reachable if it responds to OPTIONS after all', async () => {
    const { clock, engine, isReachable } = await openUnreached('a');
    engine.probeStatus = 200;
    await clock.advance(600);
    assert.equal([engine.probes, isReachable()], [1, true]);
  });
});
