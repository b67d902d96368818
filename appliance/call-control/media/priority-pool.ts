/** A small resource pool. Waiters are served by rank, and in arrival order within a rank. */

interface Waiting<T> {
  readonly rank: number;
  readonly use: (one: T) => void;
}

export class PriorityPool<T> {
  readonly #idle: T[];
  readonly #waiting: Waiting<T>[] = [];

  constructor(all: readonly T[]) {
    this.#idle = [...all];
  }

  /**
   * Acquires a resource, waiting if none is idle.
   * @param rank Higher ranks are served first.
   * @param isPreferred Selects which idle resource to prefer.
   * @returns The resource, which must be released afterwards.
   */
  async acquire(rank: number, isPreferred: (one: T) => boolean): Promise<T> {
    const [taken] = this.#idle.splice(Math.max(0, this.#idle.findIndex(isPreferred)), 1);
    if (taken !== undefined) return taken;
    const index = this.#waiting.findLastIndex((other) => other.rank >= rank) + 1;
    return new Promise((use) => this.#waiting.splice(index, 0, { rank, use }));
  }

  release(one: T): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#idle.push(one);
    else next.use(one);
  }
}
