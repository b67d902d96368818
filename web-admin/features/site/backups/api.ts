/** API contract for backups, their target and the recovery kit. The approvals `restore` and `rebuild` start a restore. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { backupHints } from '#ops/backup/hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { KIT_ROLES } from './model/roles.js';
import { hints } from './messages.js';

const Schedule = Type.Object(
  {
    every: Type.Enum(['never', 'day'], { description: hints.schedule.en }),
    time: Type.String({ pattern: '^([01]\\d|2[0-3]):[0-5]\\d$', description: requestHints.scheduleTime.en }),
    keepDays: Type.Integer({ minimum: 1, maximum: 90, description: hints.keptDays.en }),
    keepMonths: Type.Integer({
      minimum: 0,
      maximum: 36,
      description: hints.keptMonths.en,
    }),
  },
  strict,
);
export type BackupSchedule = Static<typeof Schedule>;

const BackupsView = frozen(
  Type.Object({
    backups: Type.Array(
      Type.Object({
        backupId: Type.String(),
        origin: Type.Enum(['scheduled', 'manual', 'safety', 'uploaded']),
        createdWallMs: Type.Number(),
        release: Type.String(),
        keyId: Type.String({ description: 'The OpenPGP key to which the file is encrypted.' }),
        calls: Type.Integer(),
        bytes: Type.Integer(),
        sha256: Type.String(),
        nodeIds: Type.Array(Type.String(), { description: 'The responding nodes that have a copy.' }),
      }),
    ),
    schedule: nullable(Schedule),
    nextWallMs: nullable(Type.Number()),
    kitWallMs: nullable(Type.Number({ description: 'When the current recovery kit was last saved.' })),
  }),
);
export type BackupsView = Static<typeof BackupsView>;

const optionalText = (lengthMax: number) => Type.Optional(text(lengthMax, hints.targetValue.en));
const locationFields = {
  kind: Type.Enum(['folder', 's3'], { description: backupHints.targetKind.en }),
  folder: optionalText(300),
  endpoint: optionalText(300),
  region: optionalText(64),
  bucket: optionalText(63),
  accessKeyId: optionalText(128),
  caCertificate: optionalText(16_384),
};
const TargetInput = Type.Object({ ...locationFields, secretAccessKey: optionalText(256) }, strict);
export type TargetInput = Static<typeof TargetInput>;

const Coverage = Type.Object({
  kind: Type.String(),
  pending: Type.Integer({ description: 'The backups, vaults, recordings or files that the target lacks.' }),
  pendingBytes: Type.Number(),
  oldestWallMs: nullable(Type.Number()),
  problem: nullable(Type.String()),
});

const TargetView = frozen(
  Type.Object({
    location: nullable(Type.Object(locationFields)),
    lockDays: nullable(Type.Integer({ description: "The bucket's default retention when it was set." })),
    status: nullable(
      Type.Object({
        checkedWallMs: Type.Number(),
        copiedWallMs: Type.Number(),
        failure: nullable(
          Type.Object({
            code: Type.String(),
            message: Type.String(),
            action: Type.String(),
            details: Type.Optional(Type.Record(Type.String(), Type.String())),
          }),
        ),
        kinds: Type.Array(Coverage),
        storeWallMs: nullable(Type.Number({ description: 'When its newest backup was made.' })),
        destroyedKeysWallMs: nullable(
          Type.Number({ description: 'Until when it must keep a destroyed key.' }),
        ),
      }),
    ),
    history: nullable(
      Type.Object({
        startedWallMs: Type.Number(),
        endedWallMs: nullable(Type.Number()),
        foldersDone: Type.Integer(),
        folders: Type.Integer(),
        lastFolder: Type.String(),
        restored: Type.Integer(),
        restoredBytes: Type.Number(),
        unreadable: Type.Integer(),
        problem: nullable(Type.String()),
      }),
    ),
    trial: nullable(
      Type.Object({
        operationId: Type.String(),
        state: Type.Enum(['running', 'undoing', 'passed', 'failed', 'aborted']),
        wallMs: Type.Number(),
      }),
    ),
  }),
);
export type TargetView = Static<typeof TargetView>;

const Started = Type.Object({ operationId: Type.String() });
const id = (description: string) => Type.String({ pattern: '^[0-9a-z][0-9a-z-]{0,63}$', description });
const backup = Type.Object({ backupId: id(hints.backupId.en) }, strict);
const upload = Type.Object({ uploadId: id(hints.randomUuid.en) }, strict);
const passphrase = text(200, hints.passphrase.en);
/** A chunk of 512 KiB in base64, or a kit with the configuration of a large hospital. */
const FILE_BYTES_MAX = 2 * 1024 * 1024;

