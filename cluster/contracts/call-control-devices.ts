/** The methods of call control for phones and trunks. Only `phoneSecrets`, `changeDevices` and `exportConfig` return secrets. */
import type { Flow } from '../rules/flows/model/flow-types.js';
import type { DeviceChange, DeviceOptions, MediaAdmission, TrunkDigits } from '../schema/devices.js';
import { LINE_STAGES, LINE_TRIALS, type LineStepResult } from '../schema/line-test.js';
import type { Routing } from '../schema/routing.js';
import type { Settings } from '../schema/settings.js';
import type { Telephony, TelephonyAgent, TelephonySeat, TelephonyTrunk } from '../schema/telephony.js';
import { method } from '../base/contract.js';
import {
  anyValue,
  array,
  boolean,
  integer,
  object,
  oneOf,
  optional,
  string,
  text,
  type Schema,
} from '../base/params.js';
import type { LinePlans } from '../base/carrier-lines.js';
import { PHONE_STEPS, type PhoneObservations } from './phone-check.js';
import type { ConfigVersion } from './call-control-config.js';
import type { RefusedRegistration, SourceProblem } from './sip-engine.js';

/** The author of a version with which call control has undone a change of the trunks. Their IDs follow it. */
export const TRUNK_GUARD_AUTHOR = 'trunkGuard:';

interface Listed {
  /** A fingerprint that the client sends back with a change, to detect concurrent edits. */
  readonly revision: string;
  /** False for a phone of which only the hashes are known. */
  readonly hasPassword: boolean;
}

export interface ControlDevices {
  /** 0 means that the initial setup is in use. */
  readonly version: number;
  readonly phones: readonly (Omit<TelephonySeat, 'ha1' | 'password' | 'provisioningKey'> & Listed)[];
  readonly trunks: readonly (Omit<TelephonyTrunk, 'password' | 'passwordFile'> & Listed)[];
  readonly options: DeviceOptions & Pick<Listed, 'revision'>;
}

/**
 * - `unconfirmed`: a phone that has never responded to OPTIONS. It is offered calls until one gets no response.
 * - `silent`: the phone has stopped responding.
 * - `disconnected`: the TCP or TLS connection is gone.
 * - `ended`: the registration has expired or was withdrawn.
 */
export const REGISTRATION_STATES = ['usable', 'unconfirmed', 'silent', 'disconnected', 'ended'] as const;

export interface PhoneRegistration {
  /** The source of the REGISTER. */
  readonly address: string;
  readonly transport: string;
  /** The model and firmware, as the phone names them. */
  readonly userAgent: string;
  readonly registeredWallMs: number;
  /** When the phone last responded to OPTIONS, if it has since that REGISTER. */
  readonly respondedWallMs?: number;
  readonly state: (typeof REGISTRATION_STATES)[number];
}

/** A call that a phone has refused without ringing, or that has not reached it. */
export interface RefusedCall {
  readonly status: number;
  readonly atWallMs: number;
}

/** What one node knows about a phone. */
export interface PhoneReport {
  /** The current registrations or, if there is none, the last one since call control has started. */
  readonly registrations: readonly PhoneRegistration[];
  /** The phone is registered at the partner, and this node cannot use that connection. */
  readonly isCutOff?: boolean;
  readonly refusedCall?: RefusedCall;
  /** When the phone last rang for a call of this node. */
  readonly rungWallMs?: number;
}

export interface ControlDeviceStatus {
  /** The version that call control and the SIP engine both use; null while they differ. */
  readonly version: number | null;
  /** The contacts that are registered with this node, keyed by seat ID. */
  readonly contacts: Readonly<Record<string, readonly string[]>>;
  /** This node's calls, keyed by trunk ID. */
  readonly channels: Readonly<Record<string, number>>;
  /** The last registration that this node has refused, keyed by seat ID. */
  readonly refusals?: Readonly<Record<string, RefusedRegistration>>;
  /** Keyed by seat ID. */
  readonly phones?: Readonly<Record<string, PhoneReport>>;
  readonly sources?: readonly SourceProblem[];
}

/** A phone or trunk that cannot be heard until `address` is added to `setting`. */
export interface BlockedAudio {
  readonly setting: MediaAdmission['setting'];
  readonly address: string;
  /** The phone's extension, or for `mediaNetworks` the trunk's ID. */
  readonly party: string;
}

/** Everything that a phone needs to register. */
export interface PhoneSecrets extends Pick<
  TelephonySeat,
  'id' | 'extension' | 'user' | 'password' | 'mac' | 'vendor' | 'provisioningKey'
> {
  /** Signalling over TLS, media as SRTP. */
  readonly isEncrypted: boolean;
  /** Service addresses of the primary site, starting with that of the node that dispatches the seat. */
  readonly servers: readonly string[];
  readonly drServers: readonly string[];
  /** The SIP port of all servers. */
  readonly port: number;
  readonly caUrl?: string;
}

/** What a provisioning file needs from the site, besides the phone's account. */
export interface PhoneProfile {
  readonly featureCodes: Telephony['featureCodes'];
  /** The numbers that the phone sends without waiting for another digit. `x` is any digit, and `[3-6]` a range. */
  readonly completeNumbers: readonly string[];
  readonly language: 'zh' | 'en';
  /** How far the site's time is ahead of UTC now. */
  readonly utcOffsetMinutes: number;
}

