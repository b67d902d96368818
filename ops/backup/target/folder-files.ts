/** The file operations of a folder target. Each is short, so that a deadline tells a hung share from a large file. */
import { constants } from 'node:fs';
import { access, mkdir, open, readdir, rename, rm, rmdir, stat, statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { waitAtMost, type Clock } from '#cluster/base/clock.js';
import { createClient, implement, method, type Client, type ParamsOf } from '#cluster/base/contract.js';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { serveRpc, type RpcMethods, type RpcParams, type RpcServer } from '#cluster/base/local-rpc.js';
import { bytes, integer, optional, string, text, toBuffer, type Bytes } from '#cluster/base/params.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { CHUNK_BYTES } from '../contract.js';
import { isOwnName } from './target-port.js';

export const PAGE_ENTRIES = 2000;
/** Long enough for a NAS to spin up its disks, or to flush a large file. */
export const FILE_TIMEOUT_MS = 120_000;
const PROBE_TIMEOUT_MS = 5000;

/** A folder has no size. */
interface Entry {
  readonly name: string;
  readonly size: number | null;
}

/** Paths are relative to the folder. */
const FILES_CONTRACT = {
  probe: method({}).returns<{ readonly freePercent: number | null }>(),
  /** Returns at most `PAGE_ENTRIES`, in the order of their names. */
  list: method({ path: text(), after: string }).returns<readonly Entry[]>(),
  /** Returns at most `CHUNK_BYTES`, and less only at the end. */
  read: method({ path: text(), offset: integer(0) }).returns<{ readonly data: Bytes }>(),
  /** Offset 0 starts the file. With `finalPath`, it is flushed and renamed. */
  append: method({
    path: text(),
    offset: integer(0),
    data: bytes,
    finalPath: optional(text()),
  }).returns<null>(),
  remove: method({ path: text() }).returns<null>(),
};

export type FilesContract = typeof FILES_CONTRACT;
export type FolderFiles = Client<FilesContract>;

async function list(path: string, after: string): Promise<Entry[]> {
  const page = ((await readdir(path, { withFileTypes: true }).catch(ifMissing)) ?? [])
    .filter((entry) => entry.name > after && isOwnName(entry.name) && (entry.isFile() || entry.isDirectory()))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .slice(0, PAGE_ENTRIES);
  const entries: Entry[] = [];
  for (const entry of page) {
    const { name } = entry;
    entries.push({ name, size: entry.isFile() ? (await stat(`${path}/${name}`)).size : null });
  }
  return entries;
}

async function read(path: string, offset: number): Promise<Buffer> {
  const file = await open(path);
  try {
    const data = Buffer.allocUnsafe(CHUNK_BYTES);
    for (let length = 0; ;) {
      const { bytesRead } = await file.read(data, length, CHUNK_BYTES - length, offset + length);
      length += bytesRead;
      if (bytesRead === 0 || length === CHUNK_BYTES) return data.subarray(0, length);
    }
  } finally {
    await file.close();
  }
}

async function append(path: string, chunk: ParamsOf<FilesContract['append']>): Promise<void> {
  const { offset, data, finalPath } = chunk;
  if (offset === 0) {
    const first = (await mkdir(dirname(path), { recursive: true })) ?? path;
    for (let made = dirname(path); made.length >= first.length; made = dirname(made))
      await syncPath(dirname(made));
    await rm(path, { force: true });
  }
  // Anyone who can write to the share could have put a link to one of this node's files in its place.
  const file = await open(
    path,
    offset === 0 ? 'wx' : constants.O_WRONLY | constants.O_APPEND | constants.O_NOFOLLOW,
  );
  try {
    if ((await file.stat()).size !== offset) throw new Error(`${path} has changed while it was written`);
    await file.writeFile(toBuffer(data));
    if (finalPath !== undefined) await file.sync();
  } finally {
    await file.close();
  }
}

function methodsOf(folder: string, encode: (data: Buffer) => Bytes): RpcMethods {
  const inside = (path: string): string => {
    if (path.split('/').includes('..')) throw new RangeError('the path leads out of the folder');
    return `${folder}/${path}`;
  };
  return implement(
    FILES_CONTRACT,
    {
      async probe() {
        await access(`${folder}/.`, constants.R_OK);
        // Unlike the permissions, this is never answered from the cache.
        const { bavail, blocks } = await statfs(folder);
        return { freePercent: blocks === 0 ? null : Math.floor((100 * bavail) / blocks) };
      },
      list: ({ path, after }) => list(inside(path), after),
      read: async ({ path, offset }) => ({ data: encode(await read(inside(path), offset)) }),
      async append(chunk) {
        const path = inside(chunk.path);
        try {
          await append(path, chunk);
          if (chunk.finalPath === undefined) return null;
          await rename(path, inside(chunk.finalPath));
        } catch (error) {
          await rm(path, { force: true }).catch(() => undefined);
          throw error;
        }
        await syncPath(dirname(path));
        return null;
      },
      async remove({ path }) {
        await rm(inside(path), { force: true });
        // This fails unless the folder is empty.
        await rmdir(dirname(inside(path))).catch(() => undefined);
        return null;
      },
    },
    ({ field, expected }) => new TypeError(`${field} must be ${expected}`),
  );
}

/** A call to a hung share blocks one of the process's four I/O threads, so a folder gets one, and another for its probes. */
const queues = new Map<string, ReturnType<typeof createSerialQueue>>();

/** For a folder that the administrator has mounted. */
export function localFiles(folder: string, clock: Clock): FolderFiles {
  const methods = methodsOf(folder, (data) => data);
  return createClient<FilesContract>(async (name, params) => {
    const [key, timeoutMs] =
      name === 'probe' ? [`probe ${folder}`, PROBE_TIMEOUT_MS] : [folder, FILE_TIMEOUT_MS];
    const queue = queues.get(key) ?? createSerialQueue();
    queues.set(key, queue);
    const request = { isAbandoned: false };
    const work = queue(() => Promise.resolve(request.isAbandoned ? null : methods[name]?.(params)));
    const result = await waitAtMost(clock, timeoutMs, work);
    if (result !== undefined) return result;
    request.isAbandoned = true;
    throw new Error(`${folder} does not respond`);
  });
}

/** @param around Runs each request. */
export function serveFolder(
  socket: string,
  folder: string,
  around: (name: string, work: () => unknown) => unknown,
): Promise<RpcServer> {
  const methods = Object.entries(methodsOf(folder, (data) => data.toString('base64'))).map(
    ([name, handle]) => [name, (params: RpcParams) => around(name, () => handle(params))] as const,
  );
  return serveRpc(socket, Object.fromEntries(methods), 0o660);
}

/** For a folder behind `serveFolder`. */
export function remoteFiles(send: (name: string, params: RpcParams) => Promise<unknown>): FolderFiles {
  return createClient<FilesContract>((name, params) => {
    const { data } = params;
    return send(name, Buffer.isBuffer(data) ? { ...params, data: data.toString('base64') } : params);
  });
}
