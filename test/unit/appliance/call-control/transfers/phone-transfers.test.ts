/**
 * Transfers with the phone's own keys. The orders of REFER, CANCEL and BYE are those of RFC 5589 sections 6, 7.2, 7.3 and
 * 7.6, and of the "transfer on hook" and "semi-attended transfer" settings in the manuals of desk phones.
 */
import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import { describeParty, describeTarget } from '#appliance/call-control/calls/model/call-queueing.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { PlacedPair, specInEachPlacement, type Placement } from '#test/support/fakes/placed-pair.js';
import { assert } from '#test/support/spec.js';

const [PATIENT, DOCTOR] = ['13800138000', '13900139000'];
const [MAIN, EMERGENCY, COMPLAINTS] = ['01065129000', '01065129120', '01065129315'];
const [AGENT, COLLEAGUE] = ['8005', '8006'];
const RECALLED = [`${PATIENT} rings ${AGENT}`];
const RINGING = [`${PATIENT} rings ${COLLEAGUE}`];
const TRANSFERRED = [`${PATIENT} talks to ${COLLEAGUE}`];

interface Consultation {
  readonly sipCallId: string;
  readonly ownLeg: string;
}

function nameOf({ seat, number = '' }: Readonly<Record<string, string>>): string {
  return seat?.replace('seat-', '') ?? number.replace('+86', '');
}

/** Connects a patient to the agent, whose phone then puts the call on hold. */
async function openHeld(placement: Placement, dialled = MAIN, extension = AGENT, isLoggedIn = true) {
  const pair = await new PlacedPair(placement).start(extension, COLLEAGUE, '8007');
  const { atPatient, atAgent, atTarget, soon, answer } = pair;
  if (!isLoggedIn)
    await Promise.all([atAgent.control.phones.command(`seat-${extension}`, { kind: 'logout' }), soon()]);
  const isOutbound = dialled === PATIENT;
  const callId = atPatient.calls(isOutbound ? extension : PATIENT, dialled);
  await soon();
  await answer(`${callId}-1`);
  const agentLeg = `${callId}-${isOutbound ? '0' : '1'}`;
  const session = atPatient.control.calls.sessions.get(callId)!;
  const hold = (isHold: boolean): void => {
    session.apply({ kind: 'legRenegotiated', legId: agentLeg, sdp: 'answer', isHold });
  };
  hold(true);
  const refer = (number: string, sipCallId?: string, legId = agentLeg, node = atPatient) =>
    node.control.sip.onReferral(legId, {
      number,
      replaced: sipCallId === undefined ? undefined : { sipCallId, toTag: 'to', fromTag: 'from' },
    });
  /** Dials on the phone's second line. */
  const consult = async (number = COLLEAGUE, from = extension, node = atAgent) => {
    const id = node.calls(from, number);
    await soon();
    const { sipCallId } = node.control.calls.sessions.get(id)!.state;
    return { id, sipCallId, ownLeg: `${id}-0`, targetLeg: `${id}-1` };
  };
  /** Lets no more time pass than the response to a REFER takes. */
  const untilResponse = async (response: number | Promise<number>): Promise<number> => {
    if (typeof response === 'number') return response;
    const sent: number[] = [];
    void response.then((status) => sent.push(status));
    while (sent.length === 0) await pair.clock.advance(1);
    return response;
  };
  /** Sends the REFER in the consultation, naming the patient's dialog. */
  const referBack = ({ ownLeg }: Consultation, number = PATIENT): Promise<number> =>
    untilResponse(refer(number, isOutbound ? session.state.sipCallId : agentLeg, ownLeg, atAgent));
  const describe = (): readonly string[] =>
    pair.calls.map(({ name, caller, other, ringing, queuePosition }) => {
      const from = nameOf(describeParty(caller.party));
      if (name === 'talking') return `${from} talks to ${nameOf(describeParty(other!.party))}`;
      if (queuePosition !== undefined)
        return `${from} waits for ${queuePosition.trigger === undefined ? queuePosition.departmentId : 'help'}`;
      const targets = Object.values(ringing).map(({ target }) => nameOf(describeTarget(target)));
      return `${from} rings ${targets.join()}`;
    });
  const ringingLeg = (): string => Object.keys(session.state.ringing)[0] ?? '';
  return {
    pair,
    atPatient,
    atAgent,
    atTarget,
    session,
    agentLeg,
    hold,
    refer,
    referBack,
    untilResponse,
    consult,
    describe,
    ringingLeg,
  };
}

