import { nextDispatchState } from '#appliance/call-control/acd/model/dispatch-state.js';
import type { DispatchEvent } from '#appliance/call-control/acd/model/dispatch-types.js';
import type { Seat } from '#appliance/call-control/acd/model/seat.js';
import { assert, spec } from '#test/support/spec.js';
import { department, QueueBench, settings, START_MS } from './queue-bench.js';

spec('ACD: a callback entry', (it) => {
  const callback = {
    number: '1',
    trunkId: 't',
    reason: 'requested',
    ofCallId: 'c0',
    homeNodeId: 'a',
    attempts: 0,
    dueWallMs: START_MS + 5000,
  } as const;

  it('is served in queue order, but not before it is due', () => {
    const bench = new QueueBench();
    bench.arrive('k1', { callback });
    bench.nowMs += 10;
    bench.arrive('c2');
    bench.seat('s1');
    assert.is(bench.take(), 'offer c2 s1');
    bench.accept('s1');
    bench.pass(5000);
    bench.arrive('c3');
    bench.seat('s2');
    assert.is(bench.take(), 'connect c2 s1, offer k1 s2');
  });

  it('waits until it is due even as an emergency, and then rings one seat first', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { state: 'notReady' });
    bench.arrive('k1', {
      callback: { ...callback, reason: 'lost', dueWallMs: START_MS + 20_000 },
      trigger: 'number',
    });
    bench.pass(19_999);
    assert.is(bench.take(), '');
    bench.pass(1);
    assert.is(bench.take(), 'offer k1 s1');
    bench.pass(5000);
    assert.is(bench.take(), 'offer k1 s2');
  });

  it('gets no announcements or maximum wait, and expires a day after it was due', () => {
    const departments = { appointments: department({ announceEveryMs: 30_000, callbackAfterMs: 60_000 }) };
    const bench = new QueueBench({ departments });
    bench.arrive('k1', { callback });
    bench.pass(23 * 3_600_000);
    assert.is(bench.take(), '');
    bench.pass(3_600_000);
    assert.is(bench.take(), '');
    bench.pass(5000);
    assert.is(bench.take(), 'expired k1');
  });

  it('releases the only seat to other calls for a while when it does not answer', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('k1', { callback });
    bench.pass(25_000);
    bench.nowMs += 1;
    bench.arrive('c2');
    assert.is(bench.take(), 'offer k1 s1, withdraw k1 s1 noAnswer, offer c2 s1');
    assert.is(bench.state.seats['s1']?.unanswered, 0);
  });

  it("does not count towards other callers' positions once it is given up", () => {
    const departments = { appointments: department({ announceEveryMs: 30_000 }) };
    const bench = new QueueBench({ departments });
    const dueWallMs = Number.MAX_SAFE_INTEGER;
    bench.arrive('k1', { callback: { ...callback, dueWallMs, isGivenUp: true }, trigger: 'number' });
    bench.arrive('c1');
    bench.pass(30_000);
    assert.is(bench.take(), 'announce c1 1 ?');
  });

  it('on the partner is offered a seat when it is due', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.partnerCaller('k1', { callback });
    assert.is(bench.take(), '');
    bench.pass(5000);
    assert.is(bench.take(), 'offerSeatToPartner k1 s1');
  });
});

