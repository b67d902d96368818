/** The rules for adding guests, on virtual time. test/integration/telephony/conference.test.ts checks the audio. */
import { FakeClock } from '#cluster/base/clock.js';
import { createClient } from '#cluster/base/contract.js';
import type { MixerConference, MixerContract } from '#cluster/contracts/mixer.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

/** Connects an emergency caller (leg a1-0) to the agent at 8001 (leg a1-1). */
async function openCall() {
  const clock = new FakeClock();
  const node = new FakeCallNode('a', clock);
  const { control } = node;
  const { routing } = control.dialPlan;
  const departments = routing.departments.map((one) =>
    one.id === 'emergency' ? { ...one, onCallNumber: '13900001200' } : one,
  );
  control.dialPlan.setRouting({ ...routing, departments });
  const mixer = { isUp: true, conferences: [] as readonly MixerConference[] };
  node.mixerClient = createClient<MixerContract>((_name, params) => {
    mixer.conferences = params['conferences'] as readonly MixerConference[];
    return mixer.isUp ? Promise.resolve({ recordingPorts: {} }) : Promise.reject(new Error('refused'));
  });
  for (const extension of ['8001', '8005', '8006']) node.register(extension);
  await control.phones.command('seat-8001', { kind: 'login', agentId: '1001', pin: examplePin('1001') });
  const wait = (ms = 300): Promise<void> => clock.advance(ms);
  const answer = (legId: string): Promise<void> => (node.answers(legId), wait());
  node.calls('13800138000', '01065129120');
  await wait();
  await answer('a1-1');
  const codeOf = (error: unknown): string => (error as { code: string }).code;
  return {
    node,
    mixer,
    wait,
    answer,
    call: () => control.calls.states[0]!,
    add: (to: object) =>
      control.conferenceCommands
        .addGuest({ call: 'a1', seat: 'seat-8001', ...to })
        .then(({ guestId }) => guestId, codeOf),
    monitor: (mode: 'listen' | 'whisper' | 'barge', seat = 'seat-8006') =>
      control.conferenceCommands
        .monitorCall({ call: 'a1', agentSeat: 'seat-8001', seat, mode, account: 'wang' })
        .then(({ guestId }) => guestId, codeOf),
    hearsOf: (legId: string) => mixer.conferences[0]?.members.find(({ id }) => id === legId)?.hears.join(' '),
  };
}

spec('conference commands', (it) => {
  it('applies the outbound rules, the seat restriction and the limits, except to the on-call doctor', async () => {
    const { node, add } = await openCall();
    assert.is(
      await add({ number: '0088213000000' }),
      'CONFERENCE_BAD_NUMBER',
      'no rule allows international calls',
    );
    assert.is(await add({ number: '120' }), 'CONFERENCE_BAD_NUMBER');
    assert.is(await add({ number: '8001' }), 'CONFERENCE_PHONE_BUSY');
    assert.is(await add({ number: '8007' }), 'CONFERENCE_UNREACHABLE');
    assert.is(await add({ number: '8005', seat: 'seat-8006' }), 'CONFERENCE_NOT_CONNECTED');
    assert.is(await add({ onCallDepartment: 'pharmacy' }), 'CONFERENCE_NO_ON_CALL');
    const numbers = ['13900000001', '13900000001', '13900000002', '13900000003', '13900000004'];
    const results: string[] = [];
    for (const number of numbers) results.push(await add({ number }));
    assert.equal(results, ['a1-g1', 'a1-g1', 'a1-g2', 'a1-g3', 'CONFERENCE_LIMIT']);
    assert.is(
      Object.values(node.control.lines.inUse).reduce((sum, lines) => sum + lines),
      4,
    );

    const seats = node.telephony.seats.map((seat) => ({ ...seat, allowExternalCalls: false }));
    node.control.seats.setStaff({ ...node.telephony, seats });
    assert.is(await add({ number: '13900000005' }), 'CONFERENCE_BARRED');
    assert.is(await add({ onCallDepartment: 'emergency' }), 'a1-g4');
  });

  it('tries the backup trunk, and reports a guest who does not answer', async () => {
    const { node, add, wait, call } = await openCall();
    await add({ onCallDepartment: 'emergency' });
    for (const [legId, status] of [
      ['a1-g1', 503],
      ['a1-g2', 486],
    ] as const) {
      await wait();
      node.control.sip.onLeg({ kind: 'failed', legId, status });
    }
    const { guests, failure } = node.control.conferences.describe(call()) ?? {};
    assert.equal([guests, failure?.guest.party.trunkId, failure?.status], [[], 'backup', 486]);
    assert.is(call().name, 'talking');
  });

  it('routes a whisper to the agent only, and keeps it out of the CDR', async () => {
    const { node, add, answer, monitor, hearsOf } = await openCall();
    await add({ number: '8005' });
    await answer('a1-g1');
    assert.is(await monitor('whisper', 'seat-8005'), 'CONFERENCE_PHONE_BUSY');
    await monitor('whisper');
    await answer('a1-g2');
    const whispering = ['a1-1 a1-g1', 'a1-0 a1-g1 a1-g2', 'a1-0 a1-1', 'a1-0 a1-1 a1-g1'];
    assert.equal(['a1-0', 'a1-1', 'a1-g1', 'a1-g2'].map(hearsOf), whispering);
    assert.not.match(node.steps.join(), /8006/);
    await monitor('barge');
    assert.is(hearsOf('a1-0'), 'a1-1 a1-g1 a1-g2');
    await monitor('listen');
    assert.equal(['a1-0', 'a1-1'].map(hearsOf), ['a1-1 a1-g1', 'a1-0 a1-g1']);
  });

  it('bridges the parties directly while the mixer is down, and frees the guests with the call', async () => {
    const { node, mixer, add, answer, wait, call } = await openCall();
    await add({ number: '8005' });
    await answer('a1-g1');
    assert.ok(call().mixing);
    mixer.isUp = false;
    await wait();
    assert.is(call().mixing, undefined);
    assert.is(await add({ number: '8006' }), 'CONFERENCE_MIXER_DOWN');
    mixer.isUp = true;
    await wait(1500);
    assert.ok(call().mixing);
    assert.equal(node.control.conferences.alarms, []);
    node.control.sip.onLeg({ kind: 'ended', legId: 'a1-0', by: 'party', cause: 'BYE' });
    await wait();
    assert.ok(node.recorded.includes('end a1-g1'));
    assert.equal([node.control.seats.isBusy('seat-8005'), mixer.conferences], [false, []]);
  });
});
