/** A clean root file system of Debian with the package's dependencies, built once and cached outside the repository. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';
import { DEBIAN_DEPENDENCIES } from '#ops/tooling/package/dependencies.js';

const CACHE = '/var/cache/wardline-test';
const SOURCES = ['/etc/apt/sources.list.d/debian.sources', '/etc/apt/sources.list'];
const BUILD_DEADLINE_MS = 15 * 60_000;
/** The machines of one test start at the same time, and must not all build the image. */
let built: Promise<string> | undefined;

async function readMirror(clock: Clock): Promise<string> {
  const words = ['apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Label: Debian'] as const;
  const [mirror = ''] = (await run(words, { clock, deadlineMs: BUILD_DEADLINE_MS })).split('\n');
  if (mirror === '') throw new Error('apt knows no Debian mirror: run apt-get update');
  return mirror;
}

/**
 * Returns the image's folder. The first call takes a few minutes and downloads from this machine's apt sources. Debian's
 * own Redis, rtpengine and keepalived are enabled in it, as they are after apt has installed them.
 * The release is this machine's, unless WARDLINE_DEBIAN_RELEASE names another, such as `trixie`.
 */
export function ensureDebianImage(clock: Clock): Promise<string> {
  return (built ??= buildImage(clock));
}

async function buildImage(clock: Clock): Promise<string> {
  const packages = DEBIAN_DEPENDENCIES.join(',');
  const own = /^VERSION_CODENAME=(\w+)/m.exec(await readFile('/etc/os-release', 'utf8'))?.[1] ?? 'bookworm';
  const release = process.env['WARDLINE_DEBIAN_RELEASE'] ?? own;
  const image = `${CACHE}/${release}-${createHash('sha256').update(packages).digest('hex').slice(0, 12)}`;
  if (existsSync(image)) return image;
  const partial = `${image}.${String(process.pid)}`;
  await mkdir(CACHE, { recursive: true });
  const options = ['--mode=root', '--variant=apt', '--dpkgopt=force-unsafe-io', `--include=${packages}`];
  const sources =
    release === own
      ? SOURCES.filter((path) => existsSync(path))
      : [`deb ${await readMirror(clock)} ${release} main`];
  try {
    await run(['unshare', '--mount', 'mmdebstrap', ...options, release, partial, ...sources], {
      clock,
      deadlineMs: BUILD_DEADLINE_MS,
    });
    await rename(partial, image);
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
  return image;
}
