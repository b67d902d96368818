import { TestMarks } from '#appliance/call-control/diagnostics/test-marks.js';
import { restoreLiveState } from '#appliance/call-control/failover/restart-recovery.js';
import { EngineRejections } from '#appliance/call-control/inbound/engine-rejections.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import { openLog } from '#cluster/base/log.js';
import { seededRng } from '#cluster/base/rng.js';
import type { RejectedInvite, SipEngineContract } from '#cluster/contracts/sip-engine.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { dispatchSettingsOf } from '#firmware-config/derive/dispatch-settings.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { makeTestCallKey } from '#firmware-config/secrets/telephony-secrets.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { FakeTones } from '#test/support/fakes/fake-tones.js';
import { assert, spec } from '#test/support/spec.js';

const MAIN = '01065129000';
const EMERGENCY = '01065129120';
const COMPLAINTS = '01065129315';
const PATIENT = '13800138000';
const OTHER = '13900139000';
/** Long enough for a call's next step, but not for music on hold to start. */
const SOON_MS = 200;
const HOUR_MS = 3_600_000;

function logIn(node: FakeCallNode, extension: string, agentId: string, pin = examplePin(agentId)) {
  return node.control.phones.command(`seat-${extension}`, { kind: 'login', agentId, pin });
}

/** Opens two linked nodes with a registered phone each: seat 8005 on a and 8006 on b. */
async function openPair() {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  a.register('8005');
  b.register('8006');
  await clock.advance(SOON_MS);
  return { clock, a, b };
}

/** Connects a patient to the agent at 8005. */
async function openConnectedCall(patient = PATIENT, dialled = MAIN) {
  const { clock, a, b } = await openPair();
  await logIn(a, '8005', '1005');
  const callId = a.calls(patient, dialled);
  await clock.advance(SOON_MS);
  a.answers(`${callId}-1`);
  await clock.advance(SOON_MS);
  return { clock, a, b, callId };
}

spec('BLF', (it) => {
  it('shows the state of a seat that is in a call on the partner', async () => {
    const { clock, a, b } = await openPair();
    assert.is(await logIn(b, '8006', '1006'), 'loginOk');
    const lamp = async (): Promise<string> => {
      await clock.advance(SOON_MS);
      return /<state>(\w+)</.exec(a.notices.get('lamp')?.body ?? '')?.[1] ?? 'none';
    };
    a.control.sip.onSubscribed('lamp', '8006', 'dialog', false);
    assert.is(await lamp(), 'terminated');
    const callId = b.calls(PATIENT, MAIN);
    assert.is(await lamp(), 'early');
    b.answers(`${callId}-1`);
    assert.is(await lamp(), 'confirmed');
    b.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    assert.is(await lamp(), 'terminated');
  });

  it('is correct after a call ended while the SIP engine was unavailable', async () => {
    const { clock, a } = await openPair();
    await logIn(a, '8005', '1005');
    a.control.sip.onEngine(true);
    a.control.sip.onSubscribed('lamp', '8005', 'dialog', false);
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    a.control.sip.onEngine(false);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    await clock.advance(SOON_MS);
    // The NOTIFY was lost because the engine was unavailable.
    a.notices.clear();
    a.control.sip.onEngine(true);
    await clock.advance(1000);
    assert.match(a.notices.get('lamp')?.body ?? '', /state="full"/);
    assert.not.match(a.notices.get('lamp')?.body ?? '', /early|confirmed/);
  });

  it('is correct after the link was cut while the seat was ringing', async () => {
    const { clock, a, b } = await openPair();
    await logIn(b, '8006', '1006');
    a.control.sip.onSubscribed('lamp', '8006', 'dialog', false);
    const isLit = (): boolean => a.notices.get('lamp')?.body.includes('early') === true;
    b.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    assert.ok(isLit());
    a.disconnect();
    await clock.advance(SOON_MS);
    assert.not.ok(isLit(), 'the state is unknown while the partner is disconnected');
    a.connect(b);
    await clock.advance(SOON_MS);
    assert.ok(isLit());
  });
});

spec("REGISTER with a seat's credentials", (it) => {
  it("is rejected for another seat's address of record (RFC 3261 10.3)", async () => {
    const { clock, a } = await openPair();
    assert.is(a.register('8003', 'r', '8004'), 403);
    const ring = async (callId: string): Promise<string | undefined> => {
      await clock.advance(SOON_MS);
      return a.addresses.get(`${callId}-1`);
    };
    assert.is(await ring(a.calls('8005', '8003')), undefined);
    assert.is(a.register('8003', 'r', 'desk by the window'), 200);
    assert.is(await ring(a.calls('8005', '8003')), 'sip:8003@10.77.0.100');
  });
});

spec('PIN lockout', (it) => {
  const guess = (node: FakeCallNode, extension: string) => logIn(node, extension, '1005', '0000');

  async function lock(node: FakeCallNode): Promise<void> {
    for (let times = 0; times < 4; times += 1) assert.is(await guess(node, '8005'), 'loginWrong');
    assert.is(await guess(node, '8005'), 'loginLocked');
  }

  it('applies on the partner too', async () => {
    const { clock, a, b } = await openPair();
    await lock(a);
    await clock.advance(SOON_MS);
    assert.is(await logIn(b, '8006', '1005'), 'loginLocked');
    assert.is(await logIn(b, '8006', '1006'), 'loginOk', 'other agents can still log in');
  });

  it('applies on a partner that connects later and after a process restart', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    await lock(a);
    const b = new FakeCallNode('b', clock);
    a.connect(b);
    await clock.advance(SOON_MS);
    assert.is(await logIn(b, '8006', '1005'), 'loginLocked');
    const next = new FakeCallNode('a', clock, a.liveRecords);
    await restoreLiveState({
      node: 'a',
      liveRecords: a.liveRecords,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    assert.is(await logIn(next, '8005', '1005'), 'loginLocked');
    await clock.advance(30_000);
    assert.is(await logIn(next, '8005', '1005'), 'loginOk', 'the lockout has expired');
  });

  it('cannot be bypassed with concurrent attempts', async () => {
    const a = new FakeCallNode('a', new FakeClock());
    const outcomes = await Promise.all(Array.from({ length: 20 }, () => guess(a, '8005')));
    assert.is(outcomes.filter((one) => one === 'loginWrong').length, 4);
  });
});

spec('a call offered to an unplugged phone', (it) => {
  /** @param next A second seat, if any: 8011 is also on a, 8006 is on b. */
  async function openRing(next?: '8011' | '8006') {
    const { clock, a, b } = await openPair();
    await logIn(a, '8005', '1005');
    await clock.advance(SOON_MS);
    if (next !== undefined) {
      a.register(next);
      await logIn(next === '8006' ? b : a, next, `1${next.slice(1)}`);
      await clock.advance(SOON_MS);
    }
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'noResponse', legId: `${callId}-1` });
    await clock.advance(SOON_MS);
    return { clock, a, callId };
  }

  for (const next of ['8011', '8006'] as const)
    it(`moves to the next seat immediately (${next})`, async () => {
      const { a, callId } = await openRing(next);
      assert.ok(a.recorded.includes(`end ${callId}-1`));
      assert.is(a.addresses.get(`${callId}-2`), `sip:${next}@10.77.0.100`);
    });

  it('is still connected if the phone was only slow and no other seat is free', async () => {
    const { clock, a, callId } = await openRing();
    a.answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    assert.is(a.control.calls.states[0]?.name, 'talking');
  });
});

