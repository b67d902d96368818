import { summarise, testMutants } from '#test/mutation/test-mutants.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const sources = ['test/mutation/example/rule.ts'];
const OPTIONS = { workerCount: 1, graceMs: 500, onProgress: () => undefined };

spec('the mutation test', { deadlineMs: 120_000 }, (it) => {
  it('reports what the tests miss, even after a mutant has damaged or hung the process', async () => {
    const outcomes = await testMutants({ sources, tests: ['test/mutation/example/checks-main.ts'] }, OPTIONS);
    assert.equal(
      outcomes
        .filter(({ verdict }) => verdict !== 'killed')
        .map(({ verdict, line, change }) => `${verdict} ${String(line)} ${change}`),
      [
        "survived 6 mode === 'damage'  →  false",
        `survived 6 'damage'  →  ""`,
        'uncovered 6 true  →  false',
        'survived 7 count < 3  →  count <= 3',
        'timedOut 10 { done(); }  →  {}',
        'timedOut 11 done();  →  ;',
        'uncovered 14 { isDamaged = false; }  →  {}',
        'uncovered 15 false  →  true',
      ],
    );
    assert.ok(Math.abs(summarise(outcomes).mutationScore - (1 - 6 / outcomes.length)) < 0.001);
  });

  it('gives no score if a test file fails without a mutant', async () => {
    await assertRejects(
      testMutants({ sources, tests: ['test/missing.test.ts'] }, OPTIONS),
      /fails without a mutant/,
    );
  });
});
