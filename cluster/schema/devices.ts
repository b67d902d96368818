/**
 * Schema of the devices config: the phones, trunks and networks. It starts as a part of the telephony config, and the
 * hospital then edits it in the panel (docs/adr/0060).
 */
import Type, { type Static } from 'typebox';
import { digitFields } from './digit-rules.js';
import { strict } from './fields.js';
import { SeatSchema, TelephonyConfigSchema, TrunkSchema } from './telephony.js';
import { configHints } from './hints.js';
import { requestHints } from '../base/request-hints.js';

const { seats, trunks, phoneNetworks, unpinnedNetworks, emergencyExternal, requireEncryption } =
  TelephonyConfigSchema.properties;

const options = {
  phoneNetworks,
  unpinnedNetworks,
  emergencyExternal,
  requireEncryption,
  /** Where a provisioned phone downloads the certificate of the CA that signed the nodes' certificates. */
  phoneCaUrl: Type.Optional(
    Type.String({
      pattern: '^https?://[A-Za-z0-9._~:/-]{1,200}$',
      description: configHints.caUrl.en,
    }),
  ),
  /** Provisioned phones send no number before `#`, the Send key or a pause, so that any number can be added. */
  phonesWaitForDigits: Type.Optional(Type.Boolean({ description: requestHints.boolean.en })),
};

/** The fields that belong to no single phone or trunk. */
export const DeviceOptionsSchema = Type.Object(options, strict);

export const DevicesSchema = Type.Object(
  {
    seats,
    trunks,
    ...options,
    /** Media networks that were removed recently. The firewall admits them for calls that had begun by then. */
    retiredNetworks: Type.Array(
      Type.Object({ network: TrunkSchema.properties.allowedSources.items, wallMs: Type.Number() }, strict),
      { default: [] },
    ),
  },
  strict,
);

const seat = SeatSchema.properties;
const trunk = TrunkSchema.properties;

/** A phone as a user enters it. The SIP user defaults to the extension, and a missing password is generated. */
export const PhoneInputSchema = Type.Object(
  {
    extension: seat.extension,
    label: seat.label,
    user: Type.Optional(seat.user),
    password: seat.password,
    media: Type.Optional(Type.Enum(['rtp', 'srtp'], { description: configHints.mediaEncryption.en })),
    mac: Type.Optional(
      Type.String({
        pattern: '^[0-9A-Fa-f]{2}([:.-]?[0-9A-Fa-f]{2}){5}$',
        description: configHints.macAddress.en,
      }),
    ),
    vendor: seat.vendor,
    allowExternalCalls: Type.Optional(seat.allowExternalCalls),
    directNumber: seat.directNumber,
    gatewayTrunkId: seat.gatewayTrunkId,
    dispatchNode: seat.dispatchNode,
    departments: Type.Optional(seat.departments),
    skills: Type.Optional(seat.skills),
    takesEmergencies: Type.Optional(seat.takesEmergencies),
  },
  strict,
);

/** A trunk as a user enters it. It cannot name a password file. */
export const TrunkInputSchema = Type.Object(
  {
    id: trunk.id,
    name: trunk.name,
    kind: trunk.kind,
    host: trunk.host,
    port: Type.Optional(trunk.port),
    transport: Type.Optional(trunk.transport),
    allowedSources: trunk.allowedSources,
    mediaNetworks: trunk.mediaNetworks,
    line: trunk.line,
    usesSrv: trunk.usesSrv,
    domain: trunk.domain,
    user: trunk.user,
    login: trunk.login,
    password: trunk.password,
    callsMax: trunk.callsMax,
    optionsEverySeconds: Type.Optional(trunk.optionsEverySeconds),
    isEmergencyTrunk: Type.Optional(trunk.isEmergencyTrunk),
    isPbx: trunk.isPbx,
    isWardsOnly: trunk.isWardsOnly,
    backupFor: trunk.backupFor,
    callerId: trunk.callerId,
    departmentCallerIds: trunk.departmentCallerIds,
    ownCallerId: trunk.ownCallerId,
    forwardedCallerId: trunk.forwardedCallerId,
    identityHeader: trunk.identityHeader,
    callerIdFormat: trunk.callerIdFormat,
    numberFormat: Type.Optional(trunk.numberFormat),
    ...digitFields,
    emergencyExternalNumber: trunk.emergencyExternalNumber,
    media: Type.Optional(trunk.media),
    drWay: trunk.drWay,
  },
  strict,
);

/** The fields of a trunk that decide how a number is written. */
export const TrunkDigitsSchema = Type.Object({ numberFormat: trunk.numberFormat, ...digitFields }, strict);

export type TrunkDigits = Static<typeof TrunkDigitsSchema>;
export type Devices = Static<typeof DevicesSchema>;
export type DeviceOptions = Static<typeof DeviceOptionsSchema>;
export type PhoneInput = Static<typeof PhoneInputSchema>;
export type TrunkInput = Static<typeof TrunkInputSchema>;

/** An address or network to add to a list, so that audio from it is accepted. */
export interface MediaAdmission {
  readonly setting: 'phoneNetworks' | 'unpinnedNetworks' | 'mediaNetworks';
  readonly network: string;
  /** The extensions that need it, or for `mediaNetworks` the IDs of the trunks that get it. */
  readonly parties: readonly string[];
}

/** `seen` is the revision that the user edited. Without it, the change applies unconditionally. */
export type DeviceChange = { readonly seen?: string | undefined } & (
  | { readonly kind: 'addPhones'; readonly phones: readonly PhoneInput[] }
  /** The phone keeps its duties, which belong to the staff config, and its password unless one is given. */
  | { readonly kind: 'changePhone'; readonly id: string; readonly phone: PhoneInput }
  /** Generates a password. If the device is revoked, it cannot fetch that password without a new approval. */
  | { readonly kind: 'resetPhone'; readonly id: string; readonly isDeviceRevoked: boolean }
  | { readonly kind: 'removePhone'; readonly id: string }
  | { readonly kind: 'removePhones'; readonly ids: readonly string[] }
  | { readonly kind: 'addTrunks'; readonly trunks: readonly TrunkInput[] }
  /** The trunk keeps its password unless one is given or its user is removed. */
  | { readonly kind: 'changeTrunk'; readonly id: string; readonly trunk: Omit<TrunkInput, 'id'> }
  | { readonly kind: 'removeTrunk'; readonly id: string }
  | { readonly kind: 'changeOptions'; readonly options: DeviceOptions }
  | { readonly kind: 'admitMedia'; readonly admissions: readonly MediaAdmission[] }
  /** Returns to the content of an earlier version. Phones that still exist keep their current secrets. */
  | { readonly kind: 'restore'; readonly version: number }
);
