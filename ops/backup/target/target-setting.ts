/** Which backup target the site uses. The setting is a sealed row, so that no other writer of the store can redirect it. */
import { randomUUID } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { isCertificate } from '#cluster/base/ca-file.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { ShareLocation } from '#cluster/contracts/share.js';
import type { S3Access } from '#cluster/outbound/s3.js';
import { configHints } from '#cluster/schema/hints.js';
import { backupErrors } from '../errors.js';
import { parseShare } from '../share/share-location.js';
import { shareTarget } from '../share/share-target.js';
import { localFiles } from './folder-files.js';
import { FolderTarget } from './folder-target.js';
import { S3Target } from './s3-target.js';
import type { Target } from './target-port.js';
import type { TargetServices } from './target-services.js';
import { backupHints } from '../hints.js';

export type TargetLocation =
  | { readonly kind: 'folder'; readonly folder: string }
  | ShareLocation
  | ({ readonly kind: 's3' } & S3Access);

export type LocationInput = Readonly<
  Partial<Record<'folder' | keyof ShareLocation | keyof S3Access, string | undefined>>
>;

export interface TargetSetting {
  readonly location: TargetLocation;
  /** The name of an object on the target. It tells the target from an empty mount point or a new bucket. */
  readonly markerId: string;
  readonly lockDays: number | null;
  readonly savedWallMs: number;
}

type SettingServices = Pick<
  TargetServices,
  'host' | 'connector' | 'openShare' | 'seals' | 'tables' | 'dataKey' | 'clock'
>;

const ROW = { target_id: 'main' };
const MARKERS = 'id';

/** Names the destination for people, without its secret. */
export function describeLocation(location: TargetLocation): string {
  if ('share' in location) return location.share;
  return location.kind === 'folder' ? location.folder : `${location.endpoint}/${location.bucket}`;
}

/**
 * @param current Supplies the secret if the input has none and names the same server and access key.
 * @throws PANEL_BAD_REQUEST
 */
export function parseLocation(input: LocationInput, current?: TargetLocation): TargetLocation {
  const read = (field: keyof LocationInput, pattern: RegExp, fix: string): string => {
    const value = input[field]?.trim() ?? '';
    if (!pattern.test(value)) throw badField(field, `"${field}" is missing or invalid`, fix);
    return field === 'folder' || field === 'endpoint' ? value.replace(/\/$/, '') : value;
  };
  if (input.kind === 'smb' || input.kind === 'nfs')
    return parseShare(input.kind, input, current !== undefined && 'share' in current ? current : undefined);
  if (read('kind', /^(folder|s3)$/, backupHints.targetKind.en) === 'folder') {
    const folder = read('folder', /^(\/\w[\w.-]*)+\/?$/, backupHints.folder.en);
    return { kind: 'folder', folder };
  }
  const endpoint = read(
    'endpoint',
    /^https?:\/\/([\w.-]+|\[[\d:a-f]+\])(:\d{1,5})?\/?$/i,
    requestHints.s3Endpoint.en,
  );
  const bucket = read('bucket', /^[a-z\d][a-z\d.-]{1,61}[a-z\d]$/, backupHints.bucket.en);
  const region = read('region', /^[\w-]+$/, backupHints.region.en);
  const accessKeyId = read('accessKeyId', /^[!-~]+$/, backupHints.accessKey.en);
  const isSame =
    current?.kind === 's3' && current.endpoint === endpoint && current.accessKeyId === accessKeyId;
  const secretAccessKey =
    isSame && input.secretAccessKey === undefined
      ? current.secretAccessKey
      : read('secretAccessKey', /^.+$/, backupHints.secretKey.en);
  const { caCertificate } = input;
  if (caCertificate !== undefined && !isCertificate(caCertificate))
    throw badField('caCertificate', 'the CA is not a certificate', configHints.certificate.en);
  return { kind: 's3', endpoint, bucket, region, accessKeyId, secretAccessKey, caCertificate };
}