spec('ACD: an ordinary call', (it) => {
  it('rings the longest-idle seat', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.nowMs += 1;
    bench.seat('s2');
    bench.arrive('c1');
    assert.is(bench.take(), 'offer c1 s1');
    bench.accept('s1');
    assert.is(bench.take(), 'connect c1 s1');
    assert.is(bench.state.seats['s1']?.state, 'talking');
    assert.equal(bench.state.entries, {});
  });

  it('waits when no seat is free and is served in arrival order', () => {
    const bench = new QueueBench();
    for (const callId of ['c1', 'c2', 'c3']) {
      bench.arrive(callId);
      bench.nowMs += 10;
    }
    assert.is(bench.take(), '');
    bench.seat('s1');
    bench.seat('s2');
    assert.is(bench.take(), 'offer c1 s1, offer c2 s2');
  });

  it('keeps its position when a seat is busy, and the seat moves behind the others', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.nowMs += 1;
    bench.seat('s2');
    bench.arrive('c1');
    bench.nowMs += 1;
    bench.refuse('s1');
    assert.is(bench.take(), 'offer c1 s1, offer c1 s2');
    bench.arrive('c2');
    assert.is(bench.take(), 'offer c2 s1');
  });

  it('moves on from an unresponsive phone, which the next call also avoids', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.nowMs += 1;
    for (const seatId of ['s2', 's3']) bench.seat(seatId);
    bench.arrive('c1');
    bench.nowMs += 2000;
    bench.reportNoResponse('s1');
    assert.is(bench.take(), 'offer c1 s1, withdraw c1 s1 noAnswer, offer c1 s2');
    bench.arrive('c2');
    assert.is(bench.take(), 'offer c2 s3');
    assert.is(
      bench.state.seats['s1']?.unanswered,
      0,
      'an unresponsive phone does not count as a missed call',
    );
  });

  it('keeps ringing an unresponsive phone while no other seat is free, and can be answered there', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.reportNoResponse('s1');
    assert.is(bench.take(), 'offer c1 s1, ignored offerNoResponse');
    bench.accept('s1');
    assert.is(bench.take(), 'connect c1 s1');
  });

  it('goes to a seat of the partner when the local phone does not respond', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.partnerSeat('s2');
    bench.do({ kind: 'partnerSynced' });
    bench.reportNoResponse('s1');
    assert.is(bench.take(), 'offer c1 s1, withdraw c1 s1 noAnswer');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's2' });
    assert.is(bench.take(), 'offer c1 s2');
  });

  it('keeps ringing the only free seat and moves on as soon as another is free', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.nowMs += 1;
    bench.arrive('c2');
    bench.pass(100_000);
    assert.is(bench.take(), 'offer c1 s1');
    assert.is(bench.state.seats['s1']?.state, 'ready');
    bench.seat('s2');
    assert.is(bench.take(), 'withdraw c1 s1 noAnswer, offer c1 s2, offer c2 s1');
  });

  it('leaves the only free seat when the maximum wait is reached', () => {
    const departments = {
      appointments: department({ maxWaitMs: 30_000, overflowTo: 'fever', announceEveryMs: 25_000 }),
      fever: department({ departmentId: 'fever', maxWaitMs: 30_000 }),
    };
    const bench = new QueueBench({ departments });
    bench.seat('s1', { departmentIds: ['appointments'] });
    bench.arrive('c1');
    bench.pass(30_000);
    assert.is(bench.take(), 'offer c1 s1, announce c1 1 ?, withdraw c1 s1 noAnswer, overflowed c1 fever');
  });

  it('sets a seat to not ready after repeated misses while others are free, until its agent goes ready', () => {
    const bench = new QueueBench();
    for (const seatId of ['s1', 's2']) bench.seat(seatId);
    bench.arrive('c1');
    bench.pass(20_000 + 20_000 + 20_000);
    assert.ok(bench.take().endsWith('withdraw c1 s1 noAnswer, silent s1, offer c1 s2'));
    assert.equal(bench.state.seats['s1']?.reason, 'noAnswer');
    bench.pass(100_000);
    assert.is(bench.take(), '', 'the remaining seat is the only one');
    bench.seat('s1');
    assert.is(bench.take(), 'withdraw c1 s2 noAnswer, silent s2, offer c1 s1');
  });

  it('leaves the answering seat unchanged when it also reports that it is talking', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.accept('s1');
    const before = bench.state;
    const { idleSinceWallMs, callsTaken, unanswered, ...seat } = before.seats['s1'] as Seat;
    assert.equal([idleSinceWallMs, callsTaken, unanswered, seat.state], [START_MS, 1, 0, 'talking']);
    const { state } = nextDispatchState(before, { kind: 'seatChanged', seat }, START_MS + 10);
    assert.is(state.seats, before.seats);
  });

  it('sets a seat to not ready when its phone keeps rejecting, but not while the agent is dialling', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    for (const callId of ['c1', 'c2', 'c3']) {
      bench.arrive(callId);
      bench.refuse('s1', 'unrung');
    }
    assert.is(bench.take(), 'offer c1 s1, offer c2 s1, offer c3 s1');
    assert.is(bench.state.seats['s1']?.state, 'ready');
    bench.pass(20_000);
    bench.refuse('s1', 'unrung');
    assert.is(bench.take(), 'offer c1 s1, silent s1');
  });

  it('stops the seat ringing when the caller hangs up', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.take();
    bench.do({ kind: 'entryLeft', callId: 'c1', why: 'abandoned' });
    assert.is(bench.take(), 'withdraw c1 s1 callerGone');
    bench.arrive('c2');
    assert.is(bench.take(), 'offer c2 s1');
  });

  it('rings every seat of a ring-all department, and the first to answer gets it', () => {
    const departments = { appointments: department({ strategy: 'ringAll' }) };
    const bench = new QueueBench({ departments });
    for (const seat of ['s1', 's2', 's3']) bench.seat(seat);
    bench.arrive('c1');
    assert.is(bench.take(), 'offer c1 s1, offer c1 s2, offer c1 s3');
    bench.pass(100_000);
    assert.is(bench.take(), '', 'no seat is set to not ready');
    bench.accept('s2');
    const others = 'withdraw c1 s1 answeredElsewhere, withdraw c1 s3 answeredElsewhere';
    assert.is(bench.take(), `${others}, connect c1 s2`);
  });

  it('also rings seats that become ready or declined earlier in a ring-all department', () => {
    const bench = new QueueBench({ departments: { appointments: department({ strategy: 'ringAll' }) } });
    bench.seat('s1');
    bench.arrive('c1');
    bench.nowMs += 1;
    bench.arrive('c2');
    bench.seat('s2');
    assert.is(bench.take(), 'offer c1 s1, offer c1 s2');
    bench.refuse('s2');
    assert.is(bench.take(), 'offer c2 s2');
    bench.refuse('s2');
    bench.pass(20_000);
    assert.is(bench.take(), 'offer c1 s2');
  });

  it('goes to the most skilled seat and waits for one with the required skill', () => {
    const bench = new QueueBench();
    bench.seat('s1', { skills: { cantonese: 1 } });
    bench.nowMs += 1;
    bench.seat('s2', { skills: { cantonese: 5 } });
    bench.arrive('c1', { skills: ['cantonese'] });
    assert.is(bench.take(), 'offer c1 s2');
    bench.seat('s3', { skills: { uyghur: 1 }, state: 'talking' });
    bench.arrive('c2', { skills: ['uyghur'] });
    assert.is(bench.take(), '');
    bench.seat('s3', { skills: { uyghur: 1 } });
    assert.is(bench.take(), 'offer c2 s3');
  });

  it('drops skill requirements when no working agent has them or after overflowing', () => {
    const departments = {
      appointments: department({ maxWaitMs: 30_000, overflowTo: 'fever' }),
      fever: department({ departmentId: 'fever' }),
    };
    const bench = new QueueBench({ departments });
    const skilled = { skills: { uyghur: 1 } };
    bench.seat('s1', { ...skilled, state: 'notReady' });
    bench.seat('s2');
    bench.arrive('c1', { skills: ['uyghur'] });
    assert.is(bench.take(), 'offer c1 s2');
    bench.accept('s2');
    bench.seat('s1', { ...skilled, state: 'talking' });
    bench.arrive('c2', { skills: ['uyghur'] });
    bench.seat('s3');
    bench.take();
    bench.pass(30_000);
    assert.is(bench.take(), 'overflowed c2 fever, offer c2 s3');
  });

  it('is not blocked by an earlier call that needs a different skill', () => {
    const bench = new QueueBench();
    bench.seat('s2', { skills: { uyghur: 1 }, state: 'talking' });
    bench.arrive('c1', { skills: ['uyghur'] });
    bench.arrive('c2');
    bench.seat('s1');
    assert.is(bench.take(), 'offer c2 s1');
  });

  it('overflows with its original waiting time, and expires if there is no overflow department', () => {
    const departments = {
      appointments: department({ maxWaitMs: 60_000, overflowTo: 'fever' }),
      fever: department({ departmentId: 'fever', maxWaitMs: 60_000 }),
    };
    const bench = new QueueBench({ departments });
    bench.arrive('c1');
    bench.pass(60_000);
    assert.is(bench.take(), 'overflowed c1 fever');
    assert.is(bench.state.entries['c1']?.arrivedWallMs, START_MS);
    bench.pass(60_000);
    assert.is(bench.take(), 'expired c1');
  });

  it('gets position and wait announcements and one callback offer', () => {
    const departments = { appointments: department({ announceEveryMs: 30_000, callbackAfterMs: 45_000 }) };
    const bench = new QueueBench({ departments });
    bench.seat('s1', { state: 'talking' });
    // An agent on a break does not count towards the estimate.
    bench.seat('s2', { state: 'notReady' });
    bench.do({ kind: 'callHandled', departmentId: 'appointments', durationMs: 120_000 });
    bench.arrive('c1');
    bench.nowMs += 1;
    bench.arrive('c2');
    bench.pass(30_000);
    assert.is(bench.take(), 'announce c1 1 120000, announce c2 2 240000');
    bench.pass(15_000);
    assert.is(bench.take(), 'offerCallback c1, offerCallback c2');
    bench.pass(60_000);
    assert.not.match(bench.take(), /offerCallback/);
  });

  it('keeps its waiting time when moved to another department', () => {
    const bench = new QueueBench();
    bench.arrive('c1', { departmentId: 'fever' });
    bench.nowMs += 50_000;
    bench.arrive('c2');
    bench.do({ kind: 'entryMoved', callId: 'c1', departmentId: 'appointments', priority: 0, skills: [] });
    bench.seat('s1');
    assert.is(bench.take(), 'offer c1 s1');
  });
});

