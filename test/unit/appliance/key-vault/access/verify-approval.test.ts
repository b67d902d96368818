import { createHash, generateKeyPairSync } from 'node:crypto';
import { findPublicKey, isValidApproval } from '#appliance/key-vault/access/verify-approval.js';
import { assert, spec } from '#test/support/spec.js';
import { createApprover, type TestApprover } from '#test/support/vault/test-approver.js';
import { createPasskey } from '#test/support/vault/test-passkey.js';

const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 });

spec('passkey approvals', (it) => {
  const statement = { kind: 'grant' };
  const p256 = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const isValid = ({ credential, sign: signStatement }: TestApprover, signed: object = statement): boolean =>
    isValidApproval(credential, statement, signStatement(signed));

  it('accepts ES256, EdDSA and RS256', () => {
    for (const pair of [p256, generateKeyPairSync('ed25519'), rsa])
      assert.ok(isValid(createPasskey(pair)), pair.publicKey.asymmetricKeyType);
  });

  it('rejects another statement, key, ceremony or origin, and an unverified user', () => {
    assert.not(isValid(createPasskey(p256), { kind: 'other' }));
    assert.not(
      isValid(
        createPasskey({ ...generateKeyPairSync('ec', { namedCurve: 'P-256' }), publicKey: p256.publicKey }),
      ),
    );
    assert.not(isValid(createPasskey(p256, { type: 'webauthn.create' })));
    assert.not(isValid(createPasskey(p256, { origin: 'https://evil.panel.example' })));
    assert.not(isValid(createPasskey(p256, { origin: 'not a URL' })));
    assert.not(isValid(createPasskey(p256, { flags: 0x01 })));
  });

  it('rejects an embedded page, an absent user and a missing assertion', () => {
    assert.not(isValid(createPasskey(p256, { crossOrigin: true })));
    assert.not(isValid(createPasskey(p256, { flags: 0x04 })));
    const { credential, sign } = createPasskey(p256);
    const { credentialId, signature } = sign(statement);
    assert.not(isValidApproval(credential, statement, { credentialId, signature }));
  });

  it('rejects a weak or malformed key', () => {
    assert.not(isValid(createPasskey(generateKeyPairSync('rsa', { modulusLength: 1024 }))));
    const { credential } = createPasskey(rsa);
    const hex = Buffer.from(credential.publicKey, 'base64url').toString('hex');
    // An array for the map, RS384 for RS256, and a text for the bytes of the modulus.
    for (const changed of [
      hex.replace('a4', '84'),
      hex.replace('390100', '390101'),
      hex.replace('590100', '790100'),
    ])
      assert.is(
        findPublicKey({ ...credential, publicKey: Buffer.from(changed, 'hex').toString('base64url') }),
        undefined,
      );
  });
});

spec('browser key approvals', (it) => {
  const { credential, sign } = createApprover('alice');

  it('cover exactly one statement, in any order of its fields', () => {
    assert.ok(isValidApproval(credential, { a: 1, b: 2 }, sign({ b: 2, a: 1 })));
    assert.not(isValidApproval(credential, { a: 1, b: 2 }, sign({ a: 1 })));
    assert.not(isValidApproval(credential, {}, createApprover('alice').sign({})));
  });

  it('need a P-256 key whose hash is the credential ID', () => {
    assert.not(isValidApproval({ ...credential, credentialId: 'chosen' }, {}, sign({})));
    const spki = generateKeyPairSync('ec', { namedCurve: 'secp224r1' }).publicKey.export({
      format: 'der',
      type: 'spki',
    });
    const credentialId = createHash('sha256').update(spki).digest('base64url');
    assert.is(
      findPublicKey({ ...credential, credentialId, publicKey: spki.toString('base64url') }),
      undefined,
    );
  });
});