async function openForDialog(
  placement: Placement,
  isInConsultation: boolean,
  dialled = MAIN,
  isLoggedIn = true,
) {
  const scene = await openHeld(placement, dialled, AGENT, isLoggedIn);
  const { atPatient, atAgent, agentLeg, refer, referBack, untilResponse } = scene;
  return {
    ...scene,
    complete: (second: Consultation, number?: string): Promise<number> =>
      isInConsultation
        ? referBack(second, number)
        : untilResponse(refer(number ?? COLLEAGUE, second.sipCallId)),
    referrerOf: ({ ownLeg }: Consultation): string => (isInConsultation ? ownLeg : agentLeg),
    notified: () => [...new Set([atPatient, atAgent])].flatMap(({ referralNotices }) => referralNotices),
  };
}

/** Defines the spec in each placement, for a REFER in either of the phone's two dialogs. */
function specInEachDialog(
  title: string,
  define: (
    it: (name: string, run: () => Promise<void>) => void,
    open: (dialled?: string, isLoggedIn?: boolean) => ReturnType<typeof openForDialog>,
  ) => void,
): void {
  for (const isInConsultation of [false, true])
    specInEachPlacement(
      `${title}, referred in the ${isInConsultation ? 'consultation' : 'held call'}`,
      (it, placement) => {
        define(it, (...params) => openForDialog(placement, isInConsultation, ...params));
      },
    );
}

specInEachPlacement('a blind transfer at the phone', (it, placement) => {
  it('connects the target although the agent has hung up at once', async () => {
    const { pair, agentLeg, refer, describe, ringingLeg } = await openHeld(placement);
    assert.is(refer(COLLEAGUE), 202);
    await pair.end(agentLeg);
    await pair.answer(ringingLeg());
    assert.equal(describe(), TRANSFERRED);
  });

  for (const isCancelFirst of [true, false])
    it(`takes the place of a ringing consultation that is cancelled ${isCancelFirst ? 'before' : 'after'} it`, async () => {
      const { pair, refer, consult, describe } = await openHeld(placement);
      const { ownLeg } = await consult();
      if (isCancelFirst) pair.hangUp(ownLeg);
      void refer(COLLEAGUE);
      await pair.end(ownLeg);
      assert.equal(describe(), RINGING);
    });
});

specInEachDialog('an attended transfer at the phone', (it, open) => {
  for (const hangsUp of [false, true])
    it(`moves the colleague to the patient${hangsUp ? ', although the phone hangs up right after its REFER' : ''}`, async () => {
      const { pair, session, agentLeg, complete, consult, describe } = await open();
      const second = await consult();
      const { targetLeg } = second;
      await pair.answer(targetLeg);
      assert.is(await complete(second), 202);
      if (hangsUp) pair.hangUp(agentLeg);
      await pair.clock.advance(3000);
      assert.equal([describe(), session.state.other?.legId], [TRANSFERRED, targetLeg]);
      assert.not.ok(pair.recorded.includes(`end ${targetLeg}`));
    });

  it('keeps the patient and the colleague if the consultation is hung up without waiting for the 202', async () => {
    const { pair, agentLeg, complete, consult, describe } = await open();
    const second = await consult();
    await pair.answer(second.targetLeg);
    const status = complete(second);
    pair.hangUp(second.ownLeg);
    await status;
    await pair.end(agentLeg);
    assert.ok([...TRANSFERRED, ...RINGING].includes(describe().join()), describe().join());
  });

  for (const dialled of [MAIN, PATIENT])
    it(`continues the patient's call to ${dialled}, and notifies only the dialog of the REFER`, async () => {
      const { pair, session, complete, consult, notified, referrerOf } = await open(dialled);
      const second = await consult(DOCTOR);
      await pair.answer(second.targetLeg);
      await complete(second);
      await pair.soon();
      assert.equal([pair.calls, notified()], [[session.state], [`${referrerOf(second)} 200`]]);
    });

  it('works at a phone where no agent is logged in', async () => {
    const { pair, complete, consult, describe } = await open(PATIENT, false);
    const second = await consult();
    await pair.answer(second.targetLeg);
    await complete(second);
    await pair.soon();
    assert.equal(describe(), TRANSFERRED);
  });
});

