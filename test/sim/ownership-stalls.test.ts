/** Planned moves, damping and automatic failback on a pair whose nodes stall, on virtual time. */
import type { Rng } from '#cluster/base/rng.js';
import { NODE_IDS, StallingPair } from '#test/support/sim/stalling-pair.js';
import { assert, spec } from '#test/support/spec.js';

const EVERY_FEW_SECONDS = [1000, 5000] as const;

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
        assert.not.ok(takings[1]?.to === 'b', `the receiver had to take the address twice: ${describe(pair)}`);
      }
  });

  it('changes the owner once, as planned, when either node stalls during it while takeovers are damped', (t) => {
    for (const stalled of NODE_IDS)
      for (let afterMs = 10; afterMs <= 1600; afterMs += 10) {
        const pair = openDampedPair(t.rng);
        pair.move('a');
        pair.run(afterMs);
        pair.freeze(stalled, t.rng.integer(110, 400));
        pair.run(3000);
        const what = `${stalled} stalled after ${String(afterMs)} ms: ${describe(pair)}`;
        assert.equal(pair.takings.map(({ isPlanned }) => isPlanned), [true], what);
        assert.equal(pair.holders, ['a', 'b'], what);
      }
  });

  it('succeeds ten times there and back while both nodes keep stalling', (t) => {
    for (let round = 0; round < 10; round += 1) {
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
