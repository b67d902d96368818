/** Simulates two nodes with calls under faults, on virtual time and with fixed seeds. test/faults/telephony/pair-random.test.ts draws new seeds. */
import type { CallRecovery } from '#appliance/call-control/failover/call-recovery.js';
import { seededRng } from '#cluster/base/rng.js';
import { PairDay } from '#test/support/sim/pair-day.js';
import { drawSeed, findFaultyDays, playDay } from '#test/support/sim/play-days.js';
import { assert, spec } from '#test/support/spec.js';

const DAYS = 80;
/** About a quarter of these days fail when a node forgets its calls. */
const SABOTAGED_DAYS = 60;
const DETECTIONS_MIN = 5;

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
    const faulty = await findFaultyDays(seededRng('fixed days'), DAYS);
    assert.is(faulty.length, 0, faulty.join('\n\n'));
  });

  it('leaves no stale queue record when a node fails within 3 s of a planned move', async () => {
    assert.equal((await playDay('f5117425eccd')).broken, []);
  });

  it('does not adopt an ended call again when a node fails within 3 s of two planned moves', async () => {
    const day = await playDay('d04d7cce773f');
    assert.equal(day.broken, []);
    assert.equal(day.model.records.get('a4'), ['b'], 'the CDR is closed once');
  });

  it('keeps the callers who arrived during a takeover that a restart interrupts', async () => {
    assert.equal((await playDay('91dd6e8a61be', { isHard: true })).broken, []);
  });

  it('keeps the callers when call control restarts while the SIP engine imports their dialogs', async () => {
    assert.equal((await playDay('70103a18ac8c')).broken, []);
  });

  it('keeps the calls that the partner connected during a stall, when the partner fails as the stall ends', async () => {
    assert.equal((await playDay('a259582077d2', { isHard: true })).broken, []);
  });

  it('keeps those calls even if call control has missed that the partner held the address', async () => {
    const day = new PairDay(seededRng('a259582077d2'), { isHard: true });
    const holdersAt = day.model.holdersAt.bind(day.model);
    day.model.holdersAt = (node) => holdersAt(node).filter(({ holder }) => node === 'b' || holder === 'a');
    await day.run();
    assert.equal(day.broken, []);
  });

  it('detects a node that forgets its calls', async (t) => {
    let faulty = 0;
    for (let number = 0; number < SABOTAGED_DAYS && faulty < DETECTIONS_MIN; number += 1) {
      const day = await playDay(drawSeed(t.rng), { disguise: forgetful });
      if (day.broken.length > 0) faulty += 1;
    }
    assert.ok(faulty >= DETECTIONS_MIN, `${String(faulty)} of ${String(SABOTAGED_DAYS)}`);
  });
});