spec('a call that rings at several seats', (it) => {
  it('shows as missed on no phone once one seat has answered', async () => {
    const { clock, a } = await openPair();
    a.register('8011');
    for (const seat of ['8005', '8011']) await logIn(a, seat, `1${seat.slice(1)}`);
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(6000);
    a.answers(`${callId}-2`);
    await clock.advance(SOON_MS);
    assert.equal(a.answeredElsewhere, [`${callId}-1`]);
  });
});

spec('feature-code calls', (it) => {
  it('keep the PIN of a mistyped code out of the CDR', async () => {
    const { a } = await openPair();
    const callId = a.calls('8005', `*11*1005**${examplePin('1005')}#`);
    assert.equal([a.recorded.at(-1), a.dialled.get(callId)], [`404 ${callId}-0`, '*11']);
  });

  it('are answered when the INVITE has no SDP', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls('8005', '*13', 'a', '');
    await clock.advance(SOON_MS);
    assert.is(a.recorded.at(-1), `200 ${callId}-0`);
    await clock.advance(5000);
    assert.is(a.recorded.at(-1), `end ${callId}-0`);
  });
});

spec('an agent who goes ready by feature code', (it) => {
  for (const node of ['a', 'b'] as const)
    it(`is offered the next caller only after the feature-code call on ${node} has ended (seat on a)`, async () => {
      const pair = await openPair();
      const { clock, a } = pair;
      await logIn(a, '8005', '1005');
      await a.control.phones.command('seat-8005', { kind: 'notReady', reason: '' });
      const callId = a.calls(PATIENT, MAIN);
      await clock.advance(SOON_MS);
      const dialled = pair[node].calls('8005', '*13');
      await clock.advance(SOON_MS);
      assert.is(a.control.seats.list().find(({ extension }) => extension === '8005')?.state, 'ready');
      assert.not.ok(a.recorded.includes(`INVITE ${callId}-1`), 'the agent is still hearing the confirmation');
      pair[node].control.sip.onLeg({ kind: 'ended', legId: `${dialled}-0`, by: 'party', cause: 'hung up' });
      await clock.advance(SOON_MS);
      assert.ok(a.recorded.includes(`INVITE ${callId}-1`));
    });
});

spec('an overloaded node', (it) => {
  it('rejects external callers but still serves its seats', async () => {
    const { clock, a } = await openPair();
    a.register('8001');
    a.relayMs = 5000;
    await clock.advance(2000);
    const patients = Array.from({ length: 20 }, () => a.calls(PATIENT, MAIN));
    const [last = ''] = patients.slice(-1);
    assert.ok(a.recorded.includes(`503 ${last}-0`), a.recorded.join(', '));
    for (const dialled of ['8001', '01088880000']) {
      const callId = a.calls('8005', dialled);
      await clock.advance(SOON_MS);
      assert.ok(a.recorded.includes(`INVITE ${callId}-1`), `${dialled}: ${a.recorded.join(', ')}`);
    }
  });
});

spec('a seat that is in a call', (it) => {
  /**
   * Connects a patient to the agent at 8005, a seat of node a.
   * @param homeNodeId Home node of the address that the patient calls.
   */
  async function openConnectedCall(at: 'a' | 'b', homeNodeId: 'a' | 'b') {
    const pair = await openPair();
    const { clock, a } = pair;
    await logIn(a, '8005', '1005');
    await clock.advance(SOON_MS);
    const callId = pair[at].calls(PATIENT, MAIN, homeNodeId);
    await clock.advance(SOON_MS);
    pair[at].answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    const state = (): string | undefined =>
      a.control.seats.list().find(({ extension }) => extension === '8005')?.state;
    assert.is(state(), 'talking');
    return { ...pair, state };
  }

  it('stays busy while call control restarts on the partner that has the call', async () => {
    const { clock, a, b, state } = await openConnectedCall('b', 'b');
    a.disconnect();
    const next = new FakeCallNode('b', clock, b.liveRecords);
    await restoreLiveState({
      node: 'b',
      liveRecords: b.liveRecords,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    // Its calls resume only after the SIP engine has confirmed their dialogs.
    a.connect(next);
    await clock.advance(SOON_MS);
    assert.is(state(), 'talking');
  });

  it('stays busy while the call is moving to the partner', async () => {
    const { clock, a, state } = await openConnectedCall('a', 'b');
    a.control.recovery.handOff('b', clock.sleep(5000));
    a.control.recovery.settleSeats();
    assert.is(state(), 'talking');
    await clock.advance(6000);
    assert.is(state(), 'ready', 'the partner does not have the call');
  });

  it("keeps the handed-off call's media while the address is moving back", async () => {
    const { clock, a } = await openConnectedCall('a', 'a');
    const mediaCallIds = a.control.recovery
      .handOff('a', clock.sleep(5000))
      .map(({ mediaCallId }) => mediaCallId);
    await clock.advance(4900);
    a.control.recovery.holdSeats('address a');
    await clock.advance(4000);
    assert.equal(a.givenBack, []);
    a.control.recovery.releaseSeats('address a');
    await clock.advance(2000);
    assert.is(mediaCallIds.length, 1);
    assert.equal(a.givenBack, mediaCallIds, 'the call did not return with the address');
  });

  it('stays busy while the call is moving here and the partner no longer reports it', async () => {
    const { clock, a, b, state } = await openConnectedCall('b', 'b');
    a.control.recovery.holdSeats('address b');
    b.control.recovery.handOff('b', clock.sleep(5000));
    b.control.partner.publishAll();
    await clock.advance(SOON_MS);
    assert.is(state(), 'talking');
    a.control.recovery.releaseSeats('address b');
    b.control.partner.publishAll();
    await clock.advance(SOON_MS);
    assert.is(state(), 'ready', 'the call did not arrive');
  });

  it('is freed when the link returns if its handed-off call ended during the partition', async () => {
    const { clock, a, b, state } = await openConnectedCall('a', 'b');
    a.disconnect();
    a.control.recovery.handOff('b', clock.sleep(5000));
    await clock.advance(10_000);
    assert.is(state(), 'talking', 'it is unknown whether the call is still active');
    a.connect(b);
    await clock.advance(SOON_MS);
    assert.is(state(), 'ready');
  });
});

spec('the callers of a node that has yielded after a partition', (it) => {
  it('are called back by the partner, unless they have called again', async () => {
    const { clock, a, b } = await openPair();
    const again = '13700137000';
    b.disconnect();
    const [gone = ''] = [OTHER, PATIENT, again].map((number) => b.calls(number, EMERGENCY));
    await clock.advance(SOON_MS);
    b.control.sip.onLeg({ kind: 'ended', legId: `${gone}-0`, by: 'party', cause: 'hung up' });
    a.calls(again, EMERGENCY);
    await clock.advance(SOON_MS);
    const entries = b.control.callbacks.listEntries('b');
    const calls = b.control.recovery.handOff('b', clock.sleep(5000));
    a.connect(b);
    b.control.partner.send({ kind: 'cutOff', callers: { calls, entries }, homeNodeId: 'a' });
    await clock.advance(SOON_MS);
    const owed = a.control.callbacks.listEntries('a').filter(({ emergency }) => emergency !== undefined);
    assert.equal(
      owed.map(({ callback }) => callback?.number.slice(-11)),
      [OTHER, PATIENT],
    );
  });
});

spec('an internal error', (it) => {
  it("ends only the affected call, even one that was waiting for the partner's call state", async () => {
    const { clock, a, b } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    b.control.tests.claims = () => {
      throw new TypeError('a fault');
    };
    const [sipCallId = ''] = a.control.calls.states.map((call) => call.sipCallId);
    assert.is(b.control.sip.callIdFor(sipCallId, false), callId);
    b.receiveInvite(callId, sipCallId, PATIENT, EMERGENCY);
    await clock.advance(1000);
    assert.equal(b.recorded, [`500 ${callId}-0`, `end ${callId}-0`]);
  });
});

spec("an INVITE that arrives before the partner's call state", (it) => {
  it('continues as one call and closes the CDR that the partner opened', async () => {
    const clock = new FakeClock();
    const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
    const before = a.calls(PATIENT, MAIN);
    const [left] = a.control.calls.states;
    assert.ok(left);
    const callId = b.control.sip.callIdFor(left.sipCallId, false);
    b.receiveInvite(callId, left.sipCallId, PATIENT, MAIN, 'a');
    await clock.advance(SOON_MS);
    b.control.recovery.expect([left], new Map());
    assert.equal(
      b.control.calls.states.map((call) => call.callId),
      [callId],
    );
    assert.equal([...b.records], [[before, 'transferred']]);
  });

  it('rings no seat if the caller hangs up before the state arrives', async () => {
    for (const areRecordsRead of [false, true]) {
      const { clock, a, b } = await openPair();
      await logIn(b, '8006', '1006');
      const callId = a.calls(PATIENT, MAIN);
      await clock.advance(SOON_MS);
      const [left] = a.control.calls.states;
      assert.ok(left);
      a.disconnect();
      b.recorded.length = 0;
      b.receiveInvite(callId, left.sipCallId, PATIENT, MAIN, 'a');
      b.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'cancelled' });
      if (areRecordsRead) b.control.recovery.expect([left], new Map());
      await clock.advance(1000);
      assert.equal(b.control.calls.states, []);
      assert.not.match(b.recorded.join(), /INVITE/);
      assert.equal([...b.records], areRecordsRead ? [[callId, 'abandoned']] : []);
    }
  });
});

