import { fuzz } from '#test/support/sip-corpus/fuzz.js';
import { assertContract } from '#test/support/sip-corpus/message-contract.js';
import { REALISTIC } from '#test/support/sip-corpus/realistic.js';
import { assert, spec } from '#test/support/spec.js';

/** The long run with more inputs is in test/faults/telephony/sip-fuzz.test.ts. */
const INPUTS = 5000;

spec('SIP message fuzzing', { deadlineMs: 60_000 }, (it) => {
  it('accepts the realistic sample messages', () => {
    for (const bytes of REALISTIC) assert.is(assertContract(bytes), 'good', bytes.toString());
  });

  it('never throws on a mutated message, and every reader parses it identically', (t) => {
    const counts = fuzz(INPUTS, t.rng);
    // Check the mix of outcomes: if nearly every mutation were fatal, only rejection would be tested.
    assert.ok(counts.good > INPUTS / 8 && counts.answer > INPUTS / 8, JSON.stringify(counts));
  });
});
