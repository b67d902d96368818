import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { PlacedPair, specInEachPlacement, type Placement } from '#test/support/fakes/placed-pair.js';
import { assert } from '#test/support/spec.js';

const SEAT = 'seat-8005';
const COLLEAGUE = { number: '8006' };

/** A patient's call is ringing at 8005. */
async function openRinging(placement: Placement) {
  const pair = await new PlacedPair(placement).start('8005', '8006');
  const { clock, atPatient: node, atAgent, soon, answer, end } = pair;
  const callId = node.calls('13800138000', '01065129000');
  await soon();
  const send = async (command: PhoneCommand, seatId = SEAT): Promise<string> => {
    const outcome = atAgent.control.phones.command(seatId, { kind: 'phone', command });
    await soon();
    return outcome;
  };
  const call = (id = callId) => pair.calls.find((one) => one.callId === id)!;
  const seat = () => node.control.seats.list().find(({ seatId }) => seatId === SEAT)!;
  return { pair, clock, node, soon, send, answer, end, call, seat, callId, agentLeg: `${callId}-1` };
}

async function openTalking(placement: Placement) {
  const scene = await openRinging(placement);
  await scene.answer(scene.agentLeg);
  return scene;
}

async function openConsulting(placement: Placement) {
  const scene = await openTalking(placement);
  assert.is(await scene.send({ action: 'consult', callId: scene.callId, to: COLLEAGUE }), 'done');
  const consultationId = scene.call().transfer?.consultationCallId ?? '';
  return { ...scene, consultationId, colleagueLeg: `${consultationId}-1` };
}

