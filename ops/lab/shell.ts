/** Words that run programs inside the laboratory, and tie their lives to ours. */
import { runCommand, type RunOptions } from '../../cluster/base/run-command.js';

/** Runs a program to its end, out of reach of a Ctrl-C. @returns its standard output. @throws COMMAND_FAILED */
export function run(command: readonly [string, ...string[]], options: RunOptions): Promise<string> {
  return runCommand(command, { ...options, inOwnSession: true });
}

/** The words that make a command run in a namespace; the pid of the command is that of the spawned process. */
export function inNamespace(namespace: string, command: readonly string[]): [string, ...string[]] {
  return ['ip', 'netns', 'exec', namespace, ...command];
}

/**
 * The words that tie a child's life to ours: when this process dies, even by SIGKILL, the kernel kills the child.
 * It is why a box whose command was killed leaves no process behind. Such a child belongs in a session of its own
 * (`detached`): Ctrl-C in a terminal reaches every process of the session, and the box is taken down in order.
 */
export function diesWithParent(command: readonly string[]): [string, ...string[]] {
  return ['setpriv', '--pdeathsig', 'KILL', ...command];
}

/**
 * The words that give a command its place on a busy processor; it must run in a session of its own (`detached`). A kernel with
 * autogroups gives each session the same share, and looks at `nice` only within one (sched(7)): so the session gets it, too.
 */
export function withNiceness(niceness: number, command: readonly string[]): [string, ...string[]] {
  const script = '{ echo "$0" >/proc/self/autogroup; } 2>/dev/null; exec nice -n "$0" "$@"';
  return ['sh', '-c', script, String(niceness), ...command];
}

/** Phones, carriers and lines have processors of their own: here they must not wait for those of the nodes. */
export function asEquipment(command: readonly string[]): [string, ...string[]] {
  return withNiceness(-15, command);
}
