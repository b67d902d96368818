/** Host-wide lock, so that only one process at a time removes leftover lab sites and claims a new one. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { opsErrors } from '../../errors.js';

/** /run is cleared at boot, when no lock holder can remain either. */
const LOCK_PATH = '/run/wardline-lab.lock';
const LOCK_TIMEOUT_SECONDS = 30;

/**
 * Runs `work` while holding the lock. flock(1) locks the open file behind its descriptor 3, which this process shares.
 * The kernel releases the lock when this process exits, so it is never stale.
 * @throws LAB_LOCKED if another start does not release the lock in time.
 */
export async function withLabLock<T>(work: () => Promise<T>): Promise<T> {
  const file = await open(LOCK_PATH, 'w', 0o600);
  try {
    const args = ['-x', '-w', String(LOCK_TIMEOUT_SECONDS), '3'];
    const flock = spawn('flock', args, { stdio: ['ignore', 'ignore', 'ignore', file.fd] });
    const [code] = (await once(flock, 'exit')) as [number | null];
    if (code !== 0) throw opsErrors.LAB_LOCKED({ path: LOCK_PATH, seconds: LOCK_TIMEOUT_SECONDS });
    return await work();
  } finally {
    await file.close();
  }
}
