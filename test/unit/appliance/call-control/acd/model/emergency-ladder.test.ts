/** The rules are those of "Emergency calls" in docs/administrator/call-handling.md, and of ADR 91. */
import { nextDispatchDeadline } from '#appliance/call-control/acd/model/queue-deadlines.js';
import type { SeatUpdate } from '#appliance/call-control/acd/model/seat.js';
import { assert, spec } from '#test/support/spec.js';
import { department, QueueBench, START_MS } from './queue-bench.js';

/** The call is older than its emergency, so that a timer with the wrong origin fails a test. */
const LIVE = { trigger: 'key 1', arrivedWallMs: START_MS - 40_000 };
const CALLBACK = {
  number: '1',
  trunkId: 't',
  reason: 'abandoned',
  ofCallId: 'c0',
  homeNodeId: 'a',
  attempts: 0,
  dueWallMs: START_MS,
} as const;
const ABANDONED = { trigger: 'number', callback: CALLBACK };
const OTHER = { takesEmergencies: false };
const UNATTENDED = { state: 'loggedOut' } as const;
const UNQUALIFIED = { isUnqualifiedForEmergencies: true } as const;

function benchWith(seats: Record<string, Partial<SeatUpdate>>, settings = {}): QueueBench {
  const bench = new QueueBench({
    emergencyRingAllAfterMs: 7000,
    emergencyExternalAfterMs: 19_000,
    ...settings,
  });
  for (const [seatId, seat] of Object.entries(seats)) bench.seat(seatId, seat);
  return bench;
}

/** Returns the effects by their time. Only the ACD's own deadlines cause a tick, so a missing deadline shows. */
function timelineOf(bench: QueueBench, untilMs = 30_000): Record<number, string> {
  const timeline: Record<number, string> = {};
  for (;;) {
    const effects = bench.take();
    if (effects !== '') timeline[bench.nowMs - START_MS] = effects;
    const nextMs = nextDispatchDeadline(bench.state, bench.nowMs) ?? Infinity;
    if (nextMs > START_MS + untilMs) return timeline;
    assert.ok(nextMs > bench.nowMs);
    bench.nowMs = nextMs;
    bench.do({ kind: 'tick' });
  }
}

spec('the emergency ladder', (it) => {
  it('rings a seat, all agents, and then unattended phones and the external number, counted from the emergency', () => {
    const bench = benchWith({ other: OTHER, seat: {}, phone: UNATTENDED, desk: { ...UNATTENDED, ...OTHER } });
    bench.arrive('e', LIVE);
    assert.equal(timelineOf(bench), {
      0: 'offer e seat',
      7000: 'offer e other',
      19_000: 'offer e phone, ringExternal e',
    });
  });

  it('starts when a waiting call becomes an emergency, not when it was queued', () => {
    const bench = benchWith(
      { other: { ...OTHER, departmentIds: [] }, seat: {}, phone: UNATTENDED },
      { reserve: 1 },
    );
    bench.arrive('e');
    bench.pass(3000);
    bench.do({ kind: 'emergencyRaised', callId: 'e', trigger: 'key 1' });
    assert.equal(timelineOf(bench), {
      3000: 'offer e seat',
      10_000: 'offer e other',
      22_000: 'offer e phone, ringExternal e',
    });
  });

  it('rings unattended phones and the external number within a second if no agent can be reached', () => {
    const bench = benchWith({ phone: UNATTENDED, away: { isReachable: false } });
    bench.arrive('e', LIVE);
    assert.equal(timelineOf(bench), { 500: 'offer e phone', 800: 'ringExternal e' });
  });

  it('delays unattended phones for any agents at another node, and the external number only for free ones', () => {
    for (const [agents, timeline] of [
      ['free', { 19_000: 'offer e phone, ringExternal e' }],
      ['busy', { 800: 'ringExternal e', 19_000: 'offer e phone' }],
    ] as const) {
      const bench = benchWith({ phone: UNATTENDED });
      bench.arrive('e', LIVE);
      bench.do({ kind: 'emergencyOfferedElsewhere', callId: 'e', agents });
      assert.equal(timelineOf(bench), timeline);
    }
  });

  it('rings only agents for the callback to a dropped emergency, counted from its due time', () => {
    const bench = benchWith({ other: OTHER, seat: {}, phone: UNATTENDED });
    bench.arrive('k', { ...LIVE, callback: { ...CALLBACK, reason: 'lost', dueWallMs: START_MS + 20_000 } });
    assert.equal(timelineOf(bench, 90_000), { 20_000: 'offer k seat', 27_000: 'offer k other' });
  });

  it('has no maximum wait, callback offer or queue announcement, unlike an ordinary call', () => {
    const appointments = department({ callbackAfterMs: 3000, announceEveryMs: 6000, maxWaitMs: 9000 });
    const bench = benchWith({}, { departments: { appointments } });
    bench.arrive('c');
    bench.arrive('e', LIVE);
    assert.equal(timelineOf(bench), {
      800: 'ringExternal e',
      3000: 'offerCallback c',
      6000: 'announce c 2 ?',
      9000: 'expired c',
    });
  });

  it('keeps an emergency whose department has been removed', () => {
    const bench = benchWith({});
    bench.arrive('e', { ...LIVE, departmentId: 'removed' });
    assert.equal(timelineOf(bench), { 0: 'overflowed e appointments', 800: 'ringExternal e' });
  });
});

