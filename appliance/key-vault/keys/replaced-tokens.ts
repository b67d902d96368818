/**
 * Deletes the tokens that a move, a new ceremony or a restore has left in the vault's folder. Only a panel can tell that no
 * recording needs them, and only the custodians can delete them, so neither can destroy a key alone (docs/adr/0192).
 */
import { readdirSync, rmSync } from 'node:fs';
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { refusal } from '../errors.js';
import type { KeyExportOptions } from './key-export.js';

/** A panel confirms every ten minutes. */
const CONFIRMED_MS = 30 * MINUTE_MS;
/** A call that began before the move is encrypted to a former key, and no panel knows of it until it has ended. */
const GRACE_MS = DAY_MS;

export class ReplacedTokens {
  readonly #options: KeyExportOptions;
  #replacedWallMs = -Infinity;
  #confirmedMs = -Infinity;

  constructor(options: KeyExportOptions) {
    this.#options = options;
    options.journal.subscribe(({ type }, wallMs) => {
      if (type === 'tokenReplaced' || type === 'tokenAbandoned') this.#replacedWallMs = wallMs;
    });
  }

  /** Undefined if there are none. It is meaningful only while the vault is unlocked. */
  get state(): 'needed' | 'unused' | undefined {
    const { keyring, clock } = this.#options;
    if (this.#listFolders().length + keyring.formerKeys.length === 0) return undefined;
    const isUnused =
      clock.monotonicMs() - this.#confirmedMs < CONFIRMED_MS &&
      clock.wallMs() - this.#replacedWallMs >= GRACE_MS;
    return isUnused ? 'unused' : 'needed';
  }

  /** @throws VAULT_REFUSED if the panel has counted a key that the present token lacks. */
  confirmUnused(fingerprints: readonly string[]): void {
    const { keyring, clock } = this.#options;
    const present = new Set(keyring.usableKeys.map(({ fingerprint }) => fingerprint));
    if (!fingerprints.every((fingerprint) => present.has(fingerprint)))
      throw refusal('the present token lacks a key that recordings may need');
    this.#confirmedMs = clock.monotonicMs();
  }

  /**
   * Safe to repeat after a power cut.
   * @param logOut Called before the former token's files are deleted.
   * @throws VAULT_REFUSED
   */
  delete(custodians: readonly string[], logOut: () => void): void {
    const { siteId, vaultId, folder, keyring, journal, clock } = this.#options;
    if (this.state === undefined) throw refusal('no replaced token is on this machine');
    if (this.state === 'needed')
      throw refusal(
        'recordings may still need a replaced token; the Keys page says when it can be deleted, which is at least a day after its replacement',
      );
    journal.append({ type: 'replacedTokensDeleted', custodians });
    for (const key of keyring.formerKeys) {
      const destroyedAt = new Date(clock.wallMs()).toISOString();
      const statement = {
        kind: 'keyReplacement',
        siteId,
        vaultId,
        fingerprint: key.fingerprint,
        destroyedAt,
      };
      keyring.destroy(key, `${JSON.stringify(statement, null, 2)}\n`);
    }
    logOut();
    for (const name of this.#listFolders()) rmSync(`${folder}/${name}`, { recursive: true });
  }

  #listFolders(): readonly string[] {
    const { folder, isOwnSoftHsm } = this.#options;
    return readdirSync(folder).filter(
      (name) => /^replaced-\d+$/.test(name) || (name === 'tokens' && !isOwnSoftHsm),
    );
  }
}
