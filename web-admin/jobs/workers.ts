/**
 * Runs computations outside the thread that serves the panel. A user's job has a thread to itself, and cancelling the job
 * ends that thread. All other tasks take turns.
 */
import { on } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Clock, Timer } from '#cluster/base/clock.js';
import { OperatingError } from '#cluster/base/errors.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { Rows, SheetWriter } from '#cluster/tabular/sheet.js';
import type { UserJob } from './user-jobs.js';
import type { FromWorker, ToWorker } from './worker-messages.js';

/** The loader of each task, keyed by name. features/worker-tasks.ts adds them by declaration merging. */
export interface WorkerTasks {}

type TaskName = keyof WorkerTasks;
type Task<Name extends TaskName> = Awaited<ReturnType<WorkerTasks[Name]>>;
type Result<Name extends TaskName> = Awaited<ReturnType<Task<Name>>>;

/** One unused thread is kept for this long. An idle panel has none, and so needs no memory for it. */
const SPARE_MS = 120_000;
const HEAP_MB_MAX = 256;

export class Workers {
  readonly #clock: Clock;
  readonly #inTurn = createSerialQueue();
  #spare: { readonly worker: Worker; readonly expiry: Timer } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs a task of features/worker-tasks.ts.
   * @throws The task's error, or PANEL_JOB_CANCELLED.
   */
  run<Name extends TaskName>(
    name: Name,
    input: Parameters<Task<Name>>[0],
    job?: UserJob,
  ): Promise<Result<Name>> {
    const work = async (): Promise<unknown> => {
      const step = await this.#execute({ kind: 'task', name, input }, job).next();
      // A Buffer loses its class between threads.
      return step.value instanceof Uint8Array ? Buffer.from(step.value) : step.value;
    };
    return (job === undefined ? this.#inTurn(work) : work()) as Promise<Result<Name>>;
  }

  /**
   * Returns a writer that encodes in a worker, and reports the rows as the job's progress. A page of rows is read only
   * once the previous one has been consumed.
   */
  sheetWriter(format: 'csv' | 'xlsx', job?: UserJob): SheetWriter {
    return (whole) => {
      const sheets = whole.map(({ title, header, rows }) => ({ title, header, rows }));
      const pages = whole.map(({ more }) => more?.[Symbol.asyncIterator]());
      let done = sheets.flatMap(({ rows }) => rows).length;
      return this.#execute({ kind: 'task', name: 'sheets', input: { format, sheets } }, job, async (at) => {
        job?.report({ done });
        const page = await pages[at]?.next();
        if (page === undefined || page.done === true) return undefined;
        done += page.value.length;
        return page.value;
      });
    };
  }

  endSpare(): void {
    void this.#takeSpare()?.terminate();
  }

  /** Yields what the task writes, and returns its result. */
  async *#execute(
    task: ToWorker,
    job: UserJob | undefined,
    read?: (sheet: number) => Promise<Rows | undefined>,
  ): AsyncGenerator<Uint8Array, unknown> {
    const signal = job?.signal;
    signal?.throwIfAborted();
    const worker = this.#takeSpare() ?? startWorker();
    // The generator may never be resumed, if its consumer has gone.
    const end = (): void => void worker.terminate();
    signal?.addEventListener('abort', end);
    let isReusable = false;
    try {
      worker.postMessage(task);
      for await (const [message] of on(worker, 'message', { signal }) as AsyncIterable<[FromWorker]>) {
        signal?.throwIfAborted();
        isReusable = message.kind === 'result';
        if (message.kind === 'result') return message.value;
        if (message.kind === 'error') throw new OperatingError(message.error);
        if (message.kind === 'chunk') yield message.bytes;
        else if (message.kind === 'progress') job?.report({ done: message.done, total: message.total });
        else worker.postMessage({ kind: 'rows', rows: await read?.(message.sheet) } satisfies ToWorker);
      }
      throw new Error('the worker has ended without a result');
    } catch (error) {
      signal?.throwIfAborted();
      throw error;
    } finally {
      signal?.removeEventListener('abort', end);
      if (isReusable) this.#keep(worker);
      else end();
    }
  }

  #keep(worker: Worker): void {
    this.endSpare();
    worker.unref();
    this.#spare = {
      worker,
      expiry: this.#clock.schedule(SPARE_MS, () => {
        this.endSpare();
      }),
    };
  }

  #takeSpare(): Worker | undefined {
    const { worker, expiry } = this.#spare ?? {};
    this.#spare = undefined;
    expiry?.cancel();
    worker?.ref();
    // A thread that has exited has the ID -1.
    return worker?.threadId === -1 ? undefined : worker;
  }
}

function startWorker(): Worker {
  const worker = new Worker(new URL('./panel-worker-main.js', import.meta.url), {
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
  });
  // A running task receives the error as well. One that arrives after a cancellation must not end the panel.
  return worker.on('error', () => undefined);
}
