/**
 * The contract of the host service (ops/host), the only Wardline program that runs as root. Every method is a narrow
 * operation: none may run a command or write a path that the caller supplies. An invalid parameter is rejected with
 * HOST_BAD_COMMAND. Before its approval, a user's input may only be validated (ADR 139).
 */
import { method } from '../base/contract.js';
import { HARDWARE_CONTRACT } from './hardware.js';
import { MEMBERSHIP_CONTRACT } from './membership.js';
import { MONITORING_CONTRACT } from './monitoring.js';
import { ADDRESS_CONTRACT } from './addresses.js';
import { NETWORK_CONTRACT } from './network.js';
import { array, boolean, number, oneOf, optional, text } from '../base/params.js';
import { FILE_SETTINGS_CONTRACT, SITE_SETTINGS_CONTRACT } from './site-settings.js';
import { shareLocation } from './share.js';
import { UPGRADE_CONTRACT } from './upgrade.js';
import type { StartFinding } from '../schema/start-check.js';

export interface HostServiceStatus {
  /** For example `rqlited`, whose unit is wardline-rqlited.service. */
  readonly name: string;
  readonly state: 'running' | 'starting' | 'stopping' | 'stopped' | 'failed';
  /** The main process; null if there is none. */
  readonly pid: number | null;
}

export interface FirewallStatus {
  /** Set on a node that listens only on loopback, and so has no firewall. */
  readonly isUnused?: boolean;
  /** Why the rendered rules cannot be loaded; null if they are. */
  readonly problem: string | null;
  /** When the rules were last found missing or changed, and loaded again. */
  readonly repairedWallMs: number | null;
}

export interface MeasuredCapacity {
  readonly callsMax: number;
  readonly limit: 'cpu' | 'memory';
  readonly measuredWallMs: number;
}

export interface HostStatus {
  readonly firewall: FirewallStatus;
  /** The services that were found frozen since the host service started. */
  readonly frozen: readonly { readonly service: string; readonly restartedWallMs: number }[];
  readonly capacity: MeasuredCapacity | null;
  /** The services that carry calls have not been restarted since a machine was removed. */
  readonly isRestartDue?: boolean;
}

export type RestartScope = 'services' | 'reboot';

export interface MachineFacts {
  readonly version: string;
  readonly system: string;
  readonly cores: number;
  readonly memoryBytes: number;
  readonly bootWallMs: number;
  /** Each changes with a restart of that scope. */
  readonly startIds: Readonly<Record<RestartScope, string>>;
  /** Null if it cannot be determined. */
  readonly isClockSynchronised: boolean | null;
  readonly wallMs: number;
}

/** What a machine has just tested about itself. */
export interface HostInspection {
  /** The machine's clock before and after its tests. */
  readonly startedWallMs: number;
  readonly endedWallMs: number;
  /** Null if it cannot be determined. */
  readonly isClockSynchronised: boolean | null;
  /** From a new comparison of the kernel's rules with the rendered ones. */
  readonly firewall: FirewallStatus;
  /** The cluster certificates, by file name. The expiry is null for a file that is not a readable certificate. */
  readonly certificates: readonly { readonly name: string; readonly expiresWallMs: number | null }[];
  /** The version that the running rqlited reports, or why it does not. Null on a vault host, which has no store. */
  readonly store: InspectedStore | { readonly problem: string } | null;
  /** What unlocks the disks, from the latest start check. */
  readonly unlocking?: StartFinding;
  /** Null for a version that cannot be read, or a system other than Debian. */
  readonly versions?: Readonly<Record<'debian' | 'node' | 'wardline', string | null>>;
}

interface InspectedStore {
  readonly version: string;
  /** Whether the release holds a passed qualification of this very binary. */
  readonly isQualified?: boolean;
}

export type HistoryRange = 'hour' | 'day' | 'month';

/** Averages over one step of a history; `calls` is the peak. */
export interface UsageSample {
  readonly wallMs: number;
  readonly cpuPercent: number;
  readonly memoryPercent: number;
  readonly dataDiskPercent: number;
  readonly systemDiskPercent: number;
  /** The tmpfs that holds the live state. */
  readonly liveStatePercent: number;
  readonly receivedKbps: number;
  readonly sentKbps: number;
  readonly calls: number;
}

export const HOST_CONTRACT = {
  ...HARDWARE_CONTRACT,
  ...MEMBERSHIP_CONTRACT,
  ...MONITORING_CONTRACT,
  ...NETWORK_CONTRACT,
  ...ADDRESS_CONTRACT,
  ...UPGRADE_CONTRACT,
  ...SITE_SETTINGS_CONTRACT,
  ...FILE_SETTINGS_CONTRACT,
  /** Replaces the addresses and networks from which the firewall admits media. They survive a reload and a reboot. */
  setMediaNetworks: method({ networks: array(text(18)) }).returns<null>(),
  /** Turns speech recognition off or on and, with `packId`, switches to that speech pack. Returns the pack in use. */
  useSpeech: method({ isDeclined: boolean, packId: optional(text(64)) }).returns<{
    readonly packId: string | null;
  }>(),
  /** Tests both models of an unpacked pack with the rights of the speech process. Repeat it until the test is over. */
  testSpeechPack: method({ packId: text(64) }).returns<{
    readonly isOver: boolean;
    readonly problem?: string;
  }>(),
  /** Returns the socket of a process that serves the files of a backup share, and starts it if necessary. */
  openShare: method({ location: shareLocation, address: text(45) }).returns<{ readonly socket: string }>(),
  hostStatus: method({}).returns<HostStatus>(),
  hostFacts: method({}).returns<MachineFacts>(),
  /** Inspects this machine or, in a site made by `wardline init`, any other. */
  inspectHost: method({ hostId: text(8) }).returns<HostInspection>(),
  /** Oldest first, in steps of ten seconds, five minutes or one hour. */
  usageHistory: method({ range: oneOf('hour', 'day', 'month') }).returns<readonly UsageSample[]>(),
  /** The end of a service's log, without secrets and patient data. */
  readLog: method({ service: text(32), lines: number(1, 2000) }).returns<{ readonly text: string }>(),
  /** Measures and saves the node's call capacity, in about five seconds. The node should carry no calls. */
  measureCapacity: method({}).returns<MeasuredCapacity>(),
  /** Restarts all services or reboots, unless that has happened since `startId` was read from `hostFacts`. */
  restartMachine: method({ scope: oneOf('services', 'reboot'), startId: text(64) }).returns<{
    readonly isDone: boolean;
  }>(),
  services: method({}).returns<readonly HostServiceStatus[]>(),
  /** Starts, stops or restarts a Wardline service. It returns at once; `services` shows the progress. */
  controlService: method({
    service: text(32),
    action: oneOf('start', 'stop', 'restart'),
  }).returns<null>(),
};

export type HostContract = typeof HOST_CONTRACT;
