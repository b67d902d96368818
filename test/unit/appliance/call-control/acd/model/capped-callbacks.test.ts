import type { Callback } from '#appliance/call-control/acd/model/queue-entry.js';
import type { SeatUpdate } from '#appliance/call-control/acd/model/seat.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';
import { QueueBench, START_MS } from './queue-bench.js';

function callbackOf(reason: Callback['reason']): Callback {
  return {
    number: '1',
    trunkId: 't',
    reason,
    ofCallId: 'c0',
    homeNodeId: 'a',
    attempts: 0,
    dueWallMs: START_MS,
  };
}

const LIVE = { trigger: 'number' };
const ABANDONED = { ...LIVE, callback: callbackOf('abandoned') };
const CUT_OFF = { ...LIVE, callback: callbackOf('lost') };
const MARK = { sinceWallMs: START_MS, trigger: 'number', isExternalRinging: false };

function benchWith(emergencySeats: number, otherSeats = 0): QueueBench {
  const bench = new QueueBench();
  for (let index = 1; index <= emergencySeats; index += 1) bench.seat(`s${String(index)}`);
  for (let index = 1; index <= otherSeats; index += 1)
    bench.seat(`o${String(index)}`, { takesEmergencies: false });
  return bench;
}

spec('ACD: callbacks to abandoned emergencies', (it) => {
  it('hold half of the emergency seats, from the first ring to the end of wrap-up', () => {
    const bench = benchWith(4);
    for (const id of ['k1', 'k2', 'k3']) bench.arrive(id, ABANDONED);
    bench.pass(14_000);
    assert.is(bench.take(), 'offer k1 s1, offer k2 s2');
    bench.accept('s1');
    bench.seat('s1', { state: 'talking' });
    bench.seat('s1', { state: 'wrapUp' });
    assert.is(bench.take(), 'connect k1 s1');
    bench.seat('s1');
    assert.is(bench.take(), 'offer k3 s3');
  });

  it('never take the last free seat, and give up a seat that has become the last', () => {
    const bench = benchWith(2);
    bench.arrive('k1', ABANDONED);
    bench.arrive('e1', LIVE);
    assert.is(bench.take(), 'offer k1 s1, offer e1 s2, withdraw k1 s1 escalated');
    bench.accept('s2');
    bench.pass(120_000);
    assert.is(bench.take(), 'connect e1 s2');
  });

  it("use a site's only seat while no emergency caller waits", () => {
    const bench = benchWith(1);
    bench.arrive('k1', ABANDONED);
    bench.arrive('e1', LIVE);
    assert.is(bench.take(), 'offer k1 s1, withdraw k1 s1 escalated, offer e1 s1');
    bench.refuse('s1');
    assert.is(bench.take(), '');
    bench.do({ kind: 'entryLeft', callId: 'e1', why: 'elsewhere' });
    assert.is(bench.take(), 'offer k1 s1');
  });

  it('go to half of the other agents after a minute', () => {
    const bench = benchWith(2, 4);
    bench.seat('s2', { state: 'talking' });
    for (const id of ['k1', 'k2', 'k3']) bench.arrive(id, ABANDONED);
    bench.pass(59_000);
    assert.is(bench.take(), '');
    bench.pass(2000);
    assert.is(bench.take(), 'offer k1 o1, offer k2 o2');
    assert.is(bench.state.entries['k1']?.offer?.sinceWallMs, START_MS + 60_000);
  });

  it('go to another agent at once if no emergency seat is at work, and last to one who is not ready', () => {
    const bench = benchWith(0, 1);
    bench.seat('s1', { state: 'notReady' });
    bench.arrive('k1', ABANDONED);
    bench.seat('o1', { state: 'loggedOut', takesEmergencies: false });
    assert.is(bench.take(), 'offer k1 o1, withdraw k1 o1 seatGone, offer k1 s1');
  });

  it('try every seat in turn if none answers', () => {
    const bench = benchWith(3);
    bench.arrive('k1', ABANDONED);
    bench.pass(30_000);
    assert.equal(bench.take().match(/offer k1 s\d/g), ['offer k1 s1', 'offer k1 s2', 'offer k1 s3']);
  });

  it('get a seat although ordinary callers wait and no seat is reserved', () => {
    const bench = new QueueBench({ reserve: 0 });
    for (const id of ['s1', 's2']) bench.seat(id, { state: 'talking' });
    for (const id of ['c1', 'c2']) bench.arrive(id);
    bench.arrive('k1', ABANDONED);
    for (const id of ['s1', 's2']) bench.seat(id);
    assert.is(bench.take(), 'offer k1 s1');
  });

  it("share the seats with the partner's callbacks, and leave it the seat that it will ring", () => {
    const bench = benchWith(3);
    bench.partnerCaller('k0', { callback: callbackOf('abandoned'), emergency: MARK });
    bench.arrive('k1', ABANDONED);
    bench.arrive('c1');
    assert.is(bench.take(), 'offer c1 s2');
  });

  it('wait for a callback that a patient has asked for in a chat, which has the same cap', () => {
    const bench = new QueueBench();
    for (const id of ['s1', 's2']) bench.seat(id, { state: 'talking' });
    bench.arrive('k1', ABANDONED);
    bench.pass(1000);
    for (const id of ['t1', 't2']) bench.arrive(id, { trigger: 'text', callback: callbackOf('requested') });
    for (const id of ['s1', 's2']) bench.seat(id);
    assert.is(bench.take(), 'offer t1 s1');
  });
});

