/**
 * Buffers record changes on their way to Redis. It keeps the latest change of each record, ordered by the time of that
 * change. Redis therefore never holds a change without the earlier ones, and the buffer never has more entries than
 * there are records, however long an outage lasts. Pure.
 */

export interface RecordChange {
  readonly addressId: string;
  readonly key: string;
  /** Undefined if the record was removed. */
  readonly record: string | undefined;
}

/** Size of a change in characters, which is close to its size in bytes for ASCII records. */
function sizeOf(change: RecordChange): number {
  return change.addressId.length + change.key.length + (change.record?.length ?? 0);
}

function idOf(addressId: string, key: string): string {
  return `${addressId}\n${key}`;
}

export class UnsentRecords {
  readonly #changes = new Map<string, RecordChange>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get count(): number {
    return this.#changes.size;
  }

  get isEmpty(): boolean {
    return this.#changes.size === 0;
  }

  has(addressId: string, key: string): boolean {
    return this.#changes.has(idOf(addressId, key));
  }

  /** Appends a change, discarding any earlier change of the same record. */
  add(change: RecordChange): void {
    const id = idOf(change.addressId, change.key);
    this.#forget(id);
    this.#changes.set(id, change);
    this.#size += sizeOf(change);
  }

  /**
   * Removes and returns the oldest changes until `sizeMax` is reached. Returns at least one unless the buffer is empty.
   */
  take(sizeMax: number): readonly RecordChange[] {
    const taken: RecordChange[] = [];
    let size = 0;
    for (const [id, change] of this.#changes) {
      if (size >= sizeMax) break;
      taken.push(change);
      size += sizeOf(change);
      this.#forget(id);
    }
    return taken;
  }

  /**
   * Returns changes that may not have been written to the front of the buffer. A newer change of the same record wins.
   */
  giveBack(taken: readonly RecordChange[]): void {
    const newer = [...this.#changes.values()];
    this.clear();
    for (const change of [...taken, ...newer]) this.add(change);
  }

  clear(): void {
    this.#changes.clear();
    this.#size = 0;
  }

  #forget(id: string): void {
    const change = this.#changes.get(id);
    if (change === undefined) return;
    this.#changes.delete(id);
    this.#size -= sizeOf(change);
  }
}
