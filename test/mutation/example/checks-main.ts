/** Deliberately incomplete tests of rule.ts. */
import { assert, spec } from '#test/support/spec.js';
import { finish, isAllowed, unused } from './rule.js';

spec('the example', (it) => {
  it('is tested away from its boundary', () => {
    assert.equal(
      [isAllowed('strict', 1), isAllowed('strict', 9), isAllowed('other', 1)],
      [true, false, false],
    );
  });

  it('finishes', async () => {
    await new Promise<void>(finish);
    assert.type(unused, 'function');
  });
});
