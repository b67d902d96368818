/** Prints the progress of a run: each failure and story at once, each file at its end, and the running counts in between. */
import { STORIES } from './run-plan.js';
import { fileLines, progressText } from './run-summary.js';
import type { FileVerdict } from './run-verdict.js';
import { countsText, type CaseResult } from './test-result.js';

const INTERVAL_MS = 15_000;
const FAILURES_REPEATED = 3;

export class RunProgress {
  readonly #total: number;
  readonly #print: (lines: readonly string[]) => void;
  readonly #startMs = performance.now();
  readonly #running = new Set<string>();
  readonly #counts = { passed: 0, failed: 0, skipped: 0 };
  readonly #failures: string[] = [];
  readonly #timer = setInterval(() => {
    // CI may keep only the end of the output, also of a run that it has stopped before the summary.
    const failures = this.#failures.slice(0, FAILURES_REPEATED).map((failure) => `; failed: ${failure}`);
    this.#say(
      `so far ${countsText(this.#counts)}; running ${[...this.#running].join(', ')}${failures.join('')}`,
    );
  }, INTERVAL_MS);
  #finished = 0;

  /** @param total The number of processes that the run starts. */
  constructor(total: number, print: (lines: readonly string[]) => void) {
    this.#total = total;
    this.#print = print;
  }

  /** @returns The listener for the file's results. */
  start(file: string): (result: CaseResult) => void {
    this.#running.add(file);
    return ({ status, suite, name }) => {
      this.#counts[status] += 1;
      if (status === 'failed') {
        this.#failures.push(`${suite}: ${name}`);
        this.#say(`FAIL ${file}: ${suite}: ${name}`);
      } else if (file === STORIES) this.#say(`story ${status}: ${name}`);
    };
  }

  finish(verdict: FileVerdict): void {
    this.#running.delete(verdict.name);
    this.#finished += 1;
    this.#say(fileLines(verdict).join('\n'));
  }

  reuse({ name }: FileVerdict): void {
    this.#finished += 1;
    this.#say(`passed earlier on this code: ${name}`);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #say(text: string): void {
    this.#print([`${progressText(this.#finished, this.#total, performance.now() - this.#startMs)} ${text}`]);
  }
}