specInEachDialog('a transfer at the phone before the answer', (it, open) => {
  for (const hungUp of ['nothing', 'the held call', 'both calls'])
    it(`rings the colleague for the patient when the phone then hangs up ${hungUp}`, async () => {
      const { pair, agentLeg, complete, consult, describe, ringingLeg } = await open();
      const second = await consult();
      assert.is(await complete(second), 202);
      if (hungUp !== 'nothing') pair.hangUp(agentLeg);
      if (hungUp === 'both calls') pair.hangUp(second.ownLeg);
      await pair.soon();
      assert.equal(describe(), RINGING);
      await pair.answer(ringingLeg());
      assert.equal(describe(), TRANSFERRED);
    });

  for (const [number, expected] of [
    [COLLEAGUE, RINGING[0]],
    [DOCTOR, `${PATIENT} rings ${DOCTOR}`],
    [COMPLAINTS, `${PATIENT} waits for complaints`],
    [EMERGENCY, `${PATIENT} waits for help`],
  ] as const)
    it(`goes to ${number} also if Refer-To has our Contact instead of the number`, async () => {
      const { pair, complete, consult, describe } = await open();
      await complete(await consult(number), '');
      await pair.soon();
      assert.equal(describe(), [expected]);
    });

  it("leaves no missed call on the colleague's phone", async () => {
    const { pair, atAgent, complete, consult } = await open();
    const second = await consult();
    const { targetLeg } = second;
    await complete(second);
    await pair.soon();
    assert.equal(atAgent.answeredElsewhere, [targetLeg]);
  });

  it('keeps a colleague who answers at the same moment', async () => {
    const { pair, session, complete, consult, describe } = await open();
    const second = await consult();
    const { targetLeg } = second;
    pair.emit({ kind: 'answered', legId: targetLeg, sdp: 'answer' });
    await complete(second);
    await pair.soon();
    assert.equal([describe(), session.state.other?.legId], [TRANSFERRED, targetLeg]);
  });

  it('can be picked up by a third phone', async () => {
    const { pair, atTarget, agentLeg, complete, consult, describe } = await open();
    await complete(await consult());
    await pair.end(agentLeg);
    atTarget.calls('8007', `*8*${COLLEAGUE}`);
    await pair.soon();
    assert.equal(describe(), [`${PATIENT} talks to 8007`]);
  });

  it('ends both calls if the patient hangs up at the same moment', async () => {
    const { pair, session, complete, consult, describe } = await open();
    await complete(await consult());
    await pair.end(session.state.caller.legId);
    assert.equal(describe(), []);
  });
});

