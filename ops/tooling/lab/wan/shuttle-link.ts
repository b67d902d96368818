/** Controls the shuttle process that emulates a WAN link. */
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Clock } from '#cluster/base/clock.js';
import { opsErrors } from '../../../errors.js';
import type { Impairment } from './impairment.js';

interface ShuttleLine {
  readonly ready?: true;
  readonly applied?: Impairment;
  readonly refused?: string;
}

const ANSWER_DEADLINE_MS = 2000;
/** Allows for Node's start-up on a host that is starting a whole lab site. */
const READY_DEADLINE_MS = 10_000;

export class ShuttleLink {
  readonly #process: ChildProcess;
  readonly #location: string;
  readonly #clock: Clock;
  readonly #waiters: ((line: ShuttleLine) => void)[] = [];

  /** @param process The newly spawned shuttle, with piped standard input and output. */
  constructor(process: ChildProcess, location: string, clock: Clock) {
    this.#process = process;
    this.#location = location;
    this.#clock = clock;
    if (process.stdout === null) throw new TypeError('the shuttle needs a pipe for its output');
    createInterface({ input: process.stdout }).on('line', (line) => {
      this.#waiters.shift()?.(JSON.parse(line) as ShuttleLine);
    });
    // The process may be killed during a write; the reply timeout reports that.
    process.stdin?.on('error', () => undefined);
  }

  /**
   * Waits until the shuttle is ready.
   * @throws LAB_FAULT_FAILED on timeout.
   */
  async ready(): Promise<void> {
    await this.#nextLine(READY_DEADLINE_MS);
  }

  /**
   * Changes the impairment. Omitted fields keep their values.
   * @throws LAB_FAULT_FAILED
   */
  async change(change: Partial<Impairment>): Promise<Impairment> {
    const answer = this.#nextLine();
    this.#process.stdin?.write(`${JSON.stringify(change)}\n`);
    const { applied, refused } = await answer;
    if (applied === undefined) throw this.#failed(refused ?? 'it returned an invalid response');
    return applied;
  }

  /** Waits for the next reply. Replies arrive in request order. */
  #nextLine(deadlineMs = ANSWER_DEADLINE_MS): Promise<ShuttleLine> {
    return new Promise((resolve, reject) => {
      const timer = this.#clock.schedule(deadlineMs, () => {
        // The waiter stays queued, so that a late reply is not matched to the next request.
        reject(this.#failed(`no answer within ${String(deadlineMs)} ms`));
      });
      this.#waiters.push((line) => {
        timer.cancel();
        resolve(line);
      });
    });
  }

  #failed(problem: string): Error {
    return opsErrors.LAB_FAULT_FAILED({ what: `the WAN to ${this.#location} cannot be changed`, problem });
  }
}
