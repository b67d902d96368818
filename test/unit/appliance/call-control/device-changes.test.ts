/** Changes to phones and to the encryption policy, on the composed call control of a pair. */
import { FakeClock } from '#cluster/base/clock.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const MAIN = '01065129000';
const SEAT = 'seat-8005';

function change(node: FakeCallNode, changes: Partial<Telephony>): void {
  Object.assign(node.telephony, changes);
  node.control.onTelephonyChanged();
}

/** Opens a pair with an agent who is ready at seat 8005 of node a. */
async function openPair() {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  a.register('8005');
  await a.control.phones.command(SEAT, { kind: 'login', agentId: '1005', pin: examplePin('1005') });
  const pass = (): Promise<void> => clock.advance(1500);
  await pass();
  const connectCall = async (): Promise<string> => {
    const callId = a.calls('13800138000', MAIN);
    await pass();
    a.answers(`${callId}-1`);
    await pass();
    return callId;
  };
  return { a, b, pass, connectCall, seats: a.telephony.seats };
}

spec('a site without an external emergency number', (it) => {
  it('keeps an unanswered emergency caller waiting, and rings a number that is entered meanwhile', async () => {
    const clock = new FakeClock();
    const node = new FakeCallNode('a', clock);
    change(node, { emergencyExternal: { trunkIds: [], number: '120' } });
    node.calls('13800138000', '01065129120');
    await clock.advance(60_000);
    assert.equal(
      node.steps.filter((step) => /dialled|notTaken/.test(step)),
      [],
    );
    assert.equal(
      node.control.calls.states.map(({ name }) => name),
      ['waiting'],
    );

    change(node, { emergencyExternal: { trunkIds: ['main'], number: '+8613900001200' } });
    await clock.advance(6000);
    assert.match([...node.addresses.values()].join(), /13900001200/);
  });
});

spec('a change to the phones', (it) => {
  it('lets the partner ring a phone that registered before the partner knew it', async () => {
    const { a, b, pass, seats } = await openPair();
    const added = [...seats, { ...seats[4]!, id: 'seat-8013', extension: '8013', user: '8013' }];
    assert.is(a.register('8013'), 404);
    change(a, { seats: added });
    assert.is(a.register('8013'), 200);
    await pass();
    change(b, { seats: added });
    await pass();
    assert.is(b.control.seats.devicesOf('seat-8013').length, 1);
  });

  it('keeps the call of a deleted phone, logs its agent out and offers it nothing more', async () => {
    const { a, b, pass, connectCall, seats } = await openPair();
    const callId = await connectCall();
    for (const node of [b, a]) change(node, { seats: seats.filter(({ id }) => id !== SEAT) });
    await pass();
    assert.equal(
      a.control.calls.states.map(({ name }) => name),
      ['talking'],
    );
    assert.is(a.logins.at(-1)?.agentId, null);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    await pass();
    assert.is(a.records.get(callId), 'completed');
    for (const node of [a, b]) assert.is.not(node.control.acd.state.seats[SEAT]?.isReachable, true);
  });

  it('moves a busy phone to the other node, which frees it when the call ends', async () => {
    const { a, b, pass, connectCall, seats } = await openPair();
    const callId = await connectCall();
    const stateAtB = () => b.control.acd.state.seats[SEAT];
    for (const node of [a, b]) {
      change(node, {
        seats: seats.map((seat) => (seat.id === SEAT ? { ...seat, dispatchNode: 'b' } : seat)),
      });
      await pass();
    }
    assert.equal([stateAtB()?.dispatchNode, stateAtB()?.state], ['b', 'talking']);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    await pass();
    assert.is(stateAtB()?.state, 'wrapUp');
  });
});

spec('the encryption policy', (it) => {
  it('rejects unencrypted registrations and calls, but no emergency', async () => {
    const { a, pass } = await openPair();
    change(a, { requireEncryption: { phones: true, trunks: true } });
    assert.is(a.register('8005'), 403);
    const dialled = [
      ['13800138000', MAIN],
      ['8007', '8005'],
      ['8007', '*13'],
      ['13800138001', '01065129120'],
      ['8009', '110'],
    ] as const;
    const calls = dialled.map(([from, to]) => a.calls(from, to));
    await pass();
    assert.equal(
      calls.map((callId) => a.recorded.includes(`403 ${callId}-0`)),
      [true, true, true, false, false],
    );
  });
});
