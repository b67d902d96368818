/**
 * A record while one event is worked on: read as it is, copied with its first change. Most events change one of a
 * hundred seats or none, and calls of a busy minute bring thousands of events.
 */
export class RecordDraft<T> {
  #record: Readonly<Record<string, T>>;
  #own: Record<string, T> | undefined;
  /** Changes until now. */
  changes = 0;

  constructor(record: Readonly<Record<string, T>>) {
    this.#record = record;
  }

  /** The same object as at the beginning when nothing has changed. */
  get record(): Readonly<Record<string, T>> {
    return this.#record;
  }

  get(id: string): T | undefined {
    return Object.hasOwn(this.#record, id) ? this.#record[id] : undefined;
  }

  has(id: string): boolean {
    return Object.hasOwn(this.#record, id);
  }

  /** As they are now: what changes later is not among them. */
  values(): T[] {
    return Object.values(this.#record);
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
    this.#own = {};
    this.#record = this.#own;
  }

  #change(): Record<string, T> {
    this.changes += 1;
    if (this.#own === undefined) {
      this.#own = { ...this.#record };
      this.#record = this.#own;
    }
    return this.#own;
  }
}
