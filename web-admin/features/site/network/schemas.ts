/** Shared schemas for the Network page. */
import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import type { NetworkStatus } from '#cluster/contracts/network.js';
import { NetworkSchema } from '#cluster/schema/network.js';

export const NetworkView = Type.Unsafe<NetworkStatus & { readonly revision: string }>(
  Type.Object({
    isAppliance: Type.Boolean({ description: 'If false, only time servers and openings can be set.' }),
    settings: NetworkSchema,
    revision: Type.String(),
    ports: Type.Array(
      Type.Object({ name: Type.String(), macAddress: Type.String(), hasLink: Type.Boolean() }),
    ),
    addresses: Type.Array(Type.Object({ interface: Type.String(), address: Type.String() })),
    gateway: nullable(Type.String()),
    timeSources: nullable(
      Type.Array(
        Type.Object({ name: Type.String(), state: Type.Enum(['selected', 'reachable', 'unreachable']) }),
        { description: 'Null if chrony does not answer.' },
      ),
    ),
    change: nullable(
      Type.Object({
        changeId: Type.String(),
        phase: Type.Enum(['applying', 'waiting', 'undoing', 'kept', 'undone']),
        startedWallMs: Type.Number(),
        secondsLeft: Type.Optional(Type.Integer()),
        reason: Type.Optional(Type.Enum(['unconfirmed', 'requested', 'interrupted', 'noGateway', 'failed'])),
        problem: Type.Optional(Type.String()),
      }),
    ),
  }),
);
