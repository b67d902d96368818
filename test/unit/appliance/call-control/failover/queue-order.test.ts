import { Takeover } from '#appliance/call-control/failover/takeover.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const MAIN = '01065129000';
const EMERGENCY = '01065129120';

type Caller = readonly [address: 'a' | 'b', dialled: string];

/**
 * Queues callers on b, which holds both addresses and then fails. Address a reaches node a 300 ms before address b.
 * @returns Node a, where one seat is free, and the callers' call IDs.
 */
async function takeOver(extension: string, callers: readonly Caller[]) {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  const callIds = [];
  for (const [index, [address, dialled]] of callers.entries()) {
    const callId = b.calls(`1380013800${String(index)}`, dialled, address);
    b.control.calls.sessions.get(callId)?.apply({ kind: 'callerAnswered' });
    callIds.push(callId);
    await clock.advance(100);
  }
  b.control.stop();
  const agentId = `1${extension.slice(1)}`;
  a.register(extension);
  await a.control.phones.command(`seat-${extension}`, { kind: 'login', agentId, pin: examplePin(agentId) });
  const done = (): Promise<void> => Promise.resolve();
  const takeover = new Takeover({
    node: 'a',
    partner: 'b',
    control: a.control,
    liveRecords: a.liveRecords,
    partnerRecords: b.liveRecords,
    signalling: { adoptLegs: () => Promise.resolve(new Set(a.control.recovery.expectedLegs)) },
    media: { findLost: done, takeOver: done },
    counters: { compare: done },
    engine: { takeOver: done, release: done, forgetReleased: done },
    journal: { audit: () => undefined },
    onTaken: () => undefined,
    before: done(),
    clock,
    log: openLog({ name: 'test', level: 'silent' }),
  });
  for (const homeNodeId of ['a', 'b']) {
    takeover.onHolder({ homeNodeId, holder: 'a', generation: 3 });
    await clock.advance(300);
  }
  const offered = (): readonly string[] =>
    a.steps.filter((step) => step.includes(' offered ')).map((step) => step.split(' ')[0] ?? '');
  return { a, clock, callIds, offered };
}

spec('queue order after the failure of a node with both addresses', (it) => {
  it('offers the first caller first, although the address of the third arrives earlier', async () => {
    const { callIds, offered } = await takeOver('8005', [
      ['b', MAIN],
      ['b', MAIN],
      ['a', MAIN],
    ]);
    assert.equal(offered(), [callIds[0]]);
  });

  it('keeps a seat for an emergency on the later address', async () => {
    const { callIds, offered } = await takeOver('8005', [
      ['a', MAIN],
      ['b', EMERGENCY],
    ]);
    assert.equal(offered(), [callIds[1]]);
  });

  it('offers the earlier of two emergencies first', async () => {
    const { callIds, offered } = await takeOver('8001', [
      ['b', EMERGENCY],
      ['a', EMERGENCY],
    ]);
    assert.equal(offered(), [callIds[0]]);
  });

  it('keeps the turn of a caller whose phone was still ringing for the failed node', async () => {
    const { a, clock, callIds, offered } = await takeOver('8005', [
      ['a', MAIN],
      ['b', MAIN],
    ]);
    a.control.sip.onLeg({ kind: 'failed', legId: [...a.addresses.keys()][0] ?? '', status: 486 });
    await clock.advance(1100);
    assert.equal(offered(), [callIds[0], callIds[0]]);
  });
});
