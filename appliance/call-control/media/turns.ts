/** Who of many may use one of a few things next: by rank, and of the same rank who came first. */

interface Waiting<T> {
  readonly rank: number;
  readonly use: (one: T) => void;
}

export class Turns<T> {
  readonly #idle: T[];
  readonly #waiting: Waiting<T>[] = [];

  constructor(all: readonly T[]) {
    this.#idle = [...all];
  }

  /**
   * @param rank the higher, the sooner
   * @param isBetter of those that nobody uses, one of these if there is any
   * @returns to be given back
   */
  async take(rank: number, isBetter: (one: T) => boolean): Promise<T> {
    const [taken] = this.#idle.splice(Math.max(0, this.#idle.findIndex(isBetter)), 1);
    if (taken !== undefined) return taken;
    const place = this.#waiting.findLastIndex((other) => other.rank >= rank) + 1;
    return new Promise((use) => this.#waiting.splice(place, 0, { rank, use }));
  }

  give(one: T): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#idle.push(one);
    else next.use(one);
  }
}
