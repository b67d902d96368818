/** What each node reports about the phones and trunks. */
import Type from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';
import { REGISTRATION_STATES } from '#cluster/contracts/call-control-devices.js';
import { REFUSAL_REASONS, SOURCE_PROBLEMS } from '#cluster/contracts/sip-engine.js';

const seen = { address: Type.String(), atWallMs: Type.Number() };

const PhoneReport = Type.Object({
  registrations: Type.Array(
    Type.Object({
      address: Type.String(),
      transport: Type.String(),
      userAgent: Type.String(),
      registeredWallMs: Type.Number(),
      respondedWallMs: Type.Optional(
        Type.Number({
          description: 'When the phone last responded to OPTIONS, if it has since it registered.',
        }),
      ),
      state: Type.Enum(REGISTRATION_STATES, {
        description: 'The phone is offered calls only if this is `usable` or `unconfirmed`.',
      }),
    }),
  ),
  isCutOff: Type.Optional(
    Type.Boolean({ description: 'The phone is registered at the partner, and this node cannot reach it.' }),
  ),
  refusedCall: Type.Optional(Type.Object({ status: Type.Integer(), atWallMs: Type.Number() })),
  rungWallMs: Type.Optional(Type.Number()),
});

export const DeviceStatuses = frozen(
  Type.Array(
    Type.Object({
      node: Type.String(),
      version: nullable(Type.Integer()),
      contacts: Type.Record(Type.String(), Type.Array(Type.String())),
      channels: Type.Record(Type.String(), Type.Integer()),
      refusals: Type.Optional(
        Type.Record(Type.String(), Type.Object({ reason: Type.Enum(REFUSAL_REASONS), ...seen })),
      ),
      phones: Type.Optional(Type.Record(Type.String(), PhoneReport)),
      sources: Type.Optional(
        Type.Array(Type.Object({ reason: Type.Enum(SOURCE_PROBLEMS), ...seen }), {
          description: 'Devices that have failed before they named a known phone.',
        }),
      ),
    }),
  ),
);
