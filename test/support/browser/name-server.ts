/** Gives browsers in the lab site one host name that resolves to all nodes (continuity rule 26). */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Box } from '#ops/tooling/lab/box.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { diesWithParent, inNamespace } from '#ops/tooling/lab/shell.js';
import type { TestContext } from '../spec.js';

/**
 * Starts the DNS server in the browsers' network namespace for the duration of the test.
 * @returns The path of a resolv.conf(5) that points to it.
 */
export async function startNameServer(
  t: TestContext,
  box: Box,
  name: string,
  addresses: readonly string[],
): Promise<string> {
  const program = fileURLToPath(new URL('name-server-main.js', import.meta.url));
  const words = diesWithParent([process.execPath, program, name, ...addresses]);
  const [command, ...args] = inNamespace(getSpace(box.plan, 'his').namespace, words);
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'], detached: true });
  t.defer(() => child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  const path = `${box.stateFolder}/resolv.conf`;
  await writeFile(path, 'nameserver 127.0.0.1\n');
  return path;
}
