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
