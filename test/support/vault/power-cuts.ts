/** Shows what a power cut before each step of some work would leave on the disks. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Token } from '#appliance/key-vault/token/token.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';

const STEPS = [
  [fs, ['writeFileSync', 'renameSync', 'rmSync']],
  [Token.prototype, ['generate', 'destroy']],
] as const;

/**
 * Copies the folders before each write of the vault or its tokens, and once more at the end.
 * @returns For each moment, the copy of each folder.
 */
export async function listPowerCuts(
  t: TestContext,
  folders: readonly string[],
  work: () => Promise<unknown>,
): Promise<readonly (readonly string[])[]> {
  const images: string[][] = [];
  const filter = (path: string) => !/\.(?:so|conf)$/.test(path);
  const copy = () =>
    images.push(
      folders.map((folder) => {
        const image = makeFolder(t);
        fs.cpSync(folder, image, { recursive: true, filter });
        return image;
      }),
    );
  const undos = STEPS.flatMap(([owner, names]) =>
    names.map((name) => {
      const original = Reflect.get(owner, name) as (...args: unknown[]) => unknown;
      Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
        copy();
        return original.apply(this, args);
      });
      return () => Reflect.set(owner, name, original);
    }),
  );
  syncBuiltinESMExports();
  try {
    await work();
  } finally {
    for (const undo of undos) undo();
    syncBuiltinESMExports();
  }
  copy();
  return images;
}