spec('ACD: queue order', (it) => {
  it('puts the higher priority first until the lower one has aged enough', () => {
    const bench = new QueueBench();
    bench.arrive('low');
    bench.nowMs += 59_000;
    bench.arrive('high', { priority: 1 });
    bench.seat('s1');
    assert.is(bench.take(), 'offer high s1');
    bench.nowMs += 2000;
    bench.arrive('later', { priority: 1 });
    bench.seat('s2');
    assert.is(bench.take(), 'offer low s2');
  });

  it('is the same on both nodes for calls of the same millisecond', () => {
    for (const calls of [
      ['c1', 'c2'],
      ['c2', 'c1'],
    ]) {
      const bench = new QueueBench();
      for (const callId of calls) bench.arrive(callId);
      bench.seat('s1');
      assert.is(bench.take(), 'offer c1 s1');
    }
  });
});

spec('ACD: emergency reserve', (it) => {
  it('is shared by both nodes, and per node while the link is down', () => {
    const bench = new QueueBench({ reserve: 1 });
    bench.seat('s1');
    bench.partnerSeat('s2');
    bench.arrive('c1');
    assert.is(bench.take(), '');
    bench.do({ kind: 'partnerSynced' });
    assert.is(bench.take(), 'offer c1 s1');
    bench.refuse('s1');
    bench.partnerSeat('s2', { state: 'talking' });
    bench.arrive('c2');
    assert.is(bench.take(), '', 'the last seat stays reserved');
    bench.partnerSeat('s2');
    assert.is(bench.take(), 'offer c2 s1');
    bench.refuse('s1');
    bench.do({ kind: 'partnerLost' });
    bench.arrive('c3');
    assert.is(bench.take(), '');
  });
});

