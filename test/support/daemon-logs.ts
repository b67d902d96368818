/** Saves the output of daemons that tests start. The runner deletes it when the test file passes. */
import type { ChildProcess } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';

/** Log folder of the current test file. Undefined outside the runner, for example in a benchmark. */
export const logArchive = process.env['WARDLINE_LOG_ARCHIVE'];

/**
 * Drains the piped stdout and stderr of `child` into `<name>-<pid>.log`.
 * @returns The same child process.
 */
export function archiveOutput<T extends ChildProcess>(child: T, name: string): T {
  const save = (chunk: Buffer | string): void => {
    if (logArchive !== undefined) appendFileSync(join(logArchive, `${name}-${String(child.pid)}.log`), chunk);
  };
  child.stdout?.on('data', save);
  child.stderr?.on('data', save);
  return child;
}
