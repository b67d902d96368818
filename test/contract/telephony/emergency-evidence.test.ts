/** What counts as an attended and as a finished emergency (ADR 89), with real call control on virtual time. */
import { AGENT, DUTY_MOBILE, EMERGENCY_NUMBER, NightShift, PATIENT } from '#test/support/sim/night-shift.js';
import { assert, spec } from '#test/support/spec.js';

const TARGET_MS = 10_000;
const DOCTOR = '+8613900139000';

async function talk(forMs = 5000, from = PATIENT) {
  const site = await new NightShift().start();
  const caller = site.callIn(from);
  const agent = await site.pickUp(AGENT);
  await site.clock.advance(forMs);
  return { site, caller, agent, callId: site.control.calls.states[0]!.callId };
}

async function answerAtMobile() {
  const site = await new NightShift().start();
  const caller = site.callIn();
  return { site, caller, mobile: await site.pickUp(DUTY_MOBILE) };
}

async function assertInTime(site: NightShift, holds: () => boolean): Promise<void> {
  const waitedMs = await site.timeUntil(holds);
  assert.ok(waitedMs < TARGET_MS, `${String(waitedMs)} ms`);
}

spec('the duty mobile', (it) => {
  it('cannot take the call with its mailbox: the seat rings on, the mobile is rung again, and an alert follows', async () => {
    const { site, caller, mobile } = await answerAtMobile();
    const [seat] = site.ringing(AGENT);
    await site.clock.advance(5000);
    await site.bye(mobile, 'Q.850;cause=16');
    assert.equal([caller.state, seat?.state], ['ringing', 'ringing']);
    await assertInTime(site, () => site.rings(DUTY_MOBILE));
    await site.clock.advance(12_000);
    assert.is(site.alert, 'unanswered');
  });

  it('is hung up and rung again if it stays on the line without the right key', async () => {
    const { site, mobile } = await answerAtMobile();
    await site.press(mobile, '2##');
    await site.clock.advance(26_000);
    assert.equal([mobile.state, site.rings(DUTY_MOBILE), site.rings(AGENT)], ['over', true, true]);
  });

  it('hears a prompt, takes the call with 1, and finishes it by talking', async () => {
    const { site, caller, mobile } = await answerAtMobile();
    assert.ok(site.nodes.a.played.includes('emergencyAccept'));
    await site.press(mobile, '1');
    assert.equal([caller.state, site.ringing()], ['up', []]);
    await site.clock.advance(30_000);
    await site.bye(mobile);
    assert.equal([site.outcomes, site.callbacks], [['conversation'], []]);
  });

  it('does not finish the emergency with audio that the relay has discarded', async () => {
    const { site, mobile } = await answerAtMobile();
    site.discarded.add(DUTY_MOBILE);
    await site.press(mobile, '1');
    await site.clock.advance(30_000);
    await site.bye(mobile);
    assert.equal(site.outcomes, []);
  });

  for (const trunkIds of [['main'], ['main', 'backup']])
    it(`is not left on a silent last trunk if it has another: ${trunkIds.join()}`, async () => {
      const site = await new NightShift().start({ trunkIds });
      site.callIn();
      const target = { kind: 'trunk', trunkIds: trunkIds.slice(-1), number: DUTY_MOBILE } as const;
      const route = site.control.destinations.find(target, site.control.calls.states[0]!);
      assert.is(route?.isRetried ?? false, trunkIds.length > 1);
    });

  it('is released if a seat answers during the prompt', async () => {
    const { site, caller, mobile } = await answerAtMobile();
    const agent = await site.answer(AGENT);
    assert.is(mobile.state, 'over');
    await site.clock.advance(30_000);
    assert.equal([caller.state, agent.state], ['up', 'up']);
  });

  it('is rung and asked again after a takeover during the prompt', async () => {
    const { site, caller, mobile } = await answerAtMobile();
    await site.kill('a');
    const again = await site.pickUp(DUTY_MOBILE);
    assert.equal([mobile.state, caller.state], ['over', 'ringing']);
    await site.press(again, '1');
    assert.is(caller.state, 'up');
  });

  it('raises an alert within 10 s of falling silent, and keeps the call', async () => {
    const { site, caller, mobile } = await answerAtMobile();
    await site.press(mobile, '1');
    await site.clock.advance(5000);
    site.muted.add(DUTY_MOBILE);
    await assertInTime(site, () => site.alert === 'noAudio');
    await site.clock.advance(90_000);
    site.muted.clear();
    await site.clock.advance(2000);
    assert.equal([caller.state, mobile.state, site.alert], ['up', 'up', undefined]);
  });

  for (const external of [{ number: '120' }, { number: '9120' }, { number: DOCTOR, isPublicService: true }])
    it(`is neither asked for a key nor tested if it is the public service ${external.number}`, async () => {
      const site = await new NightShift().start(external);
      assert.equal(
        [await site.control.dutyMobileTest.run(), site.legs.size],
        [{ outcome: 'publicService' }, 0],
      );
      const caller = site.callIn();
      await site.pickUp(external.number);
      assert.equal([caller.state, site.ringing()], ['up', []]);
    });

  for (const [keys, outcome] of [
    ['1', 'accepted'],
    ['', 'notAccepted'],
  ] as const)
    it(`is tested with one call, which is ${outcome}`, async () => {
      const site = await new NightShift().start();
      const results = Promise.all([site.control.dutyMobileTest.run(), site.control.dutyMobileTest.run()]);
      const mobile = await site.pickUp(DUTY_MOBILE);
      await site.press(mobile, keys);
      await site.clock.advance(25_000);
      assert.equal(
        [(await results)[1], mobile.state, site.legs.size],
        [{ outcome, trunkId: 'main' }, 'over', 1],
      );
    });

  it('passes the test if the doctor hangs up right after the key, and fails it if every trunk refuses', async () => {
    const site = await new NightShift().start();
    const accepted = site.control.dutyMobileTest.run();
    const mobile = await site.pickUp(DUTY_MOBILE);
    await site.press(mobile, '1');
    await site.bye(mobile);
    await site.clock.advance(2000);
    site.busy.add(DUTY_MOBILE);
    const refused = site.control.dutyMobileTest.run();
    await site.clock.advance(2000);
    const { refusals = [], ...result } = await refused;
    assert.equal(
      refusals.map(({ trunkId, diagnosis }) => `${trunkId} ${diagnosis}`),
      ['main busy', 'backup busy'],
    );
    assert.equal(
      [(await accepted).outcome, result],
      ['accepted', { outcome: 'failed', status: 486, trunkId: 'backup' }],
    );
  });
});

