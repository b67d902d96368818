/** Release 1.0, built once from this repository's history and cached outside it. */
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { run } from '#ops/lab/shell.js';
import type { buildPackage, PackageOptions } from '#ops/package/build-package.js';
import { projectRoot } from '../project-files.js';

const COMMIT = '3ea1f434e932a3d8f80c410a7646f5bb392b1996';
const FOLDER = '/var/cache/wardline-test/release-1.0';
const BUILD_DEADLINE_MS = 30 * 60_000;
const BUILD =
  'set -e; mkdir -p "$2"; git -C "$0" archive "$1" | tar -xC "$2"; cd "$2"; npm run package; touch built';

async function ensureBuilt(clock: Clock): Promise<void> {
  if (existsSync(`${FOLDER}/built`)) return;
  await run(['sh', '-c', BUILD, projectRoot, COMMIT, FOLDER], { clock, deadlineMs: BUILD_DEADLINE_MS });
}

/** Packages 1.0 with its own code. The first call takes a few minutes, and needs npm and a clone that is not shallow. */
export async function buildRelease10(options: PackageOptions): ReturnType<typeof buildPackage> {
  await ensureBuilt(options.clock);
  const old = (await import(`${FOLDER}/dist/ops/package/build-package.js`)) as {
    buildPackage: typeof buildPackage;
  };
  return old.buildPackage({ ...options, project: FOLDER });
}
