/** Runs the `wardline` command on a node of a lab site. */
import type { ListedBackup } from '#ops/backup/contract.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { clock } from '../box/test-box.js';

const DEADLINE_MS = 140_000;
export const PEOPLE = ['--by', 'Li Na', '--confirmed-by', 'Wang Fang'];

/** Returns the output whatever the exit code, because that of a failed command says why it failed. */
export async function wardline(box: Box, node: string, ...args: readonly string[]): Promise<string> {
  const command = ['sh', '-c', '"$@" 2>&1 || true', 'sh', ...(await box.wardlineCommand(node)), ...args];
  return run(diesWithParent(command), { clock, deadlineMs: DEADLINE_MS });
}

export async function listBackups(box: Box, node: string): Promise<readonly ListedBackup[]> {
  return JSON.parse(await wardline(box, node, 'backup', 'list', '--json')) as ListedBackup[];
}