spec('a seat that answers an emergency and sends no audio', (it) => {
  async function answerMuted(colleagueNodeId: 'a' | 'b' | 'd' = 'b') {
    const site = await new NightShift().start();
    site.muted.add(AGENT);
    const caller = site.callIn();
    const agent = await site.pickUp(AGENT);
    await site.logIn(colleagueNodeId, '8002');
    return { site, caller, agent };
  }

  for (const nodeId of ['a', 'b', 'd'] as const)
    it(`gets a colleague on node ${nodeId} rung within 10 s, who takes the caller`, async () => {
      const { site, caller, agent } = await answerMuted(nodeId);
      await assertInTime(site, () => site.rings('8002'));
      const [ringing] = site.ringing('8002');
      await site.clock.advance(5000);
      assert.equal([agent.state, site.ringing('8002'), site.alert], ['up', [ringing], 'noAudio']);
      await site.answer('8002');
      await site.clock.advance(20_000);
      assert.equal([caller.state, agent.state, site.ringing(), site.alert], ['up', 'over', [], undefined]);
    });

  for (const hasColleague of [true, false])
    it(`is passed over by the callback for 8 s, which then rings ${hasColleague ? 'a colleague' : 'it'}`, async () => {
      const site = await new NightShift().start();
      site.muted.add(AGENT);
      const caller = site.callIn();
      await site.pickUp(AGENT);
      await site.clock.advance(TARGET_MS);
      await site.bye(caller);
      assert.is(await site.peakDuring(7000, () => site.ringing(AGENT).length), 0);
      if (hasColleague) await site.logIn('a', '8002');
      assert.ok((await site.timeUntil(() => site.rings(hasColleague ? '8002' : AGENT))) < 1500);
    });

  it('gets the duty mobile rung if it has no colleague', async () => {
    const site = await new NightShift().start();
    site.muted.add(AGENT);
    site.callIn();
    await site.pickUp(AGENT);
    await assertInTime(site, () => site.rings(DUTY_MOBILE));
  });

  it('keeps the call if the agent speaks before a colleague has answered, and may then mute', async () => {
    const { site, agent } = await answerMuted();
    await assertInTime(site, () => site.rings('8002'));
    site.muted.clear();
    await site.clock.advance(1100);
    assert.equal([site.ringing(), site.control.calls.states[0]?.name], [[], 'talking']);
    site.muted.add(AGENT);
    assert.equal([await site.timeUntil(() => site.rings()), agent.state], [Infinity, 'up']);
  });

  it('has its colleague ring on after a takeover', async () => {
    const { site } = await answerMuted();
    await assertInTime(site, () => site.rings('8002'));
    await site.kill('a');
    await site.clock.advance(4000);
    assert.is(await site.timeUntil(() => !site.rings('8002')), Infinity);
  });

  it('is not one that has spoken to a silent caller, and is muted after a hold', async () => {
    const site = await new NightShift().start();
    site.muted.add(PATIENT);
    site.callIn();
    const agent = await site.pickUp(AGENT);
    await site.clock.advance(3000);
    site.muted.add(AGENT);
    await site.hold(agent);
    await site.clock.advance(3000);
    await site.hold(agent, false);
    assert.is(await site.timeUntil(() => site.rings() || site.alert !== undefined), Infinity);
  });
});