specInEachPlacement(
  'a phone that hangs up the held call before the 202 of a REFER in the consultation',
  (it, placement) => {
    for (const [dialled, isLoggedIn] of [
      [MAIN, true],
      [PATIENT, true],
      [PATIENT, false],
    ] as const)
      for (const isAnswered of [true, false])
        for (const referAfterMs of [0, 500])
          it(`transfers a call to ${dialled}: ${JSON.stringify({ isLoggedIn, isAnswered, referAfterMs })}`, async () => {
            const { pair, atAgent, agentLeg, refer, untilResponse, consult, describe } = await openHeld(
              placement,
              dialled,
              AGENT,
              isLoggedIn,
            );
            const second = await consult();
            if (isAnswered) await pair.answer(second.targetLeg);
            pair.hangUp(agentLeg);
            await pair.clock.advance(referAfterMs);
            // The SIP engine no longer knows the dialog that the REFER names.
            assert.is(await untilResponse(refer(PATIENT, 'ended', second.ownLeg, atAgent)), 202);
            await pair.clock.advance(3000);
            assert.equal(describe(), isAnswered ? TRANSFERRED : RINGING);
          });

    it('has the agent rung again if the link between the nodes is down', async () => {
      const { pair, atPatient, agentLeg, consult, session } = await openHeld(placement);
      await consult();
      atPatient.disconnect();
      pair.hangUp(agentLeg);
      await pair.clock.advance(3000);
      assert.is(session.state.name, 'waiting');
    });

    it('ends that call if no REFER follows', async () => {
      const { pair, agentLeg, consult, describe } = await openHeld(placement);
      await pair.answer((await consult()).targetLeg);
      pair.hangUp(agentLeg);
      await pair.clock.advance(1100);
      assert.equal(describe(), [`${AGENT} talks to ${COLLEAGUE}`]);
    });
  },
);

specInEachPlacement('the call that a REFER names', (it, placement) => {
  it('rings the colleague again if the BYE of the consultation has overtaken the REFER', async () => {
    const { pair, agentLeg, refer, consult, describe } = await openHeld(placement);
    const second = await consult();
    await pair.answer(second.targetLeg);
    pair.hangUp(second.ownLeg);
    void refer(COLLEAGUE, second.sipCallId);
    await pair.end(agentLeg);
    assert.equal(describe(), RINGING);
  });

  it("takes no party out of another seat's call", async () => {
    const { pair, atTarget, refer, consult, describe } = await openHeld(placement);
    const { sipCallId, targetLeg } = await consult(COLLEAGUE, '8007', atTarget);
    await pair.answer(targetLeg);
    void refer('', sipCallId);
    await pair.soon();
    assert.equal(describe().toSorted(), [`${PATIENT} talks to ${AGENT}`, `8007 talks to ${COLLEAGUE}`]);
  });

  it("is not transferred from another seat's consultation", async () => {
    const { pair, atTarget, agentLeg, refer, consult, describe } = await openHeld(placement);
    const { ownLeg, targetLeg } = await consult(COLLEAGUE, '8007', atTarget);
    await pair.answer(targetLeg);
    await Promise.all([refer('', agentLeg, ownLeg, atTarget), pair.soon()]);
    assert.equal(describe().toSorted(), [`${PATIENT} talks to ${AGENT}`, `${COLLEAGUE} talks to 8007`]);
  });

  it('is not dialled a second time if it is on a node that cannot be reached', async () => {
    const { pair, atPatient, atAgent, agentLeg, refer, consult, describe } = await openHeld(placement);
    const { ownLeg, targetLeg } = await consult();
    await pair.answer(targetLeg);
    const status = refer(PATIENT, agentLeg, ownLeg, atAgent);
    atPatient.disconnect();
    await Promise.all([status, pair.clock.advance(3000)]);
    const unchanged = [`${PATIENT} talks to ${AGENT}`, `${COLLEAGUE} talks to ${AGENT}`];
    assert.equal(describe().toSorted(), atPatient === atAgent ? TRANSFERRED : unchanged);
  });
});

