import {
  readHandOver,
  tieUserOf,
  writeHandOver,
} from '#appliance/call-control/emergency/hand-over-header.js';
import { makeTieKey } from '#firmware-config/secrets/telephony-secrets.js';
import type { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { EmergencySites, type ModelLeg } from '#test/support/sim/emergency-sites.js';
import { assert, spec } from '#test/support/spec.js';

const [MAIN, EMERGENCY, PATIENT] = ['01065129000', '01065129120', '13800138000'];
const EXTERNAL = '120';

/** Connects a caller to the agent at `extension`, on node a. */
async function connect(extension = '8001', dialled = EMERGENCY, from = PATIENT) {
  const sites = new EmergencySites();
  const { a } = sites.nodes;
  await sites.logIn('a', extension);
  if (from !== PATIENT) a.register(from);
  const caller = sites.dial('a', from, dialled);
  await sites.clock.advance(100);
  const agent = await sites.answer(extension);
  const call = () => a.control.legs.findCall(caller.legId)?.state;
  return { sites, a, clock: sites.clock, caller, agent, call };
}

const partiesOf = (legs: readonly ModelLeg[]): string[] => legs.map(({ party }) => party).toSorted();
const alarmsOf = ({ control }: FakeCallNode): string[] => control.emergencies.alarms.map(({ code }) => code);
const countOf = ({ played }: FakeCallNode, prompt: string): number =>
  played.filter((one) => one.includes(prompt)).length;
const callbacksOf = ({ control }: FakeCallNode): number =>
  control.queue.waiting.filter(({ callback }) => callback).length;

spec('the transfer of an emergency', (it) => {
  async function transferToWard() {
    const scene = await connect();
    const { sites, a, agent } = scene;
    await sites.logIn('b', '8002');
    a.register('8009');
    assert.is(a.control.sip.onReferral(agent.legId, { number: '8009', replaced: undefined }), 202);
    return scene;
  }

  it('rings the colleagues after 15 s and the external number 10 s later, while the ward keeps ringing', async () => {
    const { sites, clock, agent } = await transferToWard();
    sites.hangUp(agent);
    await clock.advance(14_000);
    assert.equal(partiesOf(sites.ringing()), ['8009']);
    await clock.advance(2000);
    assert.equal(partiesOf(sites.ringing()), ['8001', '8002', '8009']);
    await clock.advance(10_000);
    assert.equal(partiesOf(sites.ringing()), [EXTERNAL, '8001', '8002', '8009']);
  });

  it('still connects the ward if it answers first', async () => {
    const { sites, a, clock, call } = await transferToWard();
    await clock.advance(16_000);
    await sites.answer('8009');
    assert.equal(
      [call()?.other?.party, sites.ringing(), a.control.queue.waiting],
      [{ kind: 'seat', seatId: 'seat-8009' }, [], []],
    );
  });

  it('does not let the caller exchange the emergency for an ordinary callback', async () => {
    const { sites, a, clock, caller, agent, call } = await connect();
    void a.control.sip.onReferral(agent.legId, { number: MAIN, replaced: undefined });
    sites.emit(caller, { kind: 'key', legId: caller.legId, key: '2' });
    await clock.advance(5000);
    assert.equal([call()?.name, caller.state], ['waiting', 'up']);
  });
});

spec('an emergency on hold', (it) => {
  it('stays with its agent, and raises an alert from 60 s until it is resumed', async () => {
    const { sites, a, clock, agent, call } = await connect();
    await sites.logIn('b', '8002');
    const hold = (isHold: boolean) =>
      a.control.legs.findCall(agent.legId)?.apply({ kind: 'holdRequested', legId: agent.legId, isHold });
    hold(true);
    await clock.advance(59_000);
    assert.equal(alarmsOf(a), []);
    await clock.advance(2000);
    assert.equal([alarmsOf(a), call()?.supervision?.alert, sites.ringing()], [['emergencyHeld'], 'held', []]);
    hold(false);
    await clock.advance(100);
    assert.equal(alarmsOf(a), []);
  });
});

spec('an emergency that nobody answers', (it) => {
  it('tells the caller every 30 s how to get help, raises an alarm, and keeps ringing', async () => {
    const sites = new EmergencySites();
    const { a } = sites.nodes;
    await sites.logIn('a', '8001');
    const caller = sites.dial('a', PATIENT, EMERGENCY);
    await sites.clock.advance(29_000);
    assert.equal([caller.state, alarmsOf(a)], ['ringing', []]);
    await sites.clock.advance(35_000);
    assert.equal(
      [countOf(a, 'emergencyUnanswered'), countOf(a, 'greeting'), alarmsOf(a)],
      [2, 0, ['emergencyUnanswered']],
    );
    await sites.answer('8001');
    assert.is(a.control.calls.states[0]?.name, 'talking');
  });

  it("is answered before the carrier's ring timeout, counted from the INVITE and across a takeover", async () => {
    const sites = new EmergencySites();
    for (const { control } of [sites.nodes.a, sites.nodes.b]) {
      const settings = { ...control.acd.state.settings, emergencyExternalAfterMs: 120_000 };
      control.acd.apply({ kind: 'settingsChanged', settings });
    }
    await sites.logIn('b', '8002');
    const caller = sites.dial('a', PATIENT, EMERGENCY);
    await sites.clock.advance(30_000);
    await sites.kill('a');
    await sites.clock.advance(14_000);
    assert.is(caller.state, 'ringing');
    await sites.clock.advance(2000);
    assert.is(caller.state, 'up');
  });

  it('advises after 10 s if nothing rings at all', async () => {
    const sites = new EmergencySites();
    sites.busy.add(EXTERNAL);
    sites.dial('a', PATIENT, EMERGENCY);
    await sites.clock.advance(12_000);
    assert.is(countOf(sites.nodes.a, 'emergencyUnanswered'), 1);
  });

  it('keeps the caller ringing if rtpengine cannot play the advice', async () => {
    const sites = new EmergencySites();
    const { a } = sites.nodes;
    await sites.logIn('a', '8001');
    const caller = sites.dial('a', PATIENT, EMERGENCY);
    await sites.clock.advance(20_000);
    a.isRelayUnhealthy = true;
    await sites.clock.advance(20_000);
    assert.equal([caller.state, alarmsOf(a)], ['ringing', ['emergencyUnanswered']]);
    a.isRelayUnhealthy = false;
    await sites.answer('8001');
    assert.is(caller.state, 'up');
  });

  it('rings the emergency phones and the external number when no agent is logged in, call after call', async () => {
    const sites = new EmergencySites();
    for (const extension of ['8001', '8002', '8005']) sites.nodes.a.register(extension);
    for (const from of [PATIENT, '13900139000']) {
      const caller = sites.dial('a', from, EMERGENCY);
      await sites.clock.advance(1000);
      assert.equal(partiesOf(sites.ringing()), [EXTERNAL, '8001', '8002']);
      await sites.answer('8001');
      await sites.clock.advance(3000);
      sites.hangUp(caller);
    }
  });
});

spec("an agent's phone that falls silent", (it) => {
  it('stays in an emergency until a colleague answers, and the caller is told', async () => {
    const { sites, a, clock, agent, call } = await connect();
    await sites.logIn('b', '8002');
    sites.dead.add('8001');
    await clock.advance(8000);
    assert.equal([agent.state, partiesOf(sites.ringing()), countOf(a, 'reconnecting')], ['up', ['8002'], 1]);
    await sites.answer('8002');
    assert.equal([agent.state, call()?.name, call()?.isEmergency], ['over', 'talking', true]);
  });

  it('leaves a callback if the caller hangs up before a colleague answers', async () => {
    const { sites, a, clock, caller } = await connect();
    sites.dead.add('8001');
    await clock.advance(8000);
    sites.hangUp(caller);
    assert.equal(
      a.control.queue.waiting.map(({ callback }) => callback?.reason),
      ['lost'],
    );
  });

  it('does not get the emergency back from a consultation that the doctor has ended', async () => {
    const { sites, a, clock, call } = await connect();
    a.register('8009');
    const command = { action: 'consult', callId: call()!.callId, to: { number: '8009' } } as const;
    void a.control.phones.command('seat-8001', { kind: 'phone', command });
    await clock.advance(100);
    const doctor = await sites.answer('8009');
    await sites.logIn('b', '8002');
    sites.dead.add('8001');
    await clock.advance(8000);
    sites.hangUp(doctor);
    await clock.advance(100);
    await sites.answer('8002');
    assert.equal([call()?.name, call()?.other?.party], ['talking', { kind: 'seat', seatId: 'seat-8002' }]);
  });

  it('is replaced in an emergency if the node rejects its audio, although it responds', async () => {
    const { sites, a, clock, agent } = await connect();
    await sites.logIn('b', '8002');
    sites.muted.add('8001');
    a.control.phoneWatch.setRejected(new Set([agent.legId]));
    await clock.advance(20_000);
    assert.equal([partiesOf(sites.ringing('8002')), countOf(a, 'reconnecting')], [['8002'], 1]);
  });

  it('leaves an emergency with an added clinician, until that phone dies too', async () => {
    const { sites, a, clock, caller, agent } = await connect();
    await sites.logIn('b', '8002');
    a.register('8009');
    const { legId } = sites.dial('a', '8009', MAIN);
    const party = { kind: 'seat', seatId: 'seat-8009' } as const;
    const leg = { legId, party, sdp: '', isAnswered: true, isHolding: false };
    const guest = { leg, role: 'participant', mediaCallId: 'guest', agentLegId: agent.legId } as const;
    a.control.legs.findCall(caller.legId)?.apply({ kind: 'guestAdded', guest });
    const isOnLadder = () => a.control.legs.findCall(caller.legId)?.state.queuePosition !== undefined;
    sites.dead.add('8001');
    await clock.advance(10_000);
    assert.not(isOnLadder());
    sites.dead.add('8009');
    await clock.advance(9000);
    assert.ok(isOnLadder());
  });

  it('gets the emergency back if it recovers first', async () => {
    const { sites, a, clock, agent, call } = await connect();
    await sites.logIn('b', '8002');
    sites.dead.add('8001');
    await clock.advance(8000);
    sites.dead.clear();
    await clock.advance(2000);
    assert.equal([call()?.name, call()?.other?.legId, call()?.isEmergency], ['talking', agent.legId, true]);
    assert.equal([sites.ringing(), a.control.queue.waiting, a.played.at(-1)], [[], [], 'stop']);
  });

  it('returns an ordinary caller to the queue within 30 s, with the earlier priority and waiting time', async () => {
    const sites = new EmergencySites();
    const { a } = sites.nodes;
    const caller = sites.dial('a', PATIENT, MAIN);
    const session = a.control.legs.findCall(caller.legId)!;
    const queuePosition = { ...session.state.queuePosition!, priority: 7 };
    session.apply({ kind: 'movedByTrigger', queuePosition });
    await sites.logIn('a', '8005');
    const agent = await sites.answer('8005');
    await sites.clock.advance(5000);
    sites.dead.add('8005');
    await sites.clock.advance(29_000);
    assert.equal(
      [agent.state, session.state.queuePosition, countOf(a, 'reconnecting')],
      ['over', queuePosition, 1],
    );
  });

  for (const [kind, extension, dialled] of [
    ['an emergency', '8001', EMERGENCY],
    ['an ordinary call', '8005', MAIN],
  ] as const)
    it(`keeps ${kind} for as long as it responds to SIP, also across a takeover`, async () => {
      const { sites, clock, agent } = await connect(extension, dialled);
      await sites.logIn('b', '8002');
      await clock.advance(1000);
      sites.muted.add(extension);
      await clock.advance(45_000);
      await sites.kill('a');
      await clock.advance(45_000);
      const steps = [...sites.nodes.a.steps, ...sites.nodes.b.steps];
      assert.equal([agent.state, steps.filter((step) => step.includes('8002'))], ['up', []]);
    });

  it('keeps an ordinary call while the node hears nobody at all, because the node may be cut off', async () => {
    const { sites, a, clock, agent } = await connect('8005', MAIN);
    a.disconnect();
    for (const party of ['8005', PATIENT]) sites.dead.add(party);
    await clock.advance(60_000);
    assert.is(agent.state, 'up');
  });

  it('leaves the caller with the consulted doctor when it dies in a consultation', async () => {
    const { sites, a, clock, call } = await connect('8005', MAIN);
    a.register('8009');
    const command = { action: 'consult', callId: call()!.callId, to: { number: '8009' } } as const;
    void a.control.phones.command('seat-8005', { kind: 'phone', command });
    await clock.advance(100);
    await sites.answer('8009');
    sites.dead.add('8005');
    await clock.advance(30_000);
    assert.equal([call()?.name, call()?.other?.party], ['talking', { kind: 'seat', seatId: 'seat-8009' }]);
  });
});

spec("an emergency caller's own phone", (it) => {
  it('is never probed or ended, even if it falls silent and registers again', async () => {
    const { sites, a, clock, caller, call } = await connect('8001', EMERGENCY, '8009');
    sites.dead.add('8009');
    a.register('8009', 'restarted');
    await clock.advance(300_000);
    assert.equal([caller.state, call()?.name], ['up', 'talking']);
    assert.not.ok(a.recorded.includes(`UPDATE ${caller.legId}`));
  });
});

spec('an emergency at a fenced node', (it) => {
  async function callFencedNode() {
    const sites = new EmergencySites();
    const { a, b, d } = sites.nodes;
    [a.isFenced, b.isFenced, d.isStandby] = [true, true, false];
    await sites.logIn('d', '8001');
    const caller = sites.dial('a', PATIENT, EMERGENCY);
    await sites.clock.advance(2000);
    return { sites, a, d, caller };
  }

  it("rings the DR site's seat with the caller's number, ahead of the external number", async () => {
    const { sites, d } = await callFencedNode();
    assert.equal(partiesOf(sites.ringing()), ['8001', 'node']);
    assert.equal(d.control.calls.states[0]?.caller.party, {
      kind: 'trunk',
      trunkId: 'main',
      number: PATIENT,
    });
  });

  it('never comes back, and dials the external number once, however long nobody answers', async () => {
    const { sites, a, d } = await callFencedNode();
    await sites.logIn('a', '8003');
    await sites.clock.advance(50_000);
    assert.equal(partiesOf(sites.ringing()), [EXTERNAL, '8001', '8003', 'node']);
    assert.equal([a.control.calls.opened, d.control.calls.opened, alarmsOf(d)], [1, 1, []]);
  });

  it('is called back once, by the DR site, if the caller hangs up', async () => {
    const { sites, a, d, caller } = await callFencedNode();
    sites.hangUp(caller, 'cancelled');
    await sites.clock.advance(3000);
    assert.equal([callbacksOf(a), callbacksOf(d)], [0, 1]);
  });

  it('is called back by the DR site if its line is lost during the conversation', async () => {
    const { sites, a, d, caller } = await callFencedNode();
    await sites.answer('8001');
    sites.emit(caller, {
      kind: 'ended',
      legId: caller.legId,
      by: 'network',
      cause: 'session expired',
      isLost: true,
    });
    await sites.clock.advance(3000);
    assert.equal([callbacksOf(a), callbacksOf(d)], [0, 1]);
  });

  it('leaves one callback and no queued call at the DR site if the caller hangs up while the WAN is cut', async () => {
    const { sites, a, d, caller } = await callFencedNode();
    sites.isWanCut = true;
    sites.hangUp(caller, 'cancelled');
    await sites.clock.advance(20_000);
    assert.equal([callbacksOf(a), d.control.calls.states], [1, []]);
    sites.isWanCut = false;
    await sites.clock.advance(6000);
    assert.equal([callbacksOf(a), callbacksOf(d)], [0, 1]);
  });

  it("rings the local emergency phones with the external number while the DR site's agents are all busy", async () => {
    const { sites, a } = await callFencedNode();
    await sites.answer('8001');
    a.register('8003');
    sites.dial('a', '13900139000', EMERGENCY);
    await sites.clock.advance(16_000);
    assert.ok(partiesOf(sites.ringing()).includes('8003'));
  });

  it('is not called back if it is answered at the fenced node', async () => {
    const { sites, a, d } = await callFencedNode();
    await sites.logIn('a', '8003');
    await sites.answer('8003');
    assert.equal(
      [callbacksOf(a), callbacksOf(d), sites.ringing(), [...d.records.values()]],
      [0, 0, [], ['transferred']],
    );
  });

  it('rings the local seats again if the DR site fails during the conversation', async () => {
    const { sites } = await callFencedNode();
    await sites.answer('8001');
    await sites.logIn('a', '8003');
    await sites.kill('d');
    await sites.clock.advance(8000);
    assert.equal(partiesOf(sites.ringing()), ['8003']);
  });

  it("reaches the first site's seat if the agent at the DR site answers and is then lost", async () => {
    const { sites, caller } = await callFencedNode();
    await sites.answer('8001');
    await sites.logIn('a', '8003');
    sites.dead.add('8001');
    await sites.clock.advance(8000);
    await sites.answer('8003');
    assert.equal([caller.state, sites.ringing()], ['up', []]);
  });
});

spec('the tie trunks', (it) => {
  it('reject a call whose header no node has signed, and tell an outsider nothing', async () => {
    const sites = new EmergencySites();
    const { d } = sites.nodes;
    await sites.logIn('d', '8001');
    const forged = sites.dial('d', PATIENT, tieUserOf(makeTieKey(d.telephony)));
    assert.equal([forged.state, d.control.calls.opened], ['over', 0]);
    assert.is(d.control.sip.answerNode('tie-0', '10.78.0.11'), undefined);
  });

  it('forget the former secret at once', async () => {
    const sites = new EmergencySites();
    const { d } = sites.nodes;
    await sites.logIn('d', '8001');
    const ask = (user: string) => d.control.sip.answerNode(user, '10.78.0.11');
    const former = tieUserOf(makeTieKey(d.telephony));
    assert.ok(ask(former));
    Object.assign(d.telephony, { sharedSecret: 'f'.repeat(64) });
    assert.is(ask(former), undefined);
    assert.ok(ask(tieUserOf(makeTieKey(d.telephony))));
  });

  it("accept only a header that is unchanged and signed with the site's key", () => {
    const [key, otherKey] = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];
    const call = { nodeId: 'a', trunkId: 'main', number: PATIENT, isWithheld: false, dialled: EMERGENCY };
    const offered = { ...call, kind: 'call', departmentId: 'emergency', waitedMs: 0 } as const;
    const value = writeHandOver(key, offered);
    assert.equal(readHandOver(key, value), offered);
    for (const bad of [
      writeHandOver(otherKey, offered),
      `x${value}`,
      value.split('.')[0] ?? '',
      '',
      '.',
      '急.急',
    ])
      assert.is(readHandOver(key, bad), undefined);
  });
});