/** Everything that is configured in the panel's call-handling pages. */
export interface SiteConfig {
  /** The realm for which the phones' hashes were computed. */
  readonly realm: string;
  readonly routing: Routing;
  readonly settings: Settings;
  readonly agents: readonly TelephonyAgent[];
  readonly phones: readonly TelephonySeat[];
  readonly trunks: readonly TelephonyTrunk[];
  readonly options: DeviceOptions;
  /** An older file has none. */
  readonly flows?: readonly Flow[];
}

/** The final status of a request to a contact or trunk; 408 if there was no response. */
export interface DeviceAnswer {
  readonly target: string;
  readonly status: number;
  readonly ms: number;
  /** The User-Agent or Server header of the response. */
  readonly userAgent?: string;
}

/** What a trunk's digit rules do with a number. */
export interface NumberTrial {
  /** What happens if an agent dials it. */
  readonly verdict: 'sent' | 'otherTrunk' | 'internal' | 'barred';
  readonly sent: string;
  /** The digits that are sent if the number comes from the HIS or a list. */
  readonly sentFromRecord: string;
  /** The number as the caller's and as the called number of an incoming call. */
  readonly caller: string;
  readonly called: string;
  /** The seat or the department that such a call reaches. */
  readonly extension: string | null;
  readonly departmentId: string | null;
}

const by = text(2000);
/** See `assertApproved`. */
const approved = optional(string);
const id = text(64);
const entries = array(object({}));

/** The content of a change is validated later, with the whole configuration (CONFIG_INVALID). */
const change = object({
  kind: oneOf(
    'addPhones',
    'changePhone',
    'resetPhone',
    'removePhone',
    'removePhones',
    'addTrunks',
    'changeTrunk',
    'removeTrunk',
    'changeOptions',
    'admitMedia',
    'restore',
  ),
  seen: optional(string),
}) as Schema<DeviceChange>;

/** `inHouse`: a seat, a department, or an extension of the hospital's PBX or of its group at the carrier. */
export type NumberReach = 'inHouse' | 'outside' | 'none';

export const DEVICE_METHODS = {
  /** The active version, or a stored one. */
  devices: method({ version: optional(integer(1)) }).returns<ControlDevices>(),
  deviceVersions: method({}).returns<readonly ConfigVersion[]>(),
  deviceStatus: method({}).returns<ControlDeviceStatus>(),
  /**
   * Stores and activates a new version. A problem with the nth added phone or trunk has the path `n.field`, and one with
   * an edited phone or trunk the path `field`. `phones` lists those that were added or edited.
   */
  changeDevices: method({ change, by, approved, isDryRun: optional(boolean) }).returns<{
    readonly version: number;
    readonly phones: readonly PhoneSecrets[];
  }>(),
  /** Waits briefly until this version or a newer one has reached the SIP engine. Returns whether it has. */
  awaitDevices: method({ version: integer(0) }).returns<boolean>(),
  /** The networks from which this node's firewall must admit media now; null before any version has been accepted. */
  mediaNetworks: method({}).returns<readonly string[] | null>(),
  /** The dedicated lines that this node's node service must set up; null if there is none. */
  carrierLines: method({}).returns<LinePlans | null>(),
  /** Judges the phones that are registered with this node, and its calls of the last 15 minutes. */
  blockedAudio: method({}).returns<readonly BlockedAudio[]>(),
  /** Finds a phone by its ID or MAC address. Fails with DEVICE_NOT_FOUND. */
  phoneSecrets: method({ id: optional(id), mac: optional(id) }).returns<PhoneSecrets & PhoneProfile>(),
  /** Sends OPTIONS to a trunk, or to each contact that a phone has registered with this node. */
  testDevice: method({ kind: oneOf('phone', 'trunk'), id }).returns<readonly DeviceAnswer[]>(),
  /** Like `testDevice`, for several phones at once. The result is keyed by seat ID, and is empty for an unknown one. */
  testPhones: method({ ids: array(id) }).returns<Readonly<Record<string, readonly DeviceAnswer[]>>>(),
  /** Runs one stage of a line test, with the trunk's settings or with one of them replaced. */
  testLine: method({
    id,
    stage: oneOf(...LINE_STAGES),
    number: optional(id),
    trial: optional(oneOf(...LINE_TRIALS)),
  }).returns<readonly LineStepResult[]>(),
  /**
   * Begins or continues a step of "Check this phone" on this node; without `step`, ends the check. With `hasCall`, this node
   * rings the phone unless its call is still up.
   */
  checkPhone: method({
    id,
    step: optional(oneOf(...PHONE_STEPS)),
    hasCall: boolean,
  }).returns<PhoneObservations>(),
  /** Asks each device that is registered with this node for the seat to fetch its configuration. */
  resyncPhone: method({ id }).returns<readonly DeviceAnswer[]>(),
  /** Tries digit rules that have passed their schema, without saving them. Fails with CONFIG_INVALID. */
  tryNumber: method({
    number: id,
    trunk: object({ id: string }) as Schema<TrunkDigits & { readonly id: string }>,
  }).returns<NumberTrial>(),
  /** The result is keyed by number. */
  reachNumbers: method({ numbers: array(id) }).returns<Readonly<Record<string, NumberReach>>>(),
  exportConfig: method({}).returns<SiteConfig>(),
  /**
   * Replaces the configs in one transaction, and returns the version of the devices config. A phone without secrets
   * keeps its current ones or gets new ones. Without `flows`, the current flows stay.
   */
  importConfig: method({
    routing: anyValue,
    settings: anyValue,
    agents: entries,
    phones: entries,
    trunks: entries,
    options: object({}),
    flows: optional(anyValue),
    by,
    approved,
  }).returns<{ readonly version: number }>(),
};
