/** API contract for backups and the recovery kit. A restore is started by the approval `restore`. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { KIT_ROLES } from './model/roles.js';

const Schedule = Type.Object(
  {
    every: Type.Enum(['never', 'day'], { description: 'Use never or day.' }),
    time: Type.String({ pattern: '^([01]\\d|2[0-3]):[0-5]\\d$', description: 'Enter a time such as 03:00.' }),
    keepDays: Type.Integer({ minimum: 1, maximum: 90, description: 'Enter a number of days from 1 to 90.' }),
    keepMonths: Type.Integer({
      minimum: 0,
      maximum: 36,
      description: 'Enter a number of months from 0 to 36.',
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

const Started = Type.Object({ operationId: Type.String() });
const id = (description: string) => Type.String({ pattern: '^[0-9a-z][0-9a-z-]{0,63}$', description });
const backup = Type.Object({ backupId: id('Use an ID from the list of backups.') }, strict);
const upload = Type.Object({ uploadId: id('Use a random UUID in lower case.') }, strict);
const passphrase = text(200, 'Enter the passphrase.');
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
    summary: 'Set the time of the daily backup, and how many backups are kept',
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
        offset: Type.Integer({ minimum: 0, description: 'Give the position of the chunk in the file.' }),
        base64: text(FILE_BYTES_MAX, 'Give the chunk in base64.', 0),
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
    body: Type.Object(
      { kit: text(FILE_BYTES_MAX, 'Choose the file of the recovery kit.'), passphrase },
      strict,
    ),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof BACKUPS_API> {}
}
