import { argon2Passwords } from '#web-admin/auth/passwords.js';
import { assert, spec } from '#test/support/spec.js';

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

  it('of a known browser are checked ahead of the queued guesses', async () => {
    const cheap =
      '$argon2id$v=19$m=8,t=1,p=1$cY5UKQF6C7fgjeulf1ruRw$y25ncNRDD+HOf9dpn88cVHWA6AN/wVgXxa7tMoxkS0c';
    const finished: string[] = [];
    const check = (name: string, isUrgent: boolean) =>
      argon2Passwords.verify(cheap, name, isUrgent).then(() => finished.push(name));
    await Promise.all([...Array.from({ length: 200 }, () => check('guess', false)), check('known', true)]);
    assert.ok(finished.indexOf('known') < 198);
  });
});
