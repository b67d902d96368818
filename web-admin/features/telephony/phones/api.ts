/** API contract for phones, trunks, media networks and provisioning. Only POST requests return secrets. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { DeviceOptionsSchema, PhoneInputSchema, TrunkInputSchema } from '#cluster/schema/devices.js';
import { address, flag } from '#cluster/schema/fields.js';
import { SeatSchema } from '#cluster/schema/telephony.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { CONFIG_BYTES_MAX, Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { version, VersionView } from '../../platform/config-versions/api.js';
import { DEVICE_READERS } from './model/roles.js';
import { hints } from './messages.js';

const phoneParams = Type.Object({ id: text(64, requestHints.seat.en) }, strict);
const trunkParams = Type.Object({ id: text(64, requestHints.trunk.en) }, strict);
/** The revision that the client last saw. Without it, the change is applied unconditionally. */
const revision = Type.Optional(text(64, requestHints.optionalRevision.en));
const csv = Type.Object({ csv: text(CONFIG_BYTES_MAX, hints.csvText.en) }, strict);

const listed = { revision: Type.String(), hasPassword: Type.Boolean() };
const PhoneView = Type.Object({
  ...Type.Omit(SeatSchema, ['ha1', 'password', 'provisioningKey']).properties,
  ...listed,
});
const TrunkView = Type.Object({ ...Type.Omit(TrunkInputSchema, ['password']).properties, ...listed });
const DevicesView = frozen(
  Type.Object({
    version: Type.Integer({ description: '0 is the config that the node was installed with.' }),
    phones: Type.Array(PhoneView),
    trunks: Type.Array(TrunkView),
    options: Type.Object({ ...DeviceOptionsSchema.properties, revision: Type.String() }),
  }),
);
export type DevicesView = Static<typeof DevicesView>;

const applied = {
  version: Type.Integer({ description: 'The new version of the devices config.' }),
  pendingNodes: Type.Array(Type.String(), {
    description: 'Nodes that have not confirmed the change yet. They apply it as soon as they can.',
  }),
};
export const Applied = frozen(Type.Object(applied));
export type Applied = Static<typeof Applied>;