spec('a clock step of several hours', (it) => {
  for (const byMs of [8 * HOUR_MS, -8 * HOUR_MS])
    it(`does not affect queued callers, registrations or emergencies (${String(byMs / HOUR_MS)} h)`, async () => {
      const clock = new FakeClock();
      const a = new FakeCallNode('a', clock);
      a.register('8005');
      const waiting = a.calls(PATIENT, MAIN);
      const emergency = a.calls(OTHER, EMERGENCY);
      await clock.advance(SOON_MS);
      clock.jumpWall(byMs);
      a.control.onClockSet(byMs);
      await clock.advance(500);
      const isExternalRinging = () => a.control.acd.state.entries[emergency]?.emergency?.isExternalRinging;
      assert.is(isExternalRinging(), false);
      assert.ok(a.control.seats.list().find(({ extension }) => extension === '8005')?.isReachable);
      await clock.advance(60_000);
      assert.is(isExternalRinging(), true);
      assert.equal([...a.records], []);
      await clock.advance(600_000);
      assert.equal([...a.records], [[waiting, 'maxWait']]);
      a.control.stop();
    });
});

spec('handling times', (it) => {
  it('are shared with the partner and restored from it after a restart', async () => {
    const { clock, a, b } = await openPair();
    await logIn(a, '8005', '1005');
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    a.answers(`${callId}-1`);
    await clock.advance(60_000);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    await clock.advance(SOON_MS);
    const learned = a.control.acd.state.handling;
    assert.is(Object.keys(learned).length, 1);
    assert.equal(b.control.acd.state.handling, learned);
    a.disconnect();
    const next = new FakeCallNode('a', clock, a.liveRecords);
    next.connect(b);
    await clock.advance(SOON_MS);
    assert.equal(next.control.acd.state.handling, learned);
  });
});

spec('an emergency that is rejected', (it) => {
  const followUp = (node: FakeCallNode) => ({
    listed: node.emergencyReports.filter(({ entry }) => entry.reason === 'rejected').length,
    callbacks: node.callbackRecords.map(({ number, trigger }) => [number, trigger !== undefined]),
  });

  for (const [name, end] of [
    ['its codec', { kind: 'callerAnswerFailed', status: 488 }],
    ['a failure of rtpengine', { kind: 'closeAsked', reason: 'mediaFailed' }],
  ] as const)
    it(`for ${name} is listed and called back`, async () => {
      const clock = new FakeClock();
      const a = new FakeCallNode('a', clock);
      for (const callId of [a.calls(OTHER, MAIN), a.calls(PATIENT, EMERGENCY)])
        a.control.calls.sessions.get(callId)?.apply(end);
      await clock.advance(SOON_MS);
      assert.equal(followUp(a), { listed: 1, callbacks: [[PATIENT, true]] });
    });

  /** Lets the node poll an engine that has rejected these INVITEs from the carrier. */
  async function rejectInEngine(node: FakeCallNode, clock: FakeClock, ...changes: Partial<RejectedInvite>[]) {
    let invites = changes.map((change, index) => ({
      sipCallId: String(index),
      status: 420,
      source: { address: '10.77.0.20', port: 5060, protocol: 'udp' },
      localAddress: '10.77.0.11',
      user: undefined,
      uri: `sip:${EMERGENCY}@hospital`,
      headers: { From: `<sip:${PATIENT}@carrier` },
      ...change,
    }));
    const engine = (_name: string, { handled }: { readonly handled: readonly string[] }) => {
      invites = invites.filter(({ sipCallId }) => !handled.includes(sipCallId));
      return Promise.resolve(invites);
    };
    new EngineRejections({
      engine: engine as Client<SipEngineContract>,
      inbound: node.control.inbound,
      nextCallId: () => 'rejected',
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    }).start();
    await clock.advance(7000);
  }

  it('by the SIP engine gets a CDR, an entry and one callback, unlike an ordinary call', async () => {
    const diverted = { From: `<sip:${PATIENT}@carrier>`, Diversion: `<sip:${EMERGENCY}@carrier>` };
    const ordinary = { uri: `sip:${MAIN}@hospital`, headers: { From: `<sip:${OTHER}@carrier>` } };
    for (const emergency of [{}, { ...ordinary, headers: diverted }]) {
      const clock = new FakeClock();
      const a = new FakeCallNode('a', clock);
      await rejectInEngine(a, clock, ordinary, emergency);
      assert.equal(followUp(a), { listed: 1, callbacks: [[PATIENT, true]] });
      assert.equal(a.steps, ['rejected ended refused 420 emergency']);
    }
  });

  it('because the caller hung up while call control was down obeys the rules for abandoned calls', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    await rejectInEngine(a, clock, { status: 487, headers: { From: '<sip:0088216900010@carrier>' } });
    const callbacks = Object.values(a.control.acd.state.entries).map(({ callback }) => callback);
    assert.equal(
      callbacks.map((one) => [one?.reason, one?.isGivenUp]),
      [['abandoned', true]],
    );
  });

  it('by the SIP engine is not called back while the caller is on the line at either node', async () => {
    for (const node of ['a', 'b'] as const) {
      const pair = await openPair();
      pair[node].calls(PATIENT, EMERGENCY);
      await rejectInEngine(pair.a, pair.clock, {});
      assert.is(followUp(pair.a).listed, 1);
      assert.not.ok(pair.a.control.callbacks.awaitsEmergency(PATIENT), node);
    }
  });

  it("by the SIP engine turns the caller's ordinary call into the emergency, at either node", async () => {
    for (const node of ['a', 'b'] as const) {
      const pair = await openPair();
      const callId = pair[node].calls(PATIENT, MAIN);
      await rejectInEngine(pair.a, pair.clock, {});
      assert.ok(pair[node].control.calls.sessions.get(callId)?.state.queuePosition?.trigger, node);
      assert.not.ok(pair.a.control.callbacks.awaitsEmergency(PATIENT), node);
    }
  });

  it('by the SIP engine is ignored if it was a test call', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const { telephony } = parseExampleCalls(parseSite(exampleSite()));
    const mark = new TestMarks(() => makeTestCallKey(telephony), clock, seededRng('mark')).create(
      '+861065129120',
    );
    const headers = { From: `<sip:${PATIENT}@carrier>`, 'User-to-User': `00${mark};encoding=hex` };
    await rejectInEngine(a, clock, { uri: 'sip:01065129120@hospital', headers });
    assert.equal(followUp(a), { listed: 0, callbacks: [] });
    assert.equal(a.emergencyReports, []);
  });

  it('before it has a session is followed up too', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.hangsUpBeforeAnswer = true;
    a.calls(PATIENT, EMERGENCY, 'a', '');
    await clock.advance(SOON_MS);
    assert.equal(followUp(a), { listed: 1, callbacks: [[PATIENT, true]] });
  });
});

