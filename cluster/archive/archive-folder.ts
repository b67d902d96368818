/** Where a node keeps the archive: for each file `<SHA-256>.sqlite`, its lookup `.index`, and a `.json` note. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { access, readdir, stat } from 'node:fs/promises';
import { findJsonFile, ifMissing } from '../base/durable-file.js';
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { SERIES } from '../store/archive/series.js';
import { archiveErrors } from './errors.js';
import { dateOf, type KnownFile, type SignedManifest, type Verifier } from './register.js';

export interface Note extends KnownFile {
  readonly checkedWallMs: number;
  /** The file's modification time then. */
  readonly modifiedMs: number;
  readonly indexSha256: string;
  /** Set if the index names rows. Older indexes do not. */
  readonly hasRowids?: boolean;
  readonly isInS3: boolean;
}

/** Whether a file's index should be built again. Searches are correct meanwhile, but read the whole day. */
export function isIndexOutdated({ manifest, hasRowids }: Note): boolean {
  return SERIES[manifest.series].indexedTable !== undefined && hasRowids !== true;
}

type Notes = ReadonlyMap<string, Note>;

/** Returns undefined if the file cannot be read. */
export async function findFileHash(path: string): Promise<string | undefined> {
  const hash = createHash('sha256');
  try {
    for await (const chunk of createReadStream(path, { highWaterMark: 1024 * 1024 }))
      hash.update(chunk as Buffer);
  } catch {
    return undefined;
  }
  return hash.digest('hex');
}

export function unavailable(file: ArchiveManifest, problem: string, cause?: unknown): Error {
  return archiveErrors.ARCHIVE_UNAVAILABLE({ day: dateOf(file), problem }, cause);
}

/** Only reads. The panel keeps the folder complete and intact (local-copies.ts), and no other process can write to it. */
export class ArchiveFolder implements Verifier {
  readonly path: string;
  /** The notes as they were at a modification time of the folder. */
  #seen: { readonly modifiedMs: number | undefined; readonly notes: Notes } | undefined;

  constructor(path: string) {
    this.path = path;
  }

  pathOf(sha256: string, kind: 'sqlite' | 'index' | 'json' = 'sqlite'): string {
    return `${this.path}/${sha256}.${kind}`;
  }

  isOnDisk({ sha256 }: ArchiveManifest): Promise<boolean> {
    return access(this.pathOf(sha256)).then(
      () => true,
      () => false,
    );
  }

  async readNotes(): Promise<Notes> {
    const modifiedMs = (await stat(this.path).catch(ifMissing))?.mtimeMs;
    if (this.#seen === undefined || this.#seen.modifiedMs !== modifiedMs)
      this.#seen = { modifiedMs, notes: await this.readFolder(this.#seen?.notes) };
    return this.#seen.notes;
  }

  /** The panel writes a note only after it has verified the signature. */
  async findVerified(sha256: string): Promise<SignedManifest | undefined> {
    return (await this.readNotes()).get(sha256);
  }

  /**
   * Returns the path of a copy that can be queried.
   * @param isSuspect A query has failed, so the copy must be verified again.
   * @throws ARCHIVE_UNAVAILABLE
   */
  async open(file: ArchiveManifest, isSuspect = false): Promise<string> {
    const path = this.pathOf(file.sha256);
    const [note, stats] = await Promise.all([this.#findNote(file.sha256), stat(path).catch(ifMissing)]);
    const isUnchanged = !isSuspect && note !== undefined && note.modifiedMs === stats?.mtimeMs;
    if (!isUnchanged && (await findFileHash(path)) !== file.sha256)
      throw unavailable(file, 'its file is missing or damaged');
    return path;
  }

  /** @param known Notes that were read earlier. What the register needs of a stored file's note never changes. */
  protected async readFolder(known?: Notes): Promise<Map<string, Note>> {
    const notes = new Map<string, Note>();
    for (const name of (await readdir(this.path).catch(ifMissing)) ?? []) {
      if (!name.endsWith('.json')) continue;
      const sha256 = name.slice(0, -'.json'.length);
      const earlier = known?.get(sha256);
      const note = typeof earlier?.storedWallMs === 'number' ? earlier : await this.#findNote(sha256);
      if (note !== undefined) notes.set(sha256, note);
    }
    return notes;
  }

  async #findNote(sha256: string): Promise<Note | undefined> {
    const note = (await findJsonFile(this.pathOf(sha256, 'json'))) as Partial<Note> | undefined;
    return note?.manifest?.sha256 === sha256 ? (note as Note) : undefined;
  }
}
