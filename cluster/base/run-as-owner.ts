/** Root's way to use a file in a service's folder, where the service can replace any entry with a link. */
import { stat } from 'node:fs/promises';
import { runCommand, type RunOptions } from './run-command.js';

/**
 * Runs a command with only the rights of a folder's owner. A caller other than root keeps its own.
 * @param folder A top folder of a service, which the service cannot replace.
 * @throws COMMAND_FAILED, or the system error if the folder does not exist.
 */
export async function runAsOwner(
  folder: string,
  command: readonly [string, ...string[]],
  options: RunOptions,
): Promise<string> {
  const { uid, gid } = await stat(folder);
  const owner = ['setpriv', `--reuid=${String(uid)}`, `--regid=${String(gid)}`, '--clear-groups'];
  // The owner can inspect the process, so it gets neither root's environment nor its terminal.
  const clean = ['env', '-i', '--chdir=/', 'PATH=/usr/bin:/bin'] as const;
  const isOther = process.geteuid?.() === 0 && uid !== 0;
  return runCommand([...clean, ...(isOther ? owner : []), ...command], { ...options, inOwnSession: true });
}
