import { argon2Passwords } from '../../../../web-admin/auth/passwords.js';
import { assert, spec } from '../../../support/spec.js';

spec('passwords', { deadlineMs: 30_000 }, (it) => {
  it('are hashed with argon2id at 64 MiB, salted, and verified', async () => {
    const [one, two] = await Promise.all(['p', 'p'].map((password) => argon2Passwords.hash(password)));
    assert.match(one ?? '', /^\$argon2id\$v=19\$m=65536,t=3,p=4\$/);
    assert.is.not(one, two);
    assert.is(await argon2Passwords.verify(one, 'p'), true);
    assert.is(await argon2Passwords.verify(one, 'q'), false);
  });

  it('fail verification for an unknown account', async () => {
    assert.is(await argon2Passwords.verify(undefined, 'p'), false);
  });
});
