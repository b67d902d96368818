import type { OutgoingRegistration } from '#appliance/call-control/ports/signalling-port.js';
import { TrunkRegistrar } from '#appliance/call-control/trunks/trunk-registration.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));
const [main, ...others] = telephony.trunks;
const trunks = [
  { ...main, kind: 'registering', user: 'ward' } as (typeof telephony.trunks)[number],
  ...others,
];

class Bench {
  readonly clock = new FakeClock();
  readonly sent: OutgoingRegistration[] = [];
  readonly registrar: TrunkRegistrar;
  answer = { status: 200, expiresSeconds: 120 };
  isIsolated = false;
  isStandby = false;

  constructor(transport: (typeof telephony.trunks)[number]['transport'] = 'udp') {
    this.registrar = new TrunkRegistrar({
      trunks: trunks.map((trunk) => ({ ...trunk, transport })),
      ports: { sip: 5060, sipTls: 5061 },
      clock: this.clock,
      onServiceRoute: () => undefined,
      newCallId: () => 'id',
      credentialsOf: () => undefined,
      isIsolated: () => Promise.resolve(this.isIsolated),
      isStandby: () => this.isStandby,
      addresses: new Map([
        ['a', '10.77.0.11'],
        ['b', '10.77.0.12'],
      ]),
      signalling: {
        register: (registration) => {
          this.sent.push(registration);
          return Promise.resolve(this.answer);
        },
      },
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  async pass(ms: number): Promise<string> {
    await this.clock.advance(ms);
    return this.sent
      .splice(0)
      .map(({ contact, cseq }) => `${contact.slice(9)} ${String(cseq)}`)
      .join(', ');
  }
}

spec('trunk registration', (it) => {
  it('registers the one address of a dedicated line once it is set up, and again when its port changes', async () => {
    const bench = new Bench();
    const line = { port: 'eth1', address: '10.79.5.2/29', publicAddress: '203.0.113.5' };
    bench.registrar.setTrunks([]);
    for (const id of ['b', 'a']) bench.registrar.setHeld(id, true);
    bench.registrar.setTrunks([{ ...trunks[0]!, line }]);
    assert.equal([await bench.pass(2999), await bench.pass(1)], ['', '203.0.113.5:5060 2']);
    bench.registrar.setTrunks([{ ...trunks[0]!, line: { ...line, port: 'eth2' } }]);
    assert.not(bench.registrar.list()[0]?.isRegistered);
    assert.is(await bench.pass(3000), '203.0.113.5:5060 4');
    assert.equal(
      bench.registrar.list().map(({ homeNodeId }) => homeNodeId),
      ['a'],
    );
  });

  it('registers each held address once and refreshes at half the expiry', async () => {
    const bench = new Bench();
    for (let count = 0; count < 3; count += 1) bench.registrar.setHeld('a', true);
    assert.is(await bench.pass(0), '10.77.0.11:5060 2');
    assert.is(await bench.pass(59_999), '');
    assert.is(await bench.pass(1), '10.77.0.11:5060 4');
    bench.registrar.setHeld('b', true);
    assert.is(await bench.pass(0), '10.77.0.12:5060 2');
    assert.equal(
      bench.registrar.list().map(({ homeNodeId, isRegistered }) => [homeNodeId, isRegistered]),
      [
        ['a', true],
        ['b', true],
      ],
    );
  });

  it('follows an edit: unchanged, with a new password, at another server, and deleted', async () => {
    const { registrar, sent, clock } = new Bench();
    const sentAfter = async (changes?: object): Promise<readonly string[]> => {
      registrar.setTrunks(
        changes === undefined ? [] : trunks.slice(0, 1).map((trunk) => ({ ...trunk, ...changes })),
      );
      await clock.advance(0);
      return sent.splice(0).map((one) => `${one.registrar} ${String(one.expiresSeconds)}`);
    };
    registrar.setHeld('a', true);
    await sentAfter({});
    assert.equal(await sentAfter({ callsMax: 5 }), []);
    assert.equal(await sentAfter({ password: 'new' }), ['sip:10.77.0.20:5060 600']);
    assert.equal(await sentAfter({ port: 5080 }), ['sip:10.77.0.20:5080 600', 'sip:10.77.0.20:5060 0']);
    assert.equal(await sentAfter(), ['sip:10.77.0.20:5080 0']);
    await clock.advance(600_000);
    assert.equal(sent, []);
  });

  it("uses the listening port of the trunk's transport", async () => {
    const bench = new Bench('tls');
    bench.registrar.setHeld('a', true);
    assert.is(await bench.pass(0), '10.77.0.11:5061;transport=tls 2');
  });

  it('stops when the address has moved to the partner', async () => {
    const bench = new Bench();
    bench.registrar.setHeld('a', true);
    await bench.pass(0);
    bench.registrar.setHeld('a', false);
    assert.is(await bench.pass(86_400_000), '');
    assert.equal(bench.registrar.list(), []);
  });

  it("retries with the carrier's minimum expiry after a 423", async () => {
    const bench = new Bench();
    bench.answer = { status: 423, expiresSeconds: 3600 };
    bench.registrar.setHeld('a', true);
    await bench.clock.advance(0);
    assert.equal(
      bench.sent.map(({ expiresSeconds }) => expiresSeconds),
      [600, 3600],
    );
    assert.is(bench.registrar.list()[0]?.lastStatus, 423, 'the carrier rejects the longer expiry too');
  });

  it('retries with exponential backoff of at most two minutes', async () => {
    const bench = new Bench();
    bench.answer = { status: 403, expiresSeconds: 0 };
    bench.registrar.setHeld('a', true);
    const times: number[] = [];
    let at = 0;
    for (; at < 400; at += 1) if ((await bench.pass(at === 0 ? 0 : 1000)) !== '') times.push(at);
    assert.equal(times, [0, 4, 12, 28, 60, 124, 244, 364]);
    assert.is(bench.registrar.list()[0]?.lastStatus, 403);
    bench.answer = { status: 200, expiresSeconds: 20 };
    await bench.pass(85_000);
    assert.is(bench.registrar.list()[0]?.isRegistered, true);
    assert.is((await bench.pass(9999)) + (await bench.pass(1)), '10.77.0.11:5060 20');
  });

  for (const expiresSeconds of [12, 8, 1])
    it(`refreshes a grant of ${String(expiresSeconds)} s at half of it, and asks for 600 s again`, async () => {
      const bench = new Bench();
      bench.answer = { status: 200, expiresSeconds };
      bench.registrar.setHeld('a', true);
      await bench.clock.advance(expiresSeconds * 500);
      assert.equal(
        bench.sent.map((one) => one.expiresSeconds),
        [600, 600],
      );
    });

  it('is not registered by a 200 that grants no time, and backs off', async () => {
    const bench = new Bench();
    bench.answer = { status: 200, expiresSeconds: 0 };
    bench.registrar.setHeld('a', true);
    await bench.clock.advance(12_000);
    assert.equal([bench.registrar.list()[0]?.isRegistered, bench.sent.length], [false, 3]);
  });

  it('waits while the node is isolated and registers soon afterwards', async () => {
    const bench = new Bench();
    bench.isIsolated = true;
    bench.registrar.setHeld('a', true);
    assert.is(await bench.pass(60_000), '');
    bench.isIsolated = false;
    assert.is(await bench.pass(2000), '10.77.0.11:5060 2');
  });

  it('registers a DR node on promotion and unregisters it on failback', async () => {
    const bench = new Bench();
    const setStandby = async (isStandby: boolean, forMs: number): Promise<readonly number[]> => {
      bench.isStandby = isStandby;
      bench.registrar.refresh();
      await bench.clock.advance(forMs);
      return bench.sent.splice(0).map(({ expiresSeconds }) => expiresSeconds);
    };
    bench.isStandby = true;
    bench.registrar.setHeld('a', true);
    assert.equal([await setStandby(true, 60_000), bench.registrar.list()], [[], []]);
    assert.equal(await setStandby(false, 1000), [600]);
    assert.equal([await setStandby(true, 600_000), bench.registrar.list()], [[0], []]);
    assert.equal(await setStandby(false, 1000), [600]);
    bench.answer = { status: 408, expiresSeconds: 0 };
    assert.equal([await setStandby(true, 600_000), bench.registrar.list()], [[0, 0, 0], []]);
  });

  it('skips trunks that need no registration', async () => {
    const bench = new Bench();
    bench.registrar.setHeld('a', true);
    await bench.clock.advance(0);
    assert.equal([...new Set(bench.sent.map(({ registrar }) => registrar))], ['sip:10.77.0.20:5060']);
  });
});
