/** Runs trials in a worker process (worker-main.ts), and replaces the process when a mutant hangs or crashes it. */
import { fork, type ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Modules } from './instrument.js';

/** A run of one test file, up to its first failure. */
export interface Trial {
  readonly fileUrl: string;
  /** The positions of the tests in the file, in the order in which they run. Defaults to all. */
  readonly indexes?: readonly number[] | undefined;
  readonly mutantId?: string | undefined;
  /** A module that is evaluated again for this trial. */
  readonly reloadUrl?: string;
  /** Does not count the time in which the process waits for a CPU. */
  readonly limitMs?: number | undefined;
}

export interface PassedTrial {
  readonly status: 'passed';
  readonly tests: readonly { index: number; durationMs: number; mutantIds: ReadonlySet<string> }[];
  /** The mutants whose code ran while modules were evaluated. */
  readonly loadMutantIds: readonly string[];
}

export type TrialResult =
  | PassedTrial
  /** `indexes` is empty if the file could not be loaded. */
  | { readonly status: 'failed'; readonly indexes: readonly number[]; readonly text: string }
  | { readonly status: 'timedOut' | 'crashed'; readonly text: string };

const DEFAULT_LIMIT_MS = 300_000;
const SAMPLE_MS = 100;
const CPU_TICK_MS = 10;

/** See proc_pid_stat(5). */
function readUsage({ pid }: ChildProcess): { isAsleep: boolean; cpuMs: number } {
  const fields = readFileSync(`/proc/${String(pid)}/stat`, 'utf8')
    .replace(/.*\) /, '')
    .split(' ');
  return { isAsleep: fields[0] === 'S', cpuMs: (Number(fields[11]) + Number(fields[12])) * CPU_TICK_MS };
}

export class Worker {
  readonly #modules: Modules;
  readonly #loadedUrls = new Set<string>();
  #child: ChildProcess | undefined;

  constructor(modules: Modules) {
    this.#modules = modules;
  }

  async run(trial: Trial): Promise<TrialResult> {
    const { fileUrl } = trial;
    // The modules that trials share must be evaluated without a mutant, and outside of the trial's limit.
    if (!this.#loadedUrls.has(fileUrl) && (trial.mutantId ?? trial.reloadUrl) !== undefined)
      await this.runOriginal({ fileUrl, indexes: [] });
    this.#loadedUrls.add(fileUrl);
    return this.#send(trial);
  }

  /** @throws Error unless the tests pass without the mutant. */
  async runOriginal(trial: Trial): Promise<PassedTrial> {
    const result = await this.run({ ...trial, mutantId: undefined, limitMs: undefined });
    if (result.status !== 'passed')
      throw new Error(`${trial.fileUrl} fails without a mutant: ${result.text}`);
    return result;
  }

  /** The next trial starts a new process. */
  stop(): void {
    this.#child?.removeAllListeners('exit').kill('SIGKILL');
    this.#child = undefined;
    this.#loadedUrls.clear();
  }

  #start(): ChildProcess {
    const child = fork(new URL('worker-main.js', import.meta.url), {
      execArgv: [],
      // The deadlines of helpers such as `waitFor` count real time, so a busy machine could make them fail a test.
      env: { ...process.env, WARDLINE_TEST_SLOWNESS: '100', WARDLINE_TEST_IN_PROCESS: '1' },
      serialization: 'advanced',
      stdio: 'ignore',
    });
    child.on('exit', () => {
      this.stop();
    });
    child.send({ modules: this.#modules });
    return child;
  }

  #send(trial: Trial): Promise<TrialResult> {
    const child = (this.#child ??= this.#start());
    return new Promise((resolve) => {
      let last = readUsage(child);
      let spentMs = 0;
      const watchdog = setInterval(() => {
        const usage = readUsage(child);
        const cpuMs = usage.cpuMs - last.cpuMs;
        spentMs += cpuMs === 0 && usage.isAsleep ? SAMPLE_MS : cpuMs;
        last = usage;
        if (spentMs <= (trial.limitMs ?? DEFAULT_LIMIT_MS)) return;
        this.stop();
        finish({ status: 'timedOut', text: 'the tests did not end' });
      }, SAMPLE_MS);
      const onExit = (): void => {
        finish({ status: 'crashed', text: 'the process ended' });
      };
      const finish = (result: TrialResult): void => {
        clearInterval(watchdog);
        child.off('exit', onExit).off('message', finish);
        resolve(result);
      };
      child.on('exit', onExit).on('message', finish).send(trial);
    });
  }
}
