/**
 * Exports the vault for the backup target, and restores it (docs/adr/0080). An export is encrypted with the custodians'
 * recovery code, because the panel that carries it could otherwise guess the token's PIN offline.
 */
import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Clock } from '#cluster/base/clock.js';
import type { KeyExport } from '#cluster/contracts/key-vault.js';
import type { RestoredKeys } from '#cluster/contracts/vault-console.js';
import { refusal, vaultErrors } from '../errors.js';
import type { VaultEvent } from '../journal/events.js';
import { formatJournal, type DatedEvent, type Journal } from '../journal/journal.js';
import { prepareSoftHsm, writePrivateFile } from '../token/soft-hsm.js';
import { isEncryptionKey } from './key-plan.js';
import type { Keyring } from './keyring.js';

export interface KeyExportOptions {
  readonly siteId: string;
  readonly vaultId: string;
  readonly folder: string;
  readonly isOwnSoftHsm: boolean;
  readonly keyring: Keyring;
  readonly journal: Journal;
  readonly clock: Clock;
}

interface Content {
  readonly events: readonly DatedEvent[];
  /** The SoftHSM2 token, which its PIN encrypts: each file's path within `tokens`, and its content in base64. */
  readonly files: readonly (readonly [string, string])[];
}

/** These events record what happened, grow with every playback, and describe no lasting state. */
const HISTORY = new Set<VaultEvent['type']>([
  'accessOpened',
  'auditMismatch',
  'drillKeyUsed',
  'exportSigned',
  'journalRecovered',
  'keysExported',
  'keyUnwrapped',
  'pinRejected',
  'refused',
  'rewrapped',
  'sealed',
  'unsealed',
]);
const CODE_BYTES = 20;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const CIPHER = 'aes-256-gcm';

/** Accepts any case and grouping. */
function formatCode(text: string): string {
  const digits = text.toUpperCase().replaceAll(/[^0-9A-F]/g, '');
  return (digits.match(/.{1,4}/g) ?? []).join('-');
}

export class KeyExports {
  readonly #options: KeyExportOptions;
  readonly #events: DatedEvent[] = [];
  #journalledNonce = '';

  constructor(options: KeyExportOptions) {
    this.#options = options;
    options.journal.subscribe((event, wallMs) => {
      if (!HISTORY.has(event.type)) this.#events.push({ wallMs, event });
    });
  }

