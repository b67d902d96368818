/** Tests one node's choice among the seats of both (ADR 181). Seats whose names begin with `b` are the partner's. */
import { assert, spec } from '#test/support/spec.js';
import { department, QueueBench } from './queue-bench.js';

/** @param seatIds Longest idle first. */
function open(seatIds: readonly string[], strategy: 'longestIdle' | 'ringAll' = 'longestIdle'): QueueBench {
  const bench = new QueueBench({ reserve: 0, departments: { appointments: department({ strategy }) } });
  bench.do({ kind: 'partnerSynced', isPooled: true });
  for (const seatId of seatIds) {
    bench.pass(10);
    bench.seat(seatId, { dispatchNode: seatId.startsWith('b') ? 'b' : 'a' });
  }
  return bench;
}

spec('pooled seats', (it) => {
  it("ring a local seat at once only if it is the pair's best", () => {
    for (const [seatIds, offers] of [
      [['a1', 'b1'], 'offer c1 a1'],
      [['b1', 'a1'], ''],
    ] as const) {
      const bench = open(seatIds);
      bench.arrive('c1');
      assert.is(bench.take(), offers);
    }
  });

  it("are offered to the partner's caller only if they are the pair's best", () => {
    for (const [seatIds, offers] of [
      [['a1', 'b1'], 'offerSeatToPartner c1 a1'],
      [['b1', 'a1'], ''],
    ] as const) {
      const bench = open(seatIds);
      bench.partnerCaller('c1');
      assert.is(bench.take(), offers);
    }
  });

  it("leave the partner's seat to the first call, and give the second call the next seat", () => {
    const bench = open(['b1', 'a1']);
    bench.arrive('c1');
    bench.pass(1);
    bench.arrive('c2');
    bench.do({ kind: 'partnerAsks', callId: 'c1', seatId: 'b1' });
    assert.equal([bench.take(), bench.state.deferred], ['offer c2 a1, offer c1 b1', {}]);
  });

  it('let a call wait 100 ms for the partner, and no longer once the link is down', () => {
    const [waiting, cut] = [open(['b1', 'a1']), open(['b1', 'a1'])];
    for (const bench of [waiting, cut]) {
      bench.arrive('c1');
      bench.pass(99);
      assert.is(bench.take(), '');
    }
    waiting.pass(1);
    cut.do({ kind: 'partnerLost' });
    assert.equal([waiting.take(), cut.take()], ['offer c1 a1', 'offer c1 a1']);
  });

  it('do not delay a ring-all department', () => {
    const bench = open(['b1', 'a1'], 'ringAll');
    bench.arrive('c1');
    assert.is(bench.take(), 'offer c1 a1');
  });

  it("ring the pair's longest-idle seat for an emergency at once, and a local one beside release 1.4", () => {
    for (const [isPooled, offers] of [
      [true, 'offer e1 b1'],
      [false, 'offer e1 a1'],
    ] as const) {
      const bench = open(['b1', 'a1']);
      bench.do({ kind: 'partnerSynced', isPooled });
      bench.arrive('e1', { trigger: 'number' });
      assert.is(bench.take(), offers);
    }
  });
});
