import { restoreFacts } from '../../../../appliance/call-control/failover/restart-recovery.js';
import { FakeClock } from '../../../../cluster/base/clock.js';
import { openLog } from '../../../../cluster/base/log.js';
import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { examplePin } from '../../../../firmware-config/defaults/example-telephony.js';
import { dispatchSettingsOf } from '../../../../firmware-config/derive/dispatch-settings.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { parseExampleCalls } from '../../../support/example-calls.js';
import { FakeCallNode } from '../../../support/fakes/fake-call-node.js';
import { assert, spec } from '../../../support/spec.js';

const MAIN = '01065129000';
const EMERGENCY = '01065129120';
const COMPLAINTS = '01065129315';
const PATIENT = '13800138000';
const OTHER = '13900139000';
/** Of a call, but for the music of who waits. */
const SOON_MS = 200;
const HOUR_MS = 3_600_000;

function logIn(node: FakeCallNode, extension: string, callTakerId: string, pin = examplePin(callTakerId)) {
  return node.control.command(`seat-${extension}`, { kind: 'login', callTakerId, pin });
}

/** Two nodes with a link; 8005 is a seat of a, 8006 one of b, and somebody sits at both. */
async function openPair() {
  const clock = new FakeClock();
  const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
  a.connect(b);
  a.register('8005');
  b.register('8006');
  await clock.advance(SOON_MS);
  return { clock, a, b };
}

/** A patient talks to the call-taker at 8005. */
async function openTalk(patient = PATIENT, dialled = MAIN) {
  const { clock, a, b } = await openPair();
  await logIn(a, '8005', '1005');
  const callId = a.calls(patient, dialled);
  await clock.advance(SOON_MS);
  a.answers(`${callId}-1`);
  await clock.advance(SOON_MS);
  return { clock, a, b, callId };
}

spec('the lamp of a colleague', (it) => {
  it('shows what he does in calls of the partner, whose seat he sits at', async () => {
    const { clock, a, b } = await openPair();
    assert.is(await logIn(b, '8006', '1006'), 'loginOk');
    const lamp = async (): Promise<string> => {
      await clock.advance(SOON_MS);
      return /<state>(\w+)</.exec(a.notices.get('lamp')?.body ?? '')?.[1] ?? 'none';
    };
    a.control.onSubscribed('lamp', '8006', 'dialog', false);
    assert.is(await lamp(), 'terminated');
    const callId = b.calls(PATIENT, MAIN);
    assert.is(await lamp(), 'early');
    b.answers(`${callId}-1`);
    assert.is(await lamp(), 'confirmed');
    b.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    assert.is(await lamp(), 'terminated');
  });

  it('is right after the SIP engine was away while he hung up', async () => {
    const { clock, a } = await openPair();
    await logIn(a, '8005', '1005');
    a.control.onEngine(true);
    a.control.onSubscribed('lamp', '8005', 'dialog', false);
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    a.control.onEngine(false);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    await clock.advance(SOON_MS);
    // The engine that was to tell it was not there.
    a.notices.clear();
    a.control.onEngine(true);
    await clock.advance(1000);
    assert.match(a.notices.get('lamp')?.body ?? '', /state="full"/);
    assert.not.match(a.notices.get('lamp')?.body ?? '', /early|confirmed/);
  });

  it('is right after the link was cut while he was rung', async () => {
    const { clock, a, b } = await openPair();
    await logIn(b, '8006', '1006');
    a.control.onSubscribed('lamp', '8006', 'dialog', false);
    const isLit = (): boolean => a.notices.get('lamp')?.body.includes('early') === true;
    b.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    assert.ok(isLit());
    a.disconnect();
    await clock.advance(SOON_MS);
    assert.not.ok(isLit(), 'nobody knows');
    a.connect(b);
    await clock.advance(SOON_MS);
    assert.ok(isLit());
  });
});