export const BACKUPS_API = {
  'GET /api/backups': {
    summary: 'List the backups, newest first; the schedule is null while the store is unavailable',
    access: OPERATION_READERS,
    response: BackupsView,
  },
  'POST /api/backups': { summary: 'Start a backup', access: OPERATOR_ROLES, response: Started },
  'PUT /api/backups/schedule': {
    summary:
      'Set the time of the daily backup, and how many are kept; keeping fewer needs the approval `keepFewerBackups`, and `never` needs `stopBackups`',
    access: OPERATOR_ROLES,
    body: Schedule,
    response: Done,
  },
  'GET /api/backups/:backupId/file': {
    summary: 'Download an encrypted backup, once for each approval `downloadBackup`',
    access: OPERATOR_ROLES,
    params: backup,
    response: Type.String(),
    produces: 'application/octet-stream',
  },
  'POST /api/backups/:backupId/check': {
    summary: 'Start a trial restore of a backup; changes nothing',
    access: OPERATOR_ROLES,
    params: backup,
    response: Started,
  },
  'PUT /api/backup-uploads/:uploadId': {
    summary: 'Upload the next chunk of a backup file; send all chunks to the same node',
    access: OPERATOR_ROLES,
    params: upload,
    bodyBytesMax: FILE_BYTES_MAX,
    body: Type.Object(
      {
        offset: Type.Integer({ minimum: 0, description: requestHints.chunkOffset.en }),
        base64: text(FILE_BYTES_MAX, requestHints.chunk.en, 0),
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/backup-uploads/:uploadId/finish': {
    summary: 'Start the trial restore of an upload, which adds it to the backups if it is valid',
    access: OPERATOR_ROLES,
    params: upload,
    response: Started,
  },
  'GET /api/backup-target': {
    summary: 'Show the backup target, what it lacks, its last trial restore and the progress of a rebuild',
    access: OPERATION_READERS,
    response: TargetView,
  },
  'PUT /api/backup-target': {
    summary:
      'Set the backup target, once for each approval `backupTarget`; without a secret, the stored one stays',
    access: OPERATOR_ROLES,
    body: TargetInput,
    response: Done,
  },
  'DELETE /api/backup-target': {
    summary:
      'Stop using the backup target, once for each approval `removeBackupTarget`; deletes nothing on it',
    access: OPERATOR_ROLES,
    response: Done,
  },
  'GET /api/backup-target/backups': {
    summary: 'List the backups on the target, newest first',
    access: OPERATOR_ROLES,
    response: frozen(
      Type.Array(
        Type.Object({
          backupId: Type.String(),
          createdWallMs: Type.Number(),
          keyId: Type.String(),
          calls: Type.Integer(),
          bytes: Type.Integer(),
          hasKey: Type.Boolean({ description: 'False until its recovery kit has been imported.' }),
        }),
      ),
    ),
  },
  'POST /api/backup-target/check': {
    summary: 'Start a trial restore from the target, which also opens a drill recording',
    access: OPERATOR_ROLES,
    response: Started,
  },
  'POST /api/backup-target/history': {
    summary:
      'Bring back the files and recordings that the target has and the site lacks, in the background; audited',
    access: OPERATOR_ROLES,
    response: Done,
  },
  'POST /api/recovery-kit': {
    summary: 'Create the recovery kit, encrypted with a passphrase, once for each approval `saveKit`',
    access: KIT_ROLES,
    body: Type.Object({ passphrase }, strict),
    response: Type.String(),
    produces: 'application/octet-stream',
  },
  'POST /api/recovery-kit/import': {
    summary: "Import the keys of an earlier installation's recovery kit, so that its backups can be restored",
    access: KIT_ROLES,
    bodyBytesMax: FILE_BYTES_MAX,
    body: Type.Object({ kit: text(FILE_BYTES_MAX, hints.kitFile.en), passphrase }, strict),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof BACKUPS_API> {}
}
