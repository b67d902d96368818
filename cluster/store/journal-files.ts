/** File access for a journal directory. Errors are passed on, and the writer decides how to handle them. */
import { mkdir, open, readdir, readFile, rm, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';

export interface AppendableFile {
  /**
   * Resolves once all bytes are durable. After an error it is unknown how many were written, and the file must be
   * abandoned.
   */
  append(bytes: Buffer): Promise<void>;
  close(): Promise<void>;
}

export interface JournalFiles {
  /** Returns the sorted file names. Creates the directory if it is missing. */
  list(): Promise<readonly string[]>;
  read(name: string): Promise<Buffer>;
  /** Opens a file for appending, creating it if necessary. Its directory entry is durable when this resolves. */
  open(name: string): Promise<AppendableFile>;
  /** Succeeds if the file does not exist. */
  remove(name: string): Promise<void>;
}

/** Restrictive because journals contain callers' numbers. */
const FILE_MODE = 0o600;
const FOLDER_MODE = 0o700;

class DiskFile implements AppendableFile {
  readonly #handle: FileHandle;

  constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  async append(bytes: Buffer): Promise<void> {
    for (let written = 0; written < bytes.length;) {
      written += (await this.#handle.write(bytes, written)).bytesWritten;
    }
    await this.#handle.datasync();
  }

  close(): Promise<void> {
    return this.#handle.close();
  }
}

export class DiskJournalFiles implements JournalFiles {
  readonly #folder: string;

  /** @param folder Must belong to this process alone: two writers would assign the same sequence numbers. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  async list(): Promise<readonly string[]> {
    await mkdir(this.#folder, { recursive: true, mode: FOLDER_MODE });
    return (await readdir(this.#folder)).sort();
  }

  read(name: string): Promise<Buffer> {
    return readFile(join(this.#folder, name));
  }

  async open(name: string): Promise<AppendableFile> {
    await mkdir(this.#folder, { recursive: true, mode: FOLDER_MODE });
    const handle = await open(join(this.#folder, name), 'a', FILE_MODE);
    try {
      await this.#syncFolder();
    } catch (error) {
      await handle.close();
      throw error;
    }
    return new DiskFile(handle);
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.#folder, name), { force: true });
  }

  /** Without a directory fsync, a power loss can remove the file together with its synced contents. */
  async #syncFolder(): Promise<void> {
    const folder = await open(this.#folder, 'r');
    try {
      await folder.sync();
    } finally {
      await folder.close();
    }
  }
}
