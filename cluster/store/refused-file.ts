/**
 * A dead-letter file for entries that the store permanently rejects, with one JSON line per entry including the reason.
 * They wait there for an operator without blocking other entries.
 */
import type { AppendableFile, JournalFiles } from './journal-files.js';
import type { JournalledEntry } from './journal-line.js';

const NAME = 'refused.jsonl';

export class RefusedFile {
  readonly #files: JournalFiles;
  #file: AppendableFile | undefined;
  /** Lines whose write failed. They are retried with the next write. */
  #waiting: string[] = [];
  #count = 0;

  constructor(files: JournalFiles) {
    this.#files = files;
  }

  /** Number of rejected entries since start-up. */
  get count(): number {
    return this.#count;
  }

  /** Number of entries that a crash would lose. */
  get undurable(): number {
    return this.#waiting.length;
  }

  /** @throws The file system error. The entry is then written by the next `add` or `flush`. */
  async add({ seq, putWallMs, kind, data }: JournalledEntry, reason: string): Promise<void> {
    this.#count += 1;
    this.#waiting.push(`${JSON.stringify({ seq, putWallMs, kind, data, reason })}\n`);
    await this.flush();
  }

  /** @throws The file system error. */
  async flush(): Promise<void> {
    if (this.#waiting.length === 0) return;
    const lines = [...this.#waiting];
    try {
      this.#file ??= await this.#files.open(NAME);
      // The leading newline terminates any partial line left by a failed write.
      await this.#file.append(Buffer.from(`\n${lines.join('')}`));
    } catch (error) {
      await this.close();
      throw error;
    }
    this.#waiting = this.#waiting.slice(lines.length);
  }

  async close(): Promise<void> {
    await this.#file?.close().catch(() => undefined);
    this.#file = undefined;
  }
}