spec("an emergency that is transferred to a doctor's mailbox", (it) => {
  for (const number of [DOCTOR, '8009'])
    it(`rings the seats again, ${number === DOCTOR ? 'if dialled directly' : 'if a ward phone forwards it'}`, async () => {
      const { site, caller, agent } = await talk();
      site.nodes.a.register('8009');
      void site.control.sip.onReferral(agent.legId, { number, replaced: undefined });
      await site.bye(agent);
      const redirects = [{ number: DOCTOR, host: '', port: undefined }];
      for (const ward of site.ringing('8009'))
        site.emit(ward, { kind: 'failed', legId: ward.legId, status: 302, redirects });
      const mailbox = await site.pickUp(DOCTOR);
      await site.clock.advance(5000);
      await site.bye(mailbox);
      assert.equal([caller.state, site.rings(AGENT)], ['up', true]);
    });
});

spec("the BYE of an emergency caller's carrier", (it) => {
  for (const [reason, isHeld, isCalledBack] of [
    ['', false, false],
    ['Q.850;cause=16', false, false],
    ['SIP ;cause=200 ;text="a, b;cause=41", q.850; cause=016', false, false],
    ['SIP;cause=408', false, true],
    ['Q.850;cause=41', false, true],
    ['Q.850;cause=38', false, true],
    ['SIP;cause=503', false, true],
    ['Q.850;cause=16, RELEASE_CAUSE;cause=2', false, true],
    ['Q.850;cause=16', true, true],
  ] as const)
    it(`with "${reason}"${isHeld ? ' on hold' : ''} causes ${isCalledBack ? 'a' : 'no'} callback`, async () => {
      const { site, caller, agent } = await talk();
      await site.hold(agent, isHeld);
      await site.bye(caller, reason);
      assert.is(site.nodes.a.callbackRecords.length, Number(isCalledBack));
      if (!isCalledBack) return;
      await assertInTime(site, () => site.rings(AGENT));
      await site.answer(AGENT);
      assert.ok(site.rings(PATIENT));
    });

  for (const afterMs of [3000, 4000, 5000, 7000])
    for (const phone of ['dead', 'muted'] as const)
      it(`causes ${phone === 'dead' ? 'a' : 'no'} callback if the agent's phone has been ${phone} for ${String(afterMs)} ms`, async () => {
        const { site, caller } = await talk();
        site[phone].add(AGENT);
        await site.clock.advance(afterMs);
        await site.bye(caller);
        assert.equal(
          [site.outcomes, site.callbacks.length],
          phone === 'dead' ? [['open'], 1] : [['conversation'], 0],
        );
      });

  it("finishes the conversation once the agent's phone is back from a short outage", async () => {
    const { site, caller } = await talk();
    site.dead.add(AGENT);
    await site.clock.advance(3000);
    site.dead.clear();
    await site.clock.advance(1000);
    await site.bye(caller);
    assert.equal([site.outcomes, site.callbacks], [['conversation'], []]);
  });

  for (const [cause, isLost] of [
    ['ACK timeout', true],
    ['internal error', false],
  ] as const)
    it(`is not imitated by an end that Wardline has caused: ${cause}`, async () => {
      const { site, caller } = await talk(32_000);
      site.emit(caller, { kind: 'ended', legId: caller.legId, cause, by: 'wardline', isLost });
      await assertInTime(site, () => site.rings(AGENT));
      assert.equal([site.outcomes, site.callbacks.length], [['open'], 1]);
    });

  it('does not make an agent dial a forbidden number', async () => {
    const { site, caller } = await talk(0, '+882169000101');
    await site.bye(caller);
    assert.equal([site.callbacks.map(({ isGivenUp }) => isGivenUp), site.ringing()], [[true], []]);
  });

  it('finishes a conversation that began before a takeover', async () => {
    const { site, caller } = await talk();
    await site.kill('a');
    await site.bye(caller);
    assert.equal([site.outcomes, site.callbacks], [['conversation'], []]);
  });
});

