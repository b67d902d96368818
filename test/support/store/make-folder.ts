import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from '../spec.js';

/** Creates an empty directory that is removed when the test ends. */
export function makeFolder(t: Pick<TestContext, 'defer'>): string {
  const folder = mkdtempSync(join(tmpdir(), 'wardline-test-'));
  t.defer(() => rm(folder, { recursive: true, force: true }));
  return folder;
}