spec('the first seat for an emergency', (it) => {
  it('is a qualified emergency seat at either node, then any emergency seat, and then one other agent', () => {
    const bench = benchWith({ a2: OTHER, a1: OTHER, b: UNQUALIFIED, d: {} });
    bench.partnerSeat('a3', OTHER);
    bench.partnerSeat('c');
    for (const callId of ['e1', 'e2', 'e3', 'e4']) bench.arrive(callId, LIVE);
    bench.pass(6999);
    assert.is(bench.take(), 'offer e1 d, offer e2 c, offer e3 b, offer e4 a1');
  });

  it('goes to the oldest emergency, and then to the oldest call, whatever their priorities', () => {
    const bench = benchWith({});
    bench.arrive('third', { trigger: 'number', priority: 9 });
    bench.arrive('second', LIVE);
    bench.arrive('first', { trigger: 'number', urgentSinceWallMs: START_MS - 100 });
    for (const seatId of ['s1', 's2']) bench.seat(seatId);
    assert.is(bench.take(), 'offer first s1, offer second s2');
  });

  it('is never taken from an ordinary call if it has just refused the emergency', () => {
    const bench = benchWith({ seat: {}, other: { ...OTHER, state: 'notReady' } });
    bench.arrive('e', LIVE);
    bench.refuse('seat');
    bench.arrive('c');
    bench.pass(100);
    assert.is(bench.take(), 'offer e seat, offer e other, offer c seat');
  });

  it('is kept in reserve, even when an ordinary call rings all seats', () => {
    const bench = benchWith(
      { other: OTHER, s1: {}, s2: {} },
      { reserve: 1, departments: { appointments: department({ strategy: 'ringAll' }) } },
    );
    bench.arrive('c');
    bench.arrive('e', LIVE);
    assert.is(bench.take(), 'offer c other, offer c s1, offer e s2');
  });

  it('is taken from the ordinary call that is last in the queue', () => {
    const bench = benchWith({ s1: {}, s2: {} });
    for (const callId of ['c1', 'c2']) bench.arrive(callId);
    bench.take();
    bench.arrive('e', LIVE);
    assert.is(bench.take(), 'withdraw c2 s2 escalated, offer e s2');
  });

  it('is left to an earlier emergency that is moving to this node, unless another is free', () => {
    const offersWith = (sinceWallMs: number, s2: Partial<SeatUpdate>) => {
      const bench = benchWith({ other: OTHER, s1: {}, s2 });
      bench.do({ kind: 'awaiting', awaited: [{ callId: 'moving', sinceWallMs }] });
      bench.arrive('e', LIVE);
      return timelineOf(bench, 7000);
    };
    assert.is(offersWith(START_MS - 1, { state: 'talking' })[0], undefined);
    assert.is(offersWith(START_MS, { state: 'talking' })[0], 'offer e s1');
    assert.equal(offersWith(START_MS - 1, {}), { 0: 'offer e s1', 7000: 'offer e other, offer e s2' });
  });
});

spec('the seat for the callback to an abandoned emergency', (it) => {
  it('is a qualified one, preferably at the own node, and never one that has just refused it', () => {
    const bench = benchWith({ a: UNQUALIFIED, d: {}, c: {} });
    bench.partnerSeat('b');
    bench.arrive('k', ABANDONED);
    for (const seatId of 'cdba') {
      assert.equal([...bench.rings.keys()], [seatId]);
      bench.refuse(seatId);
    }
    assert.is(bench.rings.size, 0);
  });

  it('is that of another agent at once if no emergency seat can be reached', () => {
    const bench = benchWith({ seat: { isReachable: false }, other: OTHER });
    bench.arrive('k', ABANDONED);
    assert.is(bench.take(), 'offer k other');
  });

  it('waits for an emergency that is moving to this node, but not for one that has its first seat', () => {
    const bench = benchWith({ s1: {}, s2: {}, s3: {} });
    bench.arrive('e', LIVE);
    bench.do({ kind: 'awaiting', awaited: [{ callId: 'moving', sinceWallMs: START_MS }] });
    bench.arrive('k', ABANDONED);
    assert.is(bench.take(), 'offer e s1');
    bench.do({ kind: 'awaiting', awaited: [] });
    assert.is(bench.take(), 'offer k s2');
  });

  it('is given up by the last ringing callback only, when the cap falls', () => {
    const bench = benchWith({ s1: {}, s2: {}, s3: {}, s4: {} });
    for (const callId of ['k1', 'k2', 'k3']) bench.arrive(callId, ABANDONED);
    bench.take();
    bench.seat('s4', UNATTENDED);
    assert.is(bench.take(), 'withdraw k2 s2 escalated');
  });
});

spec('a seat that becomes available while emergencies wait on both nodes', (it) => {
  for (const state of ['ready', 'wrapUp'] as const)
    for (const [partnersAfterMs, atMs] of [
      [-1, 100],
      [1, 0],
    ] as const)
      it(`rings for this node's after ${String(atMs)} ms if it is ${atMs > 0 ? 'the later one' : 'the first'}: ${state}`, () => {
        const bench = benchWith({ s1: { state: 'talking' } });
        const emergency = {
          sinceWallMs: START_MS + partnersAfterMs,
          trigger: 'number',
          isExternalRinging: false,
        };
        bench.partnerCaller('theirs', { emergency });
        bench.arrive('ours', LIVE);
        bench.seat('s1', { state });
        assert.equal(timelineOf(bench, 500), { [atMs]: 'offer ours s1' });
      });
});
