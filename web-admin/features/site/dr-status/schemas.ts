/** Shared schemas for the DR page: replication lag, the current RPO and the comparison of replicas. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';

const RPO_FIELDS = {
  storeMs: nullable(Type.Number({ description: 'Age of the oldest record that the DR site lacks.' })),
  recordingsMs: nullable(Type.Number({ description: 'Age of the oldest finished recording that it lacks.' })),
};

const ReplicaCheckView = frozen(
  Type.Object({
    startedWallMs: Type.Number(),
    endedWallMs: Type.Number(),
    tables: Type.Array(
      Type.Object({
        name: Type.String(),
        digests: Type.Record(Type.String(), Type.String(), {
          description: 'Empty. The previous release requires the field.',
        }),
      }),
    ),
    differences: Type.Array(Type.Object({ nodeId: Type.String(), table: Type.String() })),
    skippedNodeIds: Type.Array(Type.String(), { description: 'Replicas that could not be compared.' }),
    problem: nullable(Type.String({ description: 'Why the check ended early.' })),
  }),
);

export type ReplicaCheck = Static<typeof ReplicaCheckView>;

export const DrStatusView = frozen(
  Type.Object({
    rpo: Type.Object(RPO_FIELDS, { description: 'Null if this node cannot measure it now.' }),
    replicas: Type.Array(
      Type.Object({
        nodeId: Type.String(),
        location: Type.String(),
        isResponding: Type.Boolean(),
        isLeader: Type.Boolean(),
        answeredWallMs: nullable(Type.Number()),
        appliedIndex: nullable(Type.Number()),
        behindEntries: nullable(Type.Number()),
        lagMs: nullable(Type.Number()),
        recordingParts: nullable(
          Type.Number({ description: 'Finished parts that the node has not copied.' }),
        ),
      }),
    ),
    trend: Type.Array(Type.Object({ wallMs: Type.Number(), ...RPO_FIELDS })),
    check: nullable(ReplicaCheckView),
    checkingTable: nullable(Type.String({ description: 'Set while this node runs a check.' })),
    repairId: nullable(
      Type.String({ description: 'The operation of a running or recent repair on this node.' }),
    ),
  }),
);

export type DrStatus = Static<typeof DrStatusView>;

export const CopyView = frozen(
  Type.Object({
    nodeId: Type.String(),
    state: Type.Enum(['member', 'learner', 'outdated', 'stopped', 'unreachable']),
    leaderId: Type.String({ description: 'Empty if this copy knows no leader.' }),
    voterIds: Type.Array(Type.String()),
    newestCallWallMs: nullable(Type.Number()),
    configChanges: nullable(Type.Number()),
    rows: Type.Array(Type.Object({ table: Type.String(), count: nullable(Type.Number()) })),
    method: nullable(
      Type.Enum(['rebuild', 'takeOver'], { description: 'What a repair that keeps this copy does.' }),
    ),
    replacedNodeIds: Type.Array(Type.String()),
    refusal: nullable(
      Type.Object({
        code: Type.String(),
        message: Type.String(),
        action: Type.String(),
        details: Type.Optional(Type.Record(Type.String(), Type.String())),
      }),
    ),
  }),
);

export type CopyView = Static<typeof CopyView>;
