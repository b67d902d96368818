/**
 * A node's own audit log on its disk. The folder contains:
 *
 *     log-id          the ID of the log
 *     entries.jsonl   one entry per line, as canonical JSON
 *     tree            per entry: the offset of the end of its line (8 bytes), and the hash of each subtree it completes
 *
 * Every hash has a computable position, so a proof takes a few reads and opening reads only the last batch.
 */
import { constants, readSync } from 'node:fs';
import { mkdir, open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { findFileText, replaceFile } from '../base/durable-file.js';
import { Frontier, HASH_BYTES, hashLeaf, type ReadSubtree } from './merkle.js';
import { splitLines } from './split-lines.js';
import { findJson } from '../base/json.js';

/** The most entries in one write. A power loss can damage only the last write. */
export const BATCH_MAX = 256;

const OFFSET_BYTES = 8;

/** Returns where the record of an entry starts in the tree file. A tree of n leaves has 2n - popcount(n) hashes. */
function positionOf(index: number): number {
  const ones = index.toString(2).replaceAll('0', '').length;
  return index * OFFSET_BYTES + (2 * index - ones) * HASH_BYTES;
}

function readAt(file: FileHandle, position: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  if (readSync(file.fd, bytes, 0, length, position) < length)
    throw new Error('a file of the log is cut short');
  return bytes;
}

async function writeAt(file: FileHandle, position: number, bytes: Buffer): Promise<void> {
  for (let done = 0; done < bytes.length;)
    done += (await file.write(bytes, done, bytes.length - done, position + done)).bytesWritten;
  await file.datasync();
}

export class LogFile {
  readonly logId: string;
  readonly #entries: FileHandle;
  readonly #tree: FileHandle;
  #size = 0;

  private constructor(logId: string, entries: FileHandle, tree: FileHandle) {
    this.logId = logId;
    this.#entries = entries;
    this.#tree = tree;
  }

  /**
   * Opens the log, and discards a write that was torn by a crash.
   * @param newLogId Used if the folder holds no log yet.
   * @throws The file system's error, or an error that says which entry is damaged.
   */
  static async open(folder: string, newLogId: string): Promise<LogFile> {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const handles: FileHandle[] = [];
    const openFile = async (name: string): Promise<FileHandle> => {
      const handle = await open(join(folder, name), constants.O_RDWR | constants.O_CREAT, 0o600);
      handles.push(handle);
      return handle;
    };
    try {
      const [entries, tree] = [await openFile('entries.jsonl'), await openFile('tree')];
      const logId = (await findFileText(join(folder, 'log-id')))?.trim();
      // This also makes the directory entries of the other two files durable.
      if (logId === undefined) await replaceFile(join(folder, 'log-id'), `${newLogId}\n`);
      const file = new LogFile(logId ?? newLogId, entries, tree);
      await file.#recover(folder);
      return file;
    } catch (error) {
      await Promise.all(handles.map((handle) => handle.close()));
      throw error;
    }
  }

  get size(): number {
    return this.#size;
  }

  readonly readSubtree: ReadSubtree = (lastIndex, level) =>
    readAt(this.#tree, positionOf(lastIndex) + OFFSET_BYTES + level * HASH_BYTES, HASH_BYTES);

  rootAt(size: number): string {
    return new Frontier({ read: this.readSubtree, size }).root.toString('hex');
  }

  /** @param end Exclusive, and greater than `start`. */
  read(start: number, end: number): readonly string[] {
    const offset = this.#offsetOf(start);
    return readAt(this.#entries, offset, this.#offsetOf(end) - offset - 1)
      .toString()
      .split('\n');
  }

  /**
   * Appends at most `BATCH_MAX` entries durably. Calls must not overlap. After an error the log is unchanged, and the
   * next call must start with the same entries.
   */
  async append(texts: readonly string[]): Promise<void> {
    await writeAt(this.#entries, this.#offsetOf(this.#size), Buffer.from(`${texts.join('\n')}\n`));
    await this.#addToTree(texts);
  }

  async close(): Promise<void> {
    await Promise.all([this.#entries.close(), this.#tree.close()]);
  }

  #offsetOf(index: number): number {
    return index === 0
      ? 0
      : Number(readAt(this.#tree, positionOf(index - 1), OFFSET_BYTES).readBigUInt64BE());
  }

  async #addToTree(texts: readonly string[]): Promise<void> {
    const frontier = new Frontier({ read: this.readSubtree, size: this.#size });
    let offset = this.#offsetOf(this.#size);
    const records = texts.flatMap((text) => {
      offset += Buffer.byteLength(text) + 1;
      const end = Buffer.alloc(OFFSET_BYTES);
      end.writeBigUInt64BE(BigInt(offset));
      return [end, ...frontier.append(hashLeaf(text))];
    });
    await writeAt(this.#tree, positionOf(this.#size), Buffer.concat(records));
    this.#size = frontier.size;
  }

  /** Rebuilds the end of the tree from the entries. The tree is written second, so what it lists was durable. */
  async #recover(folder: string): Promise<void> {
    const [{ size: treeBytes }, { size: entryBytes }] = await Promise.all([
      this.#tree.stat(),
      this.#entries.stat(),
    ]);
    let durableSize = Math.floor(treeBytes / (OFFSET_BYTES + 2 * HASH_BYTES));
    while (positionOf(durableSize + 1) <= treeBytes) durableSize += 1;
    this.#size = Math.max(0, durableSize - BATCH_MAX);
    let offset = this.#offsetOf(this.#size);
    let batch: string[] = [];
    let tornLines = 0;
    const text = this.#entries.createReadStream({ start: offset, encoding: 'utf8', autoClose: false });
    for await (const line of splitLines(text)) {
      offset += Buffer.byteLength(line) + 1;
      if (tornLines > 0 || offset > entryBytes || findJson(line) === undefined) tornLines += 1;
      else if (batch.push(line) === BATCH_MAX) {
        await this.#addToTree(batch);
        batch = [];
      }
    }
    if (this.#size + batch.length < durableSize || tornLines > BATCH_MAX)
      throw new Error(`entry ${String(this.#size + batch.length)} in ${folder} is damaged or missing`);
    await this.#addToTree(batch);
    await this.#entries.truncate(this.#offsetOf(this.#size));
    await this.#entries.datasync();
  }
}