spec('ACD: an emergency', (it) => {
  it('rings the reserved seat immediately', () => {
    const bench = new QueueBench({ reserve: 1 });
    bench.seat('s1');
    bench.arrive('c1');
    assert.is(bench.take(), '');
    bench.arrive('e1', { trigger: 'number' });
    assert.is(bench.take(), 'offer e1 s1');
  });

  it('rings all seats after 5 s, including those not ready, and the external number after 15 s', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { state: 'notReady' });
    bench.seat('s3', { state: 'wrapUp', takesEmergencies: false });
    bench.seat('s4', { state: 'talking' });
    bench.seat('s5', { isReachable: false });
    bench.arrive('e1', { trigger: 'number' });
    assert.is(bench.take(), 'offer e1 s1');
    bench.pass(5000);
    const first = bench.take();
    assert.ok(first.includes('offer e1 s2') && first.includes('offer e1 s3'), first);
    assert.not.match(first, /s4|s5/);
    bench.pass(10_000);
    assert.is(bench.take(), 'ringExternal e1');
    bench.seat('s4');
    assert.is(bench.take(), 'offer e1 s4');
    bench.accept('s3');
    assert.match(bench.take(), /connect e1 s3$/);
  });

  it('rings the external number promptly when no phone can ring, but not during a takeover', () => {
    const bench = new QueueBench();
    bench.do({ kind: 'takingOver', isTakingOver: true });
    bench.seat('s1', { state: 'loggedOut', takesEmergencies: false });
    bench.arrive('e1', { trigger: 'number' });
    bench.pass(3000);
    bench.do({ kind: 'takingOver', isTakingOver: false });
    bench.pass(799);
    assert.is(bench.take(), '');
    bench.pass(1);
    assert.is(bench.take(), 'ringExternal e1');
    bench.seat('s1');
    assert.is(bench.take(), 'offer e1 s1');
  });

  it('does not ring the external number after a rejection while another seat is available', () => {
    const bench = new QueueBench();
    for (const seatId of ['s1', 's2']) bench.seat(seatId);
    bench.arrive('e1', { trigger: 'number' });
    bench.pass(2000);
    bench.refuse('s1');
    bench.pass(2000);
    assert.is(bench.take(), 'offer e1 s1, offer e1 s2');
  });

  it('keeps retrying the external number until it answers', () => {
    const bench = new QueueBench();
    bench.arrive('e1', { trigger: 'number' });
    bench.pass(15_000);
    assert.is(bench.take(), 'ringExternal e1');
    for (let times = 0; times < 3; times += 1) {
      bench.do({ kind: 'emergencyExternalFailed', callId: 'e1' });
      assert.is(bench.take(), '');
      bench.pass(5000);
      assert.is(bench.take(), 'ringExternal e1');
    }
    bench.pass(60_000);
    assert.is(bench.take(), '', 'the external number is already ringing');
  });

  it('pre-empts a seat that is ringing for an ordinary call, which keeps its position', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.take();
    bench.arrive('e1', { trigger: 'word 胸痛' });
    assert.is(bench.take(), 'withdraw c1 s1 escalated, offer e1 s1');
    bench.accept('s1');
    bench.seat('s2');
    assert.match(bench.take(), /offer c1 s2$/);
  });

  it('raised in the queue goes first, and returns to its position when undone', () => {
    const bench = new QueueBench();
    bench.arrive('c1');
    bench.nowMs += 1;
    bench.arrive('c2');
    bench.do({ kind: 'emergencyRaised', callId: 'c2', trigger: 'key 1' });
    bench.seat('s1');
    assert.is(bench.take(), 'offer c2 s1');
    bench.do({ kind: 'emergencyUndone', callId: 'c2' });
    assert.is(bench.take(), 'withdraw c2 s1 escalated, offer c1 s1');
  });

  it('does not change the state of agents on a break after ringing all seats', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { state: 'notReady', reason: 'lunch' });
    bench.seat('s3', { state: 'wrapUp' });
    bench.arrive('e1', { trigger: 'number' });
    bench.pass(5000);
    bench.accept('s1');
    assert.equal(
      ['s2', 's3'].map((seat) => bench.state.seats[seat]?.state),
      ['notReady', 'wrapUp'],
    );
    bench.take();
    bench.arrive('c1');
    assert.is(bench.take(), '');
  });

  it('keeps ringing its first seat when it escalates to all seats', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('e1', { trigger: 'number' });
    bench.take();
    bench.pass(60_000);
    assert.is(bench.take(), 'ringExternal e1');
    bench.accept('s1');
    assert.is(bench.take(), 'connect e1 s1');
  });

  it('raised while a seat is ringing keeps ringing that seat', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.take();
    bench.nowMs += 10_000;
    bench.do({ kind: 'emergencyRaised', callId: 'c1', trigger: 'key 1' });
    bench.pass(30_000);
    assert.is(bench.take(), 'ringExternal c1');
  });

  it('rings all available seats immediately when none is ready', () => {
    const bench = new QueueBench();
    bench.seat('s1', { state: 'notReady' });
    bench.seat('s2', { state: 'wrapUp', takesEmergencies: false });
    bench.seat('s3', { state: 'talking' });
    bench.arrive('e1', { trigger: 'number' });
    assert.is(bench.take(), 'offer e1 s1, offer e1 s2');
    bench.seat('s3');
    assert.is(bench.take(), 'offer e1 s3');
    bench.seat('s4', { state: 'wrapUp' });
    assert.is(bench.take(), '', 'a ready seat is ringing now');
    bench.pass(5000);
    assert.is(bench.take(), 'offer e1 s4');
  });

  it('pre-empts ordinary calls when it rings all seats, and they keep their positions', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { takesEmergencies: false });
    bench.arrive('e1', { trigger: 'number' });
    bench.arrive('c1');
    assert.is(bench.take(), 'offer e1 s1, offer c1 s2');
    bench.pass(5000);
    assert.is(bench.take(), 'withdraw c1 s2 escalated, offer e1 s2');
    bench.accept('s1');
    assert.is(bench.take(), 'withdraw e1 s2 answeredElsewhere, connect e1 s1, offer c1 s2');
  });

  it('pre-empts a seat that is ringing for an ordinary caller of the partner', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { takesEmergencies: false });
    const offer = { offerId: 'p1:1', sinceWallMs: START_MS, deadlineWallMs: undefined };
    bench.partnerCaller('p1', { offer: { ...offer, seatIds: ['s1'] } });
    bench.partnerCaller('p2', { offer: { ...offer, offerId: 'p2:1', seatIds: ['s2'] } });
    bench.arrive('e1', { trigger: 'number' });
    assert.is(bench.take(), 'offer e1 s1');
    bench.arrive('e2', { trigger: 'number' });
    assert.is(bench.take(), 'offer e2 s2', 'the first seat is already ringing for an emergency');
  });

  it('resumes its escalation stage when it is re-enqueued after an answer', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { state: 'notReady' });
    bench.arrive('e1', { trigger: 'number', urgentSinceWallMs: START_MS - 15_000 });
    assert.is(bench.take(), 'offer e1 s1, offer e1 s2, ringExternal e1');
  });

  it('does not first ring a seat that missed the previous emergency', () => {
    const bench = new QueueBench();
    for (const seat of ['s1', 's2', 's3']) {
      bench.seat(seat);
      bench.nowMs += 1;
    }
    bench.arrive('e1', { trigger: 'number' });
    bench.pass(5000);
    assert.is(bench.take(), 'offer e1 s1, offer e1 s2, offer e1 s3');
    bench.accept('s2');
    bench.take();
    bench.arrive('e2', { trigger: 'number' });
    assert.is(bench.take(), 'offer e2 s3');
    bench.accept('s3');
    bench.take();
    bench.arrive('e3', { trigger: 'number' });
    bench.pass(5000);
    assert.is(bench.take(), 'offer e3 s1, silent s1');
    bench.seat('s1', { state: 'notReady', reason: 'noAnswer' });
    bench.pass(60_000);
    assert.is(bench.take(), 'ringExternal e3', 'the seat keeps ringing');
    bench.accept('s1');
    assert.is(bench.take(), 'connect e3 s1');
  });

  it('does not hammer a phone that is always busy', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('e1', { trigger: 'number' });
    for (let time = 0; time < 60; time += 1) {
      if (bench.rings.has('s1')) bench.refuse('s1');
      bench.pass(500);
    }
    const offers = bench.effects.filter(({ kind }) => kind === 'offer').length;
    assert.ok(offers >= 5 && offers <= 7, `${String(offers)} offers in 30 s`);
  });

  it('rings a non-emergency seat when there is no other', () => {
    const bench = new QueueBench();
    bench.seat('s1', { takesEmergencies: false });
    bench.arrive('e1', { trigger: 'number' });
    assert.is(bench.take(), 'offer e1 s1');
  });

  it('goes to the next seat at once when the first is busy', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.nowMs += 1;
    bench.seat('s2');
    bench.arrive('e1', { trigger: 'number' });
    bench.refuse('s1');
    assert.is(bench.take(), 'offer e1 s1, offer e1 s2');
  });

  it("rings a partner's seat without asking when no local seat is free, and reports the outcome", () => {
    const bench = new QueueBench();
    bench.seat('s1', { dispatchNode: 'b' });
    bench.arrive('e1', { trigger: 'number' });
    assert.is(bench.take(), 'offer e1 s1');
    bench.refuse('s1');
    assert.is(bench.take(), 'rang s1 refused');
  });
});

