/** Runs the process that reads the agents' event streams (streams-main.ts). */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { diesWithParent, inNamespace } from '#ops/tooling/lab/shell.js';
import { SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { addAccounts } from '../hospital/users.js';

const PROGRAM = fileURLToPath(new URL('streams-main.js', import.meta.url));

/**
 * Calls `use` once every agent's stream is open, and then closes them.
 * @throws Error if a stream ends early, because the node would then have less to do.
 */
export async function withStreams<T>(box: Box, agents: number, use: () => Promise<T>): Promise<T> {
  const accounts = await addAccounts(box, agents);
  const origin = `https://${SERVICE_ADDRESSES.a}:${String(box.site.ports.panel)}`;
  const command = diesWithParent([process.execPath, PROGRAM, origin]);
  const [file, ...words] = inNamespace(getSpace(box.plan, 'his').namespace, command);
  const child = spawn(file, words, { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
  const ended = once(child, 'exit').then(() => Promise.reject(new Error('an event stream has failed')));
  try {
    child.stdin.end(JSON.stringify(accounts.map(({ token }) => token)));
    return await Promise.race([once(child.stdout, 'data').then(use), ended]);
  } finally {
    child.kill();
  }
}
