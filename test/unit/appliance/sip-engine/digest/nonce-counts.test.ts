import { NonceCounts } from '#appliance/sip-engine/digest/nonce-counts.js';
import { assert, spec } from '#test/support/spec.js';

spec('nonce-counts', (it) => {
  it('accepts each count of a nonce once', () => {
    const counts = new NonceCounts(10);
    assert.ok(counts.use('n', 1, 1));
    assert.not.ok(counts.use('n', 1, 1));
    assert.ok(counts.use('n', 1, 2));
    assert.not.ok(counts.use('n', 1, 2));
    assert.not.ok(counts.use('n', 1, 1));
  });

  it('accepts reordered counts once each within the window', () => {
    const counts = new NonceCounts(10);
    assert.ok(counts.use('n', 1, 40));
    assert.ok(counts.use('n', 1, 9), '31 behind the highest');
    assert.not.ok(counts.use('n', 1, 8), '32 behind');
    assert.not.ok(counts.use('n', 1, 9));
    assert.ok(counts.use('n', 1, 41));
    assert.not.ok(counts.use('n', 1, 9), 'now out of the window');
    assert.not.ok(counts.use('n', 1, 40));
    assert.ok(counts.use('n', 1, 39));
  });

  it('never accepts a count twice in any order', (t) => {
    const counts = new NonceCounts(10);
    const passed = new Set<number>();
    for (let round = 0; round < 5000; round += 1) {
      const count = Math.max(1, Math.floor(round / 10) + t.rng.integer(-45, 45));
      if (!counts.use('n', 1, count)) continue;
      assert.not.ok(passed.has(count), `count ${String(count)} accepted twice`);
      passed.add(count);
    }
    assert.ok(passed.size > 300, `${String(passed.size)} passed`);
  });

  it('remembers used counts after a jump of the window size or more', () => {
    for (const jump of [31, 32, 33, 64, 0xfffffffe]) {
      const counts = new NonceCounts(10);
      assert.ok(counts.use('n', 1, 1));
      assert.ok(counts.use('n', 1, 1 + jump));
      assert.not.ok(counts.use('n', 1, 1 + jump), String(jump));
      assert.not.ok(counts.use('n', 1, 1), String(jump));
    }
  });

  it('treats an evicted nonce, and any unknown one that is not newer, as used', () => {
    const counts = new NonceCounts(2);
    assert.ok(counts.use('a', 10, 1));
    assert.ok(counts.use('b', 20, 1));
    assert.ok(counts.use('c', 30, 1));
    assert.is(counts.size, 2);
    assert.not.ok(counts.use('a', 10, 2));
    assert.not.ok(counts.use('unknown', 9, 1));
    assert.ok(counts.use('b', 20, 2));
    assert.ok(counts.use('d', 11, 1));
  });

  it('treats a nonce discarded for its age as used', () => {
    const counts = new NonceCounts(10);
    assert.ok(counts.use('a', 10, 1));
    assert.ok(counts.use('b', 20, 1));
    counts.forgetBefore(20);
    assert.is(counts.size, 1);
    assert.is(counts.floorMs, 10);
    assert.not.ok(counts.use('a', 10, 2));
    assert.ok(counts.use('b', 20, 2));
  });

  it('stays within its size limit', () => {
    const counts = new NonceCounts(100);
    for (let index = 0; index < 10_000; index += 1) counts.use(`n${String(index)}`, index, 1);
    assert.is(counts.size, 100);
  });

  it('throws if the capacity is zero', () => {
    assert.throws(() => new NonceCounts(0), RangeError);
  });
});
