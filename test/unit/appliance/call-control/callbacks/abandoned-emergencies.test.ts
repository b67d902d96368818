/** A flood of one-ring calls to the emergency number, against two linked nodes with four emergency seats. */
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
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
    /** Places calls that hang up at once, at node a and the second node in turn. */
    flood: async (prefix: string, second = b, count = 12): Promise<void> => {
      for (let index = 0; index < count; index += 1) {
        const node = index % 2 === 0 ? a : second;
        const callId = node.calls(`${prefix}${String(10 + index)}`, EMERGENCY);
        await clock.advance(SOON_MS);
        node.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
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

/** Queues callback requests as if they had been read from the store. */
function storeRequests(node: FakeCallNode, count: number, fields: Partial<CallbackRecord>): void {
  for (let index = 0; index < count; index += 1)
    node.control.callbacks.restoreFromStore({
      entryId: `stored-${String(index)}`,
      callId: `call-${String(index)}`,
      generation: 1,
      department: 'appointments',
      priority: 0,
      skills: [],
      trigger: undefined,
      number: String(13_600_000_000 + index),
      trunkId: 'main',
      reason: 'requested',
      homeNodeId: node.control.acd.state.node,
      arrivedWallMs: new FakeClock().wallMs(),
      state: 'waiting',
      attempts: 0,
      ...fields,
    });
}

/** Counts the dispatch steps of a node from now on. Each step visits the whole queue. */
function countSteps({ control: { acd } }: FakeCallNode): () => number {
  const apply = acd.apply.bind(acd);
  let steps = 0;
  acd.apply = (event) => {
    steps += 1;
    apply(event);
  };
  return () => steps;
}

spec('a long queue of callbacks', (it) => {
  it('stops growing during a flood, and records the callers who were left out', async () => {
    const { clock, a, b, flood, entries, ringsFor } = await openSite();
    await flood('13900000', b, 110);
    assert.is(entries().length, 100);
    const leftOut = [...a.callbackRecords, ...b.callbackRecords].filter(({ state }) => state === 'leftOut');
    assert.is(leftOut.length, 10);
    const callId = b.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    assert.is(ringsFor(callId), 1);
  });

  it('keeps room for a domestic caller when forbidden numbers have used up theirs', async () => {
    const { a, flood, entries } = await openSite();
    await flood('00882169000', a, 110);
    await flood('139000000', a, 1);
    const waiting = entries().filter(({ callback }) => callback?.isGivenUp !== true);
    assert.equal([entries().length, waiting.length], [101, 1]);
  });

  it('keeps room for callers who pressed a key, were cut off or wrote in a chat', async () => {
    const { a, flood, entries } = await openSite();
    await flood('13900000', a, 110);
    storeRequests(a, 1, { reason: 'abandoned', trigger: 'key 9', number: '13500000001' });
    storeRequests(a, 1, { reason: 'lost', trigger: 'number', number: '13500000002' });
    const via = { number: PATIENT, ofCallId: 'chat', trunkId: 'main', homeNodeId: 'a' };
    assert.is(a.control.callbacks.requestForConversation('appointments', via), true);
    assert.is(entries().length, 103);
  });

  it('refuses a request from a chat or another site when it is full, so that the sender keeps it', async () => {
    const { a } = await openSite();
    storeRequests(a, 100, { trigger: 'text' });
    const via = { number: PATIENT, ofCallId: 'chat', trunkId: 'main', homeNodeId: 'a' };
    assert.is(a.control.callbacks.requestForConversation('appointments', via), false);
    const handOver = (reason: CallbackRecord['reason']): unknown =>
      a.control.callbacks.requestForOtherNode('appointments', 0, { ...via, reason });
    assert.equal([handOver('requested'), handOver('lost')], [false, true]);
  });

  it('promises no further ordinary callback when it is full, and raises a warning', async () => {
    const { clock, a } = await openSite();
    const callId = a.calls(PATIENT, '01065129000');
    await clock.advance(SOON_MS);
    const call = a.control.calls.states.find((one) => one.callId === callId);
    const { callbacks } = a.control;
    const look = () => [call !== undefined && callbacks.canCallBack(call), callbacks.alarms];
    assert.equal(look(), [true, []]);
    storeRequests(a, 500, {});
    assert.equal(look(), [false, [{ code: 'callbacksFull', detail: '500' }]]);
  });

  it('is resent to the partner and restored after a restart in a few dispatch steps', async () => {
    const { clock, a, b } = await openSite();
    storeRequests(a, 200, {});
    const restarted = new FakeCallNode('a', new FakeClock());
    const counts = [countSteps(b), countSteps(restarted)];
    a.disconnect();
    a.connect(b);
    await clock.advance(SOON_MS);
    restarted.control.recovery.expect([], new Map(Object.entries(a.control.acd.state.entries)));
    for (const { control } of [b, restarted]) assert.is(Object.keys(control.acd.state.entries).length, 200);
    for (const count of counts) assert.ok(count() < 50, `${String(count())} steps`);
  });
});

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

  it('leaves an open entry for each call, even if the numbers are withheld', async () => {
    const { a, flood } = await openSite();
    await flood('anonymous', a);
    assert.is(new Set(a.emergencyReports.map(({ entry }) => entry.id)).size, 12);
    assert.not.ok(a.emergencyReports.some(({ closing }) => closing !== undefined));
  });
});