specInEachPlacement('phone control', (it, placement) => {
  it("answers the seat's own call, and no other seat's", async () => {
    const { node, send, callId, agentLeg } = await openRinging(placement);
    assert.is(await send({ action: 'answer', callId }, 'seat-8006'), 'noCall');
    assert.is(await send({ action: 'answer', callId }), 'done');
    assert.equal(
      node.recorded.filter((one) => one.startsWith('talk')),
      [`talk ${agentLeg}`],
    );
  });

  it('does not answer a phone outside the call centre', async () => {
    const { node, send, callId } = await openRinging(placement);
    node.telephony.seats = node.telephony.seats.map((one) => ({
      ...one,
      departments: [],
      takesEmergencies: false,
    }));
    node.control.onTelephonyChanged();
    assert.is(await send({ action: 'answer', callId }), 'answerAtPhone');
  });

  it('keeps a commanded hold across a session refresh, and lets the phone take it over', async () => {
    const { node, send, call, callId, agentLeg } = await openTalking(placement);
    const reinvite = (isHold: boolean): void => {
      node.control.calls.sessions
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
    const { node, soon, send, call, seat, callId, agentLeg } = await openTalking(placement);
    await send({ action: 'transfer', callId, to: COLLEAGUE });
    assert.ok(node.recorded.includes(`end ${agentLeg}`));
    assert.is(seat().state, 'wrapUp');
    node.control.sip.onLeg({ kind: 'failed', legId: `${callId}-2`, status: 486 });
    await soon();
    assert.equal(
      Object.values(call().ringing).map(({ target }) => target),
      [{ kind: 'seat', seatId: SEAT }],
    );
  });

  it('refuses a destination that cannot be reached, and keeps the call', async () => {
    const { send, call, callId } = await openTalking(placement);
    const outcomes = [];
    for (const to of [{ number: '8007' }, { number: '8005' }, { number: '*12' }, { departmentId: 'none' }])
      outcomes.push(await send({ action: 'transfer', callId, to }));
    assert.equal(outcomes, ['targetOffline', 'unknownNumber', 'unknownNumber', 'unknownNumber']);
    assert.is(call().name, 'talking');
  });

  it('queues a transfer to the emergency department as an emergency', async () => {
    const { send, call, callId } = await openTalking(placement);
    await send({ action: 'transfer', callId, to: { departmentId: 'emergency' } });
    assert.match(call().queuePosition?.trigger ?? '', /120/);
  });

  it("completes an attended transfer, and wraps up the patient's call", async () => {
    const { node, send, answer, call, seat, callId, consultationId, colleagueLeg } =
      await openConsulting(placement);
    await answer(colleagueLeg);
    assert.is(await send({ action: 'completeTransfer', callId: consultationId }), 'done');
    assert.equal([call().name, call().other?.legId], ['talking', colleagueLeg]);
    assert.not.ok(node.recorded.includes(`end ${colleagueLeg}`));
    assert.equal([seat().state, seat().callId], ['wrapUp', callId]);
  });

  it('keeps ringing the colleague if the agent hangs up first', async () => {
    const { end, answer, call, callId, agentLeg } = await openConsulting(placement);
    await end(agentLeg);
    await answer(`${callId}-2`);
    assert.equal(call().other?.party, { kind: 'seat', seatId: 'seat-8006' });
  });

  it('keeps a colleague who answers just as the agent hangs up', async () => {
    const { pair, end, call, agentLeg, colleagueLeg } = await openConsulting(placement);
    pair.emit({ kind: 'answered', legId: colleagueLeg, sdp: 'answer' });
    await end(agentLeg);
    assert.equal([call().name, call().other?.legId], ['talking', colleagueLeg]);
  });

  it('recalls an agent who hangs up to complete a consultation that has just been declined', async () => {
    const { pair, end, call, agentLeg, colleagueLeg } = await openConsulting(placement);
    await pair.reject(colleagueLeg, 603);
    await end(agentLeg);
    assert.equal(
      Object.values(call().ringing).map(({ target }) => target),
      [{ kind: 'seat', seatId: SEAT }],
    );
  });

  it('returns the agent to the caller, who stays on hold unless the agent asked to return', async () => {
    for (const isCancelled of [true, false]) {
      const { node, send, answer, end, call, seat, callId, agentLeg, consultationId, colleagueLeg } =
        await openConsulting(placement);
      await answer(colleagueLeg);
      await (isCancelled ? send({ action: 'cancelTransfer', callId: consultationId }) : end(colleagueLeg));
      assert.equal(
        [call().name, call().other?.legId, call().other?.isHolding],
        ['talking', agentLeg, !isCancelled],
      );
      assert.not.ok(node.recorded.includes(`end ${agentLeg}`));
      await end(isCancelled ? agentLeg : `${callId}-0`);
      assert.equal([node.control.calls.states, seat().state, seat().callId], [[], 'wrapUp', callId]);
    }
  });

  it('hangs up the agent after a consultation whose caller has left', async () => {
    const { node, answer, end, seat, callId, agentLeg, colleagueLeg } = await openConsulting(placement);
    await answer(colleagueLeg);
    await end(`${callId}-0`);
    await end(colleagueLeg);
    assert.ok(node.recorded.includes(`end ${agentLeg}`));
    assert.equal([node.control.calls.states, seat().state], [[], 'wrapUp']);
  });

  it('escalates the held caller, not the consultation', async () => {
    const { pair, answer, call, agentLeg, colleagueLeg } = await openConsulting(placement);
    await answer(colleagueLeg);
    const outcome = pair.atAgent.control.phones.command(SEAT, { kind: 'emergency' });
    await pair.soon();
    assert.is(await outcome, 'emergencyRaised');
    assert.is(call().other?.legId, agentLeg);
    assert.ok(call().isEmergency || call().queuePosition?.trigger !== undefined);
  });

  it('recalls the agent if a takeover has lost the consultation call', async () => {
    const { clock, call, callId } = await openConsulting(placement);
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
    const { pair, send, answer, end, call, seat, agentLeg } = await openTalking(placement);
    const dial = { action: 'dial', to: { number: '13900139000' } } as const;
    assert.is(await send(dial), 'alreadyInCall');
    await end(agentLeg);
    await send(dial);
    await pair.reject(`${seat().callId ?? ''}-0`, 480);
    assert.is(seat().state, 'ready');
    await send(dial);
    const callId = seat().callId ?? '';
    assert.not.ok(pair.recorded.includes(`INVITE ${callId}-1`));
    await answer(`${callId}-0`);
    await answer(`${callId}-1`);
    assert.equal([call(callId).name, call(callId).direction], ['talking', 'outbound']);
  });
});
