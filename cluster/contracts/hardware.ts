/** The host service's methods for a machine's UPS, disks and watchdog (ADR 119). */
import { method } from '../base/contract.js';
import { number, object, oneOf, optional, text } from '../base/params.js';
import type { StartReport } from '../schema/start-check.js';
import { UPS_DELAY_MINUTES_MAX, UPS_KINDS, type UpsSettings } from '../schema/ups.js';

export interface UpsReading {
  readonly supply: 'mains' | 'battery' | 'critical';
  /** False if anyone on the network could have forged the reading. */
  readonly isAuthenticated: boolean;
  readonly needsNewBattery: boolean;
  /** The UPS is overloaded, bypassed or switched off, and would not bridge a power failure. */
  readonly isUnprotected: boolean;
  readonly model: string;
  readonly chargePercent: number | null;
  readonly loadPercent: number | null;
  readonly runtimeSeconds: number | null;
}

/**
 * - leaving: the node intends to leave its calls to the partner, which must not leave meanwhile.
 * - off: the shutdown is decided, and cannot be cancelled.
 */
export type PowerPhase = 'running' | 'leaving' | 'off';

export interface PowerStatus {
  /** Without the secrets. */
  readonly settings: UpsSettings;
  /** Null without a UPS, or if the last attempt to read it failed. */
  readonly reading: UpsReading | null;
  /** Why the UPS cannot be read. It is set only after a minute without a reading. */
  readonly problem: string | null;
  readonly phase: PowerPhase;
  /** When the machine last shut down because of its UPS. */
  readonly shutDownWallMs: number | null;
}

export interface DiskStatus {
  readonly device: string;
  readonly model: string;
  readonly serial: string;
  readonly bytes: number | null;
  /** `failing` is the disk's own verdict. `damaged` means that it has lost data or replaced many sectors. */
  readonly health: 'good' | 'worn' | 'damaged' | 'failing';
  readonly temperatureCelsius: number | null;
  readonly wearPercent: number | null;
}

export interface ArrayStatus {
  readonly name: string;
  readonly level: string;
  readonly state: 'good' | 'rebuilding' | 'degraded' | 'inactive';
  /** The members that have not failed, such as `sda3`. */
  readonly members: readonly string[];
  readonly failedMembers: readonly string[];
  readonly rebuiltPercent: number | null;
}

export interface HardwareStatus {
  readonly power: PowerStatus;
  /** Only the disks that report their health. */
  readonly disks: readonly DiskStatus[];
  /** Why the disks could not be read the last time. */
  readonly disksProblem: string | null;
  readonly arrays: readonly ArrayStatus[];
  /** Null if the machine has no watchdog device. */
  readonly watchdog: { readonly name: string; readonly isArmed: boolean } | null;
  /** Debian packages were updated since the machine started. */
  readonly needsReboot: boolean;
  /** Absent without a recent start check. */
  readonly start?: StartReport;
}

/** What a node on battery needs to know of its partner. */
export interface PartnerPower extends Pick<PowerStatus, 'settings' | 'reading' | 'phase'> {
  /** The node could carry all calls of the pair. */
  readonly canServe: boolean;
}

const hostId = text(8);
const word = optional(text(64));

/** Each method is for this machine or, in a site made by `wardline init`, any other. */
export const HARDWARE_CONTRACT = {
  hardwareStatus: method({ hostId }).returns<HardwareStatus>(),
  setUps: method({
    hostId,
    settings: object({
      kind: oneOf(...UPS_KINDS),
      delayMinutes: number(1, UPS_DELAY_MINUTES_MAX),
      host: word,
      port: optional(number(1, 65_535)),
      name: word,
      user: word,
      community: word,
      authPassword: word,
      privacyPassword: word,
    }),
  }).returns<null>(),
};

/** For the host services of the full nodes. */
export const HARDWARE_PEER_CONTRACT = {
  ...HARDWARE_CONTRACT,
  partnerPower: method({}).returns<PartnerPower>(),
};

export type HardwareContract = typeof HARDWARE_CONTRACT;
export type HardwarePeerContract = typeof HARDWARE_PEER_CONTRACT;
