/** A flood of one-ring calls to the emergency number, against two linked nodes with four emergency seats. */
import { FakeClock } from '#cluster/base/clock.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const EMERGENCY = '01065129120';
const PATIENT = '13800138000';
const SOON_MS = 250;

async function openSite() {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  for (const [index, node] of [a, b, a, b].entries()) {
    const [extension, agentId] = [String(8001 + index), String(1001 + index)];
    node.register(extension);
    await node.control.phones.command(`seat-${extension}`, {
      kind: 'login',
      agentId,
      pin: examplePin(agentId),
    });
  }
  await clock.advance(SOON_MS);
  const entries = () => Object.values(a.control.acd.state.entries);
  return {
    clock,
    a,
    b,
    entries,
    /** Places twelve calls that hang up at once, at node a and the second node in turn. */
    flood: async (prefix: string, second = b): Promise<void> => {
      for (let index = 0; index < 12; index += 1) {
        const node = index % 2 === 0 ? a : second;
        const callId = node.calls(`${prefix}${String(10 + index)}`, EMERGENCY);
        await clock.advance(SOON_MS);
        node.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
        await clock.advance(SOON_MS);
      }
    },
    /** Lets the agents answer every callback that rings, until no more ring. */
    answerCallbacks: async (): Promise<void> => {
      for (let round = 0; round < 4; round += 1)
        for (const node of [a, b]) {
          for (const { callId, offer } of entries()) {
            const legId = node.control.callbacks.findRingingLeg(callId, offer?.seatIds[0] ?? '');
            if (legId !== undefined) node.answers(legId);
          }
          await clock.advance(SOON_MS);
        }
    },
    countDialled: (): number =>
      [...a.control.calls.states, ...b.control.calls.states].filter(({ callback }) => callback).length,
    ringsFor: (callId: string): number =>
      entries().find((one) => one.callId === callId)?.offer?.seatIds.length ?? 0,
  };
}

spec('a flood of one-ring emergency calls', (it) => {
  it('is called back by half of the seats, and a real caller rings a seat at once at either node', async () => {
    const { clock, a, b, flood, answerCallbacks, countDialled, ringsFor } = await openSite();
    await flood('139000000');
    await answerCallbacks();
    await clock.advance(6000);
    await answerCallbacks();
    assert.is(countDialled(), 2);
    const callIds = [a.calls(PATIENT, EMERGENCY), b.calls('13800138001', EMERGENCY)];
    await clock.advance(SOON_MS);
    assert.equal(callIds.map(ringsFor), [1, 1]);
  });

  it("counts a partner's seat that is dialling for this node", async () => {
    const { a, b, flood, answerCallbacks, countDialled } = await openSite();
    for (const seatId of ['seat-8001', 'seat-8003'])
      await a.control.phones.command(seatId, { kind: 'logout' });
    await flood('139000000', a);
    await answerCallbacks();
    const marked = Object.values(b.control.acd.state.seats).filter(({ isCallingBack }) => isCallingBack);
    assert.equal([countDialled(), marked.map(({ dispatchNode }) => dispatchNode)], [1, ['b']]);
  });

  it('from foreign numbers is left to a person and rings no seat', async () => {
    const { clock, a, flood, answerCallbacks, countDialled, entries, ringsFor } = await openSite();
    await flood('00882169000');
    await answerCallbacks();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    assert.equal([ringsFor(callId), countDialled()], [1, 0]);
    assert.is(entries().filter(({ callback }) => callback?.isGivenUp).length, 12);
  });

  it('keeps its limits when the requests are restored from the store', async () => {
    const { a, flood } = await openSite();
    await flood('00882169000');
    const restored = new FakeCallNode('a', new FakeClock());
    for (const record of a.callbackRecords)
      restored.control.callbacks.restoreFromStore({ ...record, generation: 1 });
    const entries = Object.values(restored.control.acd.state.entries);
    assert.equal(
      entries.map(({ callback }) => [callback?.reason, callback?.isGivenUp]),
      Array.from({ length: 6 }, () => ['abandoned', true]),
    );
  });

  it("does not stop the callback to an extension of the hospital's PBX, for which no rule exists", async () => {
    const { a, flood, answerCallbacks, countDialled } = await openSite();
    await flood('63');
    await answerCallbacks();
    assert.equal([countDialled(), a.callbackRecords.length > 0], [2, true]);
  });

  it('raises an alarm, even if the numbers are withheld, until it has stopped for five minutes', async () => {
    const { clock, a, flood } = await openSite();
    const alarms = () => a.control.abandonedEmergencies.alarms;
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    await clock.advance(SOON_MS);
    assert.equal(alarms(), []);
    await flood('anonymous');
    assert.equal(alarms(), [{ code: 'emergencyAbandonBurst', detail: '7' }]);
    a.control.stop();
    await clock.advance(300_000);
    assert.equal(alarms(), []);
  });
});
