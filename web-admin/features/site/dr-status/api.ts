/** API contract for the DR page: replication lag, the current RPO and the comparison of replicas. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import { Done, VIEWERS_AND_API_CLIENTS, type Endpoint } from '#web-admin/http/endpoint.js';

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
        digests: Type.Record(Type.String(), Type.String(), { description: 'SHA-256, keyed by node ID.' }),
      }),
    ),
    differences: Type.Array(Type.Object({ nodeId: Type.String(), table: Type.String() })),
    skippedNodeIds: Type.Array(Type.String(), { description: 'Replicas that did not answer in time.' }),
    problem: nullable(Type.String({ description: 'Why the check ended early.' })),
  }),
);

export type ReplicaCheck = Static<typeof ReplicaCheckView>;

const DrStatusView = frozen(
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
  }),
);

export type DrStatus = Static<typeof DrStatusView>;

export const DR_STATUS_API = {
  'GET /api/dr-status': {
    summary: 'Get the replication lag, the current RPO and the last replica check',
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    response: DrStatusView,
  },
  'POST /api/dr-status/replica-check': {
    summary: 'Start comparing the replicas of the store, unless this node is already doing so',
    access: OPERATOR_ROLES,
    response: Done,
  },
  'POST /api/peer/replica-digest': {
    summary: "Get the digest of a sample in this node's replica (node to node)",
    access: 'peer',
    body: Type.Object({ sampleId: Type.String({ maxLength: 100 }) }, strict),
    response: Type.Object({ digest: nullable(Type.String()) }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof DR_STATUS_API> {}
}
