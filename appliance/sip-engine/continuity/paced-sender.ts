/**
 * Rate-limits the requests sent after a takeover (continuity rule 17). A burst of a thousand re-INVITEs would
 * overrun phone and LAN buffers and delay the calls that are ringing. Jobs run by priority, then by age, and at most
 * `jobsMax` run in any window of `spanMs`.
 *
 * Jobs added in the same event-loop turn are sorted before the first one runs. A job never runs twice, and a failing
 * job does not stop the others.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';

export interface PacedJob {
  /** Lower values run first. */
  readonly priority: number;
  /** Start time of the job's subject, such as a call. Within a priority, lower values run first. */
  readonly createdMs: number;
  readonly run: () => void;
}

export interface PacedSenderOptions {
  readonly clock: Clock;
  /** Called when a job throws. The job is not retried. */
  readonly onError: (error: unknown) => void;
  /** Default 10. */
  readonly jobsMax?: number;
  /** Default 10. */
  readonly spanMs?: number;
}

export class PacedSender {
  readonly #clock: Clock;
  readonly #onError: (error: unknown) => void;
  readonly #jobsMax: number;
  readonly #spanMs: number;
  /** Sorted so that the next job is last. */
  readonly #waiting: PacedJob[] = [];
  /** Run times of the last `jobsMax` jobs, oldest first. The oldest determines when the next job may run. */
  readonly #ranMs: number[] = [];
  #timer: Timer | undefined;

  constructor(options: PacedSenderOptions) {
    const { clock, onError, jobsMax = 10, spanMs = 10 } = options;
    this.#clock = clock;
    this.#onError = onError;
    this.#jobsMax = jobsMax;
    this.#spanMs = spanMs;
  }

  /** Number of queued jobs. */
  get length(): number {
    return this.#waiting.length;
  }

  /** @returns A function that cancels the job. It has no effect once the job has run. */
  add(job: PacedJob): () => void {
    // Copy the job, so that the same object can be added twice and cancelled separately.
    const own = { ...job };
    this.#waiting.splice(this.#insertionIndex(own), 0, own);
    this.#timer ??= this.#clock.schedule(this.#delayMs(), () => {
      this.#runDue();
    });
    return () => {
      const index = this.#waiting.indexOf(own);
      if (index >= 0) this.#waiting.splice(index, 1);
    };
  }

  /** Discards all queued jobs, for example when this node loses the address. */
  clear(): void {
    this.#waiting.length = 0;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #runDue(): void {
    this.#timer = undefined;
    while (this.#waiting.length > 0 && this.#delayMs() === 0) this.#runNext();
    if (this.#waiting.length === 0) return;
    // A job may have added another one and thereby already set the timer.
    this.#timer ??= this.#clock.schedule(this.#delayMs(), () => {
      this.#runDue();
    });
  }

  #runNext(): void {
    const job = this.#waiting.pop();
    if (this.#ranMs.length === this.#jobsMax) this.#ranMs.shift();
    this.#ranMs.push(this.#clock.monotonicMs());
    try {
      job?.run();
    } catch (error) {
      this.#onError(error);
    }
  }

  /** Time until the next job may run. */
  #delayMs(): number {
    const [oldestMs] = this.#ranMs;
    if (oldestMs === undefined || this.#ranMs.length < this.#jobsMax) return 0;
    return Math.max(0, oldestMs + this.#spanMs - this.#clock.monotonicMs());
  }

  /** Finds the insertion index. A job runs after existing jobs of the same priority and age. */
  #insertionIndex(job: PacedJob): number {
    let low = 0;
    let high = this.#waiting.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = this.#waiting[middle];
      if (other !== undefined && isSooner(job, other)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function isSooner(job: PacedJob, other: PacedJob): boolean {
  return job.priority === other.priority ? job.createdMs < other.createdMs : job.priority < other.priority;
}
