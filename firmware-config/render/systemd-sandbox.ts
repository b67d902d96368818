/**
 * The systemd sandbox of a unit. It is the same for every service and is relaxed only where a service needs it, each
 * time with a reason. A forbidden system call fails with an error instead of killing the process, because a degraded
 * call is better than a dropped one. Pure.
 */
import type { SandboxNeed, ServiceSpec } from '../services/service-spec.js';

export type SandboxedService = Pick<
  ServiceSpec,
  'user' | 'capabilities' | 'needs' | 'realtimePriorityMax' | 'writablePaths'
>;

/** Directives of systemd.exec(5) and systemd.resource-control(5) that no service is exempt from. */
const COMMON = [
  'NoNewPrivileges=yes',
  'ProtectSystem=strict',
  'ProtectHome=yes',
  'PrivateTmp=yes',
  'PrivateDevices=yes',
  'PrivateIPC=yes',
  'PrivateMounts=yes',
  'ProtectClock=yes',
  'ProtectControlGroups=yes',
  'ProtectHostname=yes',
  'ProtectKernelLogs=yes',
  'ProtectKernelModules=yes',
  'ProtectKernelTunables=yes',
  'RestrictNamespaces=yes',
  'RestrictSUIDSGID=yes',
  'LockPersonality=yes',
  'KeyringMode=private',
  'RemoveIPC=yes',
  'SystemCallArchitectures=native',
  'SystemCallErrorNumber=EPERM',
  '# SRTP keys are held in memory, so neither core dumps nor swapping may write it to disk.',
  'LimitCORE=0',
  'MemorySwapMax=0',
];

interface Relaxation {
  readonly reason: string;
  readonly lines: readonly string[];
}

/** Strict defaults of the directives that a service may relax. */
const STRICT: Readonly<Record<string, string>> = {
  MemoryDenyWriteExecute: 'yes',
  PrivateUsers: 'yes',
  ProcSubset: 'pid',
  ProtectProc: 'invisible',
  RestrictAddressFamilies: 'AF_UNIX AF_INET AF_INET6',
  RestrictRealtime: 'yes',
  UMask: '0077',
};

/**
 * Relaxations by need. Lists of address families and system calls add to the defaults; all other directives replace
 * them.
 */
const NEEDS: Readonly<Record<SandboxNeed, Relaxation>> = {
  nodejs: {
    reason: 'V8 compiles at run time.',
    lines: ['MemoryDenyWriteExecute=no'],
  },
  interfaces: {
    reason: 'Network interfaces are queried and configured over netlink.',
    lines: ['RestrictAddressFamilies=AF_NETLINK'],
  },
  packets: {
    reason: 'ARP needs packet sockets.',
    lines: ['RestrictAddressFamilies=AF_PACKET'],
  },
  arping: {
    reason: 'arping drops its other privileges at start-up and exits if it cannot (measured).',
    lines: ['SystemCallFilter=capset setuid'],
  },
  changeUser: {
    reason: "Root uses a service's folder only as that service.",
    lines: ['SystemCallFilter=@setuid capset'],
  },
  lowerPriority: {
    reason: 'A thread lowers its own priority. Without a capability, it cannot raise it.',
    lines: ['SystemCallFilter=setpriority'],
  },
  otherProcesses: {
    reason: "The service reports whether other users' processes are running.",
    lines: ['ProtectProc=default'],
  },
  machineStatistics: {
    reason: "The service reads the machine's CPU, memory and network counters.",
    lines: ['ProcSubset=all'],
  },
  privateNetwork: {
    reason: 'A drill must not reach a patient, a carrier or the production services.',
    lines: ['PrivateNetwork=yes'],
  },
  loopbackOnly: {
    reason: 'The service handles unencrypted audio, which must not leave this machine.',
    lines: ['IPAddressDeny=any', 'IPAddressAllow=localhost'],
  },
  noLoopback: {
    reason: 'The service is exposed to the internet, and some loopback ports need no authentication.',
    lines: ['IPAddressDeny=localhost'],
  },
  sharedFiles: {
    reason: "Other users' processes read the files that this service writes.",
    lines: ['UMask=0022'],
  },
};

function realtime(priorityMax: number): Relaxation {
  return {
    reason: 'Media and VRRP advertisements are delayed if other tasks run first (services/realtime.ts).',
    lines: [
      'RestrictRealtime=no',
      `LimitRTPRIO=${String(priorityMax)}`,
      'SystemCallFilter=sched_setscheduler sched_setparam sched_setattr setpriority',
    ],
  };
}

/** A capability inside a user namespace has no effect outside it. */
const OWN_CAPABILITIES: Relaxation = {
  reason: "The service needs its capabilities in the host's user namespace.",
  lines: ['PrivateUsers=no'],
};

function capabilityLines(service: SandboxedService): string[] {
  const names = service.capabilities.map((name) => `CAP_${name.toUpperCase()}`).join(' ');
  // Root gets its whole bounding set. Any other user also needs ambient capabilities.
  return service.user === 'root'
    ? [`CapabilityBoundingSet=${names}`]
    : [`CapabilityBoundingSet=${names}`, `AmbientCapabilities=${names}`];
}

function relaxations(service: SandboxedService): Relaxation[] {
  const { needs, capabilities, realtimePriorityMax } = service;
  return [
    ...needs.map((need) => NEEDS[need]),
    ...(capabilities.length > 0 ? [OWN_CAPABILITIES] : []),
    ...(realtimePriorityMax === undefined ? [] : [realtime(realtimePriorityMax)]),
  ];
}

function isAddition(line: string): boolean {
  return /^(?:RestrictAddressFamilies|SystemCallFilter)=/.test(line);
}

function writableLines(paths: readonly string[]): string[] {
  if (paths.length === 0) return [];
  return [
    '# The "-" prefix allows a missing folder; otherwise the command that creates it would fail (measured).',
    ...paths.map((path) => `ReadWritePaths=-${path.replaceAll('%', '%%')}`),
  ];
}

/** Returns the sandbox directives for a [Service] section. */
export function sandboxLines(service: SandboxedService): readonly string[] {
  const loosened = relaxations(service);
  const replaced = new Set(
    loosened.flatMap(({ lines }) =>
      lines.filter((line) => !isAddition(line)).map((line) => line.split('=')[0] ?? ''),
    ),
  );
  const strict = Object.entries(STRICT).filter(([directive]) => !replaced.has(directive));
  return [
    ...capabilityLines(service),
    ...COMMON,
    ...strict.map(([directive, value]) => `${directive}=${value}`),
    'SystemCallFilter=@system-service',
    'SystemCallFilter=~@privileged @resources',
    ...loosened.flatMap(({ reason, lines }) => [`# ${reason}`, ...lines]),
    ...writableLines(service.writablePaths),
  ];
}
