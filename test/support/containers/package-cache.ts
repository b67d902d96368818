/** The signed packages of the container tests. Each is built once for its inputs, and cached outside the repository. */
import { createPrivateKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, stat, utimes } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { run } from '#ops/tooling/lab/shell.js';
import { buildPackage } from '#ops/tooling/package/build-package.js';
import { projectRoot } from '../project-files.js';
import { buildPastRelease, isPastRelease, type PastRelease } from './build-past-release.js';
import { writeLaterRelease, type LaterRelease } from './later-release.js';

export type TestRelease = 'current' | PastRelease | LaterRelease;

const CACHE = '/var/cache/wardline-test/packages';
const UNUSED_MS_MAX = 86_400_000;
const INPUTS = [
  'artefacts/programs',
  'artefacts/panel',
  'artefacts/prompts',
  'artefacts/manual',
  'ops/monitoring',
  'ops/release',
  'ops/tooling/package',
  'package.json',
  'package-lock.json',
  'test/support/containers/later-release.ts',
];
const HASH_INPUTS =
  'cd "$0" && find "$@" -type f ! -name .made -print0 | sort -z | xargs -0 sha1sum | sha1sum';
const ED25519_PKCS8_PREFIX = '302e020100300506032b657004220420';

const clock = new RealClock();

/** It is derived from a public text, so that a cached package accepts the next one. Only test packages trust it. */
export const SIGNING_KEY = createPrivateKey({
  key: Buffer.from(ED25519_PKCS8_PREFIX + sha256Of('the release key of the tests'), 'hex'),
  format: 'der',
  type: 'pkcs8',
});

async function build(release: TestRelease, scratch: string): Promise<void> {
  const options = {
    project: projectRoot,
    outputFolder: `${scratch}/output`,
    signingKey: SIGNING_KEY,
    qualificationCache: '/var/cache/wardline-test/qualifications',
    clock,
  };
  if (isPastRelease(release)) await buildPastRelease(release, options);
  else if (release === 'current') await buildPackage(options);
  else {
    await writeLaterRelease(`${scratch}/project`, release);
    await buildPackage({ ...options, project: `${scratch}/project` });
  }
}

async function removeUnused(): Promise<void> {
  for (const name of await readdir(CACHE)) {
    const { mtimeMs } = await stat(`${CACHE}/${name}`).catch(() => ({ mtimeMs: Infinity }));
    if (clock.wallMs() - mtimeMs > UNUSED_MS_MAX)
      await rm(`${CACHE}/${name}`, { recursive: true, force: true });
  }
}

/** Returns the path of a release's `.deb` file. Every release but the past ones is made from the current `artefacts`. */
export async function ensurePackage(release: TestRelease): Promise<string> {
  const inputs = isPastRelease(release)
    ? ''
    : await run(['sh', '-c', HASH_INPUTS, projectRoot, ...INPUTS], { clock, deadlineMs: 60_000 });
  const folder = `${CACHE}/${sha256Of(JSON.stringify([release, process.version, inputs])).slice(0, 16)}`;
  if (!existsSync(folder)) {
    await mkdir(CACHE, { recursive: true });
    await removeUnused();
    const scratch = await mkdtemp(`${folder}.`);
    try {
      await build(release, scratch);
      // Another test may have built it meanwhile.
      if (!existsSync(folder)) await rename(`${scratch}/output`, folder);
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
  }
  await utimes(folder, new Date(), new Date());
  const [name = ''] = await readdir(folder);
  return `${folder}/${name}`;
}
