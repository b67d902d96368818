/**
 * Allows one set-up at a time per host, across all checkouts, because apt and the service policy are host-wide. It is a
 * kernel lock (flock) on an open file that every child inherits as descriptor 3. It is released when the last of them
 * exits, so it is never stale, and the apt of a killed set-up still holds it.
 */
import * as fs from 'node:fs';
import { SetupProblem } from './problem.mjs';

/** /run is cleared at boot, when no lock holder can remain either. */
export const LOCK_PATH = '/run/wardline-setup.lock';
const LOCK_TIMEOUT_SECONDS = 900;
/** flock(1) locks the open file behind its descriptor 3; the lock persists after flock exits. */
const LOCK_DESCRIPTOR = '3';

/** @typedef {import('./runner.mjs').Run} Run */

export class SetupLock {
  /** @type {number | undefined} */
  #fd;
  #path;

  /** @param {string} path */
  constructor(path) {
    this.#path = path;
  }

  /** The descriptor that child processes inherit. */
  get fd() {
    return this.#fd;
  }

  /**
   * @param {Run} run must pass `fd` on to its children
   * @param {(line: string) => void} report
   * @throws {SetupProblem} if another set-up does not finish in time
   */
  async take(run, report) {
    this.#fd = fs.openSync(this.#path, 'w', 0o600);
    if (await tryLock(run, 0)) return;
    report('waiting for another set-up on this machine to end');
    if (await tryLock(run, LOCK_TIMEOUT_SECONDS)) return;
    this.release();
    throw new SetupProblem(
      'Another Wardline set-up on this machine has not finished: stop it and start again.',
    );
  }

  release() {
    if (this.#fd !== undefined) fs.closeSync(this.#fd);
    this.#fd = undefined;
  }
}

/**
 * @param {Run} run
 * @param {number} seconds
 */
async function tryLock(run, seconds) {
  const { code } = await run('flock', ['-x', '-w', String(seconds), LOCK_DESCRIPTOR]);
  return code === 0;
}
