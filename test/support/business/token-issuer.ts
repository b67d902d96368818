/** Makes sign-in tokens, also faulty ones, without the library that checks them. */
import { constants, generateKeyPairSync, randomUUID, sign, type KeyObject } from 'node:crypto';

export const AUDIENCE = 'https://chat.hospital.example';

export const encodePart = (value: unknown): string =>
  Buffer.from(JSON.stringify(value)).toString('base64url');

export class TokenIssuer {
  readonly pair: { readonly publicKey: KeyObject; readonly privateKey: KeyObject };
  /** What an operator enters in the panel. */
  readonly key: Readonly<Record<'name' | 'issuer' | 'publicKey', string>>;
  readonly #wallMs: () => number;

  constructor(wallMs = Date.now, pair = generateKeyPairSync('ec', { namedCurve: 'P-256' })) {
    this.pair = pair;
    this.#wallMs = wallMs;
    const publicKey = pair.publicKey.export({ type: 'spki', format: 'pem' });
    this.key = { name: '医院公众号', issuer: 'hospital-wechat', publicKey };
  }

  /** Returns the header and the claims of a token for patient P1, with these changes. */
  unsigned(claims: object = {}, header: object = {}): string {
    const iat = Math.floor(this.#wallMs() / 1000);
    const usual = { iss: this.key.issuer, aud: AUDIENCE, sub: 'P1', jti: randomUUID(), iat, exp: iat + 120 };
    return `${encodePart({ alg: 'ES256', typ: 'JWT', ...header })}.${encodePart({ ...usual, ...claims })}`;
  }

  token(claims: object = {}, header: Readonly<Record<string, unknown>> = {}): string {
    return this.sign(this.unsigned(claims, header), header['alg'] === 'PS256');
  }

  sign(text: string, isPss = false): string {
    const key = this.pair.privateKey;
    const pss = isPss ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 } : {};
    const digest = key.asymmetricKeyType === 'ed25519' ? null : 'sha256';
    return `${text}.${sign(digest, Buffer.from(text), { key, dsaEncoding: 'ieee-p1363', ...pss }).toString('base64url')}`;
  }
}
