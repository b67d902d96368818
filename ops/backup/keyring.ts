/**
 * The backup keys, which are kept in sealed rows, encrypted with the site data key. The site's own key encrypts new
 * backups. Keys imported from a recovery kit only open older ones, and come with the data key of their installation.
 */
import { readFile } from 'node:fs/promises';
import { isOperatingError } from '#cluster/base/errors.js';
import type { BackupKey } from '#cluster/openpgp/backup.js';
import { DataKey } from '#cluster/store/data-key.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { ReadLevel } from '#cluster/store/store-port.js';
import type { TableRow } from '#cluster/store/table-rows.js';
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
  readonly seals: Seals;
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
const linesOf = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean);

export class Keyring {
  readonly #options: KeyringOptions;

  constructor(options: KeyringOptions) {
    this.#options = options;
  }

  /** Reads the local replica, and needs no data key. */
  async findOwnState(): Promise<OwnKeyState | undefined> {
    const [newest, ...former] = (await this.#read('none'))
      .filter((row) => row.is_own === 1)
      .map((row) => ({
        keyId: row.key_id,
        createdWallMs: row.created_wall_ms,
        kitWallMs: row.kit_wall_ms,
      }));
    return newest && { ...newest, formerKeyIds: former.map(({ keyId }) => keyId) };
  }

  /**
   * Omits keys that were stored under a data key that the site has lost.
   * @throws STORE_..., DATA_KEY_MISSING
   */
  async list(): Promise<readonly KnownKey[]> {
    const { dataKey } = this.#options.seals.options;
    return (await this.#read('weak')).flatMap((row) => {
      try {
        return [JSON.parse(dataKey.decrypt('backup_keys.sealed', row.sealed)) as KnownKey];
      } catch (error) {
        if (isOperatingError(error, 'DATA_KEY_WRONG')) return [];
        throw error;
      }
    });
  }

  /** Returns the site's own key, which is created on first use. */
  async getOwn(): Promise<KnownKey> {
    const { host } = this.#options;
    const known = (await this.list()).find(({ isOwn }) => isOwn);
    if (known !== undefined) return known;
    const key = { ...(await (await loadOpenPgp()).createBackupKey(host.siteId)), isOwn: true, dataKey: '' };
    await this.#write(key);
    return key;
  }

  /**
   * Creates a new own key, once for each data key. The panel then asks for a new recovery kit.
   * @returns The ID of that key.
   */
  async rotate(): Promise<string> {
    const { host, seals } = this.#options;
    const [rotatedWith] = seals.options.dataKey.ids;
    const known = (await this.list()).find(({ isOwn }) => isOwn);
    if (known !== undefined && known.rotatedWith === rotatedWith) return known.keyId;
    const created = await (await loadOpenPgp()).createBackupKey(host.siteId);
    await this.#write({ ...created, isOwn: true, dataKey: '', rotatedWith });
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

  /** Only a kit with the cluster CA counts: new nodes verify the old recordings with it. The panel cannot read the CA. */
  async markKitSaved(fileNames: readonly string[]): Promise<void> {
    if (!fileNames.includes('ca/ca-key.pem')) return;
    const { seals } = this.#options;
    const saved = { kit_wall_ms: Math.floor(seals.options.clock.wallMs()) };
    for (const keyId of keyIdsOf(fileNames))
      await seals.update('backup_keys', { key_id: keyId }, (known) => known && { ...known, ...saved });
  }

  /** @throws BACKUP_OTHER_SITE, KIT_DAMAGED */
  async importKit({ siteId, dataKey, backupKeys }: KitKeys): Promise<void> {
    const { host } = this.#options;
    if (siteId !== host.siteId) throw backupErrors.BACKUP_OTHER_SITE({ siteId, ownSiteId: host.siteId });
    const parse = async (): Promise<readonly BackupKey[]> => {
      DataKey.parse(dataKey);
      return Promise.all(backupKeys.map((await loadOpenPgp()).readBackupKey));
    };
    const keys = await parse().catch((error: unknown) => {
      throw backupErrors.KIT_DAMAGED({}, error);
    });
    const known = await this.list();
    for (const key of keys) {
      const before = known.find(({ keyId }) => keyId === key.keyId);
      const lines = new Set(linesOf(`${dataKey} ${before?.dataKey ?? ''}`));
      if (before?.isOwn !== true) await this.#write({ ...key, isOwn: false, dataKey: [...lines].join('\n') });
    }
  }

  /** Returns the rows, newest first. */
  async #read(level: ReadLevel): Promise<readonly TableRow<'backup_keys'>[]> {
    const { seals } = this.#options;
    return (await seals.read('backup_keys', level, TIMEOUT_MS)).toSorted(
      (a, b) => b.created_wall_ms - a.created_wall_ms || a.key_id.localeCompare(b.key_id),
    );
  }

  async #write(key: KnownKey): Promise<void> {
    const { seals } = this.#options;
    const { dataKey, clock } = seals.options;
    const [newest] = await this.#read('weak');
    await seals.put('backup_keys', {
      key_id: key.keyId,
      sealed: dataKey.encrypt('backup_keys.sealed', JSON.stringify(key)),
      is_own: Number(key.isOwn),
      // The newest key encrypts, even if an older one was created under a wrong clock.
      created_wall_ms: Math.max(Math.floor(clock.wallMs()), (newest?.created_wall_ms ?? 0) + 1),
      kit_wall_ms: null,
    });
  }
}
