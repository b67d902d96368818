import { withLocalClock, toLocalClock } from '#appliance/call-control/calls/model/clock-offset.js';
import { FakeLiveRecords } from '#test/support/fakes/fake-live-records.js';
import { assert, spec } from '#test/support/spec.js';
import { QueueBench, START_MS } from '../../acd/model/queue-bench.js';

const HOUR_MS = 3_600_000;

/**
 * A caller has waited 10 s on node b, whose clock is an hour behind, when b fails.
 * @returns Node a's ACD after restoring the entry.
 */
function takeOver(aheadMs: number): QueueBench {
  const partner = new QueueBench({}, 'b');
  partner.nowMs = START_MS - HOUR_MS;
  partner.arrive('c1');
  partner.pass(10_000);
  const entry = partner.state.entries['c1'];
  assert.ok(entry);
  const bench = new QueueBench();
  bench.nowMs = START_MS + 10_000;
  bench.do({ kind: 'entryRestored', entry: { ...toLocalClock(entry, aheadMs), mediaNode: 'a' } });
  return bench;
}

spec('clock offset conversion', (it) => {
  it("keeps the waiting time of a failed node's caller despite a clock offset", () => {
    assert.is(takeOver(0).take(), 'expired c1', 'without the conversion the call expires immediately');
    const bench = takeOver(-HOUR_MS);
    bench.pass(589_000);
    assert.is(bench.take(), '');
    bench.pass(2000);
    assert.is(bench.take(), 'expired c1', 'the ten-minute maximum wait has passed');
  });

  it('shifts nested timestamps and changes nothing else', async () => {
    const liveRecords = new FakeLiveRecords();
    const binding = { uri: 'sip:8001@10.77.0.101', untilWallMs: 5000, cseq: 7 };
    const entry = { skippedUntil: { 's-1': 6000 }, offersMade: 2, emergency: { sinceWallMs: 4000 } };
    liveRecords.put('seat', 's-1', { bindings: [binding], state: { wrapUpMs: 30, sinceWallMs: null } });
    liveRecords.put('queueEntry', 'c1', entry);
    const ours = withLocalClock(liveRecords, () => 1000);
    const [seat, queueEntry] = [
      (await ours.all('seat')).get('s-1'),
      (await ours.all('queueEntry')).get('c1'),
    ];
    assert.equal(seat, {
      bindings: [{ ...binding, untilWallMs: 4000 }],
      v: 1,
      state: { wrapUpMs: 30, sinceWallMs: null },
    });
    assert.equal(queueEntry, {
      ...entry,
      skippedUntil: { 's-1': 5000 },
      emergency: { sinceWallMs: 3000 },
      v: 1,
    });
  });

  it('returns the value unchanged when the clocks agree', () => {
    const reported = { arrivedWallMs: 1 };
    assert.is(toLocalClock(reported, 0), reported);
  });
});
