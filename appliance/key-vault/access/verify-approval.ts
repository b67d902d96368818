/** Verifies a person's signature over a statement, made with a browser key or a passkey. Pure. */
import { createHash, createPublicKey, verify, type KeyObject, type webcrypto } from 'node:crypto';
import { canonicalize } from 'json-canonicalize';
import { PASSKEY_ALGORITHMS, type Approval, type ApproverCredential } from '#cluster/contracts/key-vault.js';

const RP_ID_HASH_BYTES = 32;
const USER_PRESENT_AND_VERIFIED = 0x05;
const RSA_BITS_MIN = 2048;
const CBOR = { unsigned: 0, negative: 1, bytes: 2, map: 5 } as const;
/** The COSE labels of RFC 9052 section 7.1 and the algorithms of RFC 9053. */
const COSE = { algorithm: 3, ...PASSKEY_ALGORITHMS } as const;

function bytesOf(base64url: string): Buffer {
  return Buffer.from(base64url, 'base64url');
}

function digestOf(data: Buffer | string): Buffer {
  return createHash('sha256').update(data).digest();
}

/** Reads a COSE key: a CBOR map of small integers and byte strings. Byte strings are returned in base64url. */
function parseCoseMap(bytes: Buffer): ReadonlyMap<unknown, number | string> {
  let offset = 0;
  const readHead = (): { major: number; argument: number } => {
    const first = bytes.readUInt8(offset);
    const extraBytes = Math.max(0, (first & 31) - 23);
    if (extraBytes > 2) throw new RangeError('unsupported CBOR length');
    const argument = extraBytes === 0 ? first & 31 : bytes.readUIntBE(offset + 1, extraBytes);
    offset += 1 + extraBytes;
    return { major: first >> 5, argument };
  };
  const readValue = (): number | string => {
    const { major, argument } = readHead();
    if (major === CBOR.unsigned) return argument;
    if (major === CBOR.negative) return -1 - argument;
    if (major !== CBOR.bytes) throw new RangeError('unsupported CBOR type');
    offset += argument;
    return bytes.toString('base64url', offset - argument, offset);
  };
  const { major, argument } = readHead();
  if (major !== CBOR.map) throw new RangeError('not a CBOR map');
  return new Map(Array.from({ length: argument }, () => [readValue(), readValue()]));
}

function parseCoseKey(bytes: Buffer): webcrypto.JsonWebKey {
  const map = parseCoseMap(bytes);
  const field = (label: number): string => String(map.get(label));
  const algorithm = map.get(COSE.algorithm);
  if (algorithm === COSE.es256) return { kty: 'EC', crv: 'P-256', x: field(-2), y: field(-3) };
  if (algorithm === COSE.eddsa) return { kty: 'OKP', crv: 'Ed25519', x: field(-2) };
  if (algorithm === COSE.rs256) return { kty: 'RSA', n: field(-1), e: field(-2) };
  throw new RangeError('unsupported COSE algorithm');
}

/** Returns undefined if the key is malformed or weak, or if a browser key does not match its credential ID. */
export function findPublicKey({ kind, credentialId, publicKey }: ApproverCredential): KeyObject | undefined {
  const bytes = bytesOf(publicKey);
  try {
    if (kind === 'passkey') {
      const key = createPublicKey({ key: parseCoseKey(bytes), format: 'jwk' });
      return (key.asymmetricKeyDetails?.modulusLength ?? RSA_BITS_MIN) >= RSA_BITS_MIN ? key : undefined;
    }
    const key = createPublicKey({ key: bytes, format: 'der', type: 'spki' });
    const isP256 = key.asymmetricKeyDetails?.namedCurve === 'prime256v1';
    return isP256 && digestOf(bytes).toString('base64url') === credentialId ? key : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Follows WebAuthn level 2 section 7.2. An authenticator uses a credential for one relying party only, so the vault needs
 * no host name of its own: it checks that the page was served from exactly that relying party.
 */
function isValidAssertion(key: KeyObject, statement: Buffer, { signature, assertion }: Approval): boolean {
  if (assertion === undefined) return false;
  const authenticatorData = bytesOf(assertion.authenticatorData);
  const clientDataJson = bytesOf(assertion.clientDataJSON);
  const { type, challenge, origin, crossOrigin } = JSON.parse(clientDataJson.toString()) as Record<
    string,
    unknown
  >;
  return (
    type === 'webauthn.get' &&
    challenge === digestOf(statement).toString('base64url') &&
    crossOrigin !== true &&
    authenticatorData.subarray(0, RP_ID_HASH_BYTES).equals(digestOf(new URL(String(origin)).hostname)) &&
    (authenticatorData.readUInt8(RP_ID_HASH_BYTES) & USER_PRESENT_AND_VERIFIED) ===
      USER_PRESENT_AND_VERIFIED &&
    verify(
      key.asymmetricKeyType === 'ed25519' ? null : 'sha256',
      Buffer.concat([authenticatorData, digestOf(clientDataJson)]),
      key,
      bytesOf(signature),
    )
  );
}

export function isValidApproval(
  credential: ApproverCredential,
  statement: object,
  approval: Approval,
): boolean {
  const key = findPublicKey(credential);
  if (key === undefined) return false;
  try {
    const bytes = Buffer.from(canonicalize(statement));
    return credential.kind === 'passkey'
      ? isValidAssertion(key, bytes, approval)
      : verify('sha256', bytes, { key, dsaEncoding: 'ieee-p1363' }, bytesOf(approval.signature));
  } catch {
    // The assertion is malformed.
    return false;
  }
}
