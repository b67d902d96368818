/**
 * A file system of its own that stands for a network share. It needs root.
 * @needs root
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { mountSmallDisk } from '../small-disk.js';
import type { TestContext } from '../spec.js';

export interface Share {
  readonly kind: 'folder';
  readonly folder: string;
}

export function mountShare(t: Pick<TestContext, 'defer' | 'skip'>): Share {
  const folder = mkdtempSync(`${tmpdir()}/wardline-share-`);
  t.defer(() => {
    rmSync(folder, { recursive: true, force: true });
  });
  mountSmallDisk(t, folder, '1g');
  chmodSync(folder, 0o777);
  return { kind: 'folder', folder };
}

/** Leaves the share this many bytes beyond what it holds. */
export function limitShare({ folder }: Share, freeBytes: number): void {
  const [, used = ''] = execFileSync('df', ['-B1', '--output=used', folder], { encoding: 'utf8' }).split(
    '\n',
  );
  execFileSync('mount', ['-o', `remount,size=${String(Number(used) + freeBytes)}`, folder]);
}
