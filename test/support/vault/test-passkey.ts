/** A person who signs statements for the key vault with a passkey. */
import { createHash, sign, type KeyObject } from 'node:crypto';
import { isoCBOR } from '@simplewebauthn/server/helpers';
import { canonicalize } from 'json-canonicalize';
import type { TestApprover } from './test-approver.js';

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();

function coseKeyOf(publicKey: KeyObject): string {
  const jwk = publicKey.export({ format: 'jwk' });
  const bytes = (name: 'x' | 'y' | 'n' | 'e'): Uint8Array =>
    Uint8Array.from(Buffer.from(jwk[name]!, 'base64url'));
  const map = new Map<number, number | Uint8Array>();
  if (jwk.kty === 'EC') map.set(1, 2).set(3, -7).set(-1, 1).set(-2, bytes('x')).set(-3, bytes('y'));
  else if (jwk.kty === 'OKP') map.set(1, 1).set(3, -8).set(-1, 6).set(-2, bytes('x'));
  else map.set(1, 3).set(3, -257).set(-1, bytes('n')).set(-2, bytes('e'));
  return Buffer.from(isoCBOR.encode(map)).toString('base64url');
}

export function createPasskey(
  { publicKey, privateKey }: { publicKey: KeyObject; privateKey: KeyObject },
  {
    flags = 0x05,
    ...clientData
  }: { flags?: number; type?: string; origin?: string; crossOrigin?: boolean } = {},
): TestApprover {
  const credentialId = 'passkey-1';
  return {
    credential: {
      kind: 'passkey',
      credentialId,
      accountId: 'paula',
      accountName: 'paula',
      publicKey: coseKeyOf(publicKey),
    },
    sign: (statement) => {
      const challenge = sha256(canonicalize(statement)).toString('base64url');
      const json = JSON.stringify({
        type: 'webauthn.get',
        challenge,
        origin: 'https://panel.example:8443',
        ...clientData,
      });
      const authenticatorData = Buffer.concat([sha256('panel.example'), Buffer.of(flags, 0, 0, 0, 0)]);
      const algorithm = privateKey.asymmetricKeyType === 'ed25519' ? null : 'sha256';
      return {
        credentialId,
        signature: sign(algorithm, Buffer.concat([authenticatorData, sha256(json)]), privateKey).toString(
          'base64url',
        ),
        assertion: {
          authenticatorData: authenticatorData.toString('base64url'),
          clientDataJSON: Buffer.from(json).toString('base64url'),
        },
      };
    },
  };
}
