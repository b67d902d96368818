/** The past releases, each built once from this repository's history and cached outside it. */
import { existsSync } from 'node:fs';
import { RealClock, type Clock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';
import type { buildPackage, PackageOptions } from '#ops/tooling/package/build-package.js';
import { projectRoot } from '../project-files.js';

const RELEASES = {
  '1.4': { commit: '180528a71de925d345d924a02b8fd42042d9d13b', builtAt: '2027-01-09T00:00:00Z' },
};
const BUILD_DEADLINE_MS = 30 * 60_000;
/** The Node that the past package gets. An older one makes its upgrade cross Node's versions, as a real site's does. */
const PAST_NODE = process.env['WARDLINE_PAST_NODE'] ?? process.execPath;
/**
 * The type check would take most of the time, and does not change the output. A release packages the Node that runs it.
 */
const BUILD = `set -e; mkdir -p "$2"; git -C "$0" archive "$1" | tar -xC "$2"; cd "$2"
  sed -i 's/"compilerOptions": {/&"noCheck": true,/' tsconfig.json
  mkdir -p past-node/bin; ln -sf "$3" past-node/bin/node; touch past-node/LICENSE
  sed -i "s|process.execPath|'$2/past-node/bin/node'|" ops/tooling/package/runtimes.ts
  npm run package; touch built`;

export type PastRelease = keyof typeof RELEASES;

export function isPastRelease(release: unknown): release is PastRelease {
  return typeof release === 'string' && release in RELEASES;
}

/** Returns the folder of a built release. The first call takes a few minutes, and needs npm and a clone that is not shallow. */
export async function checkOutPastRelease(release: PastRelease, clock: Clock): Promise<string> {
  const folder = `/var/cache/wardline-test/release-${release}`;
  if (!existsSync(`${folder}/built`))
    await run(['sh', '-c', BUILD, projectRoot, RELEASES[release].commit, folder, PAST_NODE], {
      clock,
      deadlineMs: BUILD_DEADLINE_MS,
    });
  return folder;
}

/** Packages a release with its own code. */
export async function buildPastRelease(
  release: PastRelease,
  options: PackageOptions,
): ReturnType<typeof buildPackage> {
  const { builtAt } = RELEASES[release];
  const folder = await checkOutPastRelease(release, options.clock);
  const old = (await import(`${folder}/dist/ops/tooling/package/build-package.js`)) as {
    buildPackage: typeof buildPackage;
  };
  // If two builds have the same version number, the later one counts as the newer release.
  const clock = Object.assign(new RealClock(), { wallMs: () => Date.parse(builtAt) });
  return old.buildPackage({ ...options, project: folder, clock });
}
