/** A software passkey (WebAuthn level 2, sections 6.1 and 7) that produces the responses a browser would send. */
import { createHash, createSign, generateKeyPairSync, randomBytes, type KeyObject } from 'node:crypto';
import { isoCBOR } from '@simplewebauthn/server/helpers';
import type { RelyingParty } from '#web-admin/auth/passkeys.js';

const PRESENT = 0x01;
const VERIFIED = 0x04;
const HAS_KEY = 0x40;

const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();

export class SoftwareAuthenticator {
  readonly #privateKey: KeyObject;
  readonly #publicKey: KeyObject;
  readonly #id = randomBytes(16);
  /** Authenticator data flags, including whether the user was verified by fingerprint or PIN. */
  readonly #flags: number;

  constructor({ isVerifying = true } = {}) {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    this.#privateKey = privateKey;
    this.#publicKey = publicKey;
    this.#flags = PRESENT | (isVerifying ? VERIFIED : 0);
  }

  register(challenge: string, relyingParty: RelyingParty): object {
    const length = Buffer.alloc(2);
    length.writeUInt16BE(this.#id.length);
    const authData = Buffer.concat([
      this.#data(relyingParty, this.#flags | HAS_KEY),
      Buffer.alloc(16),
      length,
      this.#id,
      this.#coseKey(),
    ]);
    const attestation = new Map<string, unknown>([
      ['fmt', 'none'],
      ['attStmt', new Map()],
      ['authData', new Uint8Array(authData)],
    ]);
    const attestationObject = Buffer.from(isoCBOR.encode(attestation as never)).toString('base64url');
    const clientData = this.#clientData('webauthn.create', challenge, relyingParty);
    return this.#answer({ clientDataJSON: clientData.toString('base64url'), attestationObject });
  }

  logIn(challenge: string, relyingParty: RelyingParty): object {
    const authData = this.#data(relyingParty, this.#flags);
    const clientData = this.#clientData('webauthn.get', challenge, relyingParty);
    const signed = Buffer.concat([authData, sha256(clientData)]);
    return this.#answer({
      clientDataJSON: clientData.toString('base64url'),
      authenticatorData: authData.toString('base64url'),
      signature: createSign('sha256').update(signed).sign(this.#privateKey).toString('base64url'),
    });
  }

  #data({ host }: RelyingParty, flags: number): Buffer {
    return Buffer.concat([sha256(host), Buffer.from([flags]), Buffer.alloc(4)]);
  }

  #clientData(type: string, challenge: string, { origin }: RelyingParty): Buffer {
    return Buffer.from(JSON.stringify({ type, challenge, origin, crossOrigin: false }));
  }

  /** Encodes the public key as a COSE key: EC2, ES256, P-256 (RFC 9053 section 7.1.1). */
  #coseKey(): Buffer {
    const { x = '', y = '' } = this.#publicKey.export({ format: 'jwk' });
    const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64url'));
    const key = new Map<number, unknown>([
      [1, 2],
      [3, -7],
      [-1, 1],
      [-2, bytes(x)],
      [-3, bytes(y)],
    ]);
    return Buffer.from(isoCBOR.encode(key as never));
  }

  #answer(response: object): object {
    const id = this.#id.toString('base64url');
    return { id, rawId: id, type: 'public-key', clientExtensionResults: {}, response };
  }
}