specInEachPlacement('a transfer at the phone that fails', (it, placement) => {
  type Scene = Awaited<ReturnType<typeof openHeld>>;
  const FAILURES: Readonly<Record<string, (scene: Scene) => Promise<unknown>>> = {
    'a wrong number': async ({ refer }) => refer('*0'),
    'a busy colleague': async ({ pair, refer, ringingLeg }) => {
      void refer(COLLEAGUE);
      await pair.reject(ringingLeg(), 486);
    },
    'a colleague who declines after a transfer before the answer': async (scene) => {
      void scene.refer(COLLEAGUE, (await scene.consult()).sipCallId);
      await scene.pair.soon();
      await scene.pair.reject(scene.ringingLeg(), 603);
    },
    'a colleague who declines after a REFER in the ringing consultation': async (scene) => {
      await scene.referBack(await scene.consult());
      await scene.pair.soon();
      await scene.pair.reject(scene.ringingLeg(), 603);
    },
    'a consultation that no node knows': async ({ refer }) => refer('', 'unknown'),
  };

  for (const [failure, fail] of Object.entries(FAILURES))
    for (const dialled of [MAIN, PATIENT])
      it(`rings the agent who hangs up after ${failure}, and then a queue, in a call to ${dialled}`, async () => {
        const scene = await openHeld(placement, dialled);
        const { pair, agentLeg, describe, ringingLeg } = scene;
        await fail(scene);
        await pair.clock.advance(20_000);
        await pair.end(agentLeg);
        const recalled = describe();
        await pair.reject(ringingLeg(), 480);
        assert.equal([recalled, describe()], [RECALLED, [`${PATIENT} waits for reception`]]);
      });

  it('puts an emergency back on the ladder', async () => {
    const { pair, agentLeg, hold, refer, describe } = await openHeld(placement, EMERGENCY, '8001');
    const judged = { kind: 'audioJudged', legId: agentLeg, isTwoWay: true, isUnheard: false } as const;
    pair.atPatient.control.legs.findCall(agentLeg)?.apply(judged);
    hold(false);
    await pair.clock.advance(3000);
    void refer('*0');
    await pair.end(agentLeg);
    assert.equal(describe(), [`${PATIENT} waits for help`]);
  });

  for (const [talkMs, isOver] of [
    [4999, false],
    [5000, true],
  ] as const)
    it(`${isOver ? 'ends' : 'keeps'} the call if the agent resumes it and hangs up after ${String(talkMs)} ms`, async () => {
      const { pair, agentLeg, hold, refer, describe } = await openHeld(placement);
      void refer('*0');
      hold(false);
      await pair.clock.advance(talkMs);
      await pair.end(agentLeg);
      assert.is(describe().length, isOver ? 0 : 1);
    });

  it('keeps the patient if the link between the nodes fails', async () => {
    const { pair, atPatient, agentLeg, refer, consult, describe } = await openHeld(placement);
    void refer(COLLEAGUE, (await consult()).sipCallId);
    atPatient.disconnect();
    await pair.end(agentLeg);
    assert.ok(describe().includes(RINGING[0]!), describe().join());
  });

  it('returns the patient to the agent if the node fails before it has found the consultation', async () => {
    const { pair, session, agentLeg, refer } = await openHeld(placement);
    void refer(COLLEAGUE, 'elsewhere');
    const { state } = session;
    const adopted = new FakeCallNode(placement.patient, pair.clock).control.calls.adopt(state);
    adopted.resume(adoptCall(state, new Set([state.caller.legId, agentLeg]), pair.clock.wallMs()));
    assert.equal([adopted.state.name, adopted.state.other?.legId], ['talking', agentLeg]);
  });
});

specInEachPlacement('a feature code during a consultation at the phone', (it, placement) => {
  for (const kind of ['record', 'pauseRecording'] as const)
    it(`${kind} is executed by the node that has the patient`, async () => {
      const { pair, atPatient, atAgent, consult } = await openHeld(placement);
      await pair.answer((await consult()).targetLeg);
      atAgent.control.recording.command = () => 'at the agent';
      atPatient.control.recording.command = () => 'at the patient';
      const [outcome] = await Promise.all([
        atAgent.control.phones.command(`seat-${AGENT}`, { kind }),
        pair.soon(),
      ]);
      assert.is(outcome, 'at the patient');
    });

  it('escalates the patient, not the colleague', async () => {
    const { pair, atAgent, consult, describe } = await openHeld(placement);
    await pair.answer((await consult()).targetLeg);
    await Promise.all([atAgent.control.phones.command(`seat-${AGENT}`, { kind: 'emergency' }), pair.soon()]);
    assert.equal(describe().toSorted(), [`${PATIENT} waits for help`, `${AGENT} talks to ${COLLEAGUE}`]);
  });
});
