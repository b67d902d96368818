/**
 * This node's copies of the archive's files. It fetches what the node lacks, verifies and repairs what it has, moves old
 * files to S3, and deletes a file only when it holds the signed successor.
 */
import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { chmod, mkdir, open, readdir, rename, rm, stat, statfs, writeFile } from 'node:fs/promises';
import { nowOf, type Clock } from '../base/clock.js';
import { ifMissing, replaceFile, syncPath } from '../base/durable-file.js';
import { DAY_MS } from '../base/durations.js';
import { describeErrorChain, isOperatingError } from '../base/errors.js';
import type { Log } from '../base/log.js';
import { sha256Of } from '../base/sha256.js';
import { pullFile, type Collection } from '../files/replicate.js';
import type { Credentials } from '../pki/credentials.js';
import { findSigner } from '../pki/signature.js';
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { SERIES } from '../store/archive/series.js';
import type { DataKeyPort } from '../store/data-key-port.js';
import { ArchiveFolder, findFileHash, isIndexOutdated, unavailable, type Note } from './archive-folder.js';
import { CHUNK_BYTES, type ArchivePeers, type ArchiveTier } from './copies-port.js';
import { archiveErrors } from './errors.js';
import type { FileWorker } from './file-worker.js';
import { dateOf, MANIFEST_PURPOSE, type Register, type SignedManifest } from './register.js';

export interface CopiesOptions {
  readonly folder: string;
  readonly register: Register;
  readonly worker: FileWorker;
  readonly peers: ArchivePeers;
  readonly tier: ArchiveTier;
  readonly dataKey: Pick<DataKeyPort, 'decrypt'>;
  readonly getCredentials: () => Promise<Credentials>;
  readonly clock: Clock;
  readonly log: Log;
}

/** As `modifiedMs`, it keeps a copy from being used until it has been repaired. */
const DAMAGED = -1;
/** No node ID has a colon. */
const S3 = 's3:';
/** The store and the journals share the disk, and calls must still be recorded. */
const RESERVE = { share: 0.05, bytesMax: 2 * 1024 ** 3 };
/** The business process reads the files and their notes through the folder's group. */
const FILE_MODE = 0o640;

export class LocalCopies extends ArchiveFolder {
  readonly #options: CopiesOptions;
  readonly #fetching = new Map<string, Promise<void>>();
  /** When a search last used each file that has come back from S3. */
  readonly #usedMs = new Map<string, number>();
  #notes: Promise<Map<string, Note>> | undefined;

  readonly #collection: Collection<ArchiveManifest> = {
    sourcesOf: () => [...this.#options.peers.nodeIds(), S3],
    copy: (file, source) => this.#copy(file, source),
    remove: (file) => this.remove(file),
  };

  constructor(options: CopiesOptions) {
    super(options.folder);
    this.#options = options;
  }

  override readNotes(): Promise<ReadonlyMap<string, Note>> {
    return this.#loadNotes();
  }

  /** Returns a file's manifest if a panel of this site has signed it. */
  override async findVerified(sha256: string): Promise<SignedManifest | undefined> {
    const { register, dataKey, getCredentials } = this.#options;
    const known = (await this.readNotes()).get(sha256);
    if (known !== undefined) return known;
    const [signed, { ca }] = await Promise.all([register.findSigned(sha256), getCredentials()]);
    if (signed?.manifest.sha256 !== sha256) return undefined;
    const isSignedUnder = (one: string): boolean =>
      findSigner(one, MANIFEST_PURPOSE, signed.manifest, signed.signature)?.service === 'admin';
    return isSignedUnder(ca) || (await register.readKeptCas(dataKey)).some(isSignedUnder)
      ? signed
      : undefined;
  }

  /** Fetches the file first if this node has no intact copy. */
  override async open(file: ArchiveManifest, isSuspect = false): Promise<string> {
    const { sha256 } = file;
    const path = this.pathOf(sha256);
    const note = (await this.readNotes()).get(sha256);
    if (note?.isInS3 === true) this.#usedMs.set(sha256, this.#options.clock.monotonicMs());
    const modifiedMs = (await stat(path).catch(ifMissing))?.mtimeMs;
    if (!isSuspect && note !== undefined && note.modifiedMs === modifiedMs) return path;
    const fetching =
      this.#fetching.get(sha256) ?? this.#repair(file).finally(() => this.#fetching.delete(sha256));
    this.#fetching.set(sha256, fetching);
    await fetching;
    return path;
  }

