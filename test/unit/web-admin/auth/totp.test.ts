import { encodeBase32 } from '#cluster/base/base32.js';
import { totpCode, totpStepOf } from '#test/support/panel/totp-code.js';
import { findTotpStep, totpUri } from '#web-admin/auth/totp.js';
import { assert, spec } from '#test/support/spec.js';

const KEY = encodeBase32(Buffer.from('12345678901234567890'));

spec('TOTP', (it) => {
  it('matches the test vectors of RFC 6238 appendix B', () => {
    const vectors = [
      [59, '94287082'],
      [1_111_111_109, '07081804'],
      [1_111_111_111, '14050471'],
      [1_234_567_890, '89005924'],
      [2_000_000_000, '69279037'],
      [20_000_000_000, '65353130'],
    ] as const;
    for (const [seconds, code] of vectors)
      assert.is(findTotpStep(KEY, code.slice(-6), seconds * 1000), Math.floor(seconds / 30));
  });

  it('matches the counter-based test vectors of RFC 4226 appendix D', () => {
    const codes = ['755224', '287082', '359152', '969429', '338314'];
    assert.equal(
      codes.map((code, counter) => findTotpStep(KEY, code, counter * 30_000)),
      [0, 1, 2, 3, 4],
    );
  });

  it('accepts a drift of one time step and no more', () => {
    const atMs = 1_800_000_000_000;
    const step = totpStepOf(atMs);
    for (const [drift, found] of [
      [-2, undefined],
      [-1, step - 1],
      [0, step],
      [1, step + 1],
      [2, undefined],
    ] as const)
      assert.is(findTotpStep(KEY, totpCode(KEY, step + drift), atMs), found);
    assert.is(findTotpStep(KEY, '12345', atMs), undefined);
  });

  it('encodes secrets in base32 as in RFC 4648 section 10', () => {
    assert.is(encodeBase32(Buffer.from('foobar')), 'MZXW6YTBOI');
  });

  it('builds an otpauth URI for authenticator apps', () => {
    const uri = new URL(totpUri(KEY, 'wang.fang', 'Wardline box'));
    assert.is(uri.protocol, 'otpauth:');
    assert.is(uri.searchParams.get('secret'), KEY);
    assert.is(uri.searchParams.get('issuer'), 'Wardline box');
    assert.match(uri.href, /Wardline%20box:wang\.fang/);
  });
});