  get hasCode(): boolean {
    return existsSync(this.#pathOf('recovery-code'));
  }

  get hasOffer(): boolean {
    return existsSync(this.#pathOf('offered-exports'));
  }

  /** Creates the code on first use. Until then nothing is exported, because no custodian could open it. */
  showCode(custodians: readonly string[]): string {
    this.#options.journal.append({ type: 'recoveryCodeShown', custodians });
    if (!this.hasCode)
      writePrivateFile(this.#pathOf('recovery-code'), formatCode(randomBytes(CODE_BYTES).toString('hex')));
    return readFileSync(this.#pathOf('recovery-code'), 'utf8');
  }

  /**
   * Returns the same bytes for the same state. The vault must be unlocked, because only then is the token known to be whole.
   * @throws VAULT_NO_RECOVERY_CODE, VAULT_TOKEN_FAILED, VAULT_JOURNAL_FAILED
   */
  export(peer: string): KeyExport {
    const { vaultId, keyring, journal } = this.#options;
    if (!this.hasCode) throw vaultErrors.VAULT_NO_RECOVERY_CODE({ vaultId });
    if (keyring.missing.length > 0) throw vaultErrors.VAULT_TOKEN_FAILED({ problem: 'it lacks a key' });
    journal.ensureWritable();
    const code = readFileSync(this.#pathOf('recovery-code'), 'utf8');
    const plain = gzipSync(
      JSON.stringify({ events: this.#events, files: this.#readToken() } satisfies Content),
    );
    const nonce = createHmac('sha256', this.#deriveKey(code, 'nonce'))
      .update(plain)
      .digest()
      .subarray(0, NONCE_BYTES);
    if (nonce.toString('hex') !== this.#journalledNonce) journal.append({ type: 'keysExported', peer });
    this.#journalledNonce = nonce.toString('hex');
    const cipher = createCipheriv(CIPHER, this.#deriveKey(code, 'content'), nonce);
    const keys = keyring.keys.filter(isEncryptionKey);
    return {
      sequence: this.#events.length,
      liveKeys: keys.filter((key) => key.destroyed === undefined).map((key) => key.fingerprint),
      destroyedKeys: keys.filter((key) => key.destroyed !== undefined).map((key) => key.fingerprint),
      sealed: Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]).toString(
        'base64',
      ),
    };
  }

  /** Keeps exports for `restore`. They change nothing until the custodians enter the code. */
  offer(exports: readonly string[]): void {
    writePrivateFile(this.#pathOf('offered-exports'), exports.join('\n'));
  }

  /**
   * Replaces the journal and the token with the latest export that the code opens. The present ones are moved to the folder
   * `replaced-<time>`. The vault must be started again afterwards, and is then locked.
   * @param logOut Called once the export is accepted, before any file changes.
   * @throws VAULT_REFUSED
   */
  restore(
    request: {
      readonly code: string;
      readonly custodians: readonly string[];
      readonly isGivingUpKeys: boolean;
    },
    logOut: () => void,
  ): RestoredKeys {
    const { folder, isOwnSoftHsm, keyring, clock } = this.#options;
    const { code, custodians, isGivingUpKeys } = request;
    const { events, files } = this.#openLatest(code);
    const fingerprintsOf = (type: 'keyAdded' | 'keyDestroyed'): readonly string[] =>
      events
        .flatMap(({ event }): readonly VaultEvent[] =>
          event.type === 'tokenReplaced' ? event.keys : [event],
        )
        .flatMap((event) => ('fingerprint' in event && event.type === type ? event.fingerprint : []));
    const [added, destroyed] = [fingerprintsOf('keyAdded'), fingerprintsOf('keyDestroyed')];
    if (
      keyring.keys.some(
        (key) => key.destroyed && added.includes(key.fingerprint) && !destroyed.includes(key.fingerprint),
      )
    )
      throw refusal('the export still holds a key that this vault has destroyed');
    if (!isGivingUpKeys && keyring.keys.some((key) => !key.destroyed && !added.includes(key.fingerprint)))
      throw refusal(
        'the vault has keys that the export lacks; add --give-up-keys if no recording needs them',
      );
    logOut();
    const wallMs = clock.wallMs();
    const aside = this.#pathOf(`replaced-${String(Math.floor(wallMs))}`);
    mkdirSync(aside, { recursive: true, mode: 0o700 });
    for (const name of ['journal.jsonl', 'recovery-code', ...(files.length > 0 ? ['tokens'] : [])])
      if (existsSync(this.#pathOf(name))) renameSync(this.#pathOf(name), `${aside}/${name}`);
    if (isOwnSoftHsm || files.length > 0) prepareSoftHsm(folder);
    for (const [name, base64] of files) {
      mkdirSync(dirname(this.#pathOf(`tokens/${name}`)), { recursive: true, mode: 0o700 });
      writePrivateFile(this.#pathOf(`tokens/${name}`), Buffer.from(base64, 'base64'));
      // SoftHSM2 cannot destroy an object that has no lock file (measured).
      writePrivateFile(this.#pathOf(`tokens/${name.replace(/\.object$/, '.lock')}`), '');
    }
    writePrivateFile(this.#pathOf('recovery-code'), formatCode(code));
    // A stored PIN may be that of another token, so the vault waits to be unlocked.
    const ending: readonly VaultEvent[] = [{ type: 'restored', custodians }, { type: 'sealed' }];
    const journal = formatJournal([...events, ...ending.map((event) => ({ wallMs, event }))]);
    writePrivateFile(this.#pathOf('journal.jsonl'), journal);
    rmSync(this.#pathOf('offered-exports'));
    return { changedWallMs: events.at(-1)?.wallMs ?? 0, replacedFolder: aside };
  }

  #pathOf(name: string): string {
    return `${this.#options.folder}/${name}`;
  }

  #deriveKey(code: string, purpose: 'nonce' | 'content'): Buffer {
    const { siteId, vaultId } = this.#options;
    const info = `Wardline key export 1 ${siteId} ${vaultId} ${purpose}`;
    return Buffer.from(hkdfSync('sha256', formatCode(code), '', info, 32));
  }

  #readToken(): Content['files'] {
    const { isOwnSoftHsm, keyring } = this.#options;
    if (!isOwnSoftHsm && keyring.formerKeys.length === 0) return [];
    const tokens = this.#pathOf('tokens');
    return readdirSync(tokens)
      .flatMap((token) => readdirSync(`${tokens}/${token}`).map((name) => `${token}/${name}`))
      .filter((name) => name.endsWith('.object'))
      .toSorted()
      .map((name) => [name, readFileSync(`${tokens}/${name}`, 'base64')] as const);
  }

  #openLatest(code: string): Content {
    const path = this.#pathOf('offered-exports');
    if (!existsSync(path))
      throw refusal('no panel has offered it an export; set the backup target, and wait a minute');
    const key = this.#deriveKey(code, 'content');
    const open = (text: string): Content[] => {
      try {
        const encrypted = Buffer.from(text, 'base64');
        const decipher = createDecipheriv(CIPHER, key, encrypted.subarray(0, NONCE_BYTES));
        decipher.setAuthTag(encrypted.subarray(-TAG_BYTES));
        const plain = Buffer.concat([
          decipher.update(encrypted.subarray(NONCE_BYTES, -TAG_BYTES)),
          decipher.final(),
        ]);
        return [JSON.parse(gunzipSync(plain).toString()) as Content];
      } catch {
        return [];
      }
    };
    const [latest] = readFileSync(path, 'utf8')
      .split('\n')
      .flatMap(open)
      .toSorted((a, b) => b.events.length - a.events.length || b.files.length - a.files.length);
    if (latest === undefined) throw refusal('the recovery code opens none of the offered exports');
    return latest;
  }
}