spec('a test call', (it) => {
  it('is not placed while a partner without a link holds an address', async () => {
    const { clock, a } = await openPair();
    a.openToneParty = () => new FakeTones().open();
    const outcome = async (): Promise<string | undefined> => {
      const running = a.control.tests.run('+861065129120', 'main');
      await clock.advance(10_000);
      return (await running).outcome;
    };
    assert.is(await outcome(), 'notAnswered');
    a.disconnect();
    assert.is(await outcome(), 'notSent');
    a.control.seats.setHolder('b', 'a', 2);
    assert.is(await outcome(), 'notAnswered');
  });
});

spec('an unanswered call that is adopted twice within 3 s', (it) => {
  it('ends when its INVITE is not delivered again', async () => {
    const clock = new FakeClock();
    const before = new FakeCallNode('a', clock);
    before.calls(PATIENT, MAIN);
    const { states } = before.control.calls;
    const { recovery, calls } = new FakeCallNode('b', clock).control;
    recovery.expect(states, new Map());
    recovery.handOff('a', clock.sleep(HOUR_MS));
    await clock.advance(2000);
    recovery.expect(states, new Map());
    await clock.advance(2000);
    assert.is(calls.states.length, 1);
    await clock.advance(2000);
    assert.equal(calls.states, []);
  });
});

spec('undoing an emergency', (it) => {
  it('updates the trigger log after a process restart', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    const next = new FakeCallNode('a', clock, a.liveRecords);
    const { calls, entries } = await restoreLiveState({
      node: 'a',
      liveRecords: a.liveRecords,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    next.control.recovery.expect(calls, entries);
    assert.ok(next.control.triggers.undo(callId));
    assert.equal(next.undone, [`trigger of ${callId}`]);
  });

  it('moves the caller from the emergency queue to the default queue', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    assert.ok(a.control.triggers.undo(callId));
    assert.equal(
      a.control.queue.waiting.map(({ departmentId, emergency }) => [departmentId, emergency]),
      [['reception', undefined]],
    );
  });
});

const typed = (text: string) => ({ kind: 'text', text, source: 'desk', confidence: 1 }) as const;

spec('a call that a keyword moved to another department', (it) => {
  it('returns to its previous queue with its waiting time when the move is undone', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    const queuePositions = (): readonly unknown[] =>
      a.control.queue.waiting.map(({ departmentId, arrivedWallMs }) => [departmentId, arrivedWallMs]);
    const before = queuePositions();
    for (const text of ['发烧', '发烧'])
      assert.is(a.control.triggers.trigger(callId, typed(text))?.outcome, 'done');
    assert.not.equal(queuePositions(), before);
    assert.equal([a.control.triggers.undo(callId), a.control.triggers.undo(callId)], [true, false]);
    assert.equal(queuePositions(), before);
    assert.equal(a.undone, [`trigger of ${callId}`]);
  });
});

spec('escalating a call to an emergency', (it) => {
  const describeCalls = ({ control }: FakeCallNode): readonly unknown[] =>
    control.calls.states.map(({ name, isEmergency, queuePosition }) => [
      name,
      isEmergency,
      queuePosition?.trigger,
    ]);

  it('leaves the patient with an agent at an emergency seat', async () => {
    const { clock, a } = await openPair();
    for (const extension of ['8001', '8003']) {
      a.register(extension);
      await logIn(a, extension, `1${extension.slice(1)}`);
    }
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    a.answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    for (let times = 0; times < 2; times += 1) {
      assert.is(a.control.triggers.hotKey('seat-8001'), 'emergencyRaised');
      assert.equal(describeCalls(a), [['talking', true, undefined]]);
    }
  });

  it('is confirmed again when the agent repeats the feature code', async () => {
    const { a } = await openConnectedCall();
    assert.is(a.control.triggers.hotKey('seat-8005'), 'emergencyRaised');
    assert.is(a.control.triggers.hotKey('seat-8005'), 'emergencyRaised');
    assert.equal(describeCalls(a), [['waiting', false, 'hotKey']]);
  });

  it('does not wait for the target of a pending transfer', async () => {
    const { clock, a, b, callId } = await openConnectedCall();
    await logIn(b, '8006', '1006');
    void a.control.sip.onReferral(`${callId}-1`, { number: '8006', replaced: undefined });
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'key', legId: `${callId}-0`, key: '1' });
    assert.equal(describeCalls(a), [['waiting', false, 'key 1']]);
    for (const legId of [`${callId}-1`, `${callId}-2`]) assert.ok(a.recorded.includes(`end ${legId}`), legId);
  });

  it("works after a restart, before the caller's dialog is confirmed", async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(5000);
    assert.ok(a.control.calls.states[0]?.caller.isAnswered);
    const next = new FakeCallNode('a', clock, a.liveRecords);
    const { calls, entries } = await restoreLiveState({
      node: 'a',
      liveRecords: a.liveRecords,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    next.control.recovery.expect(calls, entries);
    assert.is(next.control.triggers.trigger(callId, typed('胸痛'))?.outcome, 'done');
    next.control.recovery.resumeExpected(new Set([`${callId}-0`]), true);
    assert.is(next.control.queue.waiting[0]?.emergency?.trigger, 'text 胸痛');
  });
});

