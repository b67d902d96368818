/**
 * Services run under their own users, who cannot read a checkout or a Node below a private home folder. Such files are
 * copied into the lab site's state folder, because the permissions of the originals are not ours to change.
 */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { listModules } from '../package/modules.js';
import { run } from './shell.js';

const RELEASE = ['package.json', 'artefacts/programs', 'artefacts/panel', 'artefacts/prompts'];
/** It is not built for tests that do not read it. */
const MANUAL = 'artefacts/manual';
const COPY = ['cp', '--recursive', '--dereference', '--reflink=auto'] as const;
const COPY_DEADLINE_MS = 300_000;

function canEnter(folder: string): boolean {
  return (statSync(folder).mode & 0o001) !== 0 && (folder === dirname(folder) || canEnter(dirname(folder)));
}

/** A node's config allows no spaces in paths. A missing file is left for its service to report. */
function needsCopy(path: string): boolean {
  if (!existsSync(path)) return false;
  const isReachable = canEnter(dirname(path)) && canEnter(dirname(realpathSync(path)));
  return /\s/.test(path) || !isReachable || (statSync(path).mode & 0o004) === 0;
}

export class Staging {
  readonly #folder: string;
  /** The original of each copy, keyed by the path of the copy. */
  readonly #originals = new Map<string, string>();
  #project: string | undefined;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the path at which every user can read a file or folder after `copy`. */
  add(name: string, path: string): string {
    if (!needsCopy(path)) return path;
    this.#originals.set(join(this.#folder, name), path);
    return join(this.#folder, name);
  }

  /** Like `add`, for the parts of a checkout that a node runs. */
  addRelease(project: string): string {
    if (![...RELEASE, 'node_modules'].some((path) => needsCopy(join(project, path)))) return project;
    this.#project = project;
    return this.#folder;
  }

  /** @throws COMMAND_FAILED */
  async copy(clock: Clock): Promise<void> {
    const options = { clock, deadlineMs: COPY_DEADLINE_MS };
    await mkdir(this.#folder, { recursive: true });
    for (const [copy, original] of this.#originals) await run([...COPY, original, copy], options);
    if (this.#project !== undefined) {
      const paths = [...RELEASE, ...(await listModules(this.#project))];
      if (existsSync(join(this.#project, MANUAL))) paths.push(MANUAL);
      const outermost = paths.filter((path) => !paths.some((other) => path.startsWith(`${other}/`)));
      await run(['env', '--chdir', this.#project, ...COPY, '--parents', ...outermost, this.#folder], options);
    }
    await run(['chmod', '--recursive', 'a+rX', this.#folder], options);
  }
}
