/** An in-memory disk that can be full, fail, or lose unsynchronised data. */
import type { AppendableFile, JournalFiles } from '#cluster/store/journal-files.js';

export class FakeJournalFiles implements JournalFiles {
  readonly contents = new Map<string, Buffer>();
  /** Number of successful appends, each of which stands for one fdatasync. */
  appends = 0;
  /** Free space. A write that does not fit is truncated and fails. */
  freeBytes = Infinity;
  /** If set, reads fail with this error. */
  readError: Error | undefined;
  /** Appends wait for this promise. */
  gate: Promise<void> = Promise.resolve();

  constructor(contents: Readonly<Record<string, Buffer>> = {}) {
    for (const [name, bytes] of Object.entries(contents)) this.contents.set(name, bytes);
  }

  list(): Promise<readonly string[]> {
    return this.#readable(() => [...this.contents.keys()].sort());
  }

  read(name: string): Promise<Buffer> {
    return this.#readable(() => this.contents.get(name) ?? Buffer.alloc(0));
  }

  open(name: string): Promise<AppendableFile> {
    if (!this.contents.has(name)) this.contents.set(name, Buffer.alloc(0));
    return Promise.resolve({
      append: (bytes: Buffer) => this.#append(name, bytes),
      close: () => Promise.resolve(),
    });
  }

  remove(name: string): Promise<void> {
    this.freeBytes += this.contents.get(name)?.length ?? 0;
    this.contents.delete(name);
    return Promise.resolve();
  }

  async #append(name: string, bytes: Buffer): Promise<void> {
    await this.gate;
    const written = bytes.subarray(0, Math.min(bytes.length, this.freeBytes));
    this.freeBytes -= written.length;
    this.contents.set(name, Buffer.concat([this.contents.get(name) ?? Buffer.alloc(0), written]));
    if (written.length < bytes.length) throw new Error('no space left on device');
    this.appends += 1;
  }

  #readable<T>(read: () => T): Promise<T> {
    return this.readError === undefined ? Promise.resolve(read()) : Promise.reject(this.readError);
  }
}
