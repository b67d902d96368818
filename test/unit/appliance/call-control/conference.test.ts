/** The rules for adding guests, on virtual time. test/integration/telephony/conference.test.ts checks the audio. */
import { createClient } from '#cluster/base/contract.js';
import type { MixerConference, MixerContract } from '#cluster/contracts/mixer.js';
import { PlacedPair, specInEachPlacement, type Placement } from '#test/support/fakes/placed-pair.js';
import { assert } from '#test/support/spec.js';

/** Connects an emergency caller (leg 0) to the agent at 8001 (leg 1). */
async function openCall(placement: Placement) {
  const pair = await new PlacedPair(placement).start('8001', '8005', '8006');
  const { clock, atPatient: node } = pair;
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
  const wait = (ms = 300): Promise<void> => clock.advance(ms);
  const answer = (legId: string): Promise<void> => (node.answers(legId), wait());
  const callId = node.calls('13800138000', '01065129120');
  await wait();
  await answer(`${callId}-1`);
  const codeOf = (error: unknown): string => (error as { code: string }).code;
  return {
    pair,
    node,
    mixer,
    wait,
    answer,
    call: () => control.calls.states[0]!,
    add: (to: object) =>
      control.conferenceCommands
        .addGuest({ call: callId, seat: 'seat-8001', ...to })
        .then(({ guestId }) => guestId, codeOf),
    monitor: (mode: 'listen' | 'whisper' | 'barge', seat = 'seat-8006') =>
      control.conferenceCommands
        .monitorCall({ call: callId, agentSeat: 'seat-8001', seat, mode, account: 'wang' })
        .then(({ guestId }) => guestId, codeOf),
    hearsOf: (legId: string) => mixer.conferences[0]?.members.find(({ id }) => id === legId)?.hears.join(' '),
  };
}

specInEachPlacement('conference commands', (it, placement) => {
  const callId = `${placement.patient}1`;

  it('applies the outbound rules, the seat restriction and the limits, except to the on-call doctor', async () => {
    const { node, add } = await openCall(placement);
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
    assert.equal(results, [
      `${callId}-g1`,
      `${callId}-g1`,
      `${callId}-g2`,
      `${callId}-g3`,
      'CONFERENCE_LIMIT',
    ]);
    assert.is(
      Object.values(node.control.lines.inUse).reduce((sum, lines) => sum + lines),
      4,
    );

    const seats = node.telephony.seats.map((seat) => ({ ...seat, allowExternalCalls: false }));
    node.control.seats.setStaff({ ...node.telephony, seats });
    assert.is(await add({ number: '13900000005' }), 'CONFERENCE_BARRED');
    assert.is(await add({ onCallDepartment: 'emergency' }), `${callId}-g4`);
  });

  it('tries the backup trunk, and reports a guest who does not answer', async () => {
    const { node, add, wait, call } = await openCall(placement);
    await add({ onCallDepartment: 'emergency' });
    for (const [legId, status] of [
      [`${callId}-g1`, 503],
      [`${callId}-g2`, 486],
    ] as const) {
      await wait();
      node.control.sip.onLeg({ kind: 'failed', legId, status });
    }
    const { guests, failure } = node.control.conferences.describe(call()) ?? {};
    assert.equal([guests, failure?.guest.party.trunkId, failure?.status], [[], 'backup', 486]);
    assert.is(call().name, 'talking');
  });

  for (const [number, target] of [
    ['8005', { kind: 'seat', seatId: 'seat-8005' }],
    ['13900000001', { kind: 'trunk', trunkIds: ['main'], number: '+8613900000001' }],
  ] as const)
    it(`rings ${number} for the caller if the agent hangs up before this guest has answered`, async () => {
      const { pair, add, call } = await openCall(placement);
      await add({ number });
      await pair.end(`${callId}-1`);
      assert.equal(
        [Object.values(call().ringing).map((leg) => leg.target), call().conference?.guests],
        [[target], []],
      );
    });

  it('keeps the caller if the agent hangs up just after a guest has declined', async () => {
    const { pair, node, add, wait, call } = await openCall(placement);
    node.control.triggers.undo(callId);
    await add({ number: '8005' });
    await wait();
    await pair.reject(`${callId}-g1`, 603);
    await pair.end(`${callId}-1`);
    assert.equal([call().name, call().isEmergency], ['waiting', false]);
  });

  it('routes a whisper to the agent only, and keeps it out of the CDR', async () => {
    const { node, add, answer, monitor, hearsOf } = await openCall(placement);
    await add({ number: '8005' });
    await answer(`${callId}-g1`);
    assert.is(await monitor('whisper', 'seat-8005'), 'CONFERENCE_PHONE_BUSY');
    await monitor('whisper');
    await answer(`${callId}-g2`);
    const whispering = [
      `${callId}-1 ${callId}-g1`,
      `${callId}-0 ${callId}-g1 ${callId}-g2`,
      `${callId}-0 ${callId}-1`,
      `${callId}-0 ${callId}-1 ${callId}-g1`,
    ];
    assert.equal([`${callId}-0`, `${callId}-1`, `${callId}-g1`, `${callId}-g2`].map(hearsOf), whispering);
    assert.not.match(node.steps.join(), /8006/);
    await monitor('barge');
    assert.is(hearsOf(`${callId}-0`), `${callId}-1 ${callId}-g1 ${callId}-g2`);
    await monitor('listen');
    assert.equal([`${callId}-0`, `${callId}-1`].map(hearsOf), [
      `${callId}-1 ${callId}-g1`,
      `${callId}-0 ${callId}-g1`,
    ]);
  });

  it('bridges the parties directly while the mixer is down, and frees the guests with the call', async () => {
    const { node, mixer, add, answer, wait, call } = await openCall(placement);
    await add({ number: '8005' });
    await answer(`${callId}-g1`);
    assert.ok(call().mixing);
    mixer.isUp = false;
    await wait();
    assert.is(call().mixing, undefined);
    assert.is(await add({ number: '8006' }), 'CONFERENCE_MIXER_DOWN');
    mixer.isUp = true;
    await wait(1500);
    assert.ok(call().mixing);
    assert.equal(node.control.conferences.alarms, []);
    node.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'BYE' });
    await wait();
    assert.ok(node.recorded.includes(`end ${callId}-g1`));
    assert.equal([node.control.seats.isBusy('seat-8005'), mixer.conferences], [false, []]);
  });
});
