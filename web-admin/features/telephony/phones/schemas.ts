/** Shared schemas for phones, trunks, media networks and provisioning. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { DeviceOptionsSchema, TrunkInputSchema } from '#cluster/schema/devices.js';
import { SeatSchema } from '#cluster/schema/telephony.js';
import { requestHints } from '#cluster/base/request-hints.js';

export const phoneParams = Type.Object({ id: text(64, requestHints.seat.en) }, strict);

const listed = { revision: Type.String(), hasPassword: Type.Boolean() };
const PhoneView = Type.Object({
  ...Type.Omit(SeatSchema, ['ha1', 'password', 'provisioningKey']).properties,
  ...listed,
});
const TrunkView = Type.Object({ ...Type.Omit(TrunkInputSchema, ['password']).properties, ...listed });
export const DevicesView = frozen(
  Type.Object({
    version: Type.Integer({ description: '0 is the config that the node was installed with.' }),
    phones: Type.Array(PhoneView),
    trunks: Type.Array(TrunkView),
    options: Type.Object({ ...DeviceOptionsSchema.properties, revision: Type.String() }),
  }),
);
export type DevicesView = Static<typeof DevicesView>;

export const applied = {
  version: Type.Integer({ description: 'The new version of the devices config.' }),
  pendingNodes: Type.Array(Type.String(), {
    description: 'Nodes that have not confirmed the change yet. They apply it as soon as they can.',
  }),
};
export const Applied = frozen(Type.Object(applied));
export type Applied = Static<typeof Applied>;

export const credentials = {
  id: Type.String(),
  extension: Type.String(),
  user: Type.String(),
  password: nullable(Type.String({ description: 'Null if only the hashes are known.' })),
  servers: Type.Array(Type.String()),
  drServers: Type.Array(Type.String()),
  port: Type.Integer(),
  isEncrypted: Type.Boolean(),
  provisioningPath: nullable(Type.String({ description: "The path of the device's own provisioning URL." })),
};
export const Credentials = frozen(Type.Object(credentials));
export type Credentials = Static<typeof Credentials>;

export const Answers = frozen(
  Type.Array(
    Type.Object({
      node: Type.String(),
      target: Type.String(),
      status: Type.Integer({ description: 'The SIP status; 408 if there was no response.' }),
      ms: Type.Number(),
      userAgent: Type.Optional(Type.String()),
    }),
  ),
);
export type Answers = Static<typeof Answers>;

export const DeviceRequest = Type.Object({
  mac: Type.String(),
  address: Type.String(),
  userAgent: Type.String(),
  seenWallMs: Type.Number(),
  state: Type.Enum(['waiting', 'approved', 'provisioned']),
});
export type DeviceRequest = Static<typeof DeviceRequest>;

export const NumberTrial = Type.Object({
  verdict: Type.Enum(['sent', 'otherTrunk', 'internal', 'barred'], {
    description: 'What happens if an agent dials the number.',
  }),
  sent: Type.String(),
  sentFromRecord: Type.String({ description: 'What is sent if the number comes from the HIS or a list.' }),
  caller: Type.String({ description: "The number as an incoming call's caller." }),
  called: Type.String({
    description: 'The number as its called number, which reaches `extension` or `departmentId`.',
  }),
  extension: nullable(Type.String()),
  departmentId: nullable(Type.String()),
});
export type NumberTrial = Static<typeof NumberTrial>;