  /** Reads the copy back, and starts to repair a damaged one. A file that this node has moved to S3 counts too. */
  async hasIntact(sha256: string): Promise<boolean> {
    const note = (await this.readNotes()).get(sha256);
    if (note === undefined) return false;
    if (note.isInS3 || (await findFileHash(this.pathOf(sha256))) === sha256) return true;
    // The keeper reports a repair that fails.
    this.open(note.manifest, true).catch(() => undefined);
    return false;
  }

  /** Like `hasIntact`, but also reads back a file that this node has moved to S3. */
  async isRetrievable(sha256: string): Promise<boolean> {
    const note = (await this.readNotes()).get(sha256);
    return note?.isInS3 === true ? this.#isIntactInS3(note.manifest) : this.hasIntact(sha256);
  }

  /** Returns a piece of this node's copy, which the receiver verifies. It is empty if there is none. */
  async readChunk(sha256: string, chunk: number): Promise<Buffer> {
    const file = await open(this.pathOf(sha256)).catch(ifMissing);
    if (file === undefined) return Buffer.alloc(0);
    const { buffer, bytesRead } = await file
      .read(Buffer.alloc(CHUNK_BYTES), 0, CHUNK_BYTES, chunk * CHUNK_BYTES)
      .finally(() => file.close());
    return buffer.subarray(0, bytesRead);
  }

  /**
   * Passes a path for a new file, and deletes whatever is left there afterwards.
   * @throws ARCHIVE_DISK_FULL
   */
  async withTemporary<T>(bytes: number, use: (path: string) => Promise<T>): Promise<T> {
    await this.#loadNotes();
    const path = `${this.path}/${randomUUID()}.part`;
    try {
      await mkdir(this.path, { recursive: true, mode: 0o700 });
      const { bavail, blocks, bsize } = await statfs(this.path);
      if (bavail * bsize < bytes + Math.min(RESERVE.bytesMax, RESERVE.share * blocks * bsize))
        throw archiveErrors.ARCHIVE_DISK_FULL();
      return await use(path);
    } catch (error) {
      throw (error as NodeJS.ErrnoException).code === 'ENOSPC' ? archiveErrors.ARCHIVE_DISK_FULL() : error;
    } finally {
      await rm(path, { force: true });
    }
  }

  /** Takes over a temporary file whose hash is that of the manifest. */
  async add(signed: SignedManifest, temporary: string): Promise<void> {
    await chmod(temporary, FILE_MODE);
    await syncPath(temporary);
    await rename(temporary, this.pathOf(signed.manifest.sha256));
    await this.#adopt(signed);
  }

