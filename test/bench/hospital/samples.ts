/** Times operations, and keeps their failures in the figures. */
import type { Clock } from '#cluster/base/clock.js';
import { figureOf } from '../figures.js';
import { FAILED_MS } from './plan.js';

/** The time of each single HTTP exchange other than a long poll, whatever its status. */
export const ANSWER_METRIC = 'answerMs';
/** A sample for each request that an overloaded node has refused. */
export const REFUSAL_METRIC = 'refusal';

export interface Sample {
  readonly metric: string;
  /** The route, page or direction. */
  readonly subject: string;
  readonly ms: number;
  readonly problem?: string;
}

/** Returns a line for each metric and subject, with its times and its first failure. */
export function describeSamples(samples: readonly Sample[]): readonly string[] {
  const titleOf = ({ metric, subject }: Sample): string => `${metric} ${subject}`;
  return [...new Set(samples.map(titleOf).sort())].map((title) => {
    const own = samples.filter((sample) => titleOf(sample) === title);
    const { n, median, max } = figureOf(
      'ms',
      own.map(({ ms }) => Math.round(ms)),
    );
    const problems = own.flatMap(({ problem }) => problem ?? []);
    const failures =
      problems.length === 0 ? '' : `; ${problems.length} FAILED, first: ${problems[0]?.split('\n')[0] ?? ''}`;
    return `${title}: n ${n}, median ${median}, max ${max}${failures}`;
  });
}

export class Samples {
  readonly #clock: Clock;
  /** Undefined outside the measurement. */
  #started: Promise<Sample>[] | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  start(): void {
    this.#started = [];
  }

  /** Waits for the operations that are in progress, because they tend to be the slowest. */
  finish(): Promise<readonly Sample[]> {
    const started = this.#started ?? [];
    this.#started = undefined;
    return Promise.all(started);
  }

  /** Times an operation that has just begun. Resolves to undefined if it rejects or takes longer than `FAILED_MS`. */
  async time<T>(metric: string, subject: string, operation: Promise<T>): Promise<T | undefined> {
    const startMs = this.#clock.monotonicMs();
    const duration = operation.then(() => this.#clock.monotonicMs() - startMs);
    return (await this.add(metric, subject, duration)) ? operation : undefined;
  }

  /** Like `time`, for an operation that measures itself. Resolves to whether it has succeeded. */
  async add(metric: string, subject: string, duration: Promise<number>): Promise<boolean> {
    const sample = new Promise<Sample>((resolve) => {
      const fail = (error: unknown): void =>
        resolve({ metric, subject, ms: FAILED_MS, problem: String(error) });
      const timer = this.#clock.schedule(FAILED_MS, () => fail('timed out'));
      void duration.then((ms) => resolve({ metric, subject, ms }), fail).finally(() => timer.cancel());
    });
    this.#started?.push(sample);
    return (await sample).problem === undefined;
  }

  /** Records the failure of something that is not timed, such as an event stream. */
  fail(metric: string, subject: string, error: unknown): void {
    this.#started?.push(Promise.resolve({ metric, subject, ms: FAILED_MS, problem: String(error) }));
  }
}
