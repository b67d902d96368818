import { SequenceLedger } from '#ops/softphone/sequence-ledger.js';
import { assert, spec } from '#test/support/spec.js';

function ledgerOf(...sequences: readonly number[]): SequenceLedger {
  const ledger = new SequenceLedger();
  for (const sequence of sequences) ledger.note(sequence);
  return ledger;
}

function counts({ lost, duplicates, reordered, restarts }: SequenceLedger): readonly number[] {
  return [lost, duplicates, reordered, restarts];
}

spec('sequence ledger', (it) => {
  it('counts no loss in a complete stream, even across a wraparound', () => {
    assert.equal(counts(ledgerOf(65_533, 65_534, 65_535, 0, 1, 2)), [0, 0, 0, 0]);
  });

  it('counts each skipped number as lost', () => {
    assert.equal(counts(ledgerOf(10, 11, 14, 15, 17)), [3, 0, 0, 0]);
    assert.equal(counts(ledgerOf(65_534, 2)), [3, 0, 0, 0]);
  });

  it('counts a late packet as reordered, not lost', () => {
    assert.equal(counts(ledgerOf(5, 7, 6, 8)), [0, 0, 1, 0]);
    assert.equal(counts(ledgerOf(65_535, 1, 0, 2)), [0, 0, 1, 0]);
  });

  it('counts duplicates separately', () => {
    assert.equal(counts(ledgerOf(5, 5, 6, 7, 6)), [0, 2, 0, 0]);
  });

  it('treats a jump beyond the dropout limit as a sender restart', () => {
    assert.equal(counts(ledgerOf(5, 6, 30_000, 30_001)), [0, 0, 0, 1]);
  });

  it('keeps old losses when their sequence numbers recur', () => {
    const ledger = ledgerOf(0, 2);
    for (let number = 3; number <= 2 * 65_536; number += 1) ledger.note(number & 0xffff);
    assert.equal(counts(ledger), [1, 0, 0, 0]);
  });

  it('counts exactly the missing packets as lost under random reordering', (t) => {
    const start = t.rng.integer(0, 65_535);
    const all = Array.from({ length: 400 }, (_, index) => index);
    const arrived = all.filter((index) => index === 0 || index === 399 || t.rng.fraction() > 0.1);
    const late = (index: number): number => (index === 0 ? -1 : index + t.rng.fraction() * 8);
    const shuffled = arrived.map((index) => ({ index, at: late(index) })).toSorted((a, b) => a.at - b.at);
    const ledger = ledgerOf(...shuffled.map(({ index }) => (start + index) & 0xffff));
    assert.is(ledger.lost, all.length - arrived.length);
    assert.is(ledger.duplicates, 0);
  });
});
