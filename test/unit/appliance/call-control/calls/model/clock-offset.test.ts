import {
  factsInOurTime,
  inOurTime,
} from '../../../../../../appliance/call-control/calls/model/clock-offset.js';
import { FakeLiveFacts } from '../../../../../support/fakes/fake-live-facts.js';
import { assert, spec } from '../../../../../support/spec.js';
import { QueueBench, START_MS } from '../../acd/model/queue-bench.js';

const HOUR_MS = 3_600_000;

/** Somebody has waited for 10 s at node b, whose clock is an hour behind; b dies. @returns what node a does with him */
function takeOver(aheadMs: number): QueueBench {
  const partner = new QueueBench({}, 'b');
  partner.nowMs = START_MS - HOUR_MS;
  partner.arrive('c1');
  partner.pass(10_000);
  const entry = partner.state.entries['c1'];
  assert.ok(entry);
  const bench = new QueueBench();
  bench.nowMs = START_MS + 10_000;
  bench.do({ kind: 'entryRestored', entry: { ...inOurTime(entry, aheadMs), mediaNode: 'a' } });
  return bench;
}

spec("times of a partner's clock", (it) => {
  it('who waits at a node that dies has not waited too long, whatever the clocks say', () => {
    assert.is(takeOver(0).take(), 'expired c1', 'without it he is sent away at once');
    const bench = takeOver(-HOUR_MS);
    bench.pass(589_000);
    assert.is(bench.take(), '');
    bench.pass(2000);
    assert.is(bench.take(), 'expired c1', 'his ten minutes are over');
  });

  it('are found wherever they stand, and nothing else is changed', async () => {
    const facts = new FakeLiveFacts();
    const binding = { uri: 'sip:8001@10.77.0.101', untilWallMs: 5000, cseq: 7 };
    const entry = { passedOver: { 's-1': 6000 }, offersMade: 2, emergency: { sinceWallMs: 4000 } };
    facts.put('seat', 's-1', { bindings: [binding], state: { wrapUpMs: 30, sinceWallMs: null } });
    facts.put('queueEntry', 'c1', entry);
    const ours = factsInOurTime(facts, () => 1000);
    const [seat, place] = [(await ours.all('seat')).get('s-1'), (await ours.all('queueEntry')).get('c1')];
    assert.equal(seat, {
      bindings: [{ ...binding, untilWallMs: 4000 }],
      v: 1,
      state: { wrapUpMs: 30, sinceWallMs: null },
    });
    assert.equal(place, { ...entry, passedOver: { 's-1': 5000 }, emergency: { sinceWallMs: 3000 }, v: 1 });
  });

  it('are as they were told while the clocks agree', () => {
    const told = { arrivedWallMs: 1 };
    assert.is(inOurTime(told, 0), told);
  });
});
