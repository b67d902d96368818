/** Builds command lines that run programs inside the lab and tie their lifetime to this process. */
import { readFileSync } from 'node:fs';
import { runCommand, type RunOptions } from '#cluster/base/run-command.js';

/**
 * Runs a program to completion in its own session, so that Ctrl-C does not reach it.
 * @returns Its standard output.
 * @throws COMMAND_FAILED
 */
export function run(command: readonly [string, ...string[]], options: RunOptions): Promise<string> {
  return runCommand(command, { ...options, inOwnSession: true });
}

/** Stands for the host's own network namespace, which everything shares in single mode. */
export const HOST_NAMESPACE = '';

/** Bit numbers from linux/capability.h, of the capabilities that a container may lack. */
const CAPABILITY_BITS: Readonly<Record<string, bigint>> = {
  net_admin: 12n,
  net_raw: 13n,
  ipc_lock: 14n,
  sys_admin: 21n,
  sys_nice: 23n,
};

/** Checks whether this process, which runs as root, has a capability that it could pass on. */
export function hasCapability(name: string): boolean {
  const bit = CAPABILITY_BITS[name];
  const held = /^CapEff:\s*(\w+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
  return bit === undefined || ((BigInt(`0x${held}`) >> bit) & 1n) === 1n;
}

/** Wraps a command to run in a network namespace. The command keeps the PID of the spawned process. */
export function inNamespace(namespace: string, command: readonly string[]): [string, ...string[]] {
  if (namespace !== HOST_NAMESPACE) return ['ip', 'netns', 'exec', namespace, ...command];
  // Nothing in a lab site may change the host's addresses, firewall or mounts.
  const dropped = ['net_admin', 'sys_admin']
    .filter(hasCapability)
    .map((name) => `-${name}`)
    .join(',');
  return [
    'setpriv',
    ...(dropped === '' ? [] : ['--bounding-set', dropped, '--inh-caps', dropped]),
    ...command,
  ];
}

/**
 * Wraps a command so that the kernel kills it when this process exits, even by SIGKILL. A killed lab site therefore
 * leaves no process behind. Spawn the child in its own session (`detached`): Ctrl-C in a terminal reaches every process
 * of the session, and the lab site must shut down in order.
 */
export function diesWithParent(command: readonly string[]): [string, ...string[]] {
  return ['setpriv', '--pdeathsig', 'KILL', ...command];
}

/**
 * Wraps a command to run with the given niceness. It must run in its own session (`detached`). A kernel with autogroups
 * gives each session the same CPU share and applies `nice` only within a session (sched(7)), so the niceness of the
 * session is set as well. Where priorities cannot be raised, as in a container, the command keeps the default.
 */
export function withNiceness(niceness: number, command: readonly string[]): [string, ...string[]] {
  if (niceness < 0 && !hasCapability('sys_nice')) return ['env', ...command];
  const script = '{ echo "$0" >/proc/self/autogroup; } 2>/dev/null; exec nice -n "$0" "$@"';
  return ['sh', '-c', script, String(niceness), ...command];
}

/**
 * Raises a command's priority. Real phones, carriers and lines have their own CPUs, so simulated ones must not wait for
 * the nodes.
 */
export function withHighPriority(command: readonly string[]): [string, ...string[]] {
  return withNiceness(-15, command);
}
