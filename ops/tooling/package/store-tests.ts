/** Runs the contract tests and the stories with the rqlited that a production package gets (docs/adr/0120). */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, copyFile, mkdtemp, rm } from 'node:fs/promises';

const SELECTION = ['test/contract/', 'test/stories/', '--fail-on-skip'];

/** @returns Why the result makes the release lab-only; empty if every test has passed. */
export async function runStoreTests(binary: string, project: string): Promise<readonly string[]> {
  // A lab site runs it as another user.
  const folder = await mkdtemp('/var/tmp/wardline-rqlited-');
  try {
    await chmod(folder, 0o755);
    await copyFile(binary, `${folder}/rqlited`);
    const tests = spawn('env', [`RQLITED=${folder}/rqlited`, 'npm', 'test', '--silent', '--', ...SELECTION], {
      cwd: project,
      stdio: 'inherit',
    });
    const [status] = (await once(tests, 'exit')) as [number | null];
    return status === 0 ? [] : ['the contract tests or the stories failed with its rqlited'];
  } finally {
    await rm(folder, { recursive: true });
  }
}
