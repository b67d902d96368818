import { conversationMethods } from '#appliance/call-control/api/conversation-methods.js';
import { FakeClock } from '#cluster/base/clock.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const PATIENT = '+8613900000003';

spec('conversations in call control', (it) => {
  it('rings an agent who has a chat for an emergency callback, and then dials the patient', async () => {
    const clock = new FakeClock({ wallMs: 1_800_000_000_000 });
    const node = new FakeCallNode('a', clock);
    const methods = conversationMethods(node.control, () => clock.wallMs());
    node.register('8001');
    await node.control.phones.command('seat-8001', {
      kind: 'login',
      agentId: '1001',
      pin: examplePin('1001'),
    });
    await clock.advance(500);
    const assignments = await methods.assignConversations({
      conversations: [
        { conversationId: 'c', departmentId: 'reception', priority: 0, skills: [], queuedWallMs: 0 },
      ],
      agents: [{ agentId: '1001', active: 0, limit: 3 }],
    });
    assert.equal(assignments, [{ conversationId: 'c', agentId: '1001', departmentId: 'reception' }]);

    const request = async (number: string): Promise<boolean> =>
      (await methods.requestEmergencyCallback({ conversationId: 'c', number, isVerified: true })).isQueued;
    assert.equal([await request('+861065129120'), await request('+19005551234')], [false, false]);
    assert.is(await request(PATIENT), true);
    await clock.advance(500);
    const [entry] = node.control.queue.waiting;
    assert.equal([entry?.emergency?.trigger, entry?.offer?.seatIds], ['text', ['seat-8001']]);

    const invited = (): readonly string[] => node.recorded.filter((command) => command.startsWith('INVITE '));
    node.answers(invited()[0]?.split(' ')[1] ?? '');
    await clock.advance(500);
    assert.equal([node.control.calls.states.map(({ dialled }) => dialled), invited().length], [[PATIENT], 2]);
  });
});
