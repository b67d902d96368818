/**
 * Describes one supervised process of a node. Both the production systemd unit and the lab supervisor are driven by it,
 * so the lab tests what runs in production.
 */

export interface DirectorySpec {
  readonly path: string;
  /** Such as 0o750. */
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
}

/**
 * What a process needs beyond the default sandbox. Production relaxes the sandbox by exactly this much and records the
 * reason (render/systemd-sandbox.ts). The lab has no sandbox.
 *
 * - nodejs: runs on Node, which generates code at run time and notifies through a child process.
 * - interfaces: queries or changes network interfaces.
 * - packets: sends link-layer or raw packets.
 * - arping: runs arping, which drops its other privileges at start.
 * - changeUser: runs a command as another user.
 * - lowerPriority: lowers the priority of a child process.
 * - otherProcesses: checks whether other users' processes are running.
 * - privateNetwork: must have no network but its own loopback interface. The lab enforces this too.
 * - loopbackOnly: must exchange packets only with this machine's loopback addresses.
 * - noLoopback: must not reach the services that listen on this machine's loopback addresses.
 * - sharedFiles: writes files that other users' processes read.
 * - machineStatistics: reads the CPU, memory and network counters in /proc.
 */
export type SandboxNeed =
  | 'nodejs'
  | 'interfaces'
  | 'packets'
  | 'arping'
  | 'changeUser'
  | 'lowerPriority'
  | 'otherProcesses'
  | 'privateNetwork'
  | 'loopbackOnly'
  | 'noLoopback'
  | 'sharedFiles'
  | 'machineStatistics';

export type Command = readonly [string, ...string[]];

export interface ServiceSpec {
  /** For example `rqlited`, whose unit is wardline-rqlited.service. */
  readonly name: string;
  readonly description: string;
  readonly command: Command;
  /** An optional service runs only if this file exists (ConditionPathExists=). */
  readonly enabledBy?: string;
  /**
   * Commands run in order as root before each start (ExecStartPre=+). They must use no path in a folder that a service
   * can write to, because root would follow a link there.
   */
  readonly prepare: readonly Command[];
  /** Commands run after `prepare`, as the service's user and in its sandbox. */
  readonly prepareAsService: readonly Command[];
  /** Commands run as root after each exit, including a crash (ExecStopPost=+). */
  readonly cleanUp: readonly Command[];
  readonly user: string;
  readonly group: string;
  /** Supplementary groups, for access to their sockets. */
  readonly moreGroups: readonly string[];
  /**
   * Capability names in lower case without "CAP_". Root keeps only these; another user gets them as ambient
   * capabilities.
   */
  readonly capabilities: readonly string[];
  readonly needs: readonly SandboxNeed[];
  /** The highest real-time priority that the process may request. If absent, it may request none. */
  readonly realtimePriorityMax?: number;
  /** Nice value, from -20 (highest priority) to 19 (lowest). The system default is 0. */
  readonly niceness: number;
  /** OOM score adjustment, from -1000 (never killed) to 1000 (killed first). The system default is 0. */
  readonly outOfMemoryScore: number;
  readonly environment: Readonly<Record<string, string>>;
  /** `notify`: ready after READY=1. `started`: ready as soon as the program runs. */
  readonly readiness: 'notify' | 'started';
  readonly watchdogSeconds?: number;
  readonly openFilesMax?: number;
  readonly restartDelayMs: number;
  /** After more unexpected exits than this within the window, restarts pause for the length of the window. */
  readonly restartsMax: number;
  readonly restartsWindowSeconds: number;
  readonly stopSignal: 'SIGTERM' | 'SIGINT';
  readonly stopTimeoutSeconds: number;
  /** Services on the same node that start before this one. */
  readonly after: readonly string[];
  /** Created by root before each start, so none may lie in a folder that a service can write to. */
  readonly directories: readonly DirectorySpec[];
  /** Directories that the process may write to. Everything else is read-only. */
  readonly writablePaths: readonly string[];
}
