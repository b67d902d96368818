/** Tests that the engine reports each call that it ends without an application, whatever the cause. */
import { FakeClock } from '#cluster/base/clock.js';
import { FakeContinuity } from '#test/support/fakes/fake-continuity.js';
import { assert, spec } from '#test/support/spec.js';
import { ADDRESS_A, EngineBench, type BenchOptions } from '../engine-bench.js';
import type { PhoneCall, PhoneRequestOptions, VirtualPhone } from '../virtual-phone.js';

const [CARRIER_HOST, LINE_HOST] = [50, 90];
const EMERGENCY = `sip:120@${ADDRESS_A}`;
const ORDINARY = `sip:100@${ADDRESS_A}`;
/** Longer than any of the engine's waits for an application or a fallback target. */
const LATER_MS = 40_000;
const FALLBACK = {
  afterMs: 2000,
  triedMs: 1000,
  registeredAs: [],
  routes: [{ users: ['120'], targets: [{ uri: `sip:120@10.77.1.${String(LINE_HOST)}` }] }],
};
const CHALLENGE = { kind: 'refuse', refusal: { status: 401, reason: 'Unauthorized' } } as const;

function open(options: BenchOptions = {}) {
  const bench = new EngineBench({
    isCarrier: (address) => address === `10.77.1.${String(CARRIER_HOST)}`,
    ...options,
    settings: { fallback: FALLBACK, ...options.settings },
  });
  const statuses = async (): Promise<readonly number[]> => {
    await bench.advance(LATER_MS);
    return bench.engine.rejectedInvites.list([]).map(({ status }) => status);
  };
  return {
    bench,
    statuses,
    carrier: bench.phone('13800138000', CARRIER_HOST),
    line: bench.phone('line', LINE_HOST),
  };
}

function dial(phone: VirtualPhone, options: PhoneRequestOptions = {}, uri = EMERGENCY): PhoneCall {
  const call = phone.call();
  call.target = uri;
  call.invite(options);
  return call;
}

