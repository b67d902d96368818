/**
 * How far each reader has got in a change log, and which calls wait for repair. Saving is lazy, because every reader
 * can repeat its work.
 */
import { findJsonFile, replaceFile } from '#cluster/base/durable-file.js';
import type { ChangeLog } from './change-log.js';

export interface Cursor {
  readonly logId: string;
  readonly position: number;
}

interface Saved {
  readonly cursors?: Record<string, Cursor>;
  readonly damagedCallIds?: readonly string[];
}

export class Progress {
  readonly damagedCallIds: Set<string>;
  readonly #cursors: Record<string, Cursor>;
  readonly #path: string;
  readonly #changes: ChangeLog;
  #savedText = '';

  private constructor(path: string, changes: ChangeLog, saved: Saved) {
    this.#path = path;
    this.#changes = changes;
    this.#cursors = saved.cursors ?? {};
    this.damagedCallIds = new Set(saved.damagedCallIds);
  }

  static async open(path: string, changes: ChangeLog): Promise<Progress> {
    return new Progress(path, changes, ((await findJsonFile(path)) as Saved | undefined) ?? {});
  }

  cursor(reader: string): Cursor {
    return this.#cursors[reader] ?? { logId: '', position: 0 };
  }

  setCursor(reader: string, cursor: Cursor): void {
    this.#cursors[reader] = cursor;
  }

  /** Returns a reader's position in this node's own log, or 0 if its cursor belongs to an earlier log. */
  position(reader: string): number {
    const { logId, position } = this.cursor(reader);
    return logId === this.#changes.id && position <= this.#changes.length ? position : 0;
  }

  setPosition(reader: string, position: number): void {
    this.setCursor(reader, { logId: this.#changes.id, position });
  }

  /**
   * Passes the next calls in this node's log to a reader, and advances its position if it succeeds.
   * @returns Whether the log has more.
   */
  async consume(
    reader: string,
    count: number,
    handle: (callIds: readonly string[]) => Promise<void>,
  ): Promise<boolean> {
    const { callIds, nextPosition } = await this.#changes.readCalls(this.position(reader), count);
    if (callIds.length > 0) await handle(callIds);
    this.setPosition(reader, nextPosition);
    return nextPosition < this.#changes.length;
  }

  async save(): Promise<void> {
    const text = JSON.stringify({ cursors: this.#cursors, damagedCallIds: [...this.damagedCallIds] });
    if (text === this.#savedText) return;
    await replaceFile(this.#path, text);
    this.#savedText = text;
  }
}
