import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from '../spec.js';

/**
 * Removes a directory after all other cleanups have stopped its users. A write that is still in flight may add a file
 * during the removal, which then starts again.
 */
export function removeAtEnd(t: Pick<TestContext, 'defer'>, folder: string): void {
  t.defer(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }), 'last');
}

/** Creates an empty directory that is removed when the test ends. */
export function makeFolder(t: Pick<TestContext, 'defer'>): string {
  const folder = mkdtempSync(join(tmpdir(), 'wardline-test-'));
  removeAtEnd(t, folder);
  return folder;
}
