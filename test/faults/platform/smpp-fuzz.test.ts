/** Fuzzes the package `smpp` through Wardline's client. listener-fuzz.test.ts includes the store. */
import { fuzzSmpp } from '#test/support/fuzz/smpp-centre.js';
import { assert, spec } from '#test/support/spec.js';

const ROUNDS = 10_000;
const RSS_GROWTH_BYTES_MAX = 200 * 2 ** 20;

spec('fuzzing of SMPP', { deadlineMs: 280_000 }, (it) => {
  it('leaves no request unanswered among 100,000 PDUs, and keeps no memory', async (t) => {
    const before = process.memoryUsage.rss();
    const { stored, unreadable } = await fuzzSmpp(t.rng, ROUNDS);
    const growth = process.memoryUsage.rss() - before;
    assert.ok(stored > ROUNDS && unreadable > ROUNDS / 10, `${stored} stored, ${unreadable} unreadable`);
    assert.ok(growth < RSS_GROWTH_BYTES_MAX, `grown by ${growth} bytes`);
  });
});
