/** Gives the code-quality tests the project root and the text of the project's files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** File contents keyed by project-relative path. Binary files map to an empty string. */
export type ProjectFiles = ReadonlyMap<string, string>;

function findProjectRoot(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'package.json'))) {
    const parent = dirname(folder);
    if (parent === folder) throw new Error('no package.json above the tests');
    folder = parent;
  }
  return folder;
}

/** The directory that contains package.json, whether the tests run from source or compiled. */
export const projectRoot = findProjectRoot();

/** Directories to skip. Symbolic links with these names are skipped too. */
const SKIPPED = new Set(['node_modules', 'dist', 'artefacts', '.git']);
const TEXT_FILE = /([.]([cm]?[jt]sx?|json|md|sh|html|css|ya?ml)|(^|[/])[^.]+)$/;

function pathsBelow(folder: string, prefix: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (SKIPPED.has(entry.name)) return [];
    const path = `${prefix}${entry.name}`;
    return entry.isDirectory() ? pathsBelow(join(folder, entry.name), `${path}/`) : [path];
  });
}

/** Reads all project files except dependencies and build output. */
export function readProjectFiles(root: string = projectRoot): ProjectFiles {
  return new Map(
    pathsBelow(root, '')
      .sort()
      .map((path) => [path, TEXT_FILE.test(path) ? readFileSync(join(root, path), 'utf8') : '']),
  );
}
