/** The backups of the store on the target: `store/<ID>.tar.gz.gpg`, and its description in `store/<ID>.json`. */
import { HOUR_MS } from '#cluster/base/durations.js';
import { findJson, fieldsOf } from '#cluster/base/json.js';
import { hashFile } from '#cluster/base/sha256.js';
import { ID_PATTERN } from '../backup-folder.js';
import type { BackupInfo, ListedBackup } from '../contract.js';
import { decideKept } from '../decide-kept.js';
import { backupErrors } from '../errors.js';
import { removeAll, SMALL_BYTES_MAX, type Target, type TargetObject } from './target-port.js';
import type { TargetServices } from './target-services.js';

export interface TargetBackup extends BackupInfo {
  /** The versions of the file, and then those of its description. */
  readonly objects: readonly TargetObject[];
}

const FOLDER = 'store';
const fileNameOf = (backupId: string): string => `${backupId}.tar.gz.gpg`;

function findInfo(json: string): BackupInfo | undefined {
  const fields = fieldsOf(findJson(json));
  const isValid =
    ['backupId', 'origin', 'release', 'keyId', 'sha256'].every((name) => typeof fields[name] === 'string') &&
    ['createdWallMs', 'addedWallMs', 'calls', 'bytes'].every((name) => Number.isSafeInteger(fields[name]));
  return isValid && ID_PATTERN.test(String(fields['backupId'])) ? (findJson(json) as BackupInfo) : undefined;
}

/** Lists the complete backups, newest first. Of the versions of a description, the first counts. */
export async function listTargetBackups(target: Target): Promise<readonly TargetBackup[]> {
  const { objects } = await target.list(FOLDER);
  const backups = new Map<string, TargetBackup>();
  for (const object of objects) {
    const { name, bytes } = object;
    if (!name.endsWith('.json') || bytes > SMALL_BYTES_MAX || backups.has(name)) continue;
    const info = findInfo((await target.read(object)).toString());
    if (info === undefined || name !== `${info.backupId}.json`) continue;
    const files = objects.filter((one) => one.name === fileNameOf(info.backupId));
    if (files.some((one) => one.bytes === info.bytes))
      backups.set(name, { ...info, objects: [...files, ...objects.filter((one) => one.name === name)] });
  }
  return [...backups.values()].toSorted((a, b) => b.createdWallMs - a.createdWallMs);
}

/** Returns the site's latest scheduled or manual backup. A safety backup or an upload stays on the nodes. */
export function findLatestBackup({ copies, clock }: TargetServices): ListedBackup | undefined {
  // One that was made under a wrong clock must not hide all later ones.
  return copies.known.find(
    ({ origin, createdWallMs }) =>
      (origin === 'scheduled' || origin === 'manual') && createdWallMs < clock.wallMs() + HOUR_MS,
  );
}

/** @throws BACKUP_NOT_FOUND, BACKUP_DISK_FULL, and the target's errors. */
export async function uploadBackup(
  { copies }: TargetServices,
  target: Target,
  { nodeIds: _nodeIds, ...info }: ListedBackup,
): Promise<void> {
  await target.write(FOLDER, fileNameOf(info.backupId), { path: await copies.obtain(info.backupId) });
  await target.write(FOLDER, `${info.backupId}.json`, Buffer.from(JSON.stringify(info)));
}

/** @throws BACKUP_TARGET_LACKS, BACKUP_DAMAGED, BACKUP_DISK_FULL */
export async function downloadBackup(
  { folder }: TargetServices,
  target: Target,
  backupId: string,
  path: string,
): Promise<void> {
  const backup = (await listTargetBackups(target)).find((one) => one.backupId === backupId);
  if (backup === undefined) throw backupErrors.BACKUP_TARGET_LACKS({ what: `the backup "${backupId}"` });
  await folder.assertSpace(backup.bytes);
  for (const object of backup.objects.filter(({ bytes }) => bytes === backup.bytes)) {
    await target.download(object, path);
    if ((await hashFile(path)) === backup.sha256) return;
  }
  throw backupErrors.BACKUP_DAMAGED({ problem: 'its checksum on the backup target is wrong' });
}

/**
 * Deletes the backups that the schedule no longer keeps, unless they are locked.
 * @returns Those that remain.
 */
export async function pruneBackups(
  { findRetention }: TargetServices,
  target: Target,
  backups: readonly TargetBackup[],
): Promise<readonly TargetBackup[]> {
  const retention = await findRetention();
  const kept = retention === undefined ? backups : decideKept(backups, retention);
  const remaining: TargetBackup[] = [];
  for (const backup of backups)
    if (kept.includes(backup) || (await removeAll(target, backup.objects)) !== undefined)
      remaining.push(backup);
  return remaining;
}
