import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const SEAT = 'seat-8005';
const COLLEAGUE = { number: '8006' };

/** Two linked nodes, and a patient's call on node a that is ringing at 8005. Commands are sent to node b. */
async function openRinging() {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  for (const extension of ['8005', '8006']) a.register(extension);
  await a.control.phones.command(SEAT, { kind: 'login', agentId: '1005', pin: '', isAuthenticated: true });
  const soon = (): Promise<void> => clock.advance(500);
  await soon();
  const callId = a.calls('13800138000', '01065129000');
  await soon();
  const send = async (command: PhoneCommand, seatId = SEAT): Promise<string> => {
    const outcome = b.control.phones.command(seatId, { kind: 'phone', command });
    await soon();
    return outcome;
  };
  const answer = (legId: string): Promise<void> => {
    a.answers(legId);
    return soon();
  };
  const end = (legId: string): Promise<void> => {
    a.control.sip.onLeg({ kind: 'ended', legId, by: 'party', cause: 'hung up' });
    return soon();
  };
  const call = (id = callId) => a.control.calls.sessions.get(id)!.state;
  const seat = () => a.control.seats.list().find(({ seatId }) => seatId === SEAT)!;
  return { clock, a, b, soon, send, answer, end, call, seat, callId, agentLeg: `${callId}-1` };
}

async function openTalking() {
  const scene = await openRinging();
  await scene.answer(scene.agentLeg);
  return scene;
}

async function openConsulting() {
  const scene = await openTalking();
  assert.is(await scene.send({ action: 'consult', callId: scene.callId, to: COLLEAGUE }), 'done');
  const consultationId = scene.call().transfer?.consultationCallId ?? '';
  return { ...scene, consultationId, colleagueLeg: `${consultationId}-1` };
}

