import { PhoneMonitor } from '#appliance/call-control/agents/phone-monitor.js';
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
  void new PhoneMonitor({
    seats: a.control.seats,
    connectedContacts: () => Promise.resolve([]),
    signalling: { probe: () => Promise.resolve({ status: probeStatus, isUntrusted: false }) },
    clock,
    log: openLog({ name: 'test', level: 'silent' }),
  }).start();
  const isReachable = (node = a): boolean | undefined =>
    node.control.seats.list().find(({ extension }) => extension === '8005')?.isReachable;
  return { clock, a, b, isReachable };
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
