/** Shared schemas for the page of one node, and for automatic failback. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';
import { RESOURCES } from './model/forecast.js';

export const wallMs = Type.Number({ description: 'Unix time in milliseconds.' });

export const Capacity = Type.Object({
  callsMax: Type.Integer(),
  limit: Type.Enum(['cpu', 'memory']),
  measuredWallMs: wallMs,
});

export const MachineView = frozen(
  Type.Object({
    version: Type.String(),
    system: Type.String(),
    cores: Type.Integer(),
    memoryBytes: Type.Number(),
    bootWallMs: wallMs,
    wallMs,
    isClockSynchronised: nullable(Type.Boolean()),
    /** Absent on a node that listens only on loopback, and so has no firewall. */
    isFirewallLoaded: Type.Optional(Type.Boolean()),
    capacity: nullable(Capacity),
    services: Type.Array(Type.String()),
    certificates: Type.Array(
      Type.Object({ of: Type.Enum(['panel', 'phones', 'cluster']), expiresWallMs: wallMs }),
    ),
    forecasts: Type.Array(
      Type.Object({
        resource: Type.Enum([...RESOURCES]),
        peakPercent: Type.Number({ description: 'The highest use on the last day.' }),
        trend: Type.Enum(['unknown', 'steady', 'rising']),
        daysLeft: nullable(Type.Integer()),
      }),
    ),
    restartRisks: Type.Array(Type.Enum(['noPartner', 'partnerUnhealthy', 'quorumLost']), {
      description: 'Why a restart would interrupt the service now.',
    }),
  }),
);
export type MachineView = Static<typeof MachineView>;