spec('ACD: a caller on the partner', (it) => {
  it('is offered a free local seat when first in the queue', () => {
    const bench = new QueueBench();
    bench.partnerCaller('c1');
    bench.nowMs += 5;
    bench.arrive('c2');
    bench.seat('s1');
    assert.is(bench.take(), 'offerSeatToPartner c1 s1');
    bench.seat('s2');
    assert.is(bench.take(), 'offer c2 s2');
  });

  it('releases the local seat to the next caller when the partner declines it', () => {
    const bench = new QueueBench();
    bench.partnerCaller('c1');
    bench.nowMs += 5;
    bench.arrive('c2');
    bench.seat('s1');
    bench.do({ kind: 'partnerDeclined', callId: 'c1', seatId: 's1' });
    assert.is(bench.take(), 'offerSeatToPartner c1 s1, offer c2 s1');
  });

  it('is offered the seat again when the partner does not respond, and the seat is not lost', () => {
    const bench = new QueueBench();
    bench.partnerCaller('c1');
    bench.seat('s1');
    bench.pass(100);
    assert.is(bench.take(), 'offerSeatToPartner c1 s1, offerSeatToPartner c1 s1');
    bench.do({ kind: 'partnerLost' });
    bench.arrive('c2');
    assert.is(bench.take(), 'offer c2 s1');
  });

  it("becomes local when the media moves here, ignoring the partner's later updates", () => {
    const bench = new QueueBench();
    bench.partnerCaller('c1');
    const entry = bench.state.entries['c1'];
    assert.ok(entry);
    bench.do({ kind: 'entryRestored', entry: { ...entry, mediaNode: 'a' } });
    bench.partnerCaller('c1');
    bench.do({ kind: 'partnerEntryGone', callId: 'c1' });
    bench.do({ kind: 'partnerLost' });
    bench.seat('s1');
    assert.is(bench.take(), 'offer c1 s1');
  });

  it('is left to the partner if it is an emergency', () => {
    const bench = new QueueBench();
    bench.partnerCaller('e1', {
      emergency: { sinceWallMs: START_MS, trigger: 'number', isExternalRinging: false },
    });
    bench.seat('s1');
    bench.pass(20_000);
    assert.is(bench.take(), '');
  });

  it('pre-empts a local ordinary call when its emergency rings that seat', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.take();
    const emergency = { sinceWallMs: START_MS, trigger: 'number', isExternalRinging: false };
    const offer = { offerId: 'e1:1', seatIds: ['s1'], sinceWallMs: START_MS, deadlineWallMs: undefined };
    bench.partnerCaller('e1', { emergency, offer });
    assert.is(bench.take(), 'withdraw c1 s1 escalated');
    bench.do({ kind: 'partnerRang', seatId: 's1', outcome: 'answered' });
    bench.do({ kind: 'partnerEntryGone', callId: 'e1' });
    assert.is(bench.state.seats['s1']?.state, 'talking');
    assert.is(bench.take(), '');
  });

  it('rings a local seat for as long as the partner says, and misses are counted', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    const offer = {
      offerId: 'p1:1',
      seatIds: ['s1'],
      sinceWallMs: START_MS,
      deadlineWallMs: START_MS + 20_000,
    };
    for (let time = 0; time < 2; time += 1) {
      bench.partnerCaller('p1', { offer });
      bench.pass(30_000);
      bench.do({ kind: 'partnerRang', seatId: 's1', outcome: 'noAnswer' });
      bench.do({ kind: 'partnerEntryGone', callId: 'p1' });
    }
    assert.is(bench.take(), 'silent s1');
  });
});