spec('an agent in an emergency call', (it) => {
  it('who drops the handset at once leaves the caller ringing', async () => {
    const { site, caller, agent } = await talk(500);
    await site.bye(agent);
    assert.equal([caller.state, site.rings(AGENT)], ['up', true]);
  });

  it('whose leg is missing after a takeover leaves the caller ringing', async () => {
    const { site, caller, agent } = await talk();
    agent.state = 'over';
    await site.kill('a');
    await assertInTime(site, () => site.rings(AGENT));
    await site.answer(AGENT);
    assert.equal([caller.state, site.control.calls.states[0]?.name], ['up', 'talking']);
  });

  for (const quiet of ['mute', 'hold', 'silence suppression on both sides'])
    it(`keeps it through 90 s of ${quiet}, and finishes it without a callback`, async () => {
      const { site, caller, agent } = await talk();
      await site.logIn('b', '8002');
      site.muted.add(AGENT);
      if (quiet.startsWith('silence')) site.muted.add(PATIENT);
      await site.hold(agent, quiet === 'hold');
      await site.clock.advance(90_000);
      assert.equal([caller.state, agent.state, site.legs.size], ['up', 'up', 2]);
      await site.hold(agent, false);
      await site.bye(agent);
      assert.equal([caller.state, site.callbacks], ['over', []]);
    });

  it("gets rid of a silent nuisance caller with ##, which the caller's keys and single ones cannot do", async () => {
    const { site, caller, agent } = await talk(0);
    site.muted.add(PATIENT);
    await site.press(caller, '##');
    await site.press(agent, '#5#');
    await site.clock.advance(5000);
    await site.press(agent, '#');
    assert.is(caller.state, 'up');
    await site.press(agent, '#');
    assert.equal([caller.state, site.outcomes, site.callbacks], ['over', ['nuisance'], []]);
  });

  it('can record an outcome and keep talking', async () => {
    const { site, caller, callId } = await talk(0);
    assert.equal([site.control.emergencyClosing.close(callId, false), caller.state], [true, 'up']);
    await site.bye(caller);
    assert.equal([site.outcomes, site.callbacks], [['closed'], []]);
  });

  it('ends a waiting call from the panel only by asking for that', async () => {
    const { site, caller, agent, callId } = await talk(0);
    await site.bye(agent);
    assert.equal([site.control.emergencyClosing.close(callId, false), caller.state], [false, 'up']);
    site.control.emergencyClosing.close(callId, true);
    await site.clock.advance(100);
    assert.equal([site.outcomes, site.callbacks, site.ringing()], [['closed'], [], []]);
  });

  for (const [act, outcomes, callbacks] of [
    ['talks', ['conversation', 'moved'], 0],
    ['presses ##', ['nuisance', 'moved'], 0],
    ['holds the caller, who hangs up', ['moved', 'open'], 1],
  ] as const)
    it(`at the other site ${act}`, async () => {
      const site = await new NightShift().start();
      site.nodes.d.isStandby = false;
      await site.logIn('d', '8004');
      const caller = site.callIn();
      const agent = await site.pickUp('8004');
      if (act === 'presses ##') await site.press(agent, '##');
      await site.clock.advance(5000);
      await site.hold(agent, callbacks > 0);
      await site.bye(callbacks > 0 ? caller : agent);
      assert.equal(
        [site.outcomes, site.callbacks, site.nodes.d.callbackRecords.length],
        [outcomes, [], callbacks],
      );
    });
});

