import { isOperatingError } from '#cluster/base/errors.js';
import { readTlsMaterial } from '#appliance/sip-engine/running-engine.js';
import { assert, spec } from '#test/support/spec.js';

spec('TLS files', (it) => {
  it('names an unreadable file in the SIP_BAD_CERTIFICATE error', () => {
    const [keyFile, certFile] = ['/no/such/key.pem', '/no/such/certificate.pem'];
    assert.throws(
      () => readTlsMaterial({ tls: { keyFile, certFile, rejectUnauthorized: true } }),
      (error: unknown) =>
        isOperatingError(error, 'SIP_BAD_CERTIFICATE') && error.message.includes('/no/such/key.pem'),
    );
  });
});