spec('an INVITE that the engine rejects', (it) => {
  const BAD_REQUESTS: readonly (readonly [string, number, PhoneRequestOptions])[] = [
    ['a missing Contact', 400, { contact: '' }],
    ['a malformed header', 400, { headers: { 'Session-Expires': 'soon' } }],
    ['a second Call-ID', 400, { headers: { 'Call-ID': 'other' } }],
    ['a wrong Content-Length', 400, { headers: { 'Content-Length': '9999' } }],
    ['an oversized header section', 413, { headers: { Subject: Array<string>(40).fill('x'.repeat(1500)) } }],
    ['an unknown URI scheme', 416, { uri: 'fax:120' }],
    ['an unknown extension', 420, { headers: { Require: 'precondition' } }],
    ['a short session interval', 422, { headers: { Supported: 'timer', 'Session-Expires': '30' } }],
    ['a Replaces for no dialog', 481, { headers: { Replaces: 'gone;to-tag=a-1;from-tag=2' } }],
  ];
  for (const [name, status, options] of BAD_REQUESTS)
    it(`is reported once for ${name}`, async () => {
      const { bench, carrier, statuses } = open();
      bench.application();
      dial(carrier, options).repeat();
      assert.equal(await statuses(), [status]);
    });

  it('is reported at the limit of dialogs, and while the engine drains', async () => {
    const full = open({ settings: { dialogsMax: 0 } });
    dial(full.carrier);
    const draining = open();
    await draining.bench.engine.drain(() => true);
    dial(draining.carrier);
    assert.equal([await full.statuses(), await draining.statuses()], [[503], [503]]);
  });

  it('is reported after an internal error', async () => {
    const { carrier, statuses } = open({
      gate: () => {
        throw new Error('defect');
      },
    });
    dial(carrier);
    assert.equal(await statuses(), [500]);
  });

  it('is reported if it has neither an application nor a fallback route', async () => {
    const { carrier, statuses } = open();
    dial(carrier, {}, ORDINARY);
    assert.equal(await statuses(), [503]);
  });

  it('is reported if its fallback is busy, silent or too many hops away, but not if it answers', async () => {
    for (const [response, expected] of [
      [486, [503]],
      [undefined, [503]],
      [200, []],
    ] as const) {
      const { bench, carrier, line, statuses } = open();
      dial(carrier);
      await bench.advance(2010);
      const invite = line.last('INVITE');
      if (response !== undefined) line.call(invite).respond(invite, response);
      assert.equal(await statuses(), expected);
    }
    const { carrier, statuses } = open();
    carrier.send(dial(open().carrier).sentText.replace(/Max-Forwards: \d+/, 'Max-Forwards: 0'));
    assert.equal(await statuses(), [483]);
  });

  it('is reported if the caller hangs up before an application has it, but not afterwards', async () => {
    const { bench, carrier, statuses } = open();
    dial(carrier).cancel();
    bench.application();
    dial(carrier).cancel();
    assert.equal(await statuses(), [487]);
  });

  it('is not reported if an application rejects it, or if the caller corrects it', async () => {
    const { bench, carrier, statuses } = open();
    const application = bench.application();
    const call = dial(carrier, { headers: { Require: 'precondition' } });
    await bench.advance(500);
    assert.equal(bench.engine.rejectedInvites.list([]), []);
    call.invite();
    application.answer('INVITE', 486);
    assert.equal(await statuses(), []);
  });

  const MOVES = [
    ['is left to a partner that has stored it', 'paired', 'down', []],
    ['is left to a partner that has stored it, when call control returns', 'paired', 'back', []],
    ['is reported if the partner has not stored it', 'alone', 'down', [408]],
    ['is reported if the partner has not stored it, when call control returns', 'alone', 'back', [408]],
    ['is left to call control, which calls back what it was ringing', 'alone', 'ringing', []],
  ] as const;
  for (const [outcome, state, callControl, expected] of MOVES)
    it(`whose address has moved ${outcome}`, async () => {
      const clock = new FakeClock();
      const continuity = new FakeContinuity(clock);
      continuity.setState(state);
      let isHeld = true;
      const { bench, carrier, statuses } = open({ clock, continuity, isHeld: () => isHeld });
      const application = callControl === 'ringing' ? bench.application() : undefined;
      dial(carrier);
      application?.answer('INVITE', 180);
      await bench.advance(500);
      isHeld = false;
      await bench.advance(500);
      if (callControl !== 'down') {
        bench.engine.release('a', 2);
        bench.engine.forgetReleased('a', 2);
      }
      assert.equal(await statuses(), expected);
    });

  it('is reported for a registered phone that fails its challenge, but not for an unknown source', async () => {
    const { bench, statuses } = open({
      gate: ({ method }) => (method === 'INVITE' ? CHALLENGE : undefined),
      identify: () => '8005',
    });
    const application = bench.application({ routes: ['invite', 'register'] });
    const phone = bench.phone('8005', 60);
    phone.call().request('REGISTER', { headers: { Expires: '600' } });
    application.answer('REGISTER', 200, { Contact: `${phone.contact};expires=600` });
    for (const caller of [phone, bench.phone('scanner', 66)]) dial(caller);
    assert.equal(await statuses(), [401]);
    assert.is(bench.engine.rejectedInvites.list([])[0]?.user, '8005');
  });

  it('outlasts a flood of ordinary calls, and is listed until it has been handled', async () => {
    const { bench, carrier } = open();
    const { callId } = dial(carrier, { contact: '' });
    for (let count = 0; count < 300; count += 1) dial(carrier, { contact: '' }, ORDINARY);
    await bench.advance(LATER_MS);
    const { rejectedInvites } = bench.engine;
    const [first, ...others] = rejectedInvites.list([]);
    assert.equal([first?.sipCallId, first?.uri], [callId, EMERGENCY]);
    assert.match(first?.headers['From'] ?? '', '13800138000');
    assert.ok(others.length < 300);
    assert.equal(rejectedInvites.list([callId]), others);
  });
});
