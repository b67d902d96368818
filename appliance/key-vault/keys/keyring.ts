/** The vault's keys and certificates. The private halves are in the token; the journal holds the public parts. */
import { createECDH } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type { DestructionCertificate } from '#cluster/contracts/key-vault.js';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import {
  armourCertificate,
  describePublicKey,
  encryptionSubkeyPackets,
  primaryPackets,
  signDetached,
  signingSubkeyPackets,
  type SigningKey,
} from '#cluster/openpgp/certificate.js';
import { findSessionKey } from '#cluster/openpgp/key-packet.js';
import { findInnerKeyPacket, isWrappedKeyPacket } from '#cluster/sm/recording-envelope.js';
import { sm2PublicKeyOf } from '#cluster/sm/sm2.js';
import { refusal, vaultErrors } from '../errors.js';
import type { KeyAdded, VaultEvent } from '../journal/events.js';
import type { Journal } from '../journal/journal.js';
import type { KeyUsage, Token } from '../token/token.js';
import {
  CERTIFICATE_NAMES,
  duePeriod,
  findKeyName,
  formatLabel,
  isEncryptionKey,
  periodExpiryWallMs,
  type CertificateName,
  type KeyName,
} from './key-plan.js';
import { openSm2Key } from './sm2-key.js';

/** Keys are dated back, so that a recorder whose clock is slightly behind does not see a key from the future. */
const BACKDATE_MS = 5 * 60_000;

export interface StoredKey extends KeyName {
  readonly fingerprint: string;
  readonly packets: Buffer;
  /** It is in the former token, and only decrypts. */
  isFormer?: true;
  destroyed?: { readonly wallMs: number; readonly certificate: DestructionCertificate };
}

export interface KeyringOptions {
  readonly siteId: string;
  readonly vaultId: string;
  readonly token: Token;
  readonly formerToken?: Token;
  readonly journal: Pick<Journal, 'subscribe' | 'append' | 'ensureWritable'>;
  readonly clock: Clock;
}

function usageOf(name: KeyName): KeyUsage {
  return isEncryptionKey(name) ? 'derive' : 'sign';
}

export class Keyring {
  readonly #options: KeyringOptions;
  /** The former keys and then the others, each oldest first. */
  #keys: StoredKey[] = [];
  #missing = new Set<StoredKey>();

  constructor(options: KeyringOptions) {
    this.#options = options;
    options.journal.subscribe((event, wallMs) => {
      this.#apply(event, wallMs);
    });
  }

  get keys(): readonly StoredKey[] {
    return this.#keys;
  }

  /** The keys that the token lacked at the last login, although they were never destroyed. */
  get missing(): readonly StoredKey[] {
    return [...this.#missing].filter((key) => key.destroyed === undefined);
  }

  /** The keys that the present token holds. */
  get usableKeys(): readonly StoredKey[] {
    return this.#keys.filter(
      (key) => key.destroyed === undefined && !key.isFormer && !this.#missing.has(key),
    );
  }

  /** The keys of the former token that have not been destroyed. */
  get formerKeys(): readonly StoredKey[] {
    return this.#keys.filter((key) => key.isFormer && key.destroyed === undefined);
  }

  certificate(name: CertificateName): string {
    const keys = this.usableKeys.filter((key) => key.certificate === name);
    const subkeys = keys.filter((key) => key.role !== 'primary');
    return armourCertificate([this.getKey(name, 'primary'), ...subkeys].map((key) => key.packets));
  }

  getKey(certificate: CertificateName, role: 'primary' | 'signing'): StoredKey {
    const key = this.#findKey(certificate, role);
    if (key === undefined) throw vaultErrors.VAULT_SEALED({ reason: `it has no ${certificate} key` });
    return key;
  }

  /** Asks the token whether it holds this vault's primary keys. True before there are any. */
  isOwnToken(): boolean {
    const { token } = this.#options;
    return this.primaryLabels.every((label) => token.isPresent(label));
  }

  get primaryLabels(): readonly string[] {
    return this.#keys.filter((key) => key.role === 'primary').map((key) => formatLabel(key));
  }

  /**
   * Compares the journal with the token after a login. Keys that only the token has are added: they result from a crash
   * during generation, or from a lost journal. A destroyed key that a restored backup has brought back is destroyed again.
   */
  reconcile(): void {
    const { token, formerToken } = this.#options;
    const labels = new Set(token.listKeys());
    const formerLabels = new Set(formerToken?.isLoggedIn === true ? formerToken.listKeys() : []);
    this.#missing = new Set();
    for (const key of this.#keys) {
      const isInToken = (key.isFormer ? formerLabels : labels).delete(formatLabel(key));
      if (!isInToken) this.#missing.add(key);
      else if (key.destroyed !== undefined) this.#tokenOf(key).destroy(formatLabel(key));
    }
    const unknown = [...labels].flatMap((label) => findKeyName(label) ?? []);
    for (const name of unknown.filter(({ role }) => role === 'primary')) this.#add(name);
    for (const name of unknown.filter(({ role }) => role !== 'primary')) this.#add(name);
  }

