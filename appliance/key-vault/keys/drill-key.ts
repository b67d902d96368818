/**
 * The key for the recordings of shadow drills, which is the only one that works without a grant (docs/adr/0057). It is
 * not part of the keyring, so no real recording is encrypted or rewrapped to it, and it can reach no other key.
 */
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import {
  armourCertificate,
  describePublicKey,
  encryptionSubkeyPackets,
  primaryPackets,
  type PublicKey,
} from '#cluster/openpgp/certificate.js';
import { findSessionKey } from '#cluster/openpgp/key-packet.js';
import { refusal } from '../errors.js';
import type { Journal } from '../journal/journal.js';
import type { KeyUsage, Token } from '../token/token.js';

/** `findKeyName` does not accept these labels. */
const LABELS: Readonly<Record<KeyUsage, string>> = {
  sign: 'wardline-drill primary',
  derive: 'wardline-drill encryption',
};
/** The dates are fixed, so that the certificate can be rebuilt from the token alone. */
const CREATED_WALL_MS = Date.UTC(2020, 0);
const EXPIRES_WALL_MS = Date.UTC(2100, 0);

export class DrillKey {
  readonly #token: Token;
  readonly #journal: Journal;

  constructor(token: Token, journal: Journal) {
    this.#token = token;
    this.#journal = journal;
  }

  /** Returns the armoured certificate. */
  certificate(): string {
    const primary = {
      ...this.#open('sign'),
      sign: (digest: Buffer) => this.#token.sign(LABELS.sign, digest),
    };
    return armourCertificate([
      primaryPackets(primary, 'Wardline drill key', false),
      encryptionSubkeyPackets(primary, this.#open('derive'), EXPIRES_WALL_MS),
    ]);
  }

  /** @throws VAULT_REFUSED unless the packet is encrypted to the drill key. */
  unwrap(peer: string, { packet }: KeyPacket): Buffer {
    const { fingerprint } = this.#open('derive');
    const sessionKey = findSessionKey(Buffer.from(packet, 'base64'), fingerprint, (point) =>
      this.#token.derive(LABELS.derive, point),
    );
    if (sessionKey === undefined) throw refusal('the packet is not for the drill key, so it needs a grant');
    this.#journal.append({ type: 'drillKeyUsed', peer, fingerprint });
    return sessionKey;
  }

  /** Generates the key on first use. */
  #open(usage: KeyUsage): PublicKey {
    const label = LABELS[usage];
    if (!this.#token.isPresent(label)) this.#token.generate(label, usage);
    return describePublicKey(usage, this.#token.publicPoint(label), CREATED_WALL_MS);
  }
}
