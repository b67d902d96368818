import { execFileSync } from 'node:child_process';
import { isSingleMode } from './single-mode.js';
import type { TestContext } from './spec.js';

/**
 * Mounts an empty file system until the test ends. In an unprivileged container, it skips the test.
 * @param size As for tmpfs, such as `4m`.
 */
export function mountSmallDisk(t: Pick<TestContext, 'defer' | 'skip'>, folder: string, size: string): void {
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'wardline-test', folder], { stdio: 'pipe' });
  } catch (error) {
    if (isSingleMode) t.skip('no file system can be mounted here');
    throw error;
  }
  t.defer(() => void execFileSync('umount', ['--lazy', folder]));
}
