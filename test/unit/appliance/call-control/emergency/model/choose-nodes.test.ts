import type { SeatUpdate } from '#appliance/call-control/acd/model/seat.js';
import {
  chooseNodes,
  findStaffing,
  type NodeChoice,
} from '#appliance/call-control/emergency/model/choose-nodes.js';
import { assert, spec } from '#test/support/spec.js';
import { QueueBench } from '../../acd/model/queue-bench.js';

function emergencyWith(...seats: Partial<SeatUpdate>[]): QueueBench {
  const bench = new QueueBench();
  for (const [index, seat] of seats.entries()) bench.seat(`s${String(index)}`, seat);
  bench.arrive('e', { trigger: 'number' });
  return bench;
}

function choose({ state: acd, nowMs }: QueueBench, changes: Partial<NodeChoice> = {}): readonly string[] {
  const entry = acd.entries['e'];
  assert.ok(entry);
  const others = new Map([
    ['b', 'busy'],
    ['c', 'phones'],
    ['dr', 'free'],
  ] as const);
  return chooseNodes({
    entry,
    acd,
    others,
    offeredNodeIds: [],
    isFenced: false,
    nowWallMs: nowMs,
    ...changes,
  });
}

spec("a node's staffing for emergencies", (it) => {
  const staffingOf = (...seats: Partial<SeatUpdate>[]) => findStaffing(emergencyWith(...seats).state);

  it('is the best that a registered phone offers', () => {
    const ordinaryPhone = { state: 'loggedOut', takesEmergencies: false } as const;
    assert.is(staffingOf({ state: 'talking' }, { state: 'notReady', takesEmergencies: false }), 'free');
    assert.is(staffingOf({ state: 'talking' }, { state: 'loggedOut' }), 'busy');
    assert.is(staffingOf(ordinaryPhone, { state: 'loggedOut' }), 'phones');
    assert.is(staffingOf(ordinaryPhone, { isReachable: false }), undefined);
  });

  it("includes the partner's seats only while the partner is linked", () => {
    const bench = emergencyWith({ state: 'talking' });
    bench.partnerSeat('p');
    assert.is(findStaffing({ ...bench.state, isPartnerKnown: true }), 'free');
    assert.is(findStaffing({ ...bench.state, isPartnerKnown: false }), 'busy');
  });
});

spec('the nodes to which an emergency is offered (ADR 90)', (it) => {
  it('are all that have agents, once a ready emergency seat has rung for 5 s here', () => {
    const bench = emergencyWith({});
    bench.pass(4999);
    assert.equal(choose(bench), []);
    bench.pass(1);
    assert.equal(choose(bench), ['b', 'dr']);
  });

  it('do not wait for any other kind of seat, or for the seat of a fenced node', () => {
    for (const seat of [{ takesEmergencies: false }, { state: 'notReady' }, { state: 'talking' }] as const)
      assert.equal(choose(emergencyWith(seat)), ['b', 'dr']);
    assert.equal(choose(emergencyWith({}), { isFenced: true }), ['b', 'dr']);
  });

  it('do not wait for an emergency seat whose phone does not respond', () => {
    const bench = emergencyWith({}, { takesEmergencies: false });
    bench.reportNoResponse('s0');
    assert.equal(choose(bench), ['b', 'dr']);
  });

  it('keep ringing when an emergency seat becomes free here', () => {
    const bench = emergencyWith({ takesEmergencies: false });
    bench.seat('late');
    assert.equal(choose(bench, { offeredNodeIds: ['dr'] }), ['dr']);
  });

  it('include one with only unattended phones if no other phone can ring', () => {
    const others = new Map([['dr', 'phones']] as const);
    assert.equal(choose(emergencyWith(), { others }), ['dr']);
    assert.equal(choose(emergencyWith({ state: 'loggedOut' }), { others }), []);
  });
});
