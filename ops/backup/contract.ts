/** The methods that backups add to the panel's local socket, for the `wardline` command and for the other nodes. */
import { method } from '#cluster/base/contract.js';
import { array, integer, object, oneOf, optional, string, text } from '#cluster/base/params.js';
import { shareLocation } from '#cluster/contracts/share.js';

/** Files are transferred in chunks of this size, which in base64 fit one request. */
export const CHUNK_BYTES = 512 * 1024;

export interface BackupInfo {
  /** The local time and the node, such as `20260131-020000-a`. */
  readonly backupId: string;
  /** A safety backup is made before a restore. */
  readonly origin: 'scheduled' | 'manual' | 'safety' | 'uploaded';
  readonly createdWallMs: number;
  /** When it was made or uploaded. */
  readonly addedWallMs: number;
  readonly release: string;
  readonly keyId: string;
  readonly calls: number;
  readonly bytes: number;
  readonly sha256: string;
}

export interface ListedBackup extends BackupInfo {
  /** The responding nodes that have a copy. */
  readonly nodeIds: readonly string[];
}

export interface NodeBackups {
  readonly backups: readonly BackupInfo[];
  readonly freeBytes: number;
  readonly isCopying: boolean;
  /** Why the node's last attempt to copy a backup failed. */
  readonly problem: string | null;
}

/** The parts of a recovery kit that the panel can read, keyed by file name. */
export type KitFiles = Readonly<Record<string, string>>;

interface Done {
  readonly done: boolean;
}

interface Started {
  readonly operationId: string;
}

const source = { backupId: optional(text(64)), uploadId: optional(text(64)) };

export const BACKUP_CONTRACT = {
  /** Lists the backups of all responding nodes, newest first. */
  backups: method({}).returns<readonly ListedBackup[]>(),
  startBackup: method({ by: text(200) }).returns<Started>(),
  /** Verifies a backup, or verifies an upload and adds it to the backups. */
  startBackupCheck: method({ ...source, by: text(200) }).returns<Started>(),
  startRestore: method({ ...source, participants: array(text(200)) }).returns<Started>(),
  writeUpload: method({ uploadId: text(64), offset: integer(0), base64: string }).returns<Done>(),
  /** Reads a chunk from any node that has the backup. It is empty at the end of the file. */
  readBackup: method({ backupId: text(64), offset: integer(0) }).returns<{ readonly base64: string }>(),
  kitFiles: method({ by: text(200) }).returns<KitFiles>(),
  /** Records that a kit with these keys has been written. */
  kitSaved: method({ fileNames: array(text(200)) }).returns<Done>(),
  importKit: method({
    siteId: text(200),
    dataKey: text(),
    backupKeys: array(text()),
    by: text(200),
  }).returns<Done>(),

  // Between nodes.
  nodeBackups: method({}).returns<NodeBackups>(),
  /** Makes the node copy the backups that it lacks, in the background. */
  copyBackups: method({}).returns<Done>(),
  readNodeBackup: method({ backupId: text(64), offset: integer(0) }).returns<{ readonly base64: string }>(),
};

export type BackupContract = typeof BACKUP_CONTRACT;

/** A backup on the target. */
export interface OfferedBackup extends Pick<
  BackupInfo,
  'backupId' | 'createdWallMs' | 'keyId' | 'calls' | 'bytes'
> {
  /** False until a recovery kit with its key has been imported. */
  readonly hasKey: boolean;
}

export interface ShareFailure {
  readonly cause: 'unreachable' | 'unsupported' | 'denied' | 'missing' | 'unwritable';
  readonly detail: string;
}

const participants = array(text(200));

export const TARGET_CONTRACT = {
  setTarget: method({
    location: object({
      kind: oneOf<string>('folder', 's3'),
      folder: optional(string),
      endpoint: optional(string),
      region: optional(string),
      bucket: optional(string),
      accessKeyId: optional(string),
      secretAccessKey: optional(string),
      caCertificate: optional(string),
    }),
    participants,
  }).returns<Done>(),
  /** Between nodes. */
  testShare: method({ location: shareLocation }).returns<{ readonly failure?: ShareFailure }>(),
  /** Lists the backups on the target, newest first. */
  targetBackups: method({}).returns<readonly OfferedBackup[]>(),
  startRebuild: method({ backupId: text(64), participants }).returns<Started>(),
};

export type TargetContract = typeof TARGET_CONTRACT;
