/** The vaults' exports on the target: `keys/<vault ID>/<SHA-256>.json`. */
import { fieldsOf, findJson } from '#cluster/base/json.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { KeyExport, VaultStatus } from '#cluster/contracts/key-vault.js';
import { backupErrors } from '../errors.js';
import { SMALL_BYTES_MAX, type Target, type TargetObject } from './target-port.js';
import type { Vault } from './target-services.js';

export interface StoredExport extends KeyExport {
  readonly object: TargetObject;
}

/** A request to a vault has at most 16 MiB. */
const OFFER_BYTES_MAX = 15 * 2 ** 20;
const nameOf = (content: Buffer): string => `${sha256Of(content)}.json`;

/** Reads the intact exports of a vault, latest first. */
export async function readExports(target: Target, vaultId: string): Promise<readonly StoredExport[]> {
  const exports: StoredExport[] = [];
  for (const object of (await target.list(`keys/${vaultId}`)).objects) {
    const content = object.bytes > SMALL_BYTES_MAX ? Buffer.alloc(0) : await target.read(object);
    const { sequence, liveKeys, destroyedKeys, sealed } = fieldsOf(findJson(content.toString()));
    if (object.name !== nameOf(content) || typeof sequence !== 'number' || typeof sealed !== 'string')
      continue;
    if (!Array.isArray(liveKeys) || !Array.isArray(destroyedKeys)) continue;
    exports.push({
      sequence,
      liveKeys: liveKeys.map(String),
      destroyedKeys: destroyedKeys.map(String),
      sealed,
      object,
    });
  }
  return exports.toSorted((a, b) => b.sequence - a.sequence);
}

/**
 * Copies the vault's present export unless the target has it, and reads it back.
 * @returns The exports that it replaces. One that has a key which the vault does not know is never among them, because the
 *   vault may be a new one that has yet to be restored.
 * @throws The errors of the vault and of the target.
 */
export async function uploadExport(
  target: Target,
  vault: Vault,
  stored: readonly StoredExport[],
): Promise<readonly StoredExport[]> {
  const present = await vault.ask('exportKeys');
  const isPresent = ({ sealed }: KeyExport): boolean => sealed === present.sealed;
  if (!stored.some(isPresent)) {
    const content = Buffer.from(JSON.stringify(present));
    await target.write(`keys/${vault.id}`, nameOf(content), content);
    if (!(await readExports(target, vault.id)).some(isPresent))
      throw backupErrors.BACKUP_TARGET_FAILED({ problem: 'a file was read back with other content' });
  }
  const known = new Set([...present.liveKeys, ...present.destroyedKeys]);
  return stored.filter(
    (one) =>
      !isPresent(one) &&
      one.liveKeys.every((key) => known.has(key)) &&
      !one.destroyedKeys.some((key) => present.liveKeys.includes(key)),
  );
}

/** Returns whether an export has exactly the keys that the vault has now. */
export function isCurrent({ liveKeys }: KeyExport, { keys }: VaultStatus): boolean {
  const live = keys.filter(({ destroyedWallMs }) => destroyedWallMs === null);
  return live.length === liveKeys.length && live.every(({ fingerprint }) => liveKeys.includes(fingerprint));
}

export function holdsDestroyedKey({ liveKeys }: KeyExport, { keys }: VaultStatus): boolean {
  return keys.some(
    ({ fingerprint, destroyedWallMs }) => destroyedWallMs !== null && liveKeys.includes(fingerprint),
  );
}

/**
 * Hands the exports to a vault that has lost keys or its journal, so that its custodians can restore it.
 * @returns Whether the vault needs them.
 * @throws The errors of the vault.
 */
export async function offerExports(
  { ask, status }: Vault,
  stored: readonly StoredExport[],
): Promise<boolean> {
  if (status === undefined || stored.length === 0) return false;
  const known = new Set(status.keys.map(({ fingerprint }) => fingerprint));
  const isDamaged = status.alarms.some(({ code }) =>
    ['vaultTokenMissing', 'vaultKeyMissing', 'vaultJournalFailed'].includes(code),
  );
  if (!isDamaged && stored.every(({ liveKeys }) => liveKeys.every((key) => known.has(key)))) return false;
  let bytes = 0;
  const offered = stored.filter(({ sealed }) => (bytes += sealed.length) <= OFFER_BYTES_MAX);
  await ask('offerKeys', { exports: offered.map(({ sealed }) => sealed) });
  return true;
}
