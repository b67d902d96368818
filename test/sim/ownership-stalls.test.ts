/** Planned moves, damping and automatic failback on a pair whose nodes stall, on virtual time. */
import type { Rng } from '#cluster/base/rng.js';
import { StallDamper } from '#cluster/ownership/stall-damper.js';
import { NODE_IDS, StallingPair } from '#test/support/sim/stalling-pair.js';
import { assert, spec } from '#test/support/spec.js';

const EVERY_FEW_SECONDS = [1000, 5000] as const;

const MINUTE_MS = 60_000;

const describe = ({ takings }: StallingPair): string => JSON.stringify(takings);

/** Returns a pair on which a stall has moved an address, and that has stalled again since. */
function openDampedPair(rng: Rng): StallingPair {
  const pair = new StallingPair(rng);
  for (let stalls = 0; stalls < 2; stalls += 1) {
    pair.freeze('a', 400);
    pair.run(1500);
  }
  assert.equal(pair.holders, ['b', 'b']);
  pair.takings.length = 0;
  return pair;
}

spec('a planned move', { deadlineMs: 60_000 }, (it) => {
  it('changes the owner once, as planned, whenever the receiver stalls during it', (t) => {
    for (let afterMs = 10; afterMs <= 200; afterMs += 10)
      for (let round = 0; round < 5; round += 1) {
        const pair = new StallingPair(t.rng);
        pair.move('a');
        pair.run(afterMs);
        pair.freeze('b', t.rng.integer(110, 400));
        pair.run(3000);
        const takings = pair.takings.filter(({ homeNodeId }) => homeNodeId === 'a');
        assert.equal([takings[0]?.to, takings[0]?.isPlanned], ['b', true], describe(pair));
        assert.not.ok(
          takings[1]?.to === 'b',
          `the receiver had to take the address twice: ${describe(pair)}`,
        );
      }
  });

  it('changes the owner once, as planned, when either node stalls during it while takeovers are damped', (t) => {
    for (const stalled of NODE_IDS)
      for (let afterMs = 10; afterMs <= 1500; afterMs += afterMs < 1300 ? 100 : 10) {
        const pair = openDampedPair(t.rng);
        pair.move('a');
        pair.run(afterMs);
        pair.freeze(stalled, t.rng.integer(110, 400));
        pair.run(3000);
        const what = `${stalled} stalled after ${String(afterMs)} ms: ${describe(pair)}`;
        assert.equal(
          pair.takings.map(({ isPlanned }) => isPlanned),
          [true],
          what,
        );
        assert.equal(pair.holders, ['a', 'b'], what);
      }
  });

  it('succeeds ten times there and back while both nodes keep stalling', (t) => {
    for (let round = 0; round < 4; round += 1) {
      const pair = openDampedPair(t.rng);
      pair.stallGapMs = EVERY_FEW_SECONDS;
      for (let move = 0; move < 21; move += 1) {
        pair.move('a');
        pair.run(4000);
        assert.equal(pair.holders, [move % 2 === 0 ? 'a' : 'b', 'b'], describe(pair));
      }
      assert.equal(
        pair.takings.map(({ isPlanned }) => isPlanned),
        Array.from({ length: 21 }, () => true),
        describe(pair),
      );
    }
  });
});

spec('a pair that stalls every few seconds', { deadlineMs: 60_000 }, (it) => {
  function soak(rng: Rng, forMs: number): StallingPair {
    const pair = new StallingPair(rng);
    pair.isFailbackOn = true;
    pair.stallGapMs = EVERY_FEW_SECONDS;
    pair.run(forMs);
    return pair;
  }

  it('moves one address away and back in ten minutes, with no operator', (t) => {
    for (let round = 0; round < 2; round += 1) {
      const pair = soak(t.rng, 10 * MINUTE_MS);
      assert.equal(
        pair.moves.map(({ isPlanned }) => isPlanned),
        [false, true],
        describe(pair),
      );
      assert.equal(pair.holders, ['a', 'b']);
    }
  });

  it('has at most one takeover however the stalls begin, and still takes over from a power cut', (t) => {
    for (let round = 0; round < 60; round += 1) {
      const pair = soak(t.rng, t.rng.integer(100, 1500) * 10);
      assert.ok(pair.moves.length <= 1, describe(pair));
      const [failed, survivor] = round % 2 === 0 ? (['a', 'b'] as const) : (['b', 'a'] as const);
      pair.cutPower(failed);
      pair.run(8000);
      assert.ok(pair.isMasterOfBoth(survivor), describe(pair));
    }
  });

  it('waits twice as long for the failback when the address has moved again', (t) => {
    const pair = new StallingPair(t.rng);
    pair.isFailbackOn = true;
    pair.run(5000);
    for (const minutes of [2, 4]) {
      pair.freeze('a', 400);
      pair.run(minutes * MINUTE_MS - 1000);
      assert.equal(pair.holders, ['b', 'b']);
      pair.run(20_000);
      assert.equal(pair.holders, ['a', 'b']);
    }
  });
});

spec('the report of stalls', (it) => {
  it('appears after twenty stalls in five minutes even if no address has moved', () => {
    const damper = new StallDamper('a');
    for (let count = 1; count <= 20; count += 1) {
      assert.is(damper.findReport(undefined, count * 1000), undefined);
      damper.onPause(150, count * 1000);
    }
    assert.equal(damper.findReport(undefined, 20_000), { count: 20, longestMs: 150, patienceMs: 0 });
    assert.equal([damper.stalledMs, damper.findReport(undefined, 301_000)], [3000, undefined]);
  });
});
