/**
 * The list of changes to this node's call records, oldest first. Replication, the index, the move to S3 and the scrub
 * each keep a position in it, so none of them scans the archive. Lines have a fixed width and carry running totals, so
 * usage and backlogs take a few reads whatever the size of the archive.
 */
import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { readAt, writeAt } from './files.js';
import { KeyedMutex } from './keyed-mutex.js';

export interface Totals {
  /** Parts and bytes ever added. They never decrease. */
  readonly parts: number;
  readonly bytes: number;
  /** Bytes of segments now on the local disk. */
  readonly localBytes: number;
  /** Parts that are now only in S3. */
  readonly s3Parts: number;
}

export interface Change extends Totals {
  readonly callId: string;
  readonly wallMs: number;
}

const LINE_BYTES = 112;
const LINE = /^([0-9a-z-]{29}) (\d+) (\d+) (\d+) (\d+) (\d+) *\n$/;
const NO_TOTALS: Totals = { parts: 0, bytes: 0, localBytes: 0, s3Parts: 0 };

function findChange(line: string): Change | undefined {
  const [, callId, ...numbers] = LINE.exec(line) ?? [];
  const [wallMs = 0, parts = 0, bytes = 0, localBytes = 0, s3Parts = 0] = numbers.map(Number);
  return callId === undefined ? undefined : { callId, wallMs, parts, bytes, localBytes, s3Parts };
}

export class ChangeLog {
  readonly #path: string;
  readonly #appends = new KeyedMutex();
  #id = '';
  #length = 0;
  #totals = NO_TOTALS;

  private constructor(path: string) {
    this.#path = path;
  }

  static async open(path: string): Promise<ChangeLog> {
    const log = new ChangeLog(path);
    log.#length = Math.floor(((await stat(path).catch(ifMissing))?.size ?? 0) / LINE_BYTES);
    // A power cut can leave the last line unreadable. Its change was never committed.
    while (log.#length > 0 && (await log.read(log.#length - 1, 1)).length === 0) log.#length -= 1;
    log.#totals = await log.totalsBefore(log.#length);
    log.#id = (await readAt(path, 0, Math.min(log.#length, 1) * LINE_BYTES)).toString('latin1').trim();
    return log;
  }

  /** The first line, which tells this log from the one that the node had before its disk was replaced. */
  get id(): string {
    return this.#id;
  }

  get length(): number {
    return this.#length;
  }

  get totals(): Totals {
    return this.#totals;
  }

  /** Returns the readable changes among the `count` lines from `position`. */
  async read(position: number, count: number): Promise<readonly Change[]> {
    const lines = Math.min(count, this.#length - position);
    if (lines <= 0) return [];
    const text = (await readAt(this.#path, position * LINE_BYTES, lines * LINE_BYTES)).toString('latin1');
    return Array.from({ length: lines }, (_, index) =>
      findChange(text.slice(index * LINE_BYTES, (index + 1) * LINE_BYTES)),
    ).filter((change) => change !== undefined);
  }

  /** Returns the distinct calls among the next `count` lines, and the position after them. */
  async readCalls(
    position: number,
    count: number,
  ): Promise<{ readonly callIds: readonly string[]; readonly nextPosition: number }> {
    const nextPosition = Math.min(position + count, this.#length);
    const changes = await this.read(position, nextPosition - position);
    return { callIds: [...new Set(changes.map(({ callId }) => callId))], nextPosition };
  }

  async totalsBefore(position: number): Promise<Totals> {
    for (let line = position - 1; line >= 0; line -= 1) {
      const [change] = await this.read(line, 1);
      if (change !== undefined) return change;
    }
    return NO_TOTALS;
  }

  /** Returns the position of the first change whose time is late enough, by binary search. */
  async positionOf(isLateEnough: (wallMs: number) => boolean): Promise<number> {
    let low = 0;
    let high = this.#length;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const [change] = await this.read(middle, 1);
      if (change !== undefined && isLateEnough(change.wallMs)) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Resolves when the line is on disk. */
  append(callId: string, wallMs: number, delta: Totals): Promise<void> {
    return this.#appends.run('', async () => {
      const add = (name: keyof Totals): number => Math.max(0, this.#totals[name] + delta[name]);
      const totals = {
        parts: add('parts'),
        bytes: add('bytes'),
        localBytes: add('localBytes'),
        s3Parts: add('s3Parts'),
      };
      const fields = [
        callId,
        Math.floor(wallMs),
        totals.parts,
        totals.bytes,
        totals.localBytes,
        totals.s3Parts,
      ];
      const line = `${fields.join(' ').padEnd(LINE_BYTES - 1)}\n`;
      await writeAt(this.#path, this.#length * LINE_BYTES, Buffer.from(line), true);
      if (this.#length === 0) {
        await syncPath(dirname(this.#path));
        this.#id = line.trim();
      }
      this.#totals = totals;
      this.#length += 1;
    });
  }
}
