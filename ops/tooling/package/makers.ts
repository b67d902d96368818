/** Downloads the pinned releases of Node and rqlite from their makers, and verifies them against the published checksums. */
import { createWriteStream } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { basename } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { describeErrorChain } from '#cluster/base/errors.js';
import { fieldsOf, findJson } from '#cluster/base/json.js';
import { hashFile } from '#cluster/base/sha256.js';
import { packageErrors } from './errors.js';
import type { PinnedArchive } from './runtimes.js';

export const NODE_VERSION = 'v26.15.1';
/** The last release of rqlite 8. */
export const RQLITE_VERSION = 'v8.43.4';

const DOWNLOAD_DEADLINE_MS = 900_000;

interface Source {
  /** The command-line option with which the user can supply the archive instead. */
  readonly option: string;
  readonly archiveUrl: string;
  readonly checksumUrl: string;
  readonly findChecksum: (published: string, archiveName: string) => string | undefined;
}

async function download(source: Source, folder: string): Promise<PinnedArchive> {
  const { option, archiveUrl, checksumUrl, findChecksum } = source;
  const get = async <T>(url: string, read: (response: Response) => Promise<T>): Promise<T> => {
    try {
      const response = await fetch(url, { signal: AbortSignal.timeout(DOWNLOAD_DEADLINE_MS) });
      if (!response.ok) throw new Error(`HTTP status ${String(response.status)}`);
      return await read(response);
    } catch (error) {
      throw packageErrors.PACKAGE_DOWNLOAD_FAILED({ url, option, problem: describeErrorChain(error) });
    }
  };
  const name = basename(archiveUrl);
  const path = `${folder}/${name}`;
  const sha256 = await get(checksumUrl, async (response) => {
    const found = findChecksum(await response.text(), name) ?? '';
    if (!/^[\da-f]{64}$/.test(found)) throw new Error(`no SHA-256 checksum is published for ${name}`);
    return found;
  });
  if ((await hashFile(path).catch(() => undefined)) === sha256) return { path, sha256 };

  await mkdir(folder, { recursive: true });
  await get(archiveUrl, async ({ body }) => {
    await pipeline(body ?? [], createWriteStream(path));
    const found = await hashFile(path);
    if (found === sha256) return;
    await rm(path);
    throw new Error(`its checksum is ${found}, but the published one is ${sha256}`);
  });
  return { path, sha256 };
}

/** @throws PACKAGE_DOWNLOAD_FAILED */
export function downloadNode(folder: string, origin = 'https://nodejs.org'): Promise<PinnedArchive> {
  const release = `${origin}/dist/${NODE_VERSION}`;
  const source: Source = {
    option: '--node',
    archiveUrl: `${release}/node-${NODE_VERSION}-linux-x64.tar.xz`,
    checksumUrl: `${release}/SHASUMS256.txt`,
    findChecksum: (published, archiveName) =>
      published
        .split('\n')
        .map((line) => line.split(/\s+/))
        .find(([, name]) => name === archiveName)?.[0],
  };
  return download(source, folder);
}

/**
 * rqlite uploads no file of checksums. GitHub publishes the digest of each asset of a release, computed at its upload.
 * @throws PACKAGE_DOWNLOAD_FAILED
 */
export function downloadRqlite(
  folder: string,
  origins = { files: 'https://github.com', api: 'https://api.github.com' },
): Promise<PinnedArchive> {
  const release = `${origins.files}/rqlite/rqlite/releases/download/${RQLITE_VERSION}`;
  const source: Source = {
    option: '--rqlited',
    archiveUrl: `${release}/rqlite-${RQLITE_VERSION}-linux-amd64.tar.gz`,
    checksumUrl: `${origins.api}/repos/rqlite/rqlite/releases/tags/${RQLITE_VERSION}`,
    findChecksum: (published, archiveName) => {
      const { assets } = fieldsOf(findJson(published));
      const asset = (Array.isArray(assets) ? assets : [])
        .map(fieldsOf)
        .find(({ name }) => name === archiveName);
      return /^sha256:(.*)/.exec(String(asset?.['digest']))?.[1];
    },
  };
  return download(source, folder);
}
