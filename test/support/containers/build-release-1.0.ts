/** Release 1.0, built once from this repository's history and cached outside it. */
import { existsSync } from 'node:fs';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { run } from '#ops/lab/shell.js';
import type { buildPackage, PackageOptions } from '#ops/package/build-package.js';
import { projectRoot } from '../project-files.js';

const COMMIT = '3ea1f434e932a3d8f80c410a7646f5bb392b1996';
const FOLDER = '/var/cache/wardline-test/release-1.0';
const RELEASED_WALL_MS = Date.parse('2026-12-27T00:00:00Z');
const BUILD_DEADLINE_MS = 30 * 60_000;
/** The type check would take most of the time, and does not change the output. */
const BUILD = `set -e; mkdir -p "$2"; git -C "$0" archive "$1" | tar -xC "$2"; cd "$2"
  sed -i 's/"compilerOptions": {/&"noCheck": true,/' tsconfig.json
  npm run package; touch built`;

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
  // If two builds have the same version number, the later one counts as the newer release.
  const clock = Object.assign(new RealClock(), { wallMs: () => RELEASED_WALL_MS });
  return old.buildPackage({ ...options, project: FOLDER, clock });
}