spec('a phone with the password of a seat', (it) => {
  it('is not registered under the name of another seat (RFC 3261 10.3)', async () => {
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

spec('somebody who guesses at PINs', (it) => {
  const guess = (node: FakeCallNode, extension: string) => logIn(node, extension, '1005', '0000');

  async function lock(node: FakeCallNode): Promise<void> {
    for (let times = 0; times < 4; times += 1) assert.is(await guess(node, '8005'), 'loginWrong');
    assert.is(await guess(node, '8005'), 'loginLocked');
  }

  it('is locked out at the partner as well', async () => {
    const { clock, a, b } = await openPair();
    await lock(a);
    await clock.advance(SOON_MS);
    assert.is(await logIn(b, '8006', '1005'), 'loginLocked');
    assert.is(await logIn(b, '8006', '1006'), 'loginOk', 'others log in');
  });

  it('is locked out at a partner that was not there, and by the process after this one', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    await lock(a);
    const b = new FakeCallNode('b', clock);
    a.connect(b);
    await clock.advance(SOON_MS);
    assert.is(await logIn(b, '8006', '1005'), 'loginLocked');
    const next = new FakeCallNode('a', clock, a.facts);
    await restoreFacts({
      node: 'a',
      facts: a.facts,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    assert.is(await logIn(next, '8005', '1005'), 'loginLocked');
    await clock.advance(30_000);
    assert.is(await logIn(next, '8005', '1005'), 'loginOk', 'the time is over');
  });

  it('does not get past the lock by trying many at once', async () => {
    const a = new FakeCallNode('a', new FakeClock());
    const outcomes = await Promise.all(Array.from({ length: 20 }, () => guess(a, '8005')));
    assert.is(outcomes.filter((one) => one === 'loginWrong').length, 4);
  });
});

spec('a caller in front of a phone that was unplugged', (it) => {
  /** @param next the other seat, if there is one: 8011 is of a as well, 8006 of b */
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
    a.control.onLeg({ kind: 'unheard', legId: `${callId}-1` });
    await clock.advance(SOON_MS);
    return { clock, a, callId };
  }

  for (const next of ['8011', '8006'] as const)
    it(`is with the next seat at once (${next})`, async () => {
      const { a, callId } = await openRing(next);
      assert.ok(a.said.includes(`end ${callId}-1`));
      assert.is(a.addresses.get(`${callId}-2`), `sip:${next}@10.77.0.100`);
    });

  it('is taken there all the same when the phone was only late and there is no other', async () => {
    const { clock, a, callId } = await openRing();
    a.answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    assert.is(a.control.calls[0]?.name, 'talking');
  });
});

spec('a call that rings at several seats', (it) => {
  it('was missed nowhere when one has answered it', async () => {
    const { clock, a } = await openPair();
    a.register('8011');
    for (const seat of ['8005', '8011']) await logIn(a, seat, `1${seat.slice(1)}`);
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(6000);
    a.answers(`${callId}-2`);
    await clock.advance(SOON_MS);
    assert.equal(a.missedNothing, [`${callId}-1`]);
  });
});

spec('a code that a call-taker dials', (it) => {
  it('has no PIN in its record when it is mistyped', async () => {
    const { a } = await openPair();
    const callId = a.calls('8005', `*11*1005**${examplePin('1005')}#`);
    assert.equal([a.said.at(-1), a.dialled.get(callId)], [`404 ${callId}-0`, '*11']);
  });

  it('is answered also when her phone offers nothing', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls('8005', '*13', 'a', '');
    await clock.advance(SOON_MS);
    assert.is(a.said.at(-1), `200 ${callId}-0`);
    await clock.advance(5000);
    assert.is(a.said.at(-1), `end ${callId}-0`);
  });
});

spec('a call-taker who says by her phone that she is ready', (it) => {
  for (const node of ['a', 'b'] as const)
    it(`is offered the next caller when that call is over, at ${node} (her seat is one of a)`, async () => {
      const pair = await openPair();
      const { clock, a } = pair;
      await logIn(a, '8005', '1005');
      await a.control.command('seat-8005', { kind: 'notReady', reason: '' });
      const callId = a.calls(PATIENT, MAIN);
      await clock.advance(SOON_MS);
      const dialled = pair[node].calls('8005', '*13');
      await clock.advance(SOON_MS);
      assert.is(a.control.seats.list().find(({ extension }) => extension === '8005')?.state, 'ready');
      assert.not.ok(a.said.includes(`INVITE ${callId}-1`), 'she hears that she is ready');
      pair[node].control.onLeg({ kind: 'ended', legId: `${dialled}-0`, cause: 'hung up' });
      await clock.advance(SOON_MS);
      assert.ok(a.said.includes(`INVITE ${callId}-1`));
    });
});

spec('a node that has too much to do', (it) => {
  it('sends callers elsewhere, and serves its staff', async () => {
    const { clock, a } = await openPair();
    a.register('8001');
    a.relayMs = 5000;
    await clock.advance(2000);
    const patients = Array.from({ length: 20 }, () => a.calls(PATIENT, MAIN));
    const [last = ''] = patients.slice(-1);
    assert.ok(a.said.includes(`503 ${last}-0`), a.said.join(', '));
    for (const dialled of ['8001', '01088880000']) {
      const callId = a.calls('8005', dialled);
      await clock.advance(SOON_MS);
      assert.ok(a.said.includes(`INVITE ${callId}-1`), `${dialled}: ${a.said.join(', ')}`);
    }
  });
});

spec('a seat that is in a call', (it) => {
  /** A patient talks to the call-taker at 8005, a seat of a. @param home whose address he has called */
  async function openTalk(at: 'a' | 'b', home: 'a' | 'b') {
    const pair = await openPair();
    const { clock, a } = pair;
    await logIn(a, '8005', '1005');
    await clock.advance(SOON_MS);
    const callId = pair[at].calls(PATIENT, MAIN, home);
    await clock.advance(SOON_MS);
    pair[at].answers(`${callId}-1`);
    await clock.advance(SOON_MS);
    const state = (): string | undefined =>
      a.control.seats.list().find(({ extension }) => extension === '8005')?.state;
    assert.is(state(), 'talking');
    return { ...pair, state };
  }

  it("of the partner's stays busy while call control there is started anew", async () => {
    const { clock, a, b, state } = await openTalk('b', 'b');
    a.disconnect();
    const next = new FakeCallNode('b', clock, b.facts);
    await restoreFacts({
      node: 'b',
      facts: b.facts,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    // Its calls go on when the SIP engine has said who is on the line.
    a.connect(next);
    await clock.advance(SOON_MS);
    assert.is(state(), 'talking');
  });

  it('that is on its way to the partner stays busy', async () => {
    const { clock, a, state } = await openTalk('a', 'b');
    a.control.letGo('b', clock.sleep(5000));
    a.control.settleSeats();
    assert.is(state(), 'talking');
    await clock.advance(6000);
    assert.is(state(), 'ready', 'the partner does not have it');
  });

  it('that has gone to the partner keeps its media here while its address is coming back', async () => {
    const { clock, a } = await openTalk('a', 'a');
    const mediaCallIds = a.control.letGo('a', clock.sleep(5000)).map(({ mediaCallId }) => mediaCallId);
    await clock.advance(4900);
    a.control.holdSeats('address a');
    await clock.advance(4000);
    assert.equal(a.givenBack, []);
    a.control.releaseSeats('address a');
    await clock.advance(2000);
    assert.is(mediaCallIds.length, 1);
    assert.equal(a.givenBack, mediaCallIds, 'it has not come with it');
  });

  it('that is on its way here stays busy, though the partner tells of it no more', async () => {
    const { clock, a, b, state } = await openTalk('b', 'b');
    a.control.holdSeats('address b');
    b.control.letGo('b', clock.sleep(5000));
    b.control.partner.tellAll();
    await clock.advance(SOON_MS);
    assert.is(state(), 'talking');
    a.control.releaseSeats('address b');
    b.control.partner.tellAll();
    await clock.advance(SOON_MS);
    assert.is(state(), 'ready', 'it did not come');
  });

  it('that has gone to the partner, and ended there while the link was cut, is free when it is back', async () => {
    const { clock, a, b, state } = await openTalk('a', 'b');
    a.disconnect();
    a.control.letGo('b', clock.sleep(5000));
    await clock.advance(10_000);
    assert.is(state(), 'talking', 'nobody knows whether it goes on');
    a.connect(b);
    await clock.advance(SOON_MS);
    assert.is(state(), 'ready');
  });
});

spec('a fault of ours', (it) => {
  it('ends the one caller whom it is about, also when he has waited for what the partner knows of him', async () => {
    const { clock, a, b } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    b.control.tests.claims = () => {
      throw new TypeError('a fault');
    };
    const [sipCallId = ''] = a.control.calls.map((call) => call.sipCallId);
    assert.is(b.control.callIdFor(sipCallId, false), callId);
    b.comes(callId, sipCallId, PATIENT, EMERGENCY);
    await clock.advance(1000);
    assert.equal(b.said, [`500 ${callId}-0`, `end ${callId}-0`]);
  });
});

spec('a caller whose INVITE has come here before anybody knew of him', (it) => {
  it('goes on as one call, and the record that the partner began is ended', async () => {
    const clock = new FakeClock();
    const [a, b] = [new FakeCallNode('a', clock), new FakeCallNode('b', clock)];
    const before = a.calls(PATIENT, MAIN);
    const [left] = a.control.calls;
    assert.ok(left);
    const callId = b.control.callIdFor(left.sipCallId, false);
    b.comes(callId, left.sipCallId, PATIENT, MAIN, 'a');
    await clock.advance(SOON_MS);
    b.control.expect([left], new Map());
    assert.equal(
      b.control.calls.map((call) => call.callId),
      [callId],
    );
    assert.equal([...b.records], [[before, 'transferred']]);
  });

  it('rings nobody when he has hung up before anything was known of him', async () => {
    for (const areFactsRead of [false, true]) {
      const { clock, a, b } = await openPair();
      await logIn(b, '8006', '1006');
      const callId = a.calls(PATIENT, MAIN);
      await clock.advance(SOON_MS);
      const [left] = a.control.calls;
      assert.ok(left);
      a.disconnect();
      b.said.length = 0;
      b.comes(callId, left.sipCallId, PATIENT, MAIN, 'a');
      b.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'cancelled' });
      if (areFactsRead) b.control.expect([left], new Map());
      await clock.advance(1000);
      assert.equal(b.control.calls, []);
      assert.not.match(b.said.join(), /INVITE/);
      assert.equal([...b.records], areFactsRead ? [[callId, 'abandoned']] : []);
    }
  });
});

spec('a clock that is set by hours', (it) => {
  for (const byMs of [8 * HOUR_MS, -8 * HOUR_MS])
    it(`leaves waiting callers, phones and emergencies as they are (${String(byMs / HOUR_MS)} h)`, async () => {
      const clock = new FakeClock();
      const a = new FakeCallNode('a', clock);
      a.register('8005');
      const waiting = a.calls(PATIENT, MAIN);
      const emergency = a.calls(OTHER, EMERGENCY);
      await clock.advance(SOON_MS);
      clock.jumpWall(byMs);
      a.control.onClockSet(byMs);
      await clock.advance(500);
      const isOutsideRung = () => a.control.queue.entries[emergency]?.emergency?.isOutsideRung;
      assert.is(isOutsideRung(), false);
      assert.ok(a.control.seats.list().find(({ extension }) => extension === '8005')?.isReachable);
      await clock.advance(60_000);
      assert.is(isOutsideRung(), true);
      assert.equal([...a.records], []);
      await clock.advance(600_000);
      assert.equal([...a.records], [[waiting, 'maxWait']]);
      a.control.stop();
    });
});

spec('how long calls take', (it) => {
  it('is known to the partner, and by it to the process after this one', async () => {
    const { clock, a, b } = await openPair();
    await logIn(a, '8005', '1005');
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    a.answers(`${callId}-1`);
    await clock.advance(60_000);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    await clock.advance(SOON_MS);
    const learned = a.control.queue.handling;
    assert.is(Object.keys(learned).length, 1);
    assert.equal(b.control.queue.handling, learned);
    a.disconnect();
    const next = new FakeCallNode('a', clock, a.facts);
    next.connect(b);
    await clock.advance(SOON_MS);
    assert.equal(next.control.queue.handling, learned);
  });
});

spec('an emergency that was none', (it) => {
  it('is undone in the log as well by the process after the one that noted it', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    const next = new FakeCallNode('a', clock, a.facts);
    const { calls, entries } = await restoreFacts({
      node: 'a',
      facts: a.facts,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    next.control.expect(calls, entries);
    assert.ok(next.control.triggers.undo(callId));
    assert.equal(next.undone, [`trigger of ${callId}`]);
  });

  it('waits with the ordinary callers, not for the few seats that are kept for emergencies', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    assert.ok(a.control.triggers.undo(callId));
    assert.equal(
      a.control.waiting.map(({ departmentId, emergency }) => [departmentId, emergency]),
      [['reception', undefined]],
    );
  });
});

const typed = (text: string) => ({ kind: 'text', text, source: 'desk', confidence: 1 }) as const;

spec('a patient whom a word has moved to another department', (it) => {
  it('waits where he did, with the clock that he had, when that is undone', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    const places = (): readonly unknown[] =>
      a.control.waiting.map(({ departmentId, arrivedWallMs }) => [departmentId, arrivedWallMs]);
    const before = places();
    for (const text of ['发烧', '发烧'])
      assert.is(a.control.triggers.trigger(callId, typed(text))?.outcome, 'done');
    assert.not.equal(places(), before);
    assert.equal([a.control.triggers.undo(callId), a.control.triggers.undo(callId)], [true, false]);
    assert.equal(places(), before);
    assert.equal(a.undone, [`trigger of ${callId}`]);
  });
});

spec('an emergency that is raised', (it) => {
  const describeCalls = ({ control }: FakeCallNode): readonly unknown[] =>
    control.calls.map(({ name, isEmergency, place }) => [name, isEmergency, place?.trigger]);

  it('leaves the patient with a call-taker who takes emergencies', async () => {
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

  it('is told to be one also when the call-taker dials the code again', async () => {
    const { a } = await openTalk();
    assert.is(a.control.triggers.hotKey('seat-8005'), 'emergencyRaised');
    assert.is(a.control.triggers.hotKey('seat-8005'), 'emergencyRaised');
    assert.equal(describeCalls(a), [['seeking', false, 'hotKey']]);
  });

  it('does not wait for the colleague to whom the patient has been sent on', async () => {
    const { clock, a, b, callId } = await openTalk();
    await logIn(b, '8006', '1006');
    a.control.onReferral(`${callId}-1`, { number: '8006', replaced: undefined });
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'key', legId: `${callId}-0`, key: '1' });
    assert.equal(describeCalls(a), [['seeking', false, 'key 1']]);
    for (const legId of [`${callId}-1`, `${callId}-2`]) assert.ok(a.said.includes(`end ${legId}`), legId);
  });

  it('rings emergency seats also when the process after this one has not found the caller yet', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(5000);
    assert.ok(a.control.calls[0]?.caller.isAnswered);
    const next = new FakeCallNode('a', clock, a.facts);
    const { calls, entries } = await restoreFacts({
      node: 'a',
      facts: a.facts,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    next.control.expect(calls, entries);
    assert.is(next.control.triggers.trigger(callId, typed('胸痛'))?.outcome, 'done');
    next.control.goOn(new Set([`${callId}-0`]), true);
    assert.is(next.control.waiting[0]?.emergency?.trigger, 'text 胸痛');
  });
});

spec('an emergency number that cannot be reached', (it) => {
  it('is known to the partner, and by it to the process after this one', async () => {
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
    const next = new FakeCallNode('a', clock, a.facts);
    next.connect(b);
    await clock.advance(SOON_MS);
    await fail(next);
    assert.equal([failures(next), failures(b)], [2, 2]);
  });
});

spec('a seat that has picked up while the caller still hears ringing', (it) => {
  /** @returns how the call of the process before is in the next one @param isThere SIP has the dialog of the seat */
  async function restart(isThere: boolean): Promise<readonly unknown[]> {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.register('8001');
    await logIn(a, '8001', '1001');
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.answers(`${callId}-1`);
    const [before] = a.control.calls;
    assert.equal([before?.name, before?.caller.isAnswered], ['connecting', false]);
    const next = new FakeCallNode('a', clock, a.facts);
    const { calls, entries } = await restoreFacts({
      node: 'a',
      facts: a.facts,
      control: next.control,
      clock,
      holdings: () => Promise.resolve([]),
      log: openLog({ name: 'test', level: 'silent' }),
    });
    next.control.expect(calls, entries);
    next.comes(callId, before?.sipCallId ?? '', PATIENT, EMERGENCY);
    next.control.goOn(new Set(isThere ? [`${callId}-1`] : []), true);
    await clock.advance(SOON_MS);
    return next.control.calls.map(({ name, other }) => [name, other?.legId === `${callId}-1`]);
  }

  it('talks to him, although the node has died in that moment', async () => {
    assert.equal(await restart(true), [['talking', true]]);
  });

  it('is looked for again when it is gone', async () => {
    assert.equal(await restart(false), [['seeking', false]]);
  });
});

spec('somebody outside who talks to a call-taker', (it) => {
  it('is by a carrier that may ask who we are; her phone may not', async () => {
    const { a, callId } = await openTalk();
    const names = ['0', '1', '2'].map((leg) => a.control.credentialsFor(`${callId}-${leg}`)?.username);
    assert.equal(names, ['main', undefined, undefined]);
  });

  it('does not have the house call others; she may', async () => {
    const { a, callId } = await openTalk();
    const refer = (leg: string): number =>
      a.control.onReferral(`${callId}-${leg}`, { number: `0${OTHER}`, replaced: undefined });
    assert.equal([refer('0'), refer('1')], [403, 202]);
  });
});

spec('a phone that wants to take a place in a call (RFC 3891)', (it) => {
  it('is refused, and nobody is rung for it; a caller from outside is served all the same', async () => {
    const { clock, a, callId } = await openTalk();
    a.register('8011');
    const answer = async (sipCallId = ''): Promise<string | undefined> => {
      a.replaced = { sipCallId, toTag: 't', fromTag: 'f' };
      const refusedId = a.calls('8011', '8006');
      await clock.advance(SOON_MS);
      return a.said.at(-1)?.replace(refusedId, 'c');
    };
    assert.is(await answer(a.control.calls[0]?.sipCallId), '488 c-0');
    assert.is(await answer('another'), '481 c-0');
    const patientId = a.calls(OTHER, MAIN);
    assert.equal(
      a.control.calls.map((call) => call.callId),
      [callId, patientId],
    );
  });
});

spec('a call-taker who transfers to a colleague while he still rings', (it) => {
  it('has her patient ring there in her place', async () => {
    const { clock, a, callId } = await openTalk();
    a.register('8006');
    a.calls('8005', '8006');
    await clock.advance(SOON_MS);
    const { sipCallId = '' } = a.control.calls.find(({ dialled }) => dialled === '8006') ?? {};
    const replaced = { sipCallId, toTag: 'to', fromTag: 'from' };
    assert.is(a.control.onReferral(`${callId}-1`, { number: '8006', replaced }), 202);
    await clock.advance(SOON_MS);
    assert.equal(
      a.control.calls.map((call) => [call.callId, Object.values(call.ringing).map(({ target }) => target)]),
      [[callId, [{ kind: 'seat', seatId: 'seat-8006' }]]],
    );
  });
});

spec('a call-taker who transfers to a department that she has called', (it) => {
  it('has her patient wait there in her place, also when she hears music already', async () => {
    const { clock, a, callId } = await openTalk();
    const askedId = a.calls('8005', COMPLAINTS);
    await clock.advance(5000);
    const asked = a.control.calls.find((call) => call.callId === askedId);
    assert.equal([asked?.name, asked?.caller.isAnswered], ['seeking', true]);
    const replaced = { sipCallId: asked?.sipCallId ?? '', toTag: 'to', fromTag: 'from' };
    assert.is(a.control.onReferral(`${callId}-1`, { number: COMPLAINTS, replaced }), 202);
    await clock.advance(SOON_MS);
    assert.equal(
      a.control.calls.map((call) => [call.callId, call.place?.departmentId]),
      [[callId, 'complaints']],
    );
  });
});

spec('an emergency patient', (it) => {
  /** Somebody of the emergency seats has taken his call. */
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

  it('is sent outside over the lines that are kept for emergencies', async () => {
    const { clock, a, callId } = await openEmergency();
    a.control.lines.choose = (trunkIds, isEmergency) => (isEmergency ? trunkIds : []);
    a.control.onReferral(`${callId}-1`, { number: `0${OTHER}`, replaced: undefined });
    await clock.advance(SOON_MS);
    assert.ok(a.said.includes(`INVITE ${callId}-2`), a.said.join());
  });

  it('whom a department does not take is an emergency again, and not let go', async () => {
    const { clock, a, callId } = await openEmergency();
    a.control.onReferral(`${callId}-1`, { number: COMPLAINTS, replaced: undefined });
    await clock.advance(SOON_MS);
    const triggers = async (afterMs: number): Promise<readonly (string | undefined)[]> => {
      await clock.advance(afterMs);
      return a.control.calls.map(({ place }) => place?.trigger);
    };
    assert.equal(await triggers(SOON_MS), [undefined]);
    assert.equal(await triggers(HOUR_MS), ['transferFailed']);
    assert.ok(a.control.waiting[0]?.emergency);
  });
});

spec('a patient whom nobody takes where he was sent', (it) => {
  /** @returns whose phone rings then, if any, and how many wait */
  async function sendInVain(
    meanwhile: (a: FakeCallNode) => unknown,
  ): Promise<readonly [string | undefined, number]> {
    const { clock, a, callId } = await openTalk();
    a.register('8003');
    assert.is(a.control.onReferral(`${callId}-1`, { number: '8003', replaced: undefined }), 202);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-1`, cause: 'hung up' });
    await clock.advance(SOON_MS);
    await meanwhile(a);
    a.control.onLeg({ kind: 'failed', legId: `${callId}-2`, status: 480 });
    await clock.advance(SOON_MS);
    return [a.addresses.get(`${callId}-3`), a.control.waiting.length];
  }

  it('comes back to who has sent him', async () => {
    assert.equal(await sendInVain(() => undefined), ['sip:8005@10.77.0.100', 0]);
  });

  it('waits for a colleague at once when that one has logged out, or talks to somebody else', async () => {
    assert.equal(await sendInVain((a) => a.control.command('seat-8005', { kind: 'logout' })), [undefined, 1]);
    const talks = (a: FakeCallNode): void => {
      a.control.seatBusy('seat-8005', 'another');
    };
    assert.equal(await sendInVain(talks), [undefined, 1]);
  });
});

spec('a phone that forwards its calls', (it) => {
  const forwards = (node: FakeCallNode, legId: string, forwardTo: string): void => {
    node.control.onLeg({ kind: 'failed', legId, status: 302, forwardTo });
  };

  it('sends a colleague to another phone, or outside, but not on from there', async () => {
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
    assert.ok(a.said.includes(`480 ${callId}-0`), a.said.join());
  });

  it('sends him to a department, where he waits', async () => {
    const { clock, a } = await openPair();
    a.register('8003');
    const callId = a.calls('8005', '8003');
    await clock.advance(SOON_MS);
    forwards(a, `${callId}-1`, COMPLAINTS);
    assert.equal(
      a.control.calls.map(({ place }) => place?.departmentId),
      ['complaints'],
    );
  });

  it('has no patient of a queue sent anywhere', async () => {
    const { clock, a } = await openPair();
    await logIn(a, '8005', '1005');
    const callId = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    forwards(a, `${callId}-1`, `0${OTHER}`);
    await clock.advance(SOON_MS);
    assert.not.ok(a.said.includes(`INVITE ${callId}-2`), a.said.join());
  });
});

spec('a call-taker whose phone loses its power in a call', (it) => {
  it('is asked for the call when it is started anew, or does not register any more', async () => {
    const { clock, a, b, callId } = await openTalk();
    const ask = `UPDATE ${callId}-1`;
    a.register('8005', 'the same');
    a.said.length = 0;
    a.register('8005', 'the same');
    b.register('8005', 'anew');
    assert.equal(a.said, []);
    await clock.advance(SOON_MS);
    assert.equal(a.said, [ask], 'told by the partner');
    a.register('8005', 'anew');
    assert.equal(a.said, [ask, ask]);
    await clock.advance(140_000);
    assert.ok(a.said.length > 2, 'nothing more is heard of it');
  });

  it('loses the patient to a colleague', async () => {
    const { clock, a, b, callId } = await openTalk();
    await logIn(b, '8006', '1006');
    a.control.onLeg({ kind: 'ended', legId: `${callId}-1`, cause: 'forgotten', isLost: true });
    await clock.advance(SOON_MS);
    assert.ok(a.said.includes(`INVITE ${callId}-2`), a.said.join());
    assert.not.ok(a.said.includes(`end ${callId}-0`));
  });
});

spec('a patient whose line is cut', (it) => {
  /** He talks to the call-taker at 8005; another one has called since. @returns who waits, first in line first */
  async function endTalk(isLost: boolean): Promise<readonly string[]> {
    const { clock, a, callId } = await openTalk();
    a.calls(OTHER, MAIN);
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'no answer', isLost });
    return a.control.waiting.map(
      ({ callback }) => `${callback?.number ?? 'on the line'} ${callback?.reason ?? ''}`,
    );
  }

  it('is called back, before who has called since', async () => {
    assert.equal(await endTalk(true), [`${PATIENT} lost`, 'on the line ']);
  });

  it('is not called back when he has hung up', async () => {
    assert.equal(await endTalk(false), ['on the line ']);
  });
});

spec('an emergency that hangs up before anybody answers', (it) => {
  it('is called back, and is one again when he calls another number of the house', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    assert.is(a.control.waiting[0]?.callback?.number, PATIENT);
    const again = a.calls(PATIENT, MAIN);
    const [entry, ...others] = a.control.waiting;
    assert.equal([entry?.callId, entry?.emergency?.trigger, others], [again, `number ${EMERGENCY}`, []]);
  });

  it('is heard when he calls again, however busy the house is', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    a.control.lines.isFull = () => true;
    const [other, again] = [a.calls(OTHER, MAIN), a.calls(PATIENT, MAIN)];
    await clock.advance(SOON_MS);
    assert.equal([a.said.includes(`503 ${other}-0`), a.said.includes(`503 ${again}-0`)], [true, false]);
  });

  it('is an emergency when he calls a department that is closed', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    const { telephony, routing } = parseExampleCalls(parseSite(exampleSite()));
    const hours = { weekly: [], exceptions: [] };
    const departments = routing.departments.map((one) => ({ ...one, hours }));
    a.control.setRouting({ ...routing, departments }, dispatchSettingsOf(telephony, routing));
    const again = a.calls(PATIENT, MAIN);
    await clock.advance(SOON_MS);
    const [entry] = a.control.waiting;
    assert.equal([entry?.callId, entry?.emergency?.trigger], [again, `number ${EMERGENCY}`]);
  });

  it('is not when he has called the partner, which knows before who is to be called back', async () => {
    for (const hasAnswer of [false, true]) {
      const { clock, a, b } = await openPair();
      await logIn(b, '8006', '1006');
      const again = b.calls(PATIENT, MAIN);
      await clock.advance(SOON_MS);
      if (hasAnswer) b.answers(`${again}-1`);
      await clock.advance(SOON_MS);
      const callId = a.calls(PATIENT, EMERGENCY);
      await clock.advance(SOON_MS);
      a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
      await clock.advance(SOON_MS);
      const waiting = a.control.waiting.map((entry) => [entry.callId, entry.emergency !== undefined]);
      assert.equal(waiting, hasAnswer ? [] : [[again, true]]);
    }
  });

  it('is called back when he did so while call control was started anew, unless he is on the line again', async () => {
    for (const calls of ['nobody', 'here', 'the partner']) {
      const { clock, a, b } = await openPair();
      const callId = a.calls(PATIENT, EMERGENCY);
      await clock.advance(SOON_MS);
      const { calls: past } = a.control;
      a.disconnect();
      const next = new FakeCallNode('a', clock, a.facts);
      next.connect(b);
      next.control.expect(past, new Map());
      // The fake begins anew with its ids, and the first one is his.
      next.control.callIdFor('nobody', false);
      if (calls === 'here') next.calls(PATIENT, EMERGENCY);
      if (calls === 'the partner') b.calls(PATIENT, EMERGENCY);
      await clock.advance(4000);
      const waiting = next.control.waiting.map(({ callback }) => callback?.number);
      assert.equal(waiting, [calls === 'nobody' ? PATIENT : undefined], calls);
      assert.is(next.records.get(callId), 'abandoned');
    }
  });

  it('is called back when he did so on his way from a node that died, before anything was known of him', async () => {
    for (const cause of ['cancelled', 'sent elsewhere']) {
      const { clock, a, b } = await openPair();
      const callId = a.calls(PATIENT, EMERGENCY);
      await clock.advance(SOON_MS);
      const [left] = a.control.calls;
      assert.ok(left);
      a.disconnect();
      b.comes(callId, left.sipCallId, PATIENT, EMERGENCY, 'a');
      b.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause });
      b.control.expect([left], new Map());
      await clock.advance(SOON_MS);
      const isCalledBack = b.control.waiting.some(({ callback }) => callback?.number === PATIENT);
      assert.is(isCalledBack, cause === 'cancelled');
    }
  });

  it('is not when the SIP engine has sent him to the partner, or outside', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'sent elsewhere' });
    assert.equal(a.control.waiting, []);
  });

  it('is not when somebody has undone it', async () => {
    const { clock, a } = await openPair();
    const callId = a.calls(PATIENT, EMERGENCY);
    await clock.advance(SOON_MS);
    a.control.triggers.undo(callId);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
    assert.equal(a.control.waiting, []);
  });
});

spec('a patient who is to be called back', (it) => {
  it('is not called any more when he has called the partner and somebody there has answered him', async () => {
    const { clock, a, b } = await openTalk();
    const [state] = a.control.calls;
    assert.ok(state);
    const place = { departmentId: state.departmentId ?? '', priority: 0, skills: [], arrivedWallMs: 0 };
    a.control.keepPlace(state, { ...place, trigger: undefined }, 'asked');
    await logIn(b, '8006', '1006');
    const again = b.calls(`86${PATIENT}`, MAIN);
    await clock.advance(SOON_MS);
    assert.is(a.control.waiting.filter(({ callback }) => callback !== undefined).length, 1);
    b.answers(`${again}-1`);
    await clock.advance(SOON_MS);
    assert.equal(a.control.waiting, []);
  });

  it('and calls again waits where he would have waited, and is still called back when nobody answers him', async () => {
    const { clock, a } = await openTalk();
    const asked = a.calls(OTHER, MAIN);
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'key', legId: `${asked}-0`, key: '2' });
    a.control.onLeg({ kind: 'ended', legId: `${asked}-0`, cause: 'hung up' });
    const [kept] = a.control.waiting;
    assert.ok(kept);
    a.calls('13700137000', MAIN);
    const again = a.calls(`86${OTHER}`, MAIN);
    assert.equal([a.control.waiting[0]?.callId, a.control.waiting.length], [again, 2]);
    a.control.onLeg({ kind: 'ended', legId: `${again}-0`, cause: 'hung up' });
    assert.is(a.control.waiting[0]?.callback?.reason, 'asked');
  });
});

spec('a call-taker who calls back whose line was cut', (it) => {
  async function openCallback(patient: string, dialled: string) {
    const { clock, a, callId } = await openTalk(patient, dialled);
    a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'no answer', isLost: true });
    /** She has written up the call before, and picks up. @returns where the patient is called */
    const pickUp = async (afterMs: number): Promise<string> => {
      await clock.advance(afterMs);
      const [, seatLeg = ''] = /^INVITE (.*)/.exec(a.said.at(-1) ?? '') ?? [];
      a.answers(seatLeg);
      await clock.advance(SOON_MS);
      return a.addresses.get(seatLeg.replace(/0$/, '1')) ?? 'nowhere';
    };
    const attempts = (): readonly unknown[] => a.control.waiting.map(({ callback }) => callback?.attempts);
    return { a, pickUp, attempts };
  }

  it('calls him as the trunk has it, however his carrier has written his number', async () => {
    const { pickUp } = await openCallback(`86${PATIENT}`, MAIN);
    assert.match(await pickUp(31_000), /^sip:\+8613800138000@/);
  });

  it('has him at once when he calls in the same moment', async () => {
    const { a, pickUp } = await openCallback(PATIENT, EMERGENCY);
    await pickUp(SOON_MS);
    const again = a.calls(PATIENT, MAIN);
    assert.is(a.control.waiting[0]?.emergency?.trigger, 'lost');
    await pickUp(31_000);
    const [state, ...others] = a.control.calls;
    assert.equal([state?.callId, state?.name, others.length], [again, 'talking', 0]);
    assert.equal(a.control.waiting, []);
  });

  it('is not asked again when there is no such number', async () => {
    const { a, pickUp, attempts } = await openCallback(PATIENT, MAIN);
    await pickUp(31_000);
    const legId = (a.said.at(-1) ?? '').replace('INVITE ', '');
    a.control.onLeg({ kind: 'failed', legId, status: 404 });
    await pickUp(0);
    assert.equal(attempts(), []);
  });

  it('has not tried when no line was free', async () => {
    const { a, pickUp, attempts } = await openCallback(PATIENT, MAIN);
    a.control.lines.isFull = () => true;
    a.control.lines.choose = (trunkIds, isEmergency) => (isEmergency ? trunkIds : []);
    assert.is(await pickUp(31_000), 'nowhere');
    assert.equal(attempts(), [0]);
  });

  it('has a line for an emergency whatever else goes on', async () => {
    const { a, pickUp } = await openCallback(PATIENT, EMERGENCY);
    a.control.lines.choose = (trunkIds, isEmergency) => (isEmergency ? trunkIds : []);
    assert.match(await pickUp(SOON_MS), /^sip:/);
  });
});

spec('a caller who offers nothing', (it) => {
  async function openNode(changes: Partial<Pick<FakeCallNode, 'isRelayIll' | 'isHasty'>>) {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    Object.assign(a, changes);
    a.register('8001');
    await logIn(a, '8001', '1001');
    const call = async (dialled: string): Promise<string> => {
      a.said.length = 0;
      const callId = a.calls(PATIENT, dialled, 'a', '');
      await clock.advance(SOON_MS);
      return callId;
    };
    return { a, call };
  }

  it('is sent elsewhere while the relay is ill, and has a record', async () => {
    const { a, call } = await openNode({ isRelayIll: true });
    const callId = await call(MAIN);
    assert.is(a.said[0], `503 ${callId}-0`);
    assert.is(a.records.get(callId), 'refused');
  });

  it('is heard without the relay when it is an emergency', async () => {
    const { a, call } = await openNode({ isRelayIll: true });
    const callId = await call(EMERGENCY);
    assert.equal(a.said, [`200 ${callId}-0`, `INVITE ${callId}-1`]);
  });

  it('but has sent what nobody here can read hears so, unless it is an emergency (RFC 3261 8.2.3)', async () => {
    const { a, call } = await openNode({});
    const onIncoming = a.control.onIncoming.bind(a.control);
    a.control.onIncoming = (incoming) => {
      onIncoming({ ...incoming, isUnreadable: true });
    };
    const refused = await call(MAIN);
    assert.equal(a.said, [`415 ${refused}-0`]);
    assert.is(a.records.get(refused), 'refused');
    const heard = await call(EMERGENCY);
    assert.is(a.said[0], `200 ${heard}-0`);
  });

  it('has no place in the queue when he hangs up at once, and a record all the same', async () => {
    const { a, call } = await openNode({ isHasty: true });
    const callId = await call(MAIN);
    assert.equal([a.control.waiting.length, a.control.calls.length], [0, 0]);
    assert.is(a.records.get(callId), 'abandoned');
  });
});

spec('an emergency that no seat can take without the relay', (it) => {
  it('goes to the partner as long as that has a service address', async () => {
    const { clock, a } = await openPair();
    await logIn(a, '8005', '1005');
    a.isRelayIll = true;
    const isSentElsewhere = async (): Promise<boolean> => {
      const legId = `${a.calls(PATIENT, EMERGENCY, 'a', 'm=audio 4000 RTP/SAVP 8')}-0`;
      await clock.advance(SOON_MS);
      a.control.onLeg({ kind: 'ended', legId, cause: 'cancelled' });
      return a.said.includes(`elsewhere ${legId}`);
    };
    assert.is(await isSentElsewhere(), true);
    a.control.seats.setHolder('b', 'a', 2);
    assert.is(await isSentElsewhere(), false);
  });
});

spec('somebody who calls and calls', (it) => {
  async function openCaller(from: string) {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.register('8001');
    await logIn(a, '8001', '1001');
    /** Undefined: nobody has refused it. */
    const statusOf = async (dialled: string): Promise<string | undefined> => {
      const callId = a.calls(from, dialled);
      await clock.advance(SOON_MS);
      return a.said.find((said) => /^\d+ /.test(said) && said.endsWith(` ${callId}-0`))?.split(' ')[0];
    };
    const call = async (dialled: string, times: number): Promise<void> => {
      for (let count = 0; count < times; count += 1) assert.is.not(await statusOf(dialled), '486');
    };
    return { statusOf, call };
  }

  it('with the password of a phone has four calls outside, and can still call the police and colleagues', async () => {
    const { statusOf, call } = await openCaller('8007');
    await call(OTHER, 4);
    assert.is(await statusOf(OTHER), '486');
    for (const dialled of ['110', '8001', EMERGENCY]) assert.is.not(await statusOf(dialled), '486', dialled);
  });

  it('with the password of a phone gets no more lines by phones that forward his calls, or put him through', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    a.register('8006');
    for (let count = 0; count < 4; count += 1) {
      a.calls('8007', OTHER);
      await clock.advance(SOON_MS);
    }
    const forwarded = a.calls('8007', '8006');
    await clock.advance(SOON_MS);
    a.control.onLeg({ kind: 'failed', legId: `${forwarded}-1`, status: 302, forwardTo: OTHER });
    await clock.advance(SOON_MS);
    assert.is(a.addresses.get(`${forwarded}-2`), undefined);
    const talk = a.calls('8007', '8006');
    await clock.advance(SOON_MS);
    a.answers(`${talk}-1`);
    await clock.advance(SOON_MS);
    const referral = { number: OTHER, replaced: undefined };
    assert.is(a.control.onReferral(`${talk}-1`, referral), 486);
  });

  it('with the password of a phone does not get more lines by putting through whom he has called', async () => {
    const clock = new FakeClock();
    const a = new FakeCallNode('a', clock);
    const putThrough = async (): Promise<number> => {
      const callId = a.calls('8007', OTHER);
      await clock.advance(SOON_MS);
      a.answers(`${callId}-1`);
      await clock.advance(SOON_MS);
      const status = a.control.onReferral(`${callId}-0`, { number: PATIENT, replaced: undefined });
      await clock.advance(SOON_MS);
      a.answers(`${callId}-2`);
      a.control.onLeg({ kind: 'ended', legId: `${callId}-0`, cause: 'hung up' });
      await clock.advance(SOON_MS);
      return status;
    };
    const statuses: number[] = [];
    for (let count = 0; count < 5; count += 1) statuses.push(await putThrough());
    assert.equal(statuses, [202, 202, 202, 202, 486]);
  });

  it('from one number outside has a quarter of the lines, and is heard all the same in an emergency', async () => {
    const { statusOf, call } = await openCaller(PATIENT);
    await call(MAIN, 100);
    assert.is(await statusOf(MAIN), '486');
    assert.is.not(await statusOf(EMERGENCY), '486');
  });

  it('without a number, or with that of the house, may be many people', async () => {
    for (const from of ['', '01065129000']) await (await openCaller(from)).call(MAIN, 102);
  });
});

spec('emergencies', (it) => {
  it('are to go elsewhere should this process hang, as long as there is a partner; ordinary calls never', async () => {
    const { clock, a } = await openTalk();
    const urgent = a.calls(OTHER, EMERGENCY);
    await clock.advance(SOON_MS);
    a.disconnect();
    a.calls('13700137000', EMERGENCY);
    await clock.advance(SOON_MS);
    assert.equal(a.promised, [`${urgent}-0`]);
  });

  it('get fresh keys first, and then the oldest calls (rule 17)', async () => {
    const { clock, a } = await openPair();
    const sealed: string[] = [];
    for (const [seat, dialled] of [
      ['005', MAIN],
      ['011', MAIN],
      ['001', EMERGENCY],
    ] as const) {
      a.register(`8${seat}`);
      await logIn(a, `8${seat}`, `1${seat}`);
      const legId = `${a.calls(`13800138${seat}`, dialled)}-1`;
      await clock.advance(SOON_MS);
      a.control.onLeg({ kind: 'answered', legId, sdp: 'm=audio 4000 RTP/SAVP 8' });
      await clock.advance(SOON_MS);
      sealed.push(legId);
    }
    await a.control.rekey(new Set(a.control.calls.map(({ mediaCallId }) => mediaCallId)));
    await clock.advance(SOON_MS);
    const [oldest, younger, urgent] = sealed;
    assert.equal(a.renegotiated.slice(0, 3), [urgent, oldest, younger]);
  });
});
