import { answerChallenge, chooseChallenge, type Challenge } from '#ops/softphone/digest.js';
import { assert, spec } from '#test/support/spec.js';

/** RFC 7616 3.9.1. */
const REALM = 'realm="http-auth@example.org", qop="auth, auth-int"';
const NONCE =
  'nonce="7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v", opaque="FQhe/qaU925kfnzjCev0ciny7QMkPqMAFRtzCUYo5tdS"';
const MUFASA = { username: 'Mufasa', password: 'Circle of Life' };
const CNONCE = 'f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ';

function challengeOf(...values: readonly string[]): Challenge {
  const challenge = chooseChallenge(values);
  assert.ok(challenge);
  return challenge;
}

function responseTo(challenge: Challenge): string | undefined {
  const value = answerChallenge(challenge, MUFASA, 'GET', '/dir/index.html', CNONCE);
  return /response="([^"]*)"/.exec(value)?.[1];
}

spec('softphone digest authentication', (it) => {
  const md5 = `Digest ${REALM}, algorithm=MD5, ${NONCE}`;
  const sha256 = `Digest ${REALM}, algorithm=SHA-256, ${NONCE}`;

  it('reproduces the RFC 7616 example with MD5 and SHA-256', () => {
    assert.is(responseTo(challengeOf(md5)), '8ca523f5e9506fed4657c9700eebdbec');
    assert.is(
      responseTo(challengeOf(sha256)),
      '753927fa0e85d155564e2e272a28d1802ca10daf4496794697cf8db5856cb6c1',
    );
  });

  it('prefers SHA-256, defaults to MD5 and rejects other algorithms', () => {
    assert.is(challengeOf(md5, sha256).algorithm, 'SHA-256');
    assert.is(challengeOf('Digest realm="r", nonce="n"').algorithm, 'MD5');
    assert.is(
      chooseChallenge(['Digest realm="r", nonce="n", algorithm=SHA-512-256', 'Basic realm="r"']),
      undefined,
    );
  });

  it('echoes opaque and uses a nonce count of 1', () => {
    const value = answerChallenge(challengeOf(md5), MUFASA, 'GET', '/', CNONCE);
    assert.match(value, 'opaque="FQhe/qaU925kfnzjCev0ciny7QMkPqMAFRtzCUYo5tdS"');
    assert.match(value, 'nc=00000001');
  });

  it('omits qop and cnonce for a challenge that predates RFC 2617', () => {
    const value = answerChallenge(challengeOf('Digest realm="r", nonce="n"'), MUFASA, 'GET', '/', CNONCE);
    assert.not.match(value, 'qop');
    assert.not.match(value, 'cnonce');
  });

  it('distinguishes a stale nonce from a wrong password', () => {
    assert.is(challengeOf('Digest realm="r", nonce="n", stale=TRUE').isStale, true);
    assert.is(challengeOf(md5).isStale, false);
  });
});
