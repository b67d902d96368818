/** Runs actions that have the same key one after another. */
export class KeyedMutex {
  readonly #tails = new Map<string, Promise<unknown>>();

  run<T>(key: string, action: () => Promise<T>): Promise<T> {
    const result = (this.#tails.get(key) ?? Promise.resolve()).then(action);
    const release = (): void => {
      if (this.#tails.get(key) === tail) this.#tails.delete(key);
    };
    const tail = result.then(release, release);
    this.#tails.set(key, tail);
    return result;
  }

  /** Holds all keys during the action. They are taken in sorted order, so two callers cannot deadlock. */
  runAll<T>(keys: readonly string[], action: () => Promise<T>): Promise<T> {
    const sorted = [...new Set(keys)].sort();
    return sorted.reduceRight((inner, key) => () => this.run(key, inner), action)();
  }
}

/** Runs at most `count` actions at once. */
export class Lanes {
  readonly #mutex = new KeyedMutex();
  readonly #count: number;
  #lane = 0;

  constructor(count: number) {
    this.#count = count;
  }

  run<T>(action: () => Promise<T>): Promise<T> {
    this.#lane = (this.#lane + 1) % this.#count;
    return this.#mutex.run(String(this.#lane), action);
  }
}
