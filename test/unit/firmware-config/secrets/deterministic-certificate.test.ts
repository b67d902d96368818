import { createPrivateKey, X509Certificate } from 'node:crypto';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { deriveCertificate } from '#firmware-config/secrets/deterministic-certificate.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import {
  makeLiveStateCertificate,
  makeLiveStatePassword,
  makeNonceKey,
} from '#firmware-config/secrets/telephony-secrets.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony } = parseExampleCalls(parseSite(exampleSite()));

spec('derived certificate', (it) => {
  it('is self-signed and valid at any date', () => {
    const { certificate, key } = deriveCertificate(Buffer.alloc(32, 7), 'wardline live state');
    const x509 = new X509Certificate(certificate);
    assert.is(x509.subject, 'CN=wardline live state');
    assert.ok(x509.verify(x509.publicKey));
    assert.ok(x509.checkPrivateKey(createPrivateKey(key)));
    assert.ok(Date.parse(x509.validFrom) <= 0, x509.validFrom);
    assert.match(x509.validTo, /^Dec 31 .* 9999/);
  });

  it('is identical for the same secret and different for another', () => {
    const made = makeLiveStateCertificate(telephony);
    assert.equal(makeLiveStateCertificate(telephony), made);
    assert.is.not(makeLiveStateCertificate({ sharedSecret: 'f'.repeat(64) }).key, made.key);
  });

  it('comes with a URL-safe Redis password that differs from the other keys', () => {
    const password = makeLiveStatePassword(telephony);
    assert.match(password, /^[0-9a-f]{64}$/);
    assert.is.not(password, makeNonceKey(telephony));
  });
});
