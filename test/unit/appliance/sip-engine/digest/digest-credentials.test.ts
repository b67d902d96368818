import { findNonceCount, parseDigestCredentials } from '#appliance/sip-engine/digest/digest-credentials.js';
import { SipSyntaxError } from '#appliance/sip-engine/message/sip-syntax-error.js';
import { assert, spec } from '#test/support/spec.js';

const LEAST = 'username="u", realm="r", nonce="n", uri="sip:h", response="0"';

spec('digest-credentials', (it) => {
  it('parses variations in case, spacing and quoting', () => {
    const value =
      ' dIgEsT\tusername = "a \\"b\\"" ,realm="r",nonce="n=",uri="sip:1@h;transport=tcp",response="ff",' +
      'algorithm=SHA-256,cnonce="c\\\\d",opaque="",qop="auth",NC=0000000a,other=thing';
    assert.equal(parseDigestCredentials(value), {
      username: 'a "b"',
      realm: 'r',
      nonce: 'n=',
      uri: 'sip:1@h;transport=tcp',
      response: 'ff',
      algorithm: 'SHA-256',
      cnonce: 'c\\\\d',
      qop: 'auth',
      nc: '0000000a',
      hidesUsername: false,
    });
  });

  it('decodes a UTF-8 username', () => {
    const wire = Buffer.from('Digest username="护士", realm="r", nonce="n", uri="u", response=""').toString(
      'latin1',
    );
    assert.is(parseDigestCredentials(wire)?.username, '护士');
  });

  it('returns undefined for other schemes', () => {
    assert.is(parseDigestCredentials('Basic dXNlcjpwYXNz'), undefined);
    assert.is(parseDigestCredentials('Bearer a.b.c'), undefined);
  });

  it('detects userhash and username*', () => {
    assert.ok(parseDigestCredentials(`Digest ${LEAST}, userhash=true`)?.hidesUsername);
    assert.not.ok(parseDigestCredentials(`Digest ${LEAST}, userhash=false`)?.hidesUsername);
    const extended = LEAST.replace('username="u"', "username*=UTF-8''u");
    assert.ok(parseDigestCredentials(`Digest ${extended}`)?.hidesUsername);
  });

  it('rejects malformed or ambiguous credentials', () => {
    for (const value of [
      '',
      'Digest',
      'Digest ',
      'Digest username',
      'Digest username=',
      `Digest ${LEAST},`,
      `Digest ,${LEAST}`,
      `Digest ${LEAST}, realm="other"`,
      `Digest ${LEAST}, REALM="other"`,
      `Digest ${LEAST} x`,
      `Digest ${LEAST}; x=y`,
      'Digest username="u, realm="r"',
      'Digest username="u", realm="r", nonce="n", uri="sip:h", response="0',
      'Digest username="u", realm="r", nonce="n", uri="sip:h"',
      'Digest username="u", realm="r", nonce="n", response="0"',
    ]) {
      assert.throws(() => parseDigestCredentials(value), SipSyntaxError, value);
    }
  });

  it('accepts only eight hexadecimal digits as a nonce count, and not zero', () => {
    assert.is(findNonceCount('00000001'), 1);
    assert.is(findNonceCount('fFfFfFfF'), 0xffffffff);
    for (const bad of [
      undefined,
      '',
      '1',
      '00000000',
      '0000001',
      '000000001',
      '0000000g',
      '0x000001',
      '-0000001',
    ])
      assert.is(findNonceCount(bad), undefined, bad);
  });
});
