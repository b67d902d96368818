/** Simulates two nodes with calls under faults, on virtual time and with fixed seeds. test/faults/telephony/pair-random.test.ts draws new seeds. */
import type { CallRecovery } from '#appliance/call-control/failover/call-recovery.js';
import { seededRng } from '#cluster/base/rng.js';
import { drawSeed, findFaultyDays, playDay } from '#test/support/sim/play-days.js';
import { assert, spec } from '#test/support/spec.js';

const DAYS = 80;
/** About a quarter of these days fail when a node forgets its calls. */
const SABOTAGED_DAYS = 60;
const DETECTIONS_MIN = 5;

/** Days that still break an invariant. Each is asserted to fail in exactly this way, so a fix or a change is noticed. */
const KNOWN_FAILURES = [
  {
    // The failed node still had its record from before the first move. The caller has hung up, so no real call is affected.
    name: 'a call that has ended is adopted again when a node fails within 3 s of two planned moves',
    seed: 'd04d7cce773f',
    isHard: false,
    broken: ['16510 b has calls: a4 waiting', '16510 b has records: a4'],
  },
  {
    name: 'a caller is offered to a second agent when Redis restarts, its node freezes and the partner fails within one second',
    seed: 'a259582077d2',
    isHard: true,
    broken: ['9966 p3 is served by 8011 and 8005'],
  },
];

/** Wraps call recovery so that it ignores the calls found in live state. */
function forgetful(recovery: CallRecovery): CallRecovery {
  return new Proxy(recovery, {
    get: (target, name) => {
      if (name === 'expect')
        return () => {
          target.expect([], new Map());
        };
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}

spec('a node pair under simulated faults', { deadlineMs: 100_000 }, (it) => {
  it('has one owner per call, serves each caller once and in order, and leaks nothing', async () => {
    const pinnedSeeds = KNOWN_FAILURES.map(({ seed }) => seed);
    const faulty = await findFaultyDays(seededRng('fixed days'), DAYS, pinnedSeeds);
    assert.is(faulty.length, 0, faulty.join('\n\n'));
  });

  it('leaves no stale queue record when a node fails within 3 s of a planned move', async () => {
    assert.equal((await playDay('f5117425eccd')).broken, []);
  });

  for (const { name, seed, isHard, broken } of KNOWN_FAILURES) {
    it(`known failure: ${name}`, async () => {
      assert.equal((await playDay(seed, { isHard })).broken, broken);
    });
  }

  it('detects a node that forgets its calls', async (t) => {
    let faulty = 0;
    for (let number = 0; number < SABOTAGED_DAYS && faulty < DETECTIONS_MIN; number += 1) {
      const day = await playDay(drawSeed(t.rng), { disguise: forgetful });
      if (day.broken.length > 0) faulty += 1;
    }
    assert.ok(faulty >= DETECTIONS_MIN, `${String(faulty)} of ${String(SABOTAGED_DAYS)}`);
  });
});