const credentials = {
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
const Credentials = frozen(Type.Object(credentials));
export type Credentials = Static<typeof Credentials>;
const AppliedPhone = frozen(Type.Object({ ...applied, ...credentials }));

const Answers = frozen(
  Type.Array(
    Type.Object({
      node: Type.String(),
      target: Type.String(),
      status: Type.Integer({ description: 'The SIP status; 408 if there was no response.' }),
      ms: Type.Number(),
    }),
  ),
);
export type Answers = Static<typeof Answers>;

const MediaAdmission = Type.Object({
  setting: Type.Enum(['phoneNetworks', 'unpinnedNetworks', 'mediaNetworks']),
  network: Type.String(),
  parties: Type.Array(Type.String(), { description: 'Extensions, or trunk IDs for `mediaNetworks`.' }),
});

const DeviceRequest = Type.Object({
  mac: Type.String(),
  address: Type.String(),
  userAgent: Type.String(),
  seenWallMs: Type.Number(),
  state: Type.Enum(['waiting', 'approved', 'provisioned']),
});
export type DeviceRequest = Static<typeof DeviceRequest>;

const file = text(200, hints.fileName.en);
const provisioning = {
  access: 'public',
  produces: 'text/plain',
  response: Type.String(),
} as const;

export const DEVICES_API = {
  'GET /api/devices': {
    summary:
      'List the phones, trunks and media networks, without passwords; optionally as of an earlier version',
    access: DEVICE_READERS,
    query: Type.Object({ version: Type.Optional(version) }, strict),
    response: DevicesView,
  },
  'GET /api/devices/status': {
    summary: "Get each reachable node's version, registered contacts by seat, and calls by trunk",
    access: DEVICE_READERS,
    response: frozen(
      Type.Array(
        Type.Object({
          node: Type.String(),
          version: nullable(Type.Integer()),
          contacts: Type.Record(Type.String(), Type.Array(Type.String())),
          channels: Type.Record(Type.String(), Type.Integer()),
        }),
      ),
    ),
  },
  'GET /api/devices/blocked-audio': {
    summary:
      'List the phones and trunks that cannot be heard, by the address or network that would admit them',
    access: DEVICE_READERS,
    response: frozen(Type.Array(MediaAdmission)),
  },
  'POST /api/devices/blocked-audio/admit': {
    summary: 'Add these entries of the list of blocked audio to their settings; any other network is refused',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        networks: Type.Array(TrunkInputSchema.properties.allowedSources.items, {
          minItems: 1,
          maxItems: 512,
          description: hints.admittedNetworks.en,
        }),
      },
      strict,
    ),
    response: Applied,
  },
  'GET /api/devices/versions': {
    summary: 'List the last 50 versions of the phones, trunks and networks, newest first',
    access: DEVICE_READERS,
    response: frozen(Type.Array(VersionView)),
  },
  'POST /api/devices/versions/:version/restore': {
    summary: 'Return to an earlier version; phones that still exist keep their passwords',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    response: Applied,
  },
  'POST /api/devices/options': {
    summary: 'Replace the media networks, the external emergency route and the encryption policy',
    access: OPERATOR_ROLES,
    body: Type.Object({ ...DeviceOptionsSchema.properties, revision }, strict),
    response: Applied,
  },
  'POST /api/phones': {
    summary: 'Add a phone; it uses TLS and SRTP unless media is "rtp"',
    access: OPERATOR_ROLES,
    body: PhoneInputSchema,
    response: AppliedPhone,
  },
  'POST /api/phones/:id': {
    summary: 'Edit a phone; replacing its MAC address revokes the old device and generates a password',
    access: OPERATOR_ROLES,
    params: phoneParams,
    body: Type.Object(
      { ...Type.Omit(PhoneInputSchema, ['departments', 'skills', 'takesEmergencies']).properties, revision },
      strict,
    ),
    response: Applied,
  },
  'DELETE /api/phones/:id': {
    summary: 'Delete a phone; a call in progress continues',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Applied,
  },
  'POST /api/phones/:id/credentials': {
    summary: "Show a phone's password and provisioning URL; the access is audited",
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Credentials,
  },
  'POST /api/phones/:id/password': {
    summary: 'Generate a new password; a provisioned device is told to fetch it, unless it is revoked',
    access: OPERATOR_ROLES,
    params: phoneParams,
    body: Type.Object({ isDeviceRevoked: Type.Optional(flag(false)) }, strict),
    response: AppliedPhone,
  },
  'POST /api/phones/:id/test': {
    summary: 'Send OPTIONS to the phone from each node with which it is registered',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Answers,
  },
  'POST /api/phones/:id/resync': {
    summary: 'Tell the phone to fetch its configuration (NOTIFY check-sync)',
    access: OPERATOR_ROLES,
    params: phoneParams,
    response: Answers,
  },
  'POST /api/phones/:id/approve': {
    summary: "Let the device at this IP address fetch the phone's configuration during the next 30 minutes",
    access: OPERATOR_ROLES,
    params: phoneParams,
    body: Type.Object({ address: address(hints.phoneAddress.en) }, strict),
    response: Done,
  },
  'POST /api/devices/import/phones': {
    summary: 'Add the phones of a CSV file, or none if any line is invalid',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: csv,
    response: frozen(Type.Object({ ...applied, phones: Type.Array(Credentials) })),
  },
  'POST /api/devices/import/trunks': {
    summary: 'Add the trunks of a CSV file, or none if any line is invalid',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: csv,
    response: Applied,
  },
  'POST /api/trunks': {
    summary: 'Add a trunk',
    access: OPERATOR_ROLES,
    body: TrunkInputSchema,
    response: Applied,
  },
  'POST /api/trunks/:id': {
    summary: 'Replace the settings of a trunk; omit the password to keep it',
    access: OPERATOR_ROLES,
    params: trunkParams,
    body: Type.Object({ ...Type.Omit(TrunkInputSchema, ['id']).properties, revision }, strict),
    response: Applied,
  },
  'DELETE /api/trunks/:id': {
    summary: 'Delete a trunk that nothing refers to; calls in progress continue',
    access: OPERATOR_ROLES,
    params: trunkParams,
    response: Applied,
  },
  'POST /api/trunks/:id/test': {
    summary: 'Send OPTIONS to the carrier from each node',
    access: OPERATOR_ROLES,
    params: trunkParams,
    response: Answers,
  },
  'GET /api/provisioning/requests': {
    summary: 'List the devices that have asked for their configuration',
    access: DEVICE_READERS,
    response: frozen(Type.Array(DeviceRequest)),
  },
  'GET /provision/:file': {
    summary: "Get a phone's configuration, from an address that an operator has just approved",
    params: Type.Object({ file }, strict),
    ...provisioning,
  },
  'GET /provision/:key/:file': {
    summary: "Get a phone's configuration with the device's own key",
    params: Type.Object({ key: file, file }, strict),
    ...provisioning,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof DEVICES_API> {}
}
