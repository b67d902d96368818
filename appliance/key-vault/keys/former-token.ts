/**
 * The software token from which the vault has moved to a hardware token (docs/adr/0192). It only decrypts. The journal has its
 * PIN, encrypted to a key of the hardware token, so the hardware token's PIN unlocks both.
 */
import { createCipheriv, createDecipheriv, createECDH, hkdfSync } from 'node:crypto';
import { isOperatingError } from '#cluster/base/errors.js';
import type { EncryptedPin } from '../journal/events.js';
import type { Journal } from '../journal/journal.js';
import type { Token } from '../token/token.js';

/** `findKeyName` does not accept this label, so no recording is encrypted to the key. */
const LABEL = 'wardline-former-token';
const CIPHER = 'aes-256-gcm';
/** Each key encrypts one message. */
const NONCE = Buffer.alloc(12);

const keyOf = (secret: Buffer): Buffer => Buffer.from(hkdfSync('sha256', secret, '', LABEL, 32));

export class FormerToken {
  readonly token: Token;
  readonly #present: Token;
  #pin: EncryptedPin | undefined;

  constructor(token: Token, present: Token, journal: Journal) {
    this.token = token;
    this.#present = present;
    journal.subscribe((event) => {
      if (event.type === 'tokenReplaced') this.#pin = event.formerPin;
    });
  }

  /** @throws VAULT_TOKEN_FAILED, or an Error if the hardware token cannot decrypt the result. */
  encryptPin(pin: string): EncryptedPin {
    if (!this.#present.isPresent(LABEL)) this.#present.generate(LABEL, 'derive');
    const ephemeral = createECDH('secp384r1');
    const point = ephemeral.generateKeys('base64');
    const secret = ephemeral.computeSecret(this.#present.publicPoint(LABEL));
    const cipher = createCipheriv(CIPHER, keyOf(secret), NONCE);
    const text = Buffer.concat([cipher.update(pin), cipher.final()]).toString('base64');
    const encrypted = { point, text, tag: cipher.getAuthTag().toString('base64') };
    this.#decrypt(encrypted);
    return encrypted;
  }

  /** If the token is lost or damaged, the vault works without it and reports its keys as missing. */
  login(): void {
    this.token.disconnect();
    if (this.#pin === undefined) return;
    try {
      this.token.login(this.#decrypt(this.#pin));
    } catch (error) {
      if (!isOperatingError(error)) throw error;
    }
  }

  #decrypt({ point, text, tag }: EncryptedPin): string {
    const secret = this.#present.derive(LABEL, Buffer.from(point, 'base64'));
    const decipher = createDecipheriv(CIPHER, keyOf(secret), NONCE).setAuthTag(Buffer.from(tag, 'base64'));
    return Buffer.concat([decipher.update(text, 'base64'), decipher.final()]).toString();
  }
}