spec('phone control', (it) => {
  it("answers the seat's own call on the other node, and no other seat's", async () => {
    const { a, send, callId, agentLeg } = await openRinging();
    assert.is(await send({ action: 'answer', callId }, 'seat-8006'), 'noCall');
    assert.is(await send({ action: 'answer', callId }), 'done');
    assert.equal(
      a.recorded.filter((one) => one.startsWith('talk')),
      [`talk ${agentLeg}`],
    );
  });

  it('does not answer a phone outside the call centre', async () => {
    const { a, send, callId } = await openRinging();
    a.telephony.seats = a.telephony.seats.map((one) => ({
      ...one,
      departments: [],
      takesEmergencies: false,
    }));
    a.control.onTelephonyChanged();
    assert.is(await send({ action: 'answer', callId }), 'answerAtPhone');
  });

  it('keeps a commanded hold across a session refresh, and lets the phone take it over', async () => {
    const { a, send, call, callId, agentLeg } = await openTalking();
    const reinvite = (isHold: boolean): void => {
      a.control.calls.sessions
        .get(callId)
        ?.apply({ kind: 'legRenegotiated', legId: agentLeg, sdp: '', isHold });
    };
    await send({ action: 'hold', callId });
    reinvite(false);
    assert.is(call().other?.isHolding, true);
    reinvite(true);
    assert.is(await send({ action: 'resume', callId }), 'heldAtPhone');
    reinvite(false);
    assert.is(call().other?.isHolding, false);
  });

  it('releases the agent into wrap-up after a blind transfer, and recalls the agent if it fails', async () => {
    const { a, soon, send, call, seat, callId, agentLeg } = await openTalking();
    await send({ action: 'transfer', callId, to: COLLEAGUE });
    assert.ok(a.recorded.includes(`end ${agentLeg}`));
    assert.is(seat().state, 'wrapUp');
    a.control.sip.onLeg({ kind: 'failed', legId: `${callId}-2`, status: 486 });
    await soon();
    assert.equal(
      Object.values(call().ringing).map(({ target }) => target),
      [{ kind: 'seat', seatId: SEAT }],
    );
  });

  it('refuses a destination that cannot be reached, and keeps the call', async () => {
    const { send, call, callId } = await openTalking();
    const outcomes = [];
    for (const to of [{ number: '8007' }, { number: '8005' }, { number: '*12' }, { departmentId: 'none' }])
      outcomes.push(await send({ action: 'transfer', callId, to }));
    assert.equal(outcomes, ['targetOffline', 'unknownNumber', 'unknownNumber', 'unknownNumber']);
    assert.is(call().name, 'talking');
  });

  it('queues a transfer to the emergency department as an emergency', async () => {
    const { send, call, callId } = await openTalking();
    await send({ action: 'transfer', callId, to: { departmentId: 'emergency' } });
    assert.match(call().queuePosition?.trigger ?? '', /120/);
  });

  it("completes an attended transfer, and wraps up the patient's call", async () => {
    const { a, send, answer, call, seat, callId, consultationId, colleagueLeg } = await openConsulting();
    await answer(colleagueLeg);
    assert.is(await send({ action: 'completeTransfer', callId: consultationId }), 'done');
    assert.equal([call().name, call().other?.legId], ['talking', colleagueLeg]);
    assert.not.ok(a.recorded.includes(`end ${colleagueLeg}`));
    assert.equal([seat().state, seat().callId], ['wrapUp', callId]);
  });

  it('keeps ringing the colleague if the agent hangs up first', async () => {
    const { end, answer, call, callId, agentLeg } = await openConsulting();
    await end(agentLeg);
    await answer(`${callId}-2`);
    assert.equal(call().other?.party, { kind: 'seat', seatId: 'seat-8006' });
  });

  it('returns the agent to the caller, who stays on hold unless the agent asked to return', async () => {
    for (const isCancelled of [true, false]) {
      const { a, send, answer, end, call, seat, callId, agentLeg, consultationId, colleagueLeg } =
        await openConsulting();
      await answer(colleagueLeg);
      await (isCancelled ? send({ action: 'cancelTransfer', callId: consultationId }) : end(colleagueLeg));
      assert.equal(
        [call().name, call().other?.legId, call().other?.isHolding],
        ['talking', agentLeg, !isCancelled],
      );
      assert.not.ok(a.recorded.includes(`end ${agentLeg}`));
      await end(agentLeg);
      assert.equal([a.control.calls.states, seat().state, seat().callId], [[], 'wrapUp', callId]);
    }
  });

  it('hangs up the agent after a consultation whose caller has left', async () => {
    const { a, answer, end, seat, callId, agentLeg, colleagueLeg } = await openConsulting();
    await answer(colleagueLeg);
    await end(`${callId}-0`);
    await end(colleagueLeg);
    assert.ok(a.recorded.includes(`end ${agentLeg}`));
    assert.equal([a.control.calls.states, seat().state], [[], 'wrapUp']);
  });

  it('escalates the held caller, not the consultation', async () => {
    const { a, answer, call, agentLeg, colleagueLeg } = await openConsulting();
    await answer(colleagueLeg);
    assert.is(await a.control.phones.command(SEAT, { kind: 'emergency' }), 'emergencyRaised');
    assert.is(call().other?.legId, agentLeg);
    assert.ok(call().isEmergency || call().queuePosition?.trigger !== undefined);
  });

  it('recalls the agent if a takeover has lost the consultation call', async () => {
    const { clock, call, callId } = await openConsulting();
    const next = new FakeCallNode('a', clock);
    next.register('8005');
    await next.control.phones.command(SEAT, {
      kind: 'login',
      agentId: '1005',
      pin: '',
      isAuthenticated: true,
    });
    next.control.calls.adopt(call()).resume(adoptCall(call(), new Set([`${callId}-0`]), clock.wallMs()));
    assert.equal(next.recorded, []);
    await clock.advance(6000);
    assert.equal(next.recorded, [`INVITE ${callId}-2`]);
  });

  it("dials once the agent's phone has answered, and frees the seat if it does not", async () => {
    const { a, soon, send, answer, end, call, seat, agentLeg } = await openTalking();
    const dial = { action: 'dial', to: { number: '13900139000' } } as const;
    assert.is(await send(dial), 'alreadyInCall');
    await end(agentLeg);
    await send(dial);
    a.control.sip.onLeg({ kind: 'failed', legId: `${seat().callId ?? ''}-0`, status: 480 });
    await soon();
    assert.is(seat().state, 'ready');
    await send(dial);
    const callId = seat().callId ?? '';
    assert.not.ok(a.recorded.includes(`INVITE ${callId}-1`));
    await answer(`${callId}-0`);
    await answer(`${callId}-1`);
    assert.equal([call(callId).name, call(callId).direction], ['talking', 'outbound']);
  });
});