spec('the callback of an emergency', (it) => {
  async function cutOff() {
    const scene = await talk(0);
    await scene.site.bye(scene.caller, 'Q.850;cause=41');
    return scene;
  }

  it("is tried three times if it reaches the patient's mailbox, and is then left to a user", async () => {
    const { site, callId } = await cutOff();
    for (const endedBy of ['agent', 'mailbox', 'agent'] as const) {
      const legs = { agent: await site.pickUp(AGENT), mailbox: await site.pickUp(PATIENT) };
      await site.clock.advance(5000);
      await site.bye(legs[endedBy]);
      assert.equal([legs.mailbox.state, site.ringing()], ['over', []]);
    }
    assert.equal(
      site.callbacks.map(({ isGivenUp }) => isGivenUp),
      [true],
    );
    assert.equal([site.control.emergencyClosing.close(callId, false), site.callbacks], [true, []]);
  });

  for (const cause of [31, 41])
    it(`is made once after a conversation, although each call ends with cause ${String(cause)}`, async () => {
      const { site, caller } = await talk();
      await site.bye(caller, `Q.850;cause=${String(cause)}`);
      await assertInTime(site, () => site.rings(AGENT));
      await site.answer(AGENT);
      const patient = await site.pickUp(PATIENT);
      await site.clock.advance(11_000);
      await site.bye(patient, `Q.850;cause=${String(cause)}`);
      assert.equal([await site.timeUntil(() => site.rings()), site.closings], [Infinity, []]);
    });

  it('is closed with ## while the number is being dialled', async () => {
    const { site } = await cutOff();
    await site.press(await site.pickUp(AGENT), '##');
    assert.equal([site.outcomes, site.callbacks, site.ringing()], [['open', 'nuisance'], [], []]);
  });
});