spec('ACD: the callback to an emergency that was cut off', (it) => {
  it('has no cap, and takes a seat from an abandoned one', () => {
    const bench = benchWith(1);
    bench.arrive('k1', ABANDONED);
    bench.arrive('k2', CUT_OFF);
    assert.is(bench.take(), 'offer k1 s1, withdraw k1 s1 escalated, offer k2 s1');
  });

  it('gives its seats to a live caller who has arrived later', () => {
    const bench = benchWith(2);
    bench.arrive('k1', CUT_OFF);
    bench.pass(6000);
    bench.arrive('e1', LIVE);
    assert.is(bench.take(), 'offer k1 s1, offer k1 s2, withdraw k1 s1 escalated, offer e1 s1');
    bench.pass(5000);
    assert.match(bench.take(), 'withdraw k1 s2 escalated, offer e1 s2');
  });

  it('leaves a seat that becomes free to a live caller on the partner', () => {
    const bench = new QueueBench();
    bench.arrive('k1', CUT_OFF);
    bench.partnerCaller('e1', { emergency: MARK });
    bench.seat('s1');
    assert.is(bench.take(), '');
  });
});

interface Wave {
  readonly team?: number;
  readonly emergencies?: number;
  readonly reserve?: number;
  readonly next?: typeof ABANDONED;
  /** What becomes of a seat that is in an emergency, and of one that is in an ordinary call. */
  readonly first?: Partial<SeatUpdate>;
  readonly last?: Partial<SeatUpdate>;
}

cases(
  'ACD: the seats that are left free during a wave of emergencies',
  ({ team = 10, emergencies = 3, reserve = 1, next, first, last }: Wave) => {
    const bench = new QueueBench({ reserve });
    for (let index = 0; index < team - 3; index += 1) {
      const seatId = `s${String(index)}`;
      bench.seat(seatId, { state: index < emergencies ? 'ready' : 'talking' });
      if (index >= emergencies) continue;
      bench.arrive(`e${String(index)}`, LIVE);
      bench.accept(seatId);
    }
    bench.seat('s0', { state: 'talking', ...first });
    bench.seat('s5', { state: 'talking', ...last });
    for (const id of ['f1', 'f2', 'f3']) bench.seat(id);
    for (const id of ['c1', 'c2', 'c3']) bench.arrive(id, next);
    return 3 - bench.rings.size;
  },
  [
    ['are two while three of ten seats are in emergencies', {}, 2],
    ['are not taken by callbacks', { next: ABANDONED }, 2],
    ['are one with two emergencies', { emergencies: 2 }, 1],
    ['are two until the end of wrap-up', { first: { state: 'wrapUp' } }, 2],
    ['are one after that', { team: 11, first: { state: 'notReady' } }, 1],
    ['are one in a team of nine', { team: 9 }, 1],
    ['are one if the tenth agent is on a break', { last: { state: 'notReady' } }, 1],
    ['are one if the tenth phone is offline', { last: { isReachable: false } }, 1],
    ['are one if the tenth seat takes no emergencies', { last: { takesEmergencies: false } }, 1],
    ['are one more than a larger reserve', { reserve: 2 }, 3],
    ['are none if the hospital wants no reserve', { reserve: 0 }, 0],
  ],
);
