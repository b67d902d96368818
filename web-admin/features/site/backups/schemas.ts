/** Shared schemas for backups, their target and the recovery kit. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { backupHints } from '#ops/backup/hints.js';
import { hints } from './messages.js';

export const Schedule = Type.Object(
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

export const BackupsView = frozen(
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
    revision: Type.String(),
    nextWallMs: nullable(Type.Number()),
    kitWallMs: nullable(Type.Number({ description: 'When the current recovery kit was last saved.' })),
  }),
);
export type BackupsView = Static<typeof BackupsView>;

const optionalText = (lengthMax: number) => Type.Optional(text(lengthMax, hints.targetValue.en));
const locationFields = {
  kind: Type.Enum(['folder', 's3', 'smb', 'nfs'], { description: backupHints.targetKind.en }),
  folder: optionalText(300),
  share: optionalText(300),
  username: optionalText(128),
  endpoint: optionalText(300),
  region: optionalText(64),
  bucket: optionalText(63),
  accessKeyId: optionalText(128),
  caCertificate: optionalText(16_384),
};
export const TargetInput = Type.Object(
  { ...locationFields, secretAccessKey: optionalText(256), password: optionalText(256) },
  strict,
);
export type TargetInput = Static<typeof TargetInput>;

const Coverage = Type.Object({
  kind: Type.String(),
  pending: Type.Integer({ description: 'The backups, vaults, recordings or files that the target lacks.' }),
  pendingBytes: Type.Number(),
  oldestWallMs: nullable(Type.Number()),
  problem: nullable(Type.String()),
});

export const TargetView = frozen(
  Type.Object({
    location: nullable(Type.Object(locationFields)),
    revision: Type.String(),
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
        freePercent: Type.Optional(nullable(Type.Integer({ description: 'Null for a bucket.' }))),
      }),
    ),
    scrub: nullable(
      Type.Object(
        {
          endedWallMs: nullable(Type.Number()),
          intact: Type.Integer(),
          repaired: Type.Integer(),
          lost: Type.Integer(),
        },
        { description: 'The latest monthly check of all files and recordings in a folder.' },
      ),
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

export const Started = Type.Object({ operationId: Type.String() });