spec('ACD: a seat on the partner', (it) => {
  it('rings for the caller that it is offered to, only once', () => {
    const bench = new QueueBench();
    bench.partnerSeat('s1');
    bench.partnerSeat('s2');
    bench.arrive('c1');
    assert.is(bench.take(), '');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's1' });
    assert.is(bench.take(), 'offer c1 s1');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's1' });
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's2' });
    bench.do({ kind: 'partnerAsks', callId: 'gone', seatId: 's2' });
    assert.is(bench.take(), 'declinePartnerSeat c1 s2, declinePartnerSeat gone s2');
    bench.accept('s1');
    assert.is(bench.take(), 'rang s1 answered, connect c1 s1');
  });

  it('rings together with local seats in a ring-all department', () => {
    const bench = new QueueBench({ departments: { appointments: department({ strategy: 'ringAll' }) } });
    bench.partnerSeat('s2');
    bench.seat('s1');
    bench.arrive('c1');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's2' });
    assert.is(bench.take(), 'offer c1 s1, offer c1 s2');
    bench.accept('s2');
    assert.is(bench.take(), 'withdraw c1 s1 answeredElsewhere, rang s2 answered, connect c1 s2');
  });

  it('returns the local caller to the queue when it is no longer ready', () => {
    const bench = new QueueBench();
    bench.partnerSeat('s1');
    bench.arrive('c1');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's1' });
    bench.partnerSeat('s1', { state: 'notReady' });
    assert.is(bench.take(), 'offer c1 s1, withdraw c1 s1 seatGone');
  });

  it('is not given to an ordinary call while it rings for a local emergency', () => {
    const bench = new QueueBench();
    bench.partnerSeat('s1');
    bench.arrive('e1', { trigger: 'number' });
    bench.arrive('c1');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 's1' });
    assert.is(bench.take(), 'offer e1 s1, declinePartnerSeat c1 s1');
  });
});

