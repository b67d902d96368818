/** Builds command lines that run programs inside the lab and tie their lifetime to this process. */
import { runCommand, type RunOptions } from '../../cluster/base/run-command.js';

/**
 * Runs a program to completion in its own session, so that Ctrl-C does not reach it.
 * @returns Its standard output.
 * @throws COMMAND_FAILED
 */
export function run(command: readonly [string, ...string[]], options: RunOptions): Promise<string> {
  return runCommand(command, { ...options, inOwnSession: true });
}

/** Wraps a command to run in a network namespace. The command keeps the PID of the spawned process. */
export function inNamespace(namespace: string, command: readonly string[]): [string, ...string[]] {
  return ['ip', 'netns', 'exec', namespace, ...command];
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
 * session is set as well.
 */
export function withNiceness(niceness: number, command: readonly string[]): [string, ...string[]] {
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