  /** Copies in a file from the backup target. */
  async import(file: ArchiveManifest, source: string): Promise<void> {
    if (!(await this.#store(file, createReadStream(source))))
      throw unavailable(file, 'its backup is damaged');
  }

  async update(sha256: string, change: Partial<Note>): Promise<void> {
    const note = (await this.readNotes()).get(sha256);
    if (note !== undefined) await this.#save({ ...note, ...change });
  }

  /** Verifies a file and its index, and repairs them. A file that has moved to S3 is read back from there. */
  async scrub({ manifest, isInS3, indexSha256 }: Note): Promise<void> {
    const { sha256 } = manifest;
    if (isInS3) {
      // Without a good object the node needs a copy of its own again, which the keeper then sends to S3.
      if (!(await this.#isIntactInS3(manifest))) await this.update(sha256, { isInS3: false });
      else if ((await findFileHash(this.pathOf(sha256, 'index'))) === indexSha256)
        return this.update(sha256, { checkedWallMs: nowOf(this.#options.clock) });
    }
    await this.open(manifest, true);
  }

  /** Deletes the local copy once the one in S3 has been read back. A copy that was used today stays. */
  async moveToS3(file: ArchiveManifest): Promise<void> {
    const { tier, clock } = this.#options;
    const { sha256 } = file;
    if (clock.monotonicMs() - (this.#usedMs.get(sha256) ?? -Infinity) < DAY_MS) return;
    if (!(await this.#isIntactInS3(file))) {
      await this.open(file, true);
      for (const chunk of chunksOf(file))
        await tier.write(sha256, chunk, await this.readChunk(sha256, chunk));
      if (!(await this.#isIntactInS3(file)))
        throw unavailable(file, 'S3 has returned other content than was sent');
    }
    await this.update(sha256, { isInS3: true });
    await rm(this.pathOf(sha256), { force: true });
    this.#usedMs.delete(sha256);
  }

  async remove(file: ArchiveManifest): Promise<void> {
    const notes = await this.#loadNotes();
    if (notes.get(file.sha256)?.isInS3 === true)
      for (const chunk of chunksOf(file)) await this.#options.tier.remove(file.sha256, chunk);
    for (const kind of ['sqlite', 'index', 'json'] as const)
      await rm(this.pathOf(file.sha256, kind), { force: true });
    notes.delete(file.sha256);
  }

  #isIntactInS3(file: ArchiveManifest): Promise<boolean> {
    return this.withTemporary(file.bytes, async (path) => {
      await writeFile(path, this.#download(file, S3));
      return (await findFileHash(path)) === file.sha256;
    });
  }

  /** Ends early if the source lacks a chunk. */
  async *#download(file: ArchiveManifest, source: string): AsyncGenerator<Buffer> {
    const { peers, tier } = this.#options;
    for (const chunk of chunksOf(file)) {
      const bytes = await (source === S3
        ? tier.read(file.sha256, chunk)
        : peers.read(source, file.sha256, chunk));
      if (bytes.length === 0) return;
      yield bytes;
    }
  }

  async #repair(file: ArchiveManifest): Promise<void> {
    const found = await findFileHash(this.pathOf(file.sha256));
    if (found === file.sha256) return this.#adopt(await this.#getSigned(file));
    const notes = await this.#loadNotes();
    const note = notes.get(file.sha256);
    if (found !== undefined && note?.modifiedMs !== DAMAGED)
      this.#options.log.warn(
        { series: file.series, day: dateOf(file), file: file.sha256 },
        'an archive file is damaged; replacing it with another copy',
      );
    if (note !== undefined) notes.set(file.sha256, { ...note, modifiedMs: DAMAGED });
    if (!(await pullFile(this.#collection, file)))
      throw unavailable(file, 'neither another node nor S3 has supplied an intact copy');
  }

  async #copy(file: ArchiveManifest, source: string): Promise<boolean> {
    try {
      return await this.#store(file, this.#download(file, source));
    } catch (error) {
      if (!isOperatingError(error) || error.code.startsWith('ARCHIVE_')) throw error;
      this.#options.log.debug({ source, problem: describeErrorChain(error) }, 'cannot fetch an archive file');
      return false;
    }
  }

  /** @returns False if the content is not that of the file. */
  async #store(file: ArchiveManifest, content: AsyncIterable<Uint8Array>): Promise<boolean> {
    const signed = await this.#getSigned(file);
    return this.withTemporary(signed.manifest.bytes, async (path) => {
      await writeFile(path, content, { mode: FILE_MODE });
      if ((await findFileHash(path)) !== file.sha256) return false;
      await this.add(signed, path);
      return true;
    });
  }

  async #getSigned(file: ArchiveManifest): Promise<SignedManifest> {
    const signed = await this.findVerified(file.sha256);
    if (signed === undefined) throw unavailable(file, 'no panel of this site has signed its file');
    return signed;
  }

  /** Writes the index and the note of a file that has just been verified. */
  async #adopt({ manifest, signature }: SignedManifest): Promise<void> {
    const { worker, clock } = this.#options;
    const { sha256, series } = manifest;
    const known = (await this.readNotes()).get(sha256);
    let indexSha256 = await findFileHash(this.pathOf(sha256, 'index'));
    if (indexSha256 === undefined || indexSha256 !== known?.indexSha256 || isIndexOutdated(known)) {
      const index = await worker.run('buildIndex', this.pathOf(sha256), series);
      await replaceFile(this.pathOf(sha256, 'index'), index, { mode: FILE_MODE });
      indexSha256 = sha256Of(Buffer.from(index));
    }
    await this.#save({
      manifest,
      signature,
      storedWallMs: known?.storedWallMs ?? null,
      checkedWallMs: nowOf(clock),
      modifiedMs: (await stat(this.pathOf(sha256))).mtimeMs,
      indexSha256,
      hasRowids: SERIES[series].indexedTable !== undefined,
      isInS3: known?.isInS3 ?? false,
    });
  }

  async #save(note: Note): Promise<void> {
    await replaceFile(this.pathOf(note.manifest.sha256, 'json'), JSON.stringify(note), { mode: FILE_MODE });
    (await this.#loadNotes()).set(note.manifest.sha256, note);
  }

  /** Also deletes the temporary files of an earlier process. */
  #loadNotes(): Promise<Map<string, Note>> {
    const load = async (): Promise<Map<string, Note>> => {
      for (const name of (await readdir(this.path).catch(ifMissing)) ?? [])
        if (name.endsWith('.part')) await rm(`${this.path}/${name}`, { force: true });
      return this.readFolder();
    };
    this.#notes ??= load().catch((error: unknown) => {
      this.#notes = undefined;
      throw error;
    });
    return this.#notes;
  }
}

function chunksOf({ bytes }: ArchiveManifest): readonly number[] {
  return Array.from({ length: Math.ceil(bytes / CHUNK_BYTES) }, (_, chunk) => chunk);
}