  /**
   * Generates the keys that do not exist yet, including those of a new quarter.
   * @param replaced Each of their classes and quarters gets a key too, so that a recording keeps its date of destruction.
   */
  generateDue(replaced: readonly KeyName[] = []): void {
    for (const certificate of CERTIFICATE_NAMES)
      if (this.#findKey(certificate, 'primary') === undefined) this.#generate(certificate, 'primary');
    if (this.#findKey('export', 'signing') === undefined) this.#generate('export', 'signing');
    const period = duePeriod(this.#options.clock.wallMs());
    const others = replaced
      .filter(({ role }) => role !== period)
      .toSorted((a, b) => a.role.localeCompare(b.role));
    // Recorders use the newest key, so those that are due come last.
    for (const { certificate, role } of [
      ...others,
      ...RETENTION_CLASSES.map((certificate) => ({ certificate, role: period })),
    ])
      if (this.#findKey(certificate, role) === undefined) this.#generate(certificate, role);
  }

  /**
   * Gives an empty token the successors of these keys, and changes nothing in the journal. Keys that an interrupted attempt has
   * left in the token are kept.
   */
  prepareSuccessors(): { readonly keyring: Keyring; readonly keys: readonly KeyAdded[] } {
    const keys: KeyAdded[] = [];
    const keyring: Keyring = new Keyring({
      ...this.#options,
      journal: {
        subscribe: () => undefined,
        ensureWritable: () => undefined,
        append: (event) => {
          if (event.type === 'keyAdded') keys.push(event);
          keyring.#apply(event, 0);
        },
      },
    });
    keyring.reconcile();
    keyring.generateDue(this.#keys.filter((key) => isEncryptionKey(key) && key.destroyed === undefined));
    return { keyring, keys };
  }

  /** Generates an encryption subkey for each class. */
  rotate(): void {
    const period = duePeriod(this.#options.clock.wallMs());
    for (const certificate of RETENTION_CLASSES) this.#generate(certificate, period);
  }

  /** Returns undefined for an invalid packet, and for one whose key is unknown or destroyed. */
  findSessionKey({ fingerprint, packet }: KeyPacket): Buffer | undefined {
    const key = this.#findEncryptionKey(fingerprint);
    if (key === undefined) return undefined;
    const [token, label] = [this.#tokenOf(key), formatLabel(key)];
    const stored = Buffer.from(packet, 'base64');
    const inner = isWrappedKeyPacket(stored) ? findInnerKeyPacket(openSm2Key(token, label), stored) : stored;
    return inner && findSessionKey(inner, fingerprint, (point) => token.derive(label, point));
  }

  /** Derives the key twice before it is published, because recordings encrypted to a wrong key would be lost. */
  sm2PublicKey(fingerprint: string): string {
    const key = this.#findEncryptionKey(fingerprint);
    if (key === undefined) throw refusal('the vault has no such encryption key');
    const [token, label] = [this.#tokenOf(key), formatLabel(key)];
    const [first, second] = [openSm2Key(token, label), openSm2Key(token, label)];
    if (first !== second)
      throw vaultErrors.VAULT_TOKEN_FAILED({ problem: `ECDH with the key "${label}" is not repeatable` });
    return sm2PublicKeyOf(first);
  }

  /** The export subkey is the only key that signs a digest chosen by a caller. It can certify nothing. */
  signExport(digest: Buffer): Buffer {
    return this.#options.token.sign(formatLabel(this.getKey('export', 'signing')), digest);
  }

  destroy(key: StoredKey, statement: string): DestructionCertificate {
    const { journal, clock } = this.#options;
    const signature = signDetached(
      this.#open(this.getKey('destruction', 'primary')),
      statement,
      clock.wallMs(),
    );
    if (!key.isFormer || !this.#missing.has(key)) this.#tokenOf(key).destroy(formatLabel(key));
    const certificate = { statement, signature };
    journal.append({ type: 'keyDestroyed', fingerprint: key.fingerprint, certificate });
    return certificate;
  }

  #findEncryptionKey(fingerprint: string): StoredKey | undefined {
    const key = this.#keys.find((candidate) => candidate.fingerprint === fingerprint);
    return key !== undefined && key.destroyed === undefined && isEncryptionKey(key) ? key : undefined;
  }

  #tokenOf({ isFormer }: StoredKey): Token {
    const { token, formerToken = token } = this.#options;
    return isFormer ? formerToken : token;
  }

  #findKey(certificate: CertificateName, role: string): StoredKey | undefined {
    return this.usableKeys.find((key) => key.certificate === certificate && key.role === role);
  }

  #open(name: KeyName): SigningKey {
    const { token } = this.#options;
    const label = formatLabel(name);
    return {
      ...describePublicKey(usageOf(name), token.publicPoint(label), name.createdWallMs),
      sign: (digest) => token.sign(label, digest),
    };
  }

  #generate(certificate: CertificateName, role: string): void {
    const { token, journal, clock } = this.#options;
    journal.ensureWritable();
    const nowWallMs = clock.wallMs();
    if (nowWallMs < (this.#findKey(certificate, 'primary')?.createdWallMs ?? 0))
      throw refusal("the vault host's clock is earlier than the key ceremony");
    // Recorders choose the newest subkey, so no two may have the same creation time. A key from the future, which a wrong
    // clock has caused, must not date all later keys.
    const earlier = this.#keys.filter(
      (key) => key.certificate === certificate && key.createdWallMs <= nowWallMs,
    );
    const createdWallMs = Math.max(
      Math.floor((nowWallMs - BACKDATE_MS) / 1000) * 1000,
      ...earlier.map((key) => key.createdWallMs + 1000),
    );
    const name = { certificate, role, createdWallMs };
    token.generate(formatLabel(name), usageOf(name));
    try {
      this.#add(name);
    } catch (error) {
      token.destroy(formatLabel(name));
      throw error;
    }
  }

  /** Tests a key before it is published, because recordings encrypted to a key that does not work would be lost. */
  #test(name: KeyName): void {
    const { token } = this.#options;
    const label = formatLabel(name);
    if (token.isExtractable(label))
      throw vaultErrors.VAULT_TOKEN_FAILED({ problem: `it allows the key "${label}" to be exported` });
    if (usageOf(name) === 'sign') return;
    const ephemeral = createECDH('secp384r1');
    const secret = token.derive(label, ephemeral.generateKeys());
    if (!secret.equals(ephemeral.computeSecret(token.publicPoint(label))))
      throw vaultErrors.VAULT_TOKEN_FAILED({ problem: `ECDH with the key "${label}" gives a wrong result` });
  }

  #add(name: KeyName): void {
    this.#test(name);
    const key = this.#open(name);
    this.#options.journal.append({
      type: 'keyAdded',
      label: formatLabel(name),
      fingerprint: key.fingerprint,
      packets: this.#certify(name, key).toString('base64'),
    });
  }

  #certify({ certificate, role, createdWallMs }: KeyName, key: SigningKey): Buffer {
    const { siteId, vaultId } = this.#options;
    if (role === 'primary')
      return primaryPackets(
        key,
        `Wardline ${siteId} vault ${vaultId} (${certificate})`,
        certificate === 'destruction',
      );
    const primary = this.#open(this.getKey(certificate, 'primary'));
    if (role === 'signing') return signingSubkeyPackets(primary, key);
    // A key for a past quarter expires at once. In OpenPGP a lifetime of 0 means for ever.
    return encryptionSubkeyPackets(primary, key, Math.max(periodExpiryWallMs(role), createdWallMs + 1000));
  }

  #apply(event: VaultEvent, wallMs: number): void {
    if (event.type === 'keyAdded') {
      const name = findKeyName(event.label);
      if (name === undefined) return;
      this.#keys.push({
        ...name,
        fingerprint: event.fingerprint,
        packets: Buffer.from(event.packets, 'base64'),
      });
      this.#keys.sort(
        (one, other) =>
          Number(!one.isFormer) - Number(!other.isFormer) || one.createdWallMs - other.createdWallMs,
      );
    } else if (event.type === 'keyDestroyed') {
      const key = this.#keys.find(({ fingerprint }) => fingerprint === event.fingerprint);
      if (key !== undefined) key.destroyed = { wallMs, certificate: event.certificate };
    } else if (event.type === 'tokenReplaced') {
      this.#keys = this.#keys.filter(isEncryptionKey);
      for (const key of this.#keys) key.isFormer = true;
      for (const added of event.keys) this.#apply(added, wallMs);
    } else if (event.type === 'tokenAbandoned') {
      this.#keys = this.#keys.filter((key) => key.destroyed !== undefined);
      this.#missing.clear();
    }
  }
}
