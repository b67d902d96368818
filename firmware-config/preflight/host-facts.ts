/**
 * Facts about a host before a node starts on it. read-host-facts.ts collects them and decide-host-problems.ts
 * evaluates them.
 */

import type { NamedFileFacts } from './named-files.js';

/** A listening socket. */
export interface HeldPort {
  readonly protocol: 'tcp' | 'udp';
  /** `*` for every address. */
  readonly address: string;
  readonly port: number;
  /** Program name, or empty if it could not be determined. */
  readonly program: string;
  readonly pid?: number;
  /** The systemd unit that the process belongs to. */
  readonly unit?: string;
}

/** A reply to an ARP request for an address. */
export interface ArpAnswer {
  readonly address: string;
  /** MAC address in lower case. */
  readonly mac: string;
}

export interface FolderFacts {
  /** Type of the file system on which the directory is or would be. */
  readonly fileSystem: 'tmpfs' | 'other';
  readonly freeBytes: number;
  /** The system error, if the directory is not writable. */
  readonly writeProblem?: string;
}

export interface HostFacts {
  /** IPv4 addresses of each network interface that exists. */
  readonly interfaces: ReadonlyMap<string, readonly string[]>;
  /**
   * ARP replies for the service addresses and the partner's node address. This host's own addresses are not included.
   */
  readonly arpAnswers: readonly ArpAnswer[];
  /** Why the ARP check could not run. */
  readonly arpProblem?: string;
  readonly heldPorts: readonly HeldPort[];
  /** Maps each required program that exists to its real path, with symbolic links resolved. */
  readonly programs: ReadonlyMap<string, string>;
  /** The programs that are not world-readable. */
  readonly unreadablePrograms: ReadonlySet<string>;
  /** Files supplied by the hospital that the configs refer to. */
  readonly namedFiles: readonly NamedFileFacts[];
  /** Version of the Node binary that runs Wardline, such as `v26.15.1`. */
  readonly nodeVersion?: string;
  readonly dataFolder: FolderFacts;
  readonly runFolder: FolderFacts;
  readonly wallMs: number;
  /** Build time of this program. A clock that shows an earlier time is wrong. */
  readonly builtAtMs: number;
  /** Whether the clock is synchronised by NTP. Absent if unknown. */
  readonly isClockSynchronised?: boolean;
  /** The partner's clock minus the local clock, if the partner could be queried. */
  readonly partnerClockOffsetMs?: number;
  readonly memoryBytes: number;
  readonly swapBytes: number;
  /** The highest open-file limit that a process can be given (fs.nr_open). */
  readonly openFilesMax: number;
}
