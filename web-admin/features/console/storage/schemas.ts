/** Shared schemas for the use of the nodes' disks, and for what has no backup off the nodes. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';
import { KINDS } from './model/forecast.js';

const BytesByKind = Type.Record(Type.Enum(KINDS), Type.Number());

const DiskUse = frozen(
  Type.Object({
    measuredWallMs: Type.Number(),
    totalBytes: Type.Number({ description: 'The size of the data disk.' }),
    freeBytes: Type.Number(),
    reservedBytes: Type.Number({ description: 'The part of freeBytes that backups and the database need.' }),
    recordingVolumeFreeBytes: nullable(
      Type.Number({ description: 'Null if recordings are on the data disk.' }),
    ),
    bytes: BytesByKind,
    dailyBytes: nullable(BytesByKind),
    daysLeft: nullable(Type.Number({ description: 'From measuredWallMs. Null if no end is in sight.' })),
    cause: Type.Enum(KINDS),
    history: Type.Array(Type.Object({ day: Type.String(), bytes: BytesByKind })),
  }),
);
export type DiskUse = Static<typeof DiskUse>;

const BackupGap = frozen(
  Type.Object({
    kind: Type.String(),
    state: Type.Enum(['none', 'waiting', 'copied', 'unknown'], {
      description: 'none: the kind is not copied to a backup target. unknown: the last check is too old.',
    }),
    pending: Type.Number(),
    pendingBytes: Type.Number(),
    oldestWallMs: nullable(Type.Number()),
  }),
);
export type BackupGap = Static<typeof BackupGap>;

export const StorageView = frozen(
  Type.Object({
    /** `disk` is null until the node has been measured. */
    nodes: Type.Array(Type.Object({ nodeId: Type.String(), disk: nullable(DiskUse) })),
    backupTarget: Type.Enum(['none', 'failing', 'working']),
    backups: Type.Array(BackupGap),
  }),
);
export type StorageView = Static<typeof StorageView>;