spec('ACD: seats', (it) => {
  it('return the call to the queue when they become unreachable while ringing', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.take();
    bench.seat('s1', { isReachable: false });
    assert.is(bench.take(), 'withdraw c1 s1 seatGone');
    bench.seat('s2');
    assert.is(bench.take(), 'offer c1 s2');
  });

  it('keep ringing when reported as ready again', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.seat('s1');
    bench.arrive('c2');
    assert.is(bench.take(), 'offer c1 s1');
    bench.accept('s1');
    assert.is(bench.take(), 'connect c1 s1');
  });

  it('return an ordinary call, but not an emergency, when the agent starts a break while ringing', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.take();
    bench.seat('s1', { state: 'notReady' });
    assert.is(bench.take(), 'withdraw c1 s1 seatGone');
    bench.seat('s1');
    bench.do({ kind: 'emergencyRaised', callId: 'c1', trigger: 'key 1' });
    bench.take();
    bench.seat('s1', { state: 'notReady' });
    assert.is(bench.take(), '');
  });

  it('ring again on the other node after a node failure', () => {
    const [before, bench] = [new QueueBench(), new QueueBench()];
    before.seat('s1');
    before.arrive('c1');
    for (const seat of Object.values(before.state.seats)) bench.do({ kind: 'seatRestored', seat });
    for (const entry of Object.values(before.state.entries)) bench.do({ kind: 'entryRestored', entry });
    assert.is(bench.take(), 'offer c1 s1');
  });

  it("are held for a failed node's earlier callers during a takeover, except for emergencies", () => {
    const [before, bench] = [new QueueBench(), new QueueBench()];
    before.arrive('c1');
    bench.nowMs += 1000;
    bench.arrive('c2');
    bench.do({ kind: 'takingOver', isTakingOver: true });
    bench.seat('s1');
    assert.is(bench.take(), '');
    for (const entry of Object.values(before.state.entries)) bench.do({ kind: 'entryRestored', entry });
    bench.do({ kind: 'takingOver', isTakingOver: false });
    assert.is(bench.take(), 'offer c1 s1');
    bench.do({ kind: 'takingOver', isTakingOver: true });
    bench.seat('s2');
    bench.do({ kind: 'emergencyRaised', callId: 'c2', trigger: 'key' });
    assert.is(bench.take(), 'offer c2 s2');
  });

  it('can be removed while ringing', () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    bench.do({ kind: 'seatRemoved', seatId: 's1' });
    assert.match(bench.take(), /seatGone$/);
    assert.equal(bench.state.seats, {});
  });
});

spec('ACD: after a partition', (it) => {
  it("merges the two queues by arrival and keeps a caller's earlier arrival time", () => {
    const bench = new QueueBench();
    bench.arrive('c2', { arrivedWallMs: START_MS + 500 });
    bench.arrive('c1', { arrivedWallMs: START_MS + 900 });
    const other = new QueueBench();
    other.arrive('c1', { arrivedWallMs: START_MS });
    other.arrive('c3', { arrivedWallMs: START_MS + 700 });
    for (const entry of Object.values(other.state.entries)) bench.do({ kind: 'entryRestored', entry });
    for (const seat of ['s1', 's2', 's3']) bench.seat(seat);
    assert.is(bench.take(), 'offer c1 s1, offer c2 s2, offer c3 s3');
  });
});

/** Builds an ACD with an entry in each state of the diagram in dispatch-state.ts. */
const STATES: Readonly<Record<string, () => QueueBench>> = {
  none: () => new QueueBench(),
  partners: () => {
    const bench = new QueueBench();
    bench.partnerCaller('c1');
    return bench;
  },
  waiting: () => {
    const bench = new QueueBench();
    bench.arrive('c1');
    return bench;
  },
  offered: () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.arrive('c1');
    return bench;
  },
  everywhere: () => {
    const bench = new QueueBench();
    bench.seat('s1');
    bench.seat('s2', { state: 'notReady' });
    bench.arrive('c1', { trigger: 'number' });
    bench.pass(6000);
    return bench;
  },
};

const SEAT = new QueueBench();
SEAT.seat('s1', { state: 'talking' });

/** The partner node. */
const PARTNER = new QueueBench({}, 'b');
PARTNER.seat('s1');
PARTNER.arrive('c1');

