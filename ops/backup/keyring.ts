/**
 * The backup keys, which are kept in the store, encrypted with the site data key. The site's own key encrypts new
 * backups. Keys imported from a recovery kit only open older ones, and come with the data key of their installation.
 */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { BackupKey } from '#cluster/openpgp/backup.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { BackupHost } from './backup-host.js';
import type { KitFiles } from './contract.js';
import { backupErrors } from './errors.js';
import { backupKeyName, keyIdsOf, loadOpenPgp, type KitKeys } from './recovery-kit.js';

export interface KnownKey extends BackupKey {
  readonly isOwn: boolean;
  /** For an imported key, the content of the data key's file. Otherwise empty. */
  readonly dataKey: string;
  /** For a key that a rotation has created, the ID of that rotation's data key. */
  readonly rotatedWith?: string | undefined;
}

export interface KeyringOptions {
  readonly host: BackupHost;
  readonly store: StorePort;
  readonly dataKey: DataKeyPort;
  readonly clock: Clock;
}

export interface OwnKeyState {
  readonly keyId: string;
  /** The site's own keys from before a rotation. */
  readonly formerKeyIds: readonly string[];
  readonly createdWallMs: number;
  /** When a recovery kit with this key was last saved. */
  readonly kitWallMs: number | null;
}

const TIMEOUT_MS = 5000;
const NEWEST_FIRST = 'ORDER BY created_wall_ms DESC, key_id';
const linesOf = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);

export class Keyring {
  readonly #options: KeyringOptions;

  constructor(options: KeyringOptions) {
    this.#options = options;
  }

  /** Reads the local replica, and needs no data key. */
  async findOwnState(): Promise<OwnKeyState | undefined> {
    const sql = `SELECT key_id AS keyId, created_wall_ms AS createdWallMs, kit_wall_ms AS kitWallMs
      FROM backup_keys WHERE is_own ${NEWEST_FIRST}`;
    const rows: readonly unknown[] = await this.#options.store.query([sql], 'none', TIMEOUT_MS);
    const [newest, ...former] = rows as readonly Omit<OwnKeyState, 'formerKeyIds'>[];
    return newest && { ...newest, formerKeyIds: former.map(({ keyId }) => keyId) };
  }

  /**
   * Omits keys that were stored under a data key that the site has lost.
   * @throws STORE_..., DATA_KEY_MISSING
   */
  async list(): Promise<readonly KnownKey[]> {
    const { store, dataKey } = this.#options;
    const rows = await store.query([`SELECT * FROM backup_keys ${NEWEST_FIRST}`], 'weak', TIMEOUT_MS);
    return rows.flatMap((row) => {
      try {
        return [JSON.parse(dataKey.decrypt('backup_keys.sealed', String(row['sealed']))) as KnownKey];
      } catch (error) {
        if (isOperatingError(error, 'DATA_KEY_WRONG')) return [];
        throw error;
      }
    });
  }

  /** Returns the site's own key, which is created on first use. */
  async getOwn(): Promise<KnownKey> {
    const { host, store } = this.#options;
    const known = (await this.list()).find(({ isOwn }) => isOwn);
    if (known !== undefined) return known;
    const key = { ...(await (await loadOpenPgp()).createBackupKey(host.siteId)), isOwn: true, dataKey: '' };
    await store.execute([this.#planWrite(key)], TIMEOUT_MS);
    return key;
  }

  /**
   * Creates a new own key, once for each data key. The panel then asks for a new recovery kit.
   * @returns The ID of that key.
   */
  async rotate(): Promise<string> {
    const { host, store, dataKey } = this.#options;
    const [rotatedWith] = dataKey.ids;
    const known = (await this.list()).find(({ isOwn }) => isOwn);
    if (known !== undefined && known.rotatedWith === rotatedWith) return known.keyId;
    const created = await (await loadOpenPgp()).createBackupKey(host.siteId);
    await store.execute([this.#planWrite({ ...created, isOwn: true, dataKey: '', rotatedWith })], TIMEOUT_MS);
    return created.keyId;
  }

  async readKitFiles(): Promise<KitFiles> {
    const { siteId, dataKeyFile, siteFile, login } = this.#options.host;
    const keys = [await this.getOwn(), ...(await this.list())];
    const dataKey = await readFile(dataKeyFile, 'utf8');
    const former = [...new Set(keys.flatMap((key) => linesOf(key.dataKey)))].filter(
      (line) => !dataKey.includes(line),
    );
    return {
      'site-id': siteId,
      ...Object.fromEntries(keys.map(({ keyId, armored }) => [backupKeyName(keyId), armored])),
      'data-key': dataKey,
      ...(former.length === 0 ? {} : { 'former-data-keys': former.join('\n') }),
      'ca.pem': await readFile(login.ca, 'utf8'),
      'site.json': await readFile(siteFile, 'utf8'),
    };
  }

  markKitSaved(fileNames: readonly string[]): Promise<void> {
    const { store, clock } = this.#options;
    const sql = 'UPDATE backup_keys SET kit_wall_ms = ? WHERE key_id IN (SELECT value FROM json_each(?))';
    return store.execute(
      [[sql, Math.floor(clock.wallMs()), JSON.stringify(keyIdsOf(fileNames))]],
      TIMEOUT_MS,
    );
  }

  /** @throws BACKUP_OTHER_SITE, KIT_DAMAGED */
  async importKit({ siteId, dataKey, backupKeys }: KitKeys): Promise<void> {
    const { host, store } = this.#options;
    if (siteId !== host.siteId) throw backupErrors.BACKUP_OTHER_SITE({ siteId, ownSiteId: host.siteId });
    const parse = async (): Promise<readonly BackupKey[]> => {
      DataKey.parse(dataKey);
      return Promise.all(backupKeys.map((await loadOpenPgp()).readBackupKey));
    };
    const keys = await parse().catch((error: unknown) => {
      throw backupErrors.KIT_DAMAGED({}, error);
    });
    const known = await this.list();
    const writes = keys.flatMap((key) => {
      const before = known.find(({ keyId }) => keyId === key.keyId);
      const lines = new Set(linesOf(`${dataKey} ${before?.dataKey ?? ''}`));
      return before?.isOwn === true
        ? []
        : [this.#planWrite({ ...key, isOwn: false, dataKey: [...lines].join('\n') })];
    });
    if (writes.length > 0) await store.execute(writes, TIMEOUT_MS);
  }

  #planWrite(key: KnownKey): Statement {
    const { dataKey, clock } = this.#options;
    return [
      // The newest key encrypts, even if an older one was created under a wrong clock.
      `INSERT OR REPLACE INTO backup_keys (key_id, sealed, is_own, created_wall_ms)
        SELECT ?, ?, ?, MAX(?, COALESCE(MAX(created_wall_ms), 0) + 1) FROM backup_keys`,
      key.keyId,
      dataKey.encrypt('backup_keys.sealed', JSON.stringify(key)),
      Number(key.isOwn),
      Math.floor(clock.wallMs()),
    ];
  }
}
