/** Shared schemas for the interfaces to hospital systems. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';
import { INTERFACE_USES, InterfaceSchema } from '#cluster/schema/interfaces.js';

export const Interfaces = frozen(
  Type.Object({
    version: Type.Integer(),
    interfaces: Type.Array(Type.Object({ config: InterfaceSchema, secretNames: Type.Array(Type.String()) })),
  }),
);

const InterfaceStatusView = Type.Object({
  id: Type.String(),
  uses: Type.Array(Type.Enum(INTERFACE_USES)),
  health: Type.Enum(['up', 'degraded', 'down', 'unknown', 'disabled', 'standby'], {
    description:
      'down: the circuit breaker is open, or the listener could not start. degraded: the last request failed.',
  }),
  problem: nullable(Type.String()),
  lastInboundWallMs: nullable(Type.Number()),
  lastOutboundWallMs: nullable(Type.Number()),
  counts: Type.Object({
    received: Type.Integer(),
    refused: Type.Integer(),
    sent: Type.Integer(),
    failed: Type.Integer(),
  }),
  backlog: Type.Object({
    waiting: Type.Integer(),
    dead: Type.Integer(),
    oldestWallMs: nullable(Type.Number()),
  }),
  unindexed: Type.Optional(
    Type.Object(
      { count: Type.Integer(), oldestWallMs: Type.Number() },
      {
        description:
          'The acknowledged messages that wait to be indexed, site-wide. Absent if there are none.',
      },
    ),
  ),
});

/** The result is null if the node's business process has not answered. */
export const NodeStatus = frozen(
  Type.Object({
    nodeId: Type.String(),
    result: nullable(
      Type.Object({ patientCount: Type.Integer(), interfaces: Type.Array(InterfaceStatusView) }),
    ),
  }),
);

export const NodeTest = Type.Object({
  nodeId: Type.String(),
  result: nullable(Type.Object({ isOk: Type.Boolean(), detail: Type.String(), durationMs: Type.Number() })),
});

export type SavedInterface = Static<typeof Interfaces>['interfaces'][number];
export type NodeStatus = Static<typeof NodeStatus>;
export type NodeTest = Static<typeof NodeTest>;

export const Sample = frozen(
  Type.Object({
    count: Type.Integer(),
    paths: Type.Array(Type.Object({ path: Type.String(), examples: Type.Array(Type.String()) })),
    records: Type.Array(
      Type.Object({
        values: Type.Array(
          Type.Object({
            name: Type.String(),
            text: Type.Optional(Type.String()),
            wallMs: Type.Optional(Type.Number()),
          }),
        ),
        unusable: Type.Array(Type.String()),
        sms: Type.Optional(Type.String()),
        problem: nullable(Type.String()),
      }),
    ),
    problem: nullable(Type.String()),
  }),
);
export type Sample = Static<typeof Sample>;
