/** Features attach to the composed call control through call events and leg ownership, without a change to calls/. */
import { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { LegOwner } from '#appliance/call-control/calls/leg-router.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const MAIN = '01065129000';
const PATIENT = '13800138000';
const SOON_MS = 200;
const LIFE_CYCLE = [
  'started',
  'queued',
  'offered',
  'answered',
  'held',
  'resumed',
  'transferred',
  'dtmf',
  'mediaChanged',
  'adopted',
  'released',
  'ended',
] as const;

/** A new feature: it lists the events of all calls. */
function attachListener(node: FakeCallNode): string[] {
  const seen: string[] = [];
  for (const name of LIFE_CYCLE) node.control.events.on(name, () => void seen.push(name));
  return seen;
}

/** Opens a node on which an agent is ready at seat 8005. */
async function openNode() {
  const clock = new FakeClock();
  const node = new FakeCallNode('a', clock);
  node.register('8005');
  await node.control.phones.command('seat-8005', { kind: 'login', agentId: '1005', pin: examplePin('1005') });
  const connectCall = async (): Promise<string> => {
    const callId = node.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    node.answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    return callId;
  };
  const hangUp = async (legId: string): Promise<void> => {
    node.control.sip.onLeg({ kind: 'ended', legId, by: 'party', cause: 'hung up' });
    await clock.advance(SOON_MS);
  };
  return { clock, node, connectCall, hangUp };
}

spec('call events', (it) => {
  it('reports the life of a queue call to a new listener', async () => {
    const { clock, node, connectCall, hangUp } = await openNode();
    const seen = attachListener(node);
    const offeredSeats: unknown[] = [];
    node.control.events.on('offered', ({ step }) => void offeredSeats.push(step.detail['seat']));
    const callId = await connectCall();
    node.control.sip.onLeg({ kind: 'key', legId: `${callId}-0`, key: '5' });
    for (const direction of ['sendonly', 'sendrecv'])
      await node.control.sip.onRenegotiation(
        `${callId}-1`,
        `v=0\r\nm=audio 4000 RTP/AVP 8\r\na=${direction}\r\n`,
        'relay',
      );
    node.register('8006');
    void node.control.sip.onReferral(`${callId}-1`, { number: '8006', replaced: undefined });
    await clock.advance(SOON_MS);
    node.answers(`${callId}-2`);
    await clock.advance(SOON_MS);
    await hangUp(`${callId}-0`);
    assert.is(seen.join(' '), 'started queued offered answered dtmf held resumed transferred answered ended');
    assert.equal(offeredSeats, ['seat-8005']);
  });

  it('reports the old and the new rtpengine session after a media rebuild', async () => {
    const { clock, node, connectCall } = await openNode();
    await connectCall();
    const sessionOf = (): string => node.control.calls.states[0]?.mediaCallId ?? '';
    const lost = sessionOf();
    const changes: string[][] = [];
    node.control.events.on('mediaChanged', ({ call, previousMediaCallId }) => {
      changes.push([previousMediaCallId, call.mediaCallId]);
    });
    node.control.legs.onMedia({ kind: 'lost', mediaCallId: lost });
    await clock.advance(SOON_MS);
    assert.equal(changes, [[lost, sessionOf()]]);
  });

  it('reports a moved call as released and adopted, not as ended and started', async () => {
    const { clock, node, connectCall } = await openNode();
    const callId = await connectCall();
    const partner = new FakeCallNode('b', clock);
    const [here, there] = [attachListener(node), attachListener(partner)];
    const { states } = node.control.calls;
    node.control.recovery.handOff('a', Promise.resolve());
    partner.control.recovery.expect(states, new Map());
    partner.control.recovery.resumeExpected(new Set([`${callId}-0`, `${callId}-1`]), true);
    assert.equal([here, there], [['released'], ['adopted']]);
  });

  it('completes a call although a listener throws on every event', async () => {
    const { node, connectCall, hangUp } = await openNode();
    for (const name of [...LIFE_CYCLE, 'stateChanged', 'step'] as const)
      node.control.events.on(name, () => {
        throw new Error('faulty feature');
      });
    const seen = attachListener(node);
    const callId = await connectCall();
    assert.is(node.control.calls.states[0]?.name, 'talking');
    await hangUp(`${callId}-0`);
    assert.is(node.records.get(callId), 'completed');
    assert.is(seen.join(' '), 'started queued offered answered ended');
  });

  it('runs listeners synchronously in order and logs one that throws', async () => {
    const { node, connectCall } = await openNode();
    await connectCall();
    const call = node.control.calls.states[0]!;
    const seen: unknown[] = [];
    const events = new CallEventEmitter({
      error: (fields: object) => void seen.push(fields),
    } as unknown as Log);
    const fault = new Error('faulty feature');
    events.on('started', () => void seen.push('first'));
    events.on('started', () => {
      throw fault;
    });
    events.on('started', () => void seen.push('last'));
    events.emit('started', { call });
    assert.equal(seen, ['first', { err: fault, event: 'started', call: call.callId }, 'last']);
  });
});

spec('leg ownership', (it) => {
  const ownerInto = (seen: string[]): LegOwner => ({ onLeg: ({ kind }) => void seen.push(kind) });

  it('delivers the events of a claimed leg to its owner until it is released', async () => {
    const { node, hangUp } = await openNode();
    const seen: string[] = [];
    const owner = ownerInto(seen);
    node.control.legs.claim('own-0', owner);
    node.answers('own-0');
    node.answers('other-0');
    node.control.legs.release('own-0', owner);
    await hangUp('own-0');
    assert.equal(seen, ['answered']);
  });

  it('gives a claim priority over the call and returns the leg to the call afterwards', async () => {
    const { node, connectCall, hangUp } = await openNode();
    const callId = await connectCall();
    const seen: string[] = [];
    const owner = ownerInto(seen);
    node.control.legs.claim(`${callId}-0`, owner);
    await hangUp(`${callId}-0`);
    assert.equal([seen, node.control.calls.states[0]?.name], [['ended'], 'talking']);
    node.control.legs.release(`${callId}-0`, owner);
    await hangUp(`${callId}-0`);
    assert.is(node.records.get(callId), 'completed');
  });

  it('ignores a release by a previous owner', async () => {
    const { node } = await openNode();
    const [before, after]: [string[], string[]] = [[], []];
    const previous = ownerInto(before);
    node.control.legs.claim('own-0', previous);
    node.control.legs.claim('own-0', ownerInto(after));
    node.control.legs.release('own-0', previous);
    node.answers('own-0');
    assert.equal([before, after], [[], ['answered']]);
  });
});
