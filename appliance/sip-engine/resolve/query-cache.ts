/**
 * Caches DNS results of one kind and deduplicates concurrent queries. Its size is bounded, because names come from the
 * network and an attacker can supply any number of them.
 */
import type { Clock } from '#cluster/base/clock.js';

export interface QueryCacheOptions<T> {
  readonly clock: Clock;
  /** Performs the query. A rejection is cached as an empty result. */
  readonly ask: (name: string) => Promise<readonly T[]>;
  /** How long a result is cached. */
  readonly answerMs: number;
  /** How long an empty result or a failure is cached. */
  readonly noAnswerMs: number;
  readonly answersMax: number;
  /** Limit on concurrent queries. Further queries return an empty result immediately. */
  readonly openMax: number;
}

interface Answer<T> {
  readonly values: readonly T[];
  readonly untilMs: number;
}

export class QueryCache<T> {
  readonly #options: QueryCacheOptions<T>;
  /** Oldest first. */
  readonly #answers = new Map<string, Answer<T>>();
  readonly #open = new Map<string, Promise<readonly T[]>>();
  #refused = 0;

  constructor(options: QueryCacheOptions<T>) {
    this.#options = options;
  }

  /** Number of queries rejected by the concurrency limit since start-up. */
  get refused(): number {
    return this.#refused;
  }

  get size(): number {
    return this.#answers.size;
  }

  /** Returns the cached result, or undefined if a query is needed. */
  find(name: string): readonly T[] | undefined {
    const answer = this.#answers.get(name);
    if (answer === undefined) return undefined;
    if (this.#options.clock.monotonicMs() < answer.untilMs) return answer.values;
    this.#answers.delete(name);
    return undefined;
  }

  /** Resolves with the result, which is empty on failure. Never rejects. */
  ask(name: string): Promise<readonly T[]> {
    const known = this.find(name);
    if (known !== undefined) return Promise.resolve(known);
    const open = this.#open.get(name);
    if (open !== undefined) return open;
    if (this.#open.size >= this.#options.openMax) {
      this.#refused += 1;
      return Promise.resolve([]);
    }
    const asked = this.#queryNow(name);
    this.#open.set(name, asked);
    return asked;
  }

  async #queryNow(name: string): Promise<readonly T[]> {
    let values: readonly T[];
    try {
      values = await this.#options.ask(name);
    } catch {
      values = [];
    }
    this.#open.delete(name);
    this.#remember(name, values);
    return values;
  }

  #remember(name: string, values: readonly T[]): void {
    const { clock, answerMs, noAnswerMs, answersMax } = this.#options;
    this.#answers.delete(name);
    if (this.#answers.size >= answersMax) {
      const [oldest] = this.#answers.keys();
      if (oldest !== undefined) this.#answers.delete(oldest);
    }
    const untilMs = clock.monotonicMs() + (values.length > 0 ? answerMs : noAnswerMs);
    this.#answers.set(name, { values, untilMs });
  }
}