spec("the agent's word", (it) => {
  const [HELPED, NOT_URGENT, NUISANCE] = ['991', '992', '993'];
  const isQuiet = async (site: NightShift) => (await site.timeUntil(() => site.rings())) === Infinity;

  async function callBackWrongNumber() {
    const site = await new NightShift().start();
    const caller = site.callIn();
    await site.clock.advance(1000);
    await site.bye(caller);
    const [agent, patient] = [await site.pickUp(AGENT), await site.pickUp(PATIENT)];
    await site.clock.advance(6000);
    return { site, agent, patient };
  }

  for (const [code, outcome, reason, hasTakeover] of [
    [HELPED, 'helped', '', false],
    [NOT_URGENT, 'notEmergency', 'Q.850;cause=31', false],
    [NUISANCE, 'nuisance', '', true],
  ] as const)
    it(`stops the next callback of a wrong number who has hung up: ${outcome}${hasTakeover ? ', after a takeover' : ''}`, async () => {
      const { site, patient } = await callBackWrongNumber();
      await site.bye(patient, reason);
      if (hasTakeover) await site.kill('a');
      await site.clock.advance(10_000);
      assert.equal([await site.enterCode(code), site.closings], ['dispositionOk', [outcome]]);
      assert.equal([site.callbacks, await isQuiet(site)], [[], true]);
    });

  for (const when of ['in the call', 'afterwards'])
    it(`at the other site stops the callback of the node that has the caller: ${when}`, async () => {
      const site = await new NightShift().start();
      site.nodes.d.isStandby = false;
      await site.logIn('d', '8004');
      const caller = site.callIn();
      const agent = await site.pickUp('8004');
      await site.clock.advance(5000);
      if (when === 'in the call') await site.press(agent, '#1');
      await site.bye(caller, 'Q.850;cause=41');
      if (when === 'afterwards') {
        assert.is(site.callbacks.length, 1);
        site.isWanCut = true;
        await site.nodes.d.control.phones.command('seat-8004', { kind: 'disposition', code: '991' });
        await site.clock.advance(2000);
        site.isWanCut = false;
      }
      await site.clock.advance(4000);
      assert.equal([site.callbacks, site.nodes.a.emergencyReports.at(-1)?.closing?.outcome], [[], 'helped']);
      assert.equal([site.nodes.a.audited.length, site.nodes.d.audited.length], [0, 1]);
    });

  it('is audited with its agent each time, in the call and afterwards', async () => {
    const { site, caller, agent, callId } = await talk();
    await site.press(agent, '#1');
    await site.enterCode('991');
    await site.bye(caller);
    await site.enterCode('993');
    const { audited } = site.nodes.a;
    assert.equal(
      audited.map(({ action, subject, detail }) => [action, subject, detail]),
      ['helped', 'helped', 'nuisance'].map((outcome) => [
        'emergencyWordGiven',
        callId,
        { outcome, seat: 'seat-8001', agent: '1001' },
      ]),
    );
    assert.is(new Set(audited.map(({ entryId }) => entryId)).size, 3);
  });

  it("reaches a call on the other node than the agent's seat", async () => {
    const site = await new NightShift().start();
    const caller = site.dial('b', PATIENT, '01065129120');
    await site.pickUp(AGENT);
    await site.bye(caller);
    assert.equal([await site.enterCode(HELPED), site.closings], ['dispositionOk', ['helped']]);
    assert.ok(await isQuiet(site));
  });

  it('applies to the last call, and not to an earlier one that still has no disposition', async () => {
    const { site, caller } = await talk();
    await site.bye(caller);
    const other = site.callIn(DOCTOR);
    await site.clock.advance(1000);
    await site.bye(other);
    await site.bye(await site.pickUp(AGENT));
    await site.enterCode(NUISANCE);
    const { entry, closing } = site.nodes.a.emergencyReports.at(-1)!;
    assert.equal([entry.phone, closing?.outcome, site.callbacks], [DOCTOR, 'nuisance', []]);
  });

  for (const end of ['the line breaks', 'the agent hangs up on hold'])
    it(`"helped" keeps the call, and finishes it when ${end}`, async () => {
      const { site, caller, agent } = await talk(0);
      await site.press(agent, '#1');
      assert.equal([caller.state, site.closings], ['up', []]);
      await site.hold(agent);
      await (end === 'the line breaks' ? site.bye(caller, 'SIP;cause=408') : site.bye(agent));
      assert.equal([caller.state, site.closings, await isQuiet(site)], ['over', ['helped'], true]);
    });

  it('"helped" no longer counts once the caller is left alone', async () => {
    const { site, caller, agent } = await talk();
    await site.press(agent, '#1');
    await site.bye(agent, 'SIP;cause=408');
    await site.bye(caller);
    assert.equal([site.closings, site.callbacks.length], [[], 1]);
  });

  it('"not urgent" makes a call or a callback ordinary', async () => {
    const { caller, ...first } = await talk(0);
    for (const { site, agent, patient } of [{ ...first, patient: caller }, await callBackWrongNumber()]) {
      await site.press(agent, '#2');
      assert.equal([patient.state, site.closings], ['up', ['notEmergency']]);
      await site.press(agent, '##');
      assert.is(patient.state, 'up');
      await site.bye(patient, 'Q.850;cause=41');
      assert.equal([site.closings, await isQuiet(site)], [['notEmergency'], true]);
    }
  });

  it('"not urgent" does not cover a new escalation', async () => {
    const { site, caller, agent, callId } = await talk();
    await site.press(agent, '#2');
    site.control.triggers.trigger(callId, { kind: 'hotKey' });
    await site.bye(caller, 'Q.850;cause=41');
    assert.equal([site.closings, site.callbacks.length], [['notEmergency'], 1]);
  });

  type Scene = Awaited<ReturnType<typeof talk>>;
  const toWard = ({ site, agent }: Scene) => {
    site.nodes.a.register('8009');
    void site.control.sip.onReferral(agent.legId, { number: '8009', replaced: undefined });
    return site.bye(agent);
  };
  for (const [situation, prepare, keys] of [
    ['on hold', ({ site, agent }: Scene) => site.hold(agent), '##'],
    ['who holds the call', ({ site, caller }: Scene) => site.hold(caller), '##'],
    ['who rings again because the agent hung up at once', ({ site, agent }: Scene) => site.bye(agent), ''],
    ['who is being transferred', toWard, ''],
    ['who has hung up', ({ site, caller }: Scene) => site.bye(caller), ''],
  ] as const)
    it(`gets rid of a nuisance caller ${situation}, with the phone alone`, async () => {
      const scene = await talk(0);
      const { site, caller, agent } = scene;
      await prepare(scene);
      await (keys === '' ? site.enterCode(NUISANCE) : site.press(agent, keys));
      assert.equal([caller.state, site.closings, await isQuiet(site)], ['over', ['nuisance'], true]);
    });

  for (const [how, nodeId, earlier] of [
    ['##', 'a', 'waits'],
    ['##', 'b', 'waits'],
    ['##', 'a', 'is being dialled'],
    ['##', 'a', 'is requested while the later call rings'],
    ['a code after a hang-up', 'a', 'waits'],
    ['a code after a cut', 'a', 'waits'],
  ] as const)
    it(`"nuisance" by ${how} on node ${nodeId} spares the number's earlier callback that ${earlier}, until a word on that`, async () => {
      const site = await new NightShift().start();
      const first = site.callIn();
      await site.clock.advance(1000);
      const firstId = site.control.calls.states[0]!.callId;
      const overlaps = earlier.startsWith('is requested');
      if (!overlaps) await site.bye(first);
      if (earlier === 'is being dialled') await site.pickUp(AGENT);
      const forger = site.dial(nodeId, PATIENT, EMERGENCY_NUMBER);
      await site.clock.advance(1000);
      if (overlaps) await site.bye(first);
      await site.clock.advance(3000);
      const agent = await site.pickUp(AGENT);
      await site.clock.advance(3000);
      if (how === '##') await site.press(agent, how);
      else {
        await site.bye(forger, how.endsWith('cut') ? 'Q.850;cause=41' : '');
        await site.enterCode(NUISANCE);
      }
      await site.clock.advance(500);
      const { closing, talkWallMs } = site.nodes[nodeId].emergencyReports.findLast((one) => one.closing)!;
      assert.equal(
        [forger.state, closing?.outcome, talkWallMs, site.callbacks.map(({ ofCallId }) => ofCallId)],
        ['over', 'nuisance', undefined, [firstId]],
      );
      const again = await site.pickUp(AGENT);
      await site.pickUp(PATIENT);
      await site.press(again, '##');
      const last = site.nodes[nodeId].emergencyReports.at(-1)!;
      assert.equal([last.entry.id, last.closing?.outcome], [firstId, 'nuisance']);
      assert.equal([last.talkWallMs !== undefined, await isQuiet(site)], [true, true]);
    });

  for (const [word, isClosed] of [
    ['##', false],
    [NUISANCE, false],
    ['##', true],
  ] as const)
    it(`${word} after a takeover brings back ${isClosed ? 'no callback of a closed entry' : 'the earlier callback'}`, async () => {
      const site = await new NightShift().start();
      const first = site.callIn();
      const firstId = site.control.calls.states[0]!.callId;
      await site.bye(first);
      const forger = site.callIn();
      const agent = await site.pickUp(AGENT);
      await site.clock.advance(3000);
      if (isClosed) site.control.emergencyClosing.close(firstId, false);
      await site.kill('a');
      await site.clock.advance(1000);
      await (word === '##' ? site.press(agent, word) : site.enterCode(word));
      await site.clock.advance(500);
      assert.equal(
        [forger.state, site.callbacks.map(({ ofCallId }) => ofCallId)],
        ['over', isClosed ? [] : [firstId]],
      );
    });

  it('"nuisance" does not bring back the callback of an entry that a user has closed', async () => {
    const { site, caller, callId } = await talk(0);
    await site.bye(caller);
    site.callIn();
    await site.clock.advance(3000);
    const agent = await site.pickUp(AGENT);
    site.control.emergencyClosing.close(callId, false);
    await site.press(agent, '##');
    assert.equal([site.callbacks, await isQuiet(site)], [[], true]);
  });

  for (const [nodeId, hasHungUp, code] of [
    ['a', true, NUISANCE],
    ['a', false, NUISANCE],
    ['b', true, HELPED],
    ['b', false, NOT_URGENT],
  ] as const)
    it(`is refused as code ${code} once another emergency on node ${nodeId} ${hasHungUp ? 'has rung' : 'rings'} at the seat`, async () => {
      const { site, caller, callId } = await talk();
      await site.bye(caller, 'Q.850;cause=41');
      const other = site.dial(nodeId, DOCTOR, EMERGENCY_NUMBER);
      await site.clock.advance(3000);
      assert.ok(site.rings(AGENT));
      if (hasHungUp) await site.bye(other);
      assert.equal([await site.enterCode(code), site.closings], ['noCall', []]);
      assert.ok(site.callbacks.some(({ ofCallId }) => ofCallId === callId));
      await site.pickUp(AGENT);
      assert.is(await site.enterCode(code), 'dispositionOk');
    });

  it('cannot hang up a caller whom a colleague has taken', async () => {
    const scene = await talk();
    await toWard(scene);
    await scene.site.pickUp('8009');
    assert.equal([await scene.site.enterCode(NUISANCE), scene.caller.state], ['noCall', 'up']);
  });

  it('is not taken from a code that the hospital uses for something else', async () => {
    const { site, caller } = await talk();
    site.nodes.a.telephony.dispositions = [{ code: NUISANCE, names: { zh: '费用', en: 'Billing' } }];
    assert.equal([await site.enterCode(NUISANCE), caller.state], ['dispositionOk', 'up']);
  });
});
