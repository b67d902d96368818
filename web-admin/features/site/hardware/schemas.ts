/** Shared schemas for the machines' hardware. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import { START_FINDINGS, START_TOPICS } from '#cluster/schema/start-check.js';
import { UPS_DELAY_MINUTES_MAX, UPS_KINDS, UPS_PATTERNS, type UpsField } from '#cluster/schema/ups.js';
import { hints } from './messages.js';

const field = (name: UpsField, description: string) =>
  Type.Optional(Type.String({ pattern: UPS_PATTERNS[name], maxLength: 64, description }));

export const UpsInput = Type.Object(
  {
    kind: Type.Enum([...UPS_KINDS], { description: hints.kind.en }),
    delayMinutes: Type.Integer({
      minimum: 1,
      maximum: UPS_DELAY_MINUTES_MAX,
      description: hints.delayMinutes.en,
    }),
    host: field('host', hints.host.en),
    port: Type.Optional(Type.Integer({ minimum: 1, maximum: 65_535, description: hints.port.en })),
    name: field('name', hints.name.en),
    user: field('user', hints.user.en),
    community: field('community', hints.community.en),
    authPassword: field('authPassword', hints.authPassword.en),
    privacyPassword: field('privacyPassword', hints.privacyPassword.en),
  },
  strict,
);

const figure = nullable(Type.Number());

const Power = Type.Object({
  settings: Type.Omit(UpsInput, ['community', 'authPassword', 'privacyPassword']),
  reading: nullable(
    Type.Object({
      supply: Type.Enum(['mains', 'battery', 'critical']),
      isAuthenticated: Type.Boolean({ description: 'Only such a reading can shut down the last node.' }),
      needsNewBattery: Type.Boolean(),
      isUnprotected: Type.Boolean({ description: 'The UPS is overloaded, bypassed or switched off.' }),
      model: Type.String(),
      chargePercent: figure,
      loadPercent: figure,
      runtimeSeconds: figure,
    }),
  ),
  problem: nullable(Type.String()),
  phase: Type.Enum(['running', 'leaving', 'off']),
  shutDownWallMs: figure,
});

const Disk = Type.Object({
  device: Type.String(),
  model: Type.String(),
  serial: Type.String(),
  bytes: figure,
  health: Type.Enum(['good', 'worn', 'damaged', 'failing']),
  temperatureCelsius: figure,
  wearPercent: figure,
});

const RaidArray = Type.Object({
  name: Type.String(),
  level: Type.String(),
  state: Type.Enum(['good', 'rebuilding', 'degraded', 'inactive']),
  members: Type.Array(Type.String()),
  failedMembers: Type.Array(Type.String()),
  rebuiltPercent: figure,
});

const Start = Type.Object(
  {
    checkedWallMs: Type.Number(),
    checks: Type.Array(
      Type.Object({
        topic: Type.Enum([...START_TOPICS]),
        finding: Type.Enum([...START_FINDINGS]),
        detail: Type.String(),
      }),
    ),
  },
  {
    description: 'Whether the machine would start unattended. Absent without a check in the last 30 minutes.',
  },
);

export const MachineHardware = frozen(
  Type.Object({
    id: Type.String(),
    hasPartner: Type.Boolean(),
    revision: Type.String(),
    status: nullable(
      Type.Object(
        {
          power: Power,
          disks: Type.Array(Disk),
          disksProblem: nullable(Type.String()),
          arrays: Type.Array(RaidArray),
          watchdog: nullable(Type.Object({ name: Type.String(), isArmed: Type.Boolean() })),
          needsReboot: Type.Boolean(),
          start: Type.Optional(Start),
        },
        { description: 'Null if the machine does not respond.' },
      ),
    ),
  }),
);
export type MachineHardware = Static<typeof MachineHardware>;
