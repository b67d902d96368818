import { FakeClock } from '#cluster/base/clock.js';
import { AckRounds } from '#cluster/live-state/ack-rounds.js';
import { assert, spec } from '#test/support/spec.js';

interface Rig {
  readonly clock: FakeClock;
  readonly rounds: AckRounds;
  /** Events in order: `ack`, `miss` and `caller: outcome @ time`. */
  readonly reported: string[];
  readonly join: (caller: string, deadlineMs: number) => void;
}

function makeRig(): Rig {
  const clock = new FakeClock();
  const events: string[] = [];
  const options = { clock, missMs: 30, onAck: () => events.push('ack'), onMiss: () => events.push('miss') };
  const rounds = new AckRounds(options);
  return {
    clock,
    rounds,
    reported: events,
    join: (caller, deadlineMs) => {
      void rounds.join(deadlineMs).then((outcome) => {
        events.push(`${caller}: ${outcome} @ ${String(clock.monotonicMs())}`);
      });
    },
  };
}

spec('acknowledgement rounds', (it) => {
  it('share one request among all earlier waiters', async () => {
    const { clock, rounds, reported: events, join } = makeRig();
    assert.not(rounds.hasPendingRound);
    join('first', 30);
    join('second', 30);
    assert.ok(rounds.hasPendingRound);
    rounds.startRound();
    assert.not(rounds.hasPendingRound);
    join('third', 30);
    assert.ok(rounds.hasPendingRound);
    await clock.advance(1);
    rounds.finishRound(true);
    await clock.advance(1);
    assert.equal(events, ['ack', 'first: ack @ 1', 'second: ack @ 1']);
    rounds.startRound();
    rounds.finishRound(true);
    await clock.advance(100);
    assert.equal(events.slice(3), ['ack', 'third: ack @ 2']);
    assert.is(clock.pendingTimers, 0);
  });

  it('count as one miss each, regardless of the waiters and their deadlines', async () => {
    const { clock, rounds, reported: events, join } = makeRig();
    join('short', 5);
    join('long', 150);
    rounds.startRound();
    await clock.advance(10);
    join('next', 30);
    await clock.advance(100);
    assert.equal([...events].sort(), ['miss', 'miss', 'next: alone @ 40', 'short: alone @ 5']);
    await clock.advance(100);
    assert.is(events.at(-1), 'long: alone @ 150');
  });

  it('retry after a negative reply for waiters that have time left', async () => {
    const { clock, rounds, reported: events, join } = makeRig();
    join('short', 30);
    join('long', 150);
    rounds.startRound();
    await clock.advance(100);
    rounds.finishRound(false);
    assert.ok(rounds.hasPendingRound);
    rounds.startRound();
    await clock.advance(5);
    rounds.finishRound(true);
    await clock.advance(100);
    assert.equal([...events].sort(), ['ack', 'long: ack @ 105', 'miss', 'short: alone @ 30']);
    assert.is(clock.pendingTimers, 0);
  });

  it('count an early negative reply as a miss immediately', async () => {
    const { clock, rounds, reported: events, join } = makeRig();
    join('caller', 30);
    rounds.startRound();
    await clock.advance(29);
    rounds.finishRound(false);
    assert.equal(events, ['miss']);
  });

  it('count a late acknowledgement as a miss', async () => {
    const { clock, rounds, reported: events, join } = makeRig();
    join('caller', 150);
    rounds.startRound();
    await clock.advance(40);
    rounds.finishRound(true);
    await clock.advance(200);
    assert.equal(events, ['miss', 'caller: ack @ 40']);
  });

  it('release all waiters and discard the request in flight', async () => {
    const { clock, rounds, reported: events, join } = makeRig();
    join('first', 30);
    rounds.startRound();
    join('second', 30);
    rounds.releaseAll();
    rounds.finishRound(true);
    await clock.advance(100);
    assert.equal(events, ['first: alone @ 0', 'second: alone @ 0']);
    assert.not(rounds.hasPendingRound);
    assert.is(clock.pendingTimers, 0);
  });
});
