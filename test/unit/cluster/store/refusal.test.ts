import { isOperatingError } from '#cluster/base/errors.js';
import { refusalOf } from '#cluster/store/refusal.js';
import { assert, spec } from '#test/support/spec.js';

spec('refusalOf', (it) => {
  it('tells a schema that is not migrated yet from a wrong statement', () => {
    for (const part of ['table', 'column', 'index'])
      assert.ok(isOperatingError(refusalOf('SELECT', `no such ${part}: x`), 'STORE_NO_TABLES'), part);
    assert.ok(isOperatingError(refusalOf('SELECT', 'no such function: x'), 'STORE_REFUSED'));
  });
});