function connect(services: SettingServices, location: TargetLocation): Target {
  if ('share' in location) return shareTarget(services, location);
  const { host, connector, clock } = services;
  const { siteId, nodeId } = host;
  return location.kind === 'folder'
    ? new FolderTarget({ files: localFiles(location.folder, clock), siteId, nodeId })
    : new S3Target({ access: location, siteId, connector, clock });
}

/**
 * Checks a location without writing to it.
 * @returns The days for which it locks new objects.
 * @throws BACKUP_TARGET_FAILED, PANEL_BAD_REQUEST
 */
async function checkLocation(services: SettingServices, location: TargetLocation): Promise<number | null> {
  const lockDays = await connect(services, location).probe();
  if (location.kind === 's3' && lockDays === null)
    throw badField('bucket', 'the bucket locks nothing', backupHints.objectLock.en);
  if (location.kind === 'folder') {
    const [own, other] = await Promise.all([stat(dirname(services.host.folder)), stat(location.folder)]);
    if (own.dev === other.dev)
      throw badField('folder', "the folder is on this node's disk", backupHints.networkShare.en);
  }
  return lockDays;
}

/** @throws STORE_..., DATA_KEY_... */
export async function findSetting(
  { seals, dataKey }: Pick<SettingServices, 'seals' | 'dataKey'>,
  level: 'none' | 'latest' = 'none',
): Promise<TargetSetting | undefined> {
  const [row] = await seals.read('backup_target', level);
  return row && (JSON.parse(dataKey.decrypt('backup_target.sealed', row.sealed)) as TargetSetting);
}

/**
 * Makes a location the target. What it already holds stays, and is not copied again.
 * @throws BACKUP_TARGET_FAILED, BACKUP_TARGET_FULL, PANEL_BAD_REQUEST, STORE_...
 */
export async function saveLocation(services: SettingServices, location: TargetLocation): Promise<void> {
  const { seals, dataKey, clock } = services;
  const lockDays = await checkLocation(services, location);
  const target = connect(services, location);
  const [marker] = (await target.list(MARKERS)).objects;
  const markerId = marker?.name ?? randomUUID();
  if (marker === undefined)
    await target.write(
      MARKERS,
      markerId,
      Buffer.from('Wardline recognises its backup target by this file.\n'),
    );
  const setting: TargetSetting = { location, markerId, lockDays, savedWallMs: nowOf(clock) };
  await seals.put('backup_target', {
    ...ROW,
    sealed: dataKey.encrypt('backup_target.sealed', JSON.stringify(setting)),
  });
  await forgetStatus(services);
}

function forgetStatus({ tables }: SettingServices): Promise<void> {
  return tables.write([["DELETE FROM backup_progress WHERE name IN ('status', 'trial')"]]);
}

/** Stops using the target, and deletes nothing on it. */
export async function removeSetting(services: SettingServices): Promise<void> {
  await services.seals.update('backup_target', ROW, () => undefined);
  await forgetStatus(services);
}

/**
 * Connects to the target and checks that it is still the same. Call it again before progress is saved, because a share
 * that was unmounted meanwhile looks empty and accepts writes.
 * @throws BACKUP_TARGET_FAILED
 */
export async function openTarget(services: SettingServices, setting: TargetSetting): Promise<Target> {
  const target = connect(services, setting.location);
  await target.probe();
  if ((await target.list(MARKERS)).objects.some(({ name }) => name === setting.markerId)) return target;
  const problem = `${describeLocation(setting.location)} is not mounted, or has been emptied`;
  throw backupErrors.BACKUP_TARGET_FAILED({ problem });
}

/** @throws BACKUP_TARGET_NONE, BACKUP_TARGET_FAILED */
export async function getTarget(services: SettingServices): Promise<Target> {
  const setting = await findSetting(services, 'latest');
  if (setting === undefined) throw backupErrors.BACKUP_TARGET_NONE();
  return openTarget(services, setting);
}
