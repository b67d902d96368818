/** Tests a decision with a table of cases (docs/developer/safety-rules.md). */
import { assert, spec, type TestContext } from './spec.js';

/**
 * Defines a spec with one test for each row.
 * @param decide Builds the ordinary situation, applies the row's differences, and returns the decision.
 */
export function cases<Given>(
  title: string,
  decide: (given: Given, t: TestContext) => unknown,
  rows: readonly (readonly [name: string, given: NoInfer<Given>, expected: unknown])[],
): void {
  spec(title, (it) => {
    for (const [name, given, expected] of rows)
      it(name, async (t) => {
        assert.equal(await decide(given, t), expected);
      });
  });
}
