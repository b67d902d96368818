/**
 * A copy-on-write record used while one event is processed. Most events change at most one of a hundred seats, and a
 * busy minute brings thousands of events.
 */
export class RecordDraft<T> {
  #record: Readonly<Record<string, T>>;
  #own: Record<string, T> | undefined;
  #values: readonly T[] | undefined;
  /** Number of changes so far. */
  changes = 0;

  constructor(record: Readonly<Record<string, T>>) {
    this.#record = record;
  }

  /** The current record; the original object if nothing has changed. */
  get record(): Readonly<Record<string, T>> {
    return this.#record;
  }

  get(id: string): T | undefined {
    return Object.hasOwn(this.#record, id) ? this.#record[id] : undefined;
  }

  has(id: string): boolean {
    return Object.hasOwn(this.#record, id);
  }

  /** Returns a snapshot that does not reflect later changes. */
  values(): readonly T[] {
    this.#values ??= Object.values(this.#record);
    return this.#values;
  }

  entries(): [string, T][] {
    return Object.entries(this.#record);
  }

  set(id: string, value: T): void {
    this.#change()[id] = value;
  }

  delete(id: string): void {
    if (this.has(id)) Reflect.deleteProperty(this.#change(), id);
  }

  clear(): void {
    this.changes += 1;
    this.#values = undefined;
    this.#own = {};
    this.#record = this.#own;
  }

  #change(): Record<string, T> {
    this.changes += 1;
    this.#values = undefined;
    if (this.#own === undefined) {
      this.#own = { ...this.#record };
      this.#record = this.#own;
    }
    return this.#own;
  }
}
