/** Adds Node and rqlited to a release, and decides whether they make it lab-only. */
import { existsSync } from 'node:fs';
import { copyFile, cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { hashFile } from '#cluster/base/sha256.js';
import { findEndOfSupport } from '../../release/end-of-support.js';
import { findRqlited } from '../../release/find-rqlited.js';
import { listVersionProblems } from '../../release/qualification.js';
import { packageErrors } from './errors.js';

/** A maker's release archive, with the checksum that the maker has published. */
export interface PinnedArchive {
  readonly path: string;
  readonly sha256: string;
}

export interface Runtime {
  /** The first line of its version output. */
  readonly version: string;
  readonly sha256: string;
  /** False if it was taken from the build machine. */
  readonly isPinned: boolean;
}

/** The test build of rqlited, which package-lock.json installs (docs/developer/store-qualification.md). */
const NPM_RQLITED_SHA256 = 'd24ef00b9641b3d6f3d2d1e5eabb21571f6c1115852dff60c83ed8f562311c00';
const EXTRACT_DEADLINE_MS = 300_000;

/** Returns why a release must not be used in a hospital; empty if it may. Pure. */
export function decideLabOnlyReasons(node: Runtime, rqlited: Runtime, nowWallMs: number): readonly string[] {
  const endOfLife = findEndOfSupport('node', node.version);
  const isSupported = endOfLife !== undefined && nowWallMs < Date.parse(endOfLife);
  return [
    ...(isSupported ? [] : [`Node ${node.version} is not a supported LTS release`]),
    ...(node.isPinned ? [] : ['Node was taken from the build machine']),
    ...listVersionProblems(rqlited.version),
  ];
}

async function assertChecksum(option: string, { path, sha256 }: PinnedArchive): Promise<void> {
  const found = await hashFile(path).catch((error: unknown) => {
    throw packageErrors.PACKAGE_BAD_INPUT({ option, problem: `cannot read ${path}` }, error);
  });
  if (found !== sha256.toLowerCase())
    throw packageErrors.PACKAGE_BAD_INPUT({ option, problem: `${path} has the checksum ${found}` });
}

export interface RuntimeOptions {
  /** The release's folder. */
  readonly release: string;
  readonly scratch: string;
  readonly clock: Clock;
}

/** Verifies and unpacks an archive, and returns the path of the program in it. */
async function extract(
  name: string,
  archive: PinnedArchive,
  { scratch, clock }: RuntimeOptions,
): Promise<string> {
  const option = `--${name}`;
  await assertChecksum(option, archive);
  const folder = join(scratch, name);
  await mkdir(folder);
  await runCommand(['tar', '-xf', archive.path, '-C', folder], { clock, deadlineMs: EXTRACT_DEADLINE_MS });
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const program = entries.find((entry) => entry.isFile() && entry.name === name);
  if (program === undefined)
    throw packageErrors.PACKAGE_BAD_INPUT({ option, problem: `${archive.path} does not contain ${name}` });
  return join(program.parentPath, name);
}

async function install(
  source: string,
  flag: string,
  isPinned: boolean,
  options: RuntimeOptions,
): Promise<Runtime> {
  const target = join(options.release, 'bin', basename(source));
  await copyFile(source, target);
  const [version = ''] = (await runCommand(['sh', '-c', '"$0" "$1" 2>&1', target, flag], options)).split(
    '\n',
  );
  return { version, sha256: await hashFile(target), isPinned };
}

/**
 * @param archive Default: the Node that runs this build.
 * @throws PACKAGE_BAD_INPUT
 */
export async function addNode(archive: PinnedArchive | undefined, options: RuntimeOptions): Promise<Runtime> {
  const source = archive === undefined ? process.execPath : await extract('node', archive, options);
  const prefix = dirname(dirname(source));
  // A dynamically linked build finds its libraries in ../lib.
  if (archive !== undefined && existsSync(`${prefix}/lib`))
    for (const name of await readdir(`${prefix}/lib`))
      if (name.includes('.so'))
        await cp(`${prefix}/lib/${name}`, `${options.release}/lib/${name}`, { verbatimSymlinks: true });
  const licence = [`${prefix}/LICENSE`, `${prefix}/share/doc/nodejs/LICENSE`].find((path) =>
    existsSync(path),
  );
  const notice = `${options.release}/licences/node.txt`;
  if (licence !== undefined) await copyFile(licence, notice);
  // An installation in /usr/local often lacks the file. A package with this machine's Node is lab-only anyway.
  else if (archive === undefined)
    await writeFile(notice, `See https://github.com/nodejs/node/blob/${process.version}/LICENSE\n`);
  else throw packageErrors.PACKAGE_BAD_INPUT({ option: '--node', problem: `${prefix} has no LICENSE file` });
  return install(source, '--version', archive !== undefined, options);
}

/**
 * @param archive Default: the build from npm.
 * @throws PACKAGE_BAD_INPUT
 */
export async function addRqlited(
  archive: PinnedArchive | undefined,
  project: string,
  options: RuntimeOptions,
): Promise<Runtime> {
  if (archive !== undefined)
    return install(await extract('rqlited', archive, options), '-version', true, options);
  const path = findRqlited(undefined, project);
  await assertChecksum('--rqlited', { path, sha256: NPM_RQLITED_SHA256 });
  return install(path, '-version', true, options);
}