spec('a failed emergency test call', (it) => {
  it('is shared with the partner and restored from it after a restart', async () => {
    const { clock, a, b } = await openPair();
    const [test] = a.control.tests.list();
    assert.ok(test);
    const fail = async (node: FakeCallNode): Promise<void> => {
      await node.control.tests.run(test.number, test.trunkId);
      await clock.advance(SOON_MS);
    };
    const failures = (node: FakeCallNode) => node.control.tests.list()[0]?.failuresInARow;
    await fail(a);
    assert.is(failures(b), 1);
    a.disconnect();
    const next = new FakeCallNode('a', clock, a.liveRecords);
    next.connect(b);
    await clock.advance(SOON_MS);
    await fail(next);
    assert.equal([failures(next), failures(b)], [2, 2]);
  });
});

spec('a seat that answered while the caller still hears ringback', (it) => {
  /**
   * Restarts call control at that moment.
   * @param isThere Whether the SIP engine still has the seat's dialog.
   * @returns The call's state in the new process.
   */
  async function restart(isThere: boolean): Promise<readonly unknown[]> {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.register('8001');
    await logIn(a, '8001', '1001');
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.answers(`${callId}-1`);
    const [before] = a.control.calls.states;
    assert.equal([before?.name, before?.caller.isAnswered], ['connecting', false]);
    const next = new FakeCallNode('a', clock, a.liveRecords);
    const { calls, entries } = await restoreLiveState({
      node: 'a',
      liveRecords: a.liveRecords,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    next.control.recovery.expect(calls, entries);
    next.receiveInvite(callId, before?.sipCallId ?? '', PATIENT, EMERGENCY);
    next.control.recovery.resumeExpected(new Set(isThere ? [`${callId}-1`] : []), true);
    await clock.advance(SOON_MS);
    return next.control.calls.states.map(({ name, other }) => [name, other?.legId === `${callId}-1`]);
  }

  it('is bridged with the caller after a crash at that moment', async () => {
    assert.equal(await restart(true), [['talking', true]]);
  });

  it('returns the call to waiting if its dialog is gone', async () => {
    assert.equal(await restart(false), [['waiting', false]]);
  });
});

spec('an external caller connected to an agent', (it) => {
  it('has carrier credentials on the trunk leg only', async () => {
    const { a, callId } = await openConnectedCall();
    const names = ['0', '1', '2'].map((leg) => a.control.sip.credentialsFor(`${callId}-${leg}`)?.username);
    assert.equal(names, ['main', undefined, undefined]);
  });

  it('cannot transfer the call, but the agent can', async () => {
    const { a, callId } = await openConnectedCall();
    const refer = (leg: string): number | Promise<number> =>
      a.control.sip.onReferral(`${callId}-${leg}`, { number: `0${OTHER}`, replaced: undefined });
    assert.equal([refer('0'), refer('1')], [403, 202]);
  });
});

spec('INVITE with Replaces (RFC 3891)', (it) => {
  it('is rejected from a phone without ringing a seat, but served as a new call from a trunk', async () => {
    const { clock, a, callId } = await openConnectedCall();
    a.register('8011');
    const answer = async (sipCallId = ''): Promise<string | undefined> => {
      a.replaced = { sipCallId, toTag: 't', fromTag: 'f' };
      const refusedId = a.calls('8011', '8006');
      await clock.advance(SOON_MS);
      return a.recorded.at(-1)?.replace(refusedId, 'c');
    };
    assert.is(await answer(a.control.calls.states[0]?.sipCallId), '488 c-0');
    assert.is(await answer('another'), '481 c-0');
    const patientId = a.calls(OTHER, MAIN);
    assert.equal(
      a.control.calls.states.map((call) => call.callId),
      [callId, patientId],
    );
  });
});

spec('a transfer to a department that the agent has called', (it) => {
  it('queues the patient instead of the agent, even once music on hold has started', async () => {
    const { clock, a, callId } = await openConnectedCall();
    const askedId = a.calls('8005', COMPLAINTS);
    await clock.advance(5000);
    const asked = a.control.calls.states.find((call) => call.callId === askedId);
    assert.equal([asked?.name, asked?.caller.isAnswered], ['waiting', true]);
    const replaced = { sipCallId: asked?.sipCallId ?? '', toTag: 'to', fromTag: 'from' };
    assert.is(a.control.sip.onReferral(`${callId}-1`, { number: COMPLAINTS, replaced }), 202);
    await clock.advance(SOON_MS);
    assert.equal(
      a.control.calls.states.map((call) => [call.callId, call.queuePosition?.departmentId]),
      [[callId, 'complaints']],
    );
  });
});

spec('transferring an emergency call', (it) => {
  /** Connects an emergency caller to an emergency seat. */
  async function openEmergency() {
    const { clock, a } = await openPair();
    a.register('8001');
    await logIn(a, '8001', '1001');
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    return { clock, a, callId };
  }

  it('uses the reserved lines for an external target', async () => {
    const { clock, a, callId } = await openEmergency();
    a.control.lines.choose = (trunkIds, isEmergency) => (isEmergency ? trunkIds : []);
    void a.control.sip.onReferral(`${callId}-1`, { number: `0${OTHER}`, replaced: undefined });
    await clock.advance(SOON_MS);
    assert.ok(a.recorded.includes(`INVITE ${callId}-2`), a.recorded.join());
  });

  it('escalates again instead of ending the call if the department does not answer', async () => {
    const { clock, a, callId } = await openEmergency();
    void a.control.sip.onReferral(`${callId}-1`, { number: COMPLAINTS, replaced: undefined });
    await clock.advance(SOON_MS);
    const triggers = async (afterMs: number): Promise<readonly (string | undefined)[]> => {
      await clock.advance(afterMs);
      return a.control.calls.states.map(({ queuePosition }) => queuePosition?.trigger);
    };
    assert.equal(await triggers(SOON_MS), [undefined]);
    assert.equal(await triggers(HOUR_MS), ['transferFailed']);
    assert.ok(a.control.queue.waiting[0]?.emergency);
  });
});

spec('a transfer that the target does not answer', (it) => {
  /** @returns The phone that rings afterwards, if any, and the number of queued calls. */
  async function sendInVain(
    meanwhile: (a: FakeCallNode) => unknown,
  ): Promise<readonly [string | undefined, number]> {
    const { clock, a, callId } = await openConnectedCall();
    a.register('8003');
    assert.is(a.control.sip.onReferral(`${callId}-1`, { number: '8003', replaced: undefined }), 202);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-1`, by: 'party', cause: 'hung up' });
    await clock.advance(SOON_MS);
    await meanwhile(a);
    a.control.sip.onLeg({ kind: 'failed', legId: `${callId}-2`, status: 480 });
    await clock.advance(SOON_MS);
    return [a.addresses.get(`${callId}-3`), a.control.queue.waiting.length];
  }

  it('recalls the transferor', async () => {
    assert.equal(await sendInVain(() => undefined), ['sip:8005@10.77.0.100', 0]);
  });

  it('re-enqueues the patient immediately if the transferor is logged out or busy', async () => {
    assert.equal(await sendInVain((a) => a.control.phones.command('seat-8005', { kind: 'logout' })), [
      undefined,
      1,
    ]);
    const talks = (a: FakeCallNode): void => {
      a.control.seats.callBegan('seat-8005', 'another');
    };
    assert.equal(await sendInVain(talks), [undefined, 1]);
  });
});

spec('a phone that forwards its calls', (it) => {
  const forwards = (node: FakeCallNode, legId: string, forwardTo: string): void => {
    node.control.sip.onLeg({
      kind: 'failed',
      legId,
      status: 302,
      redirects: [{ number: forwardTo, host: '', port: undefined }],
    });
  };

  it('forwards an internal call once but not a second time', async () => {
    const { clock, a } = await openPair();
    a.register('8003');
    const callId = a.calls('8005', '8003');
    await clock.advance(SOON_MS);
    a.register('8004');
    forwards(a, `${callId}-1`, '8004');
    await clock.advance(SOON_MS);
    assert.is(a.addresses.get(`${callId}-2`), 'sip:8004@10.77.0.100');
    forwards(a, `${callId}-2`, `0${OTHER}`);
    await clock.advance(SOON_MS);
    assert.ok(a.recorded.includes(`480 ${callId}-0`), a.recorded.join());
  });

  it("forwards a call to a department's queue", async () => {
    const { clock, a } = await openPair();
    a.register('8003');
    const callId = a.calls('8005', '8003');
    await clock.advance(SOON_MS);
    forwards(a, `${callId}-1`, COMPLAINTS);
    assert.equal(
      a.control.calls.states.map(({ queuePosition }) => queuePosition?.departmentId),
      ['complaints'],
    );
  });

  it('cannot forward a queue call', async () => {
    const { clock, a } = await openPair();
    await logIn(a, '8005', '1005');
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    forwards(a, `${callId}-1`, `0${OTHER}`);
    await clock.advance(SOON_MS);
    assert.not.ok(a.recorded.includes(`INVITE ${callId}-2`), a.recorded.join());
  });
});

spec("an agent's phone that loses power during a call", (it) => {
  it('has its dialog probed when it restarts or its registration expires', async () => {
    const { clock, a, b, callId } = await openConnectedCall();
    const ask = `UPDATE ${callId}-1`;
    a.register('8005', 'the same');
    a.recorded.length = 0;
    a.register('8005', 'the same');
    b.register('8005', 'renewed');
    assert.equal(a.recorded, []);
    await clock.advance(SOON_MS);
    assert.equal(a.recorded, [ask], 'the partner reported the new registration');
    a.register('8005', 'renewed');
    assert.equal(a.recorded, [ask, ask]);
    await clock.advance(140_000);
    assert.ok(a.recorded.length > 2, 'the registration has expired');
  });

  it('has its patient offered to a colleague', async () => {
    const { clock, a, b, callId } = await openConnectedCall();
    await logIn(b, '8006', '1006');
    a.control.sip.onLeg({
      kind: 'ended',
      legId: `${callId}-1`,
      by: 'network',
      cause: 'forgotten',
      isLost: true,
    });
    await clock.advance(SOON_MS);
    assert.ok(a.recorded.includes(`INVITE ${callId}-2`), a.recorded.join());
    assert.not.ok(a.recorded.includes(`end ${callId}-0`));
  });
});

spec('a patient whose call is dropped', (it) => {
  /**
   * Ends the patient's call with the agent at 8005 after a second caller has queued.
   * @returns The queue, first entry first.
   */
  async function endConnectedCall(isLost: boolean): Promise<readonly string[]> {
    const { clock, a, callId } = await openConnectedCall();
    a.calls(OTHER, MAIN);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({
      kind: 'ended',
      legId: `${callId}-0`,
      by: isLost ? 'network' : 'party',
      cause: 'no answer',
      isLost,
    });
    return a.control.queue.waiting.map(
      ({ callback }) => `${callback?.number ?? 'on the line'} ${callback?.reason ?? ''}`,
    );
  }

  it('is called back ahead of later callers', async () => {
    assert.equal(await endConnectedCall(true), [`${PATIENT} lost`, 'on the line ']);
  });

  it('is not called back after a normal hang-up', async () => {
    assert.equal(await endConnectedCall(false), ['on the line ']);
  });
});

spec('an emergency caller who hangs up before being answered', (it) => {
  it('is called back, and is an emergency again when calling another hospital number', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    assert.is(a.control.queue.waiting[0]?.callback?.number, PATIENT);
    const again = a.calls(PATIENT, MAIN);
    const [entry, ...others] = a.control.queue.waiting;
    assert.equal([entry?.callId, entry?.emergency?.trigger, others], [again, `number ${EMERGENCY}`, []]);
  });

  it('is accepted when calling again even if the trunk is full', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    a.control.lines.isFull = () => true;
    const [other, again] = [a.calls(OTHER, MAIN), a.calls(PATIENT, MAIN)];
    await clock.advance(SOON_MS);
    assert.equal(
      [a.recorded.includes(`503 ${other}-0`), a.recorded.includes(`503 ${again}-0`)],
      [true, false],
    );
  });

  it('is treated as an emergency when calling a closed department', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    const { telephony, routing } = parseExampleCalls(parseSite(exampleSite()));
    const hours = { weekly: [], exceptions: [] };
    const departments = routing.departments.map((one) => ({ ...one, hours }));
    a.control.setRouting({ ...routing, departments }, dispatchSettingsOf(telephony, routing));
    const again = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    const [entry] = a.control.queue.waiting;
    assert.equal([entry?.callId, entry?.emergency?.trigger], [again, `number ${EMERGENCY}`]);
  });

  it('is not called back when already in a call on the partner', async () => {
    for (const hasAnswer of [false, true]) {
      const { clock, a, b } = await openPair();
      await logIn(b, '8006', '1006');
      const again = b.calls(PATIENT, MAIN);
      await clock.advance(SOON_MS);
      if (hasAnswer) b.answers(`${again}-1`);
      await clock.advance(SOON_MS);
      const callId = a.calls(PATIENT, EMERGENCY);
      await clock.advance(SOON_MS);
      a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
      await clock.advance(SOON_MS);
      const waiting = a.control.queue.waiting.map((entry) => [entry.callId, entry.emergency !== undefined]);
      assert.equal(waiting, hasAnswer ? [] : [[again, true]]);
    }
  });

  it('is called back after hanging up during a restart, unless on the line again', async () => {
    for (const calls of ['nobody', 'here', 'the partner']) {
      const { clock, a, b } = await openPair();
      const callId = a.calls(PATIENT, EMERGENCY);
      await clock.advance(SOON_MS);
      const past = a.control.calls.states;
      a.disconnect();
      const next = new FakeCallNode('a', clock, a.liveRecords);
      next.connect(b);
      next.control.recovery.expect(past, new Map());
      // The fake restarts its ID sequence; skip the first ID, which the earlier call has.
      next.control.sip.callIdFor('nobody', false);
      if (calls === 'here') next.calls(PATIENT, EMERGENCY);
      if (calls === 'the partner') b.calls(PATIENT, EMERGENCY);
      await clock.advance(4000);
      const waiting = next.control.queue.waiting.map(({ callback }) => callback?.number);
      assert.equal(waiting, [calls === 'nobody' ? PATIENT : undefined], calls);
      assert.is(next.records.get(callId), 'abandoned');
    }
  });

  it('is called back by a node without a partner, whose restarted SIP engine has lost the INVITE', async () => {
    const { clock, a } = await openPair();
    a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    const past = a.control.calls.states;
    a.disconnect();
    const next = new FakeCallNode('a', clock, a.liveRecords);
    next.control.recovery.expect(past, new Map());
    // The fake's first ID is that of the earlier call.
    next.control.sip.callIdFor('nobody', false);
    await clock.advance(4000);
    const [entry] = next.control.queue.waiting;
    assert.equal([entry?.callback?.number, entry?.emergency !== undefined], [PATIENT, true]);
  });

  it('is called back after hanging up during a takeover, before the call state arrived', async () => {
    for (const cause of ['cancelled', 'sent elsewhere']) {
      const { clock, a, b } = await openPair();
      const callId = a.calls(PATIENT, EMERGENCY);
      await clock.advance(SOON_MS);
      const [left] = a.control.calls.states;
      assert.ok(left);
      a.disconnect();
      b.receiveInvite(callId, left.sipCallId, PATIENT, EMERGENCY, 'a');
      b.control.sip.onLeg({
        kind: 'ended',
        legId: `${callId}-0`,
        by: 'party',
        cause,
        isElsewhere: cause !== 'cancelled',
      });
      b.control.recovery.expect([left], new Map());
      await clock.advance(SOON_MS);
      const isCalledBack = b.control.queue.waiting.some(({ callback }) => callback?.number === PATIENT);
      assert.is(isCalledBack, cause === 'cancelled');
    }
  });

  it('is not called back when the SIP engine rerouted the call to its fallback', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({
      kind: 'ended',
      legId: `${callId}-0`,
      by: 'wardline',
      cause: '',
      isElsewhere: true,
    });
    assert.equal(a.control.queue.waiting, []);
  });

  it('is not called back when the emergency was undone', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.triggers.undo(callId);
    a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
    assert.equal(a.control.queue.waiting, []);
  });
});

spec('a patient with a pending callback', (it) => {
  it('is not called back after calling again and being answered on the partner', async () => {
    const { clock, a, b } = await openConnectedCall();
    const [state] = a.control.calls.states;
    assert.ok(state);
    const queuePosition = {
      departmentId: state.departmentId ?? '',
      priority: 0,
      skills: [],
      arrivedWallMs: 0,
    };
    a.control.callbacks.keep(state, { ...queuePosition, trigger: undefined }, 'requested');
    await logIn(b, '8006', '1006');
    const again = b.calls(`86${PATIENT}`, MAIN);
    await clock.advance(SOON_MS);
    assert.is(a.control.queue.waiting.filter(({ callback }) => callback !== undefined).length, 1);
    b.answers(`${again}-1`);
    await clock.advance(SOON_MS);
    assert.equal(a.control.queue.waiting, []);
  });

  it('keeps the queue position when calling again, and the callback if that call is not answered', async () => {
    const { clock, a } = await openConnectedCall();
    const asked = a.calls(OTHER, MAIN);
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({ kind: 'key', legId: `${asked}-0`, key: '2' });
    a.control.sip.onLeg({ kind: 'ended', legId: `${asked}-0`, by: 'party', cause: 'hung up' });
    const [kept] = a.control.queue.waiting;
    assert.ok(kept);
    a.calls('13700137000', MAIN);
    const again = a.calls(`86${OTHER}`, MAIN);
    assert.equal([a.control.queue.waiting[0]?.callId, a.control.queue.waiting.length], [again, 2]);
    a.control.sip.onLeg({ kind: 'ended', legId: `${again}-0`, by: 'party', cause: 'hung up' });
    assert.is(a.control.queue.waiting[0]?.callback?.reason, 'requested');
  });
});

spec('calling back a dropped call', (it) => {
  async function openCallback(patient: string, dialled: string) {
    const { clock, a, callId } = await openConnectedCall(patient, dialled);
    a.control.sip.onLeg({
      kind: 'ended',
      legId: `${callId}-0`,
      by: 'network',
      cause: 'no answer',
      isLost: true,
    });
    /**
     * Waits for wrap-up to end and answers at the agent's seat.
     * @returns The URI at which the patient is called.
     */
    const pickUp = async (afterMs: number): Promise<string> => {
      await clock.advance(afterMs);
      const [, seatLeg = ''] = a.recorded.findLast((one) => one.startsWith('INVITE '))?.split(' ') ?? [];
      a.answers(seatLeg);
      await clock.advance(SOON_MS);
      return a.addresses.get(seatLeg.replace(/0$/, '1')) ?? 'nowhere';
    };
    const attempts = (): readonly unknown[] =>
      a.control.queue.waiting.map(({ callback }) => callback?.attempts);
    return { a, pickUp, attempts };
  }

  it("dials the number in the trunk's format, however the carrier presented it", async () => {
    const { pickUp } = await openCallback(`86${PATIENT}`, MAIN);
    assert.match(await pickUp(31_000), /^sip:\+8613800138000@/);
  });

  it("connects the patient's own call if it arrives at the same moment", async () => {
    const { a, pickUp } = await openCallback(PATIENT, EMERGENCY);
    await pickUp(SOON_MS);
    const again = a.calls(PATIENT, MAIN);
    assert.is(a.control.queue.waiting[0]?.emergency?.trigger, 'lost');
    await pickUp(31_000);
    const [state, ...others] = a.control.calls.states;
    assert.equal([state?.callId, state?.name, others.length], [again, 'talking', 0]);
    assert.equal(a.control.queue.waiting, []);
  });

  it('is not retried when the number does not exist', async () => {
    const { a, pickUp, attempts } = await openCallback(PATIENT, MAIN);
    await pickUp(31_000);
    const legId = (a.recorded.at(-1) ?? '').replace('INVITE ', '');
    a.control.sip.onLeg({ kind: 'failed', legId, status: 404 });
    await pickUp(0);
    assert.equal(attempts(), []);
  });

  it('does not count an attempt when no line is free', async () => {
    const { a, pickUp, attempts } = await openCallback(PATIENT, MAIN);
    a.control.lines.isFull = () => true;
    a.control.lines.choose = (trunkIds, isEmergency) => (isEmergency ? trunkIds : []);
    assert.is(await pickUp(31_000), 'nowhere');
    assert.equal(attempts(), [0]);
  });

  it('gets a line for an emergency even when the trunks are full', async () => {
    const { a, pickUp } = await openCallback(PATIENT, EMERGENCY);
    a.control.lines.choose = (trunkIds, isEmergency) => (isEmergency ? trunkIds : []);
    assert.match(await pickUp(SOON_MS), /^sip:/);
  });
});

spec('an INVITE without SDP', (it) => {
  async function openNode(changes: Partial<Pick<FakeCallNode, 'isRelayUnhealthy' | 'hangsUpBeforeAnswer'>>) {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    Object.assign(a, changes);
    a.register('8001');
    await logIn(a, '8001', '1001');
    const call = async (dialled: string): Promise<string> => {
      a.recorded.length = 0;
      const callId = a.calls(PATIENT, dialled, 'a', '');
      await clock.advance(SOON_MS);
      return callId;
    };
    return { a, call };
  }

  it('is rejected with 503 and gets a CDR while rtpengine is failing', async () => {
    const { a, call } = await openNode({ isRelayUnhealthy: true });
    const callId = await call(MAIN);
    assert.is(a.recorded[0], `503 ${callId}-0`);
    assert.is(a.records.get(callId), 'refused');
  });

  it('bypasses a failing rtpengine for an emergency', async () => {
    const { a, call } = await openNode({ isRelayUnhealthy: true });
    const callId = await call(EMERGENCY);
    assert.equal(a.recorded, [`200 ${callId}-0`, `INVITE ${callId}-1`]);
  });

  it('is rejected with 415 if its body is unsupported, except for an emergency (RFC 3261 8.2.3)', async () => {
    const { a, call } = await openNode({});
    const onIncoming = a.control.sip.onIncoming.bind(a.control.sip);
    a.control.sip.onIncoming = (incoming) => {
      onIncoming({ ...incoming, isUnreadable: true });
    };
    const refused = await call(MAIN);
    assert.equal(a.recorded, [`415 ${refused}-0`]);
    assert.is(a.records.get(refused), 'refused');
    const heard = await call(EMERGENCY);
    assert.is(a.recorded[0], `200 ${heard}-0`);
  });

  it('gets a CDR but no queue entry if the caller hangs up immediately', async () => {
    const { a, call } = await openNode({ hangsUpBeforeAnswer: true });
    const callId = await call(MAIN);
    assert.equal([a.control.queue.waiting.length, a.control.calls.states.length], [0, 0]);
    assert.is(a.records.get(callId), 'abandoned');
  });
});

spec('an emergency that no seat can take without rtpengine', (it) => {
  it('goes to the partner as long as the partner holds a service address', async () => {
    const { clock, a } = await openPair();
    await logIn(a, '8005', '1005');
    a.isRelayUnhealthy = true;
    const isSentElsewhere = async (): Promise<boolean> => {
      const legId = `${a.calls(PATIENT, EMERGENCY, 'a', 'm=audio 4000 RTP/SAVP 8')}-0`;
      await clock.advance(SOON_MS);
      a.control.sip.onLeg({ kind: 'ended', legId, by: 'party', cause: 'cancelled' });
      return a.recorded.includes(`elsewhere ${legId}`);
    };
    assert.is(await isSentElsewhere(), true);
    a.control.seats.setHolder('b', 'a', 2);
    assert.is(await isSentElsewhere(), false);
  });
});

spec('concurrent call limits', (it) => {
  async function openCaller(from: string) {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.register('8001');
    await logIn(a, '8001', '1001');
    /** Places a call and returns the response status; undefined if there was none. */
    const statusOf = async (dialled: string): Promise<string | undefined> => {
      const callId = a.calls(from, dialled);
      await clock.advance(SOON_MS);
      return a.recorded
        .find((recorded) => /^\d+ /.test(recorded) && recorded.endsWith(` ${callId}-0`))
        ?.split(' ')[0];
    };
    const call = async (dialled: string, times: number): Promise<void> => {
      for (let count = 0; count < times; count += 1) assert.is.not(await statusOf(dialled), '486');
    };
    return { statusOf, call };
  }

  it('allow a seat four external calls, and still allow public emergency and internal numbers', async () => {
    const { statusOf, call } = await openCaller('8007');
    await call(OTHER, 4);
    assert.is(await statusOf(OTHER), '486');
    for (const dialled of ['110', '8001', EMERGENCY]) assert.is.not(await statusOf(dialled), '486', dialled);
  });

  it("apply to a seat's calls that another phone forwards or transfers", async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.register('8006');
    for (let count = 0; count < 4; count += 1) {
      a.calls('8007', OTHER);
      await clock.advance(SOON_MS);
    }
    const forwarded = a.calls('8007', '8006');
    await clock.advance(SOON_MS);
    a.control.sip.onLeg({
      kind: 'failed',
      legId: `${forwarded}-1`,
      status: 302,
      redirects: [{ number: OTHER, host: '', port: undefined }],
    });
    await clock.advance(SOON_MS);
    assert.is(a.addresses.get(`${forwarded}-2`), undefined);
    const talk = a.calls('8007', '8006');
    await clock.advance(SOON_MS);
    a.answers(`${talk}-1`);
    await clock.advance(SOON_MS);
    const referral = { number: OTHER, replaced: undefined };
    assert.is(a.control.sip.onReferral(`${talk}-1`, referral), 486);
  });

  it('apply to outbound calls that a seat transfers to external numbers', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const putThrough = async (): Promise<number> => {
      const callId = a.calls('8007', OTHER);
      await clock.advance(SOON_MS);
      a.answers(`${callId}-1`);
      await clock.advance(SOON_MS);
      const status = a.control.sip.onReferral(`${callId}-0`, { number: PATIENT, replaced: undefined });
      await clock.advance(SOON_MS);
      a.answers(`${callId}-2`);
      a.control.sip.onLeg({ kind: 'ended', legId: `${callId}-0`, by: 'party', cause: 'hung up' });
      await clock.advance(SOON_MS);
      return status;
    };
    const statuses: number[] = [];
    for (let count = 0; count < 5; count += 1) statuses.push(await putThrough());
    assert.equal(statuses, [202, 202, 202, 202, 486]);
  });

  it('allow one external number a quarter of the lines, and always allow emergencies', async () => {
    const { statusOf, call } = await openCaller(PATIENT);
    await call(MAIN, 100);
    assert.is(await statusOf(MAIN), '486');
    assert.is.not(await statusOf(EMERGENCY), '486');
  });

  it("do not apply to anonymous callers or the hospital's own number", async () => {
    for (const from of ['', '01065129000']) await (await openCaller(from)).call(MAIN, 102);
  });
});

spec('emergencies', (it) => {
  it("arm the engine's fallback only while there is a partner, unlike ordinary calls", async () => {
    const { clock, a } = await openConnectedCall();
    const urgent = a.calls(OTHER, EMERGENCY);
    await clock.advance(SOON_MS);
    a.disconnect();
    a.calls('13700137000', EMERGENCY);
    await clock.advance(SOON_MS);
    assert.equal(a.promised, [`${urgent}-0`]);
  });

  it('are rekeyed first, followed by the oldest calls (rule 17)', async () => {
    const { clock, a } = await openPair();
    const secure: string[] = [];
    for (const [seat, dialled] of [
      ['005', MAIN],
      ['011', MAIN],
      ['001', EMERGENCY],
    ] as const) {
      a.register(`8${seat}`);
      await logIn(a, `8${seat}`, `1${seat}`);
      const legId = `${a.calls(`13800138${seat}`, dialled)}-1`;
      await clock.advance(SOON_MS);
      a.control.sip.onLeg({ kind: 'answered', legId, sdp: 'm=audio 4000 RTP/SAVP 8' });
      await clock.advance(SOON_MS);
      secure.push(legId);
    }
    await a.control.recovery.rekey(new Set(a.control.calls.states.map(({ mediaCallId }) => mediaCallId)));
    await clock.advance(SOON_MS);
    const [oldest, younger, urgent] = secure;
    assert.equal(a.renegotiated.slice(0, 3), [urgent, oldest, younger]);
  });
});