const EVENTS: Readonly<Record<DispatchEvent['kind'], (bench: QueueBench) => DispatchEvent>> = {
  entryArrived: () => ({
    kind: 'entryArrived',
    entry: {
      callId: 'c1',
      departmentId: 'fever',
      priority: 0,
      skills: [],
      arrivedWallMs: START_MS,
      mediaNode: 'a',
    },
  }),
  entryRestored: () => {
    const other = STATES['waiting']?.() ?? new QueueBench();
    const entry = other.state.entries['c1'];
    if (entry === undefined) throw new Error('expected a queue entry');
    return { kind: 'entryRestored', entry };
  },
  entryLeft: () => ({ kind: 'entryLeft', callId: 'c1', why: 'abandoned' }),
  entryMoved: () => ({
    kind: 'entryMoved',
    callId: 'c1',
    departmentId: 'nowhere',
    priority: 3,
    skills: ['x'],
  }),
  emergencyRaised: () => ({ kind: 'emergencyRaised', callId: 'c1', trigger: 'key 1' }),
  emergencyExternalFailed: () => ({ kind: 'emergencyExternalFailed', callId: 'c1' }),
  emergencyOfferedElsewhere: () => ({ kind: 'emergencyOfferedElsewhere', callId: 'c1', agents: 'free' }),
  emergencyUndone: () => ({ kind: 'emergencyUndone', callId: 'c1' }),
  seatChanged: () => ({ kind: 'seatChanged', seat: SEAT.state.seats['s1'] as never }),
  seatsChanged: () => ({ kind: 'seatsChanged', seats: Object.values(SEAT.state.seats) }),
  seatRestored: () => ({ kind: 'seatRestored', seat: SEAT.state.seats['s1'] as never }),
  seatRemoved: () => ({ kind: 'seatRemoved', seatId: 's1' }),
  offerAccepted: ({ rings }) => ({ kind: 'offerAccepted', offerId: rings.get('s1') ?? 'none', seatId: 's1' }),
  offerRefused: ({ rings }) => ({ kind: 'offerRefused', offerId: rings.get('s1') ?? 'none', seatId: 's1' }),
  offerNoResponse: ({ rings }) => ({
    kind: 'offerNoResponse',
    offerId: rings.get('s1') ?? 'none',
    seatId: 's1',
  }),
  callHandled: () => ({ kind: 'callHandled', departmentId: 'fever', durationMs: 1000 }),
  partnerEntry: () => ({ kind: 'partnerEntry', entry: PARTNER.state.entries['c1'] as never }),
  partnerEntryGone: () => ({ kind: 'partnerEntryGone', callId: 'c1' }),
  partnerSeat: () => ({ kind: 'partnerSeat', seat: PARTNER.state.seats['s1'] as never }),
  partnerAsks: () => ({ kind: 'partnerAsks', callId: 'c1', seatId: 's2' }),
  partnerDeclined: () => ({ kind: 'partnerDeclined', callId: 'c1', seatId: 's1' }),
  partnerRang: () => ({ kind: 'partnerRang', seatId: 's1', outcome: 'noAnswer' }),
  partnerHandled: () => ({ kind: 'partnerHandled', departmentId: 'fever', times: { meanMs: 1000 } }),
  partnerSynced: () => ({ kind: 'partnerSynced' }),
  partnerLost: () => ({ kind: 'partnerLost' }),
  settingsChanged: () => ({ kind: 'settingsChanged', settings: settings({ departments: {} }) }),
  awaiting: () => ({ kind: 'awaiting', awaited: [{ callId: 'c9', sinceWallMs: 0 }] }),
  takingOver: () => ({ kind: 'takingOver', isTakingOver: true }),
  batch: () => ({
    kind: 'batch',
    events: [{ kind: 'tick' }, { kind: 'partnerLost' }],
  }),
  tick: () => ({ kind: 'tick' }),
};

/** The effect of each event on the entry; events that are not listed leave it in place. */
const MATRIX: Readonly<Record<string, Partial<Record<DispatchEvent['kind'], string>>>> = {
  partners: {
    entryArrived: 'ignored',
    entryLeft: 'out',
    emergencyUndone: 'ignored',
    emergencyExternalFailed: 'ignored',
    offerAccepted: 'ignored',
    offerRefused: 'ignored',
    offerNoResponse: 'ignored',
    partnerEntryGone: 'out',
    partnerLost: 'out',
    batch: 'out',
  },
  none: {
    partnerEntry: 'in',
    entryArrived: 'in',
    entryRestored: 'in',
    entryLeft: 'ignored',
    entryMoved: 'ignored',
    emergencyRaised: 'ignored',
    emergencyOfferedElsewhere: 'ignored',
    emergencyUndone: 'ignored',
    emergencyExternalFailed: 'ignored',
    offerAccepted: 'ignored',
    offerRefused: 'ignored',
    offerNoResponse: 'ignored',
  },
  waiting: {
    entryArrived: 'ignored',
    entryLeft: 'out',
    emergencyUndone: 'ignored',
    emergencyExternalFailed: 'ignored',
    offerAccepted: 'ignored',
    offerRefused: 'ignored',
    offerNoResponse: 'ignored',
  },
  offered: {
    entryArrived: 'ignored',
    entryLeft: 'out',
    emergencyUndone: 'ignored',
    emergencyExternalFailed: 'ignored',
    offerAccepted: 'out',
    offerNoResponse: 'ignored',
  },
  everywhere: {
    entryArrived: 'ignored',
    entryLeft: 'out',
    emergencyRaised: 'ignored',
    emergencyExternalFailed: 'ignored',
    offerAccepted: 'out',
  },
};

spec('ACD: every event in every state of an entry', (it) => {
  for (const [state, make] of Object.entries(STATES)) {
    for (const [kind, event] of Object.entries(EVENTS)) {
      const expected = MATRIX[state]?.[kind as DispatchEvent['kind']] ?? 'stays';
      it(`${state}, ${kind}: ${expected}`, () => {
        const bench = make();
        const before = bench.state.entries['c1'] !== undefined;
        const step = nextDispatchState(bench.state, event(bench), bench.nowMs);
        const after = step.state.entries['c1'] !== undefined;
        const isIgnored = step.effects.some((effect) => effect.kind === 'ignored');
        const moved = before === after ? 'stays' : after ? 'in' : 'out';
        assert.is(isIgnored ? 'ignored' : moved, expected);
        if (isIgnored) assert.is(after, before);
      });
    }
  }
});
