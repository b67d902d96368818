/** Runs the tasks of sqlite-files.ts in a thread, which exists only while it is being used. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Clock, Timer } from '../base/clock.js';
import { createSerialQueue } from '../base/serial-queue.js';
import type { FILE_TASKS } from './sqlite-files.js';

type Tasks = typeof FILE_TASKS;

const IDLE_MS = 120_000;

export class FileWorker {
  readonly #clock: Clock;
  readonly #inTurn = createSerialQueue();
  #worker: Worker | undefined;
  #expiry: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @throws Error with SQLite's message. */
  run<Name extends keyof Tasks>(
    name: Name,
    ...input: Parameters<Tasks[Name]>
  ): Promise<ReturnType<Tasks[Name]>> {
    return this.#inTurn(async () => {
      this.#expiry?.cancel();
      this.#worker ??= new Worker(new URL('./archive-worker-main.js', import.meta.url)).on('error', () => {
        this.#worker = undefined;
      });
      const worker = this.#worker;
      worker.ref();
      worker.postMessage({ name, input });
      const [answer] = (await once(worker, 'message')) as [
        { result: ReturnType<Tasks[Name]>; problem?: string },
      ];
      worker.unref();
      this.#expiry = this.#clock.schedule(IDLE_MS, () => void this.#end());
      if (answer.problem !== undefined) throw new Error(answer.problem);
      return answer.result;
    });
  }

  /** Ends the thread after its current tasks. A later task starts another. */
  #end(): Promise<void> {
    return this.#inTurn(async () => {
      const worker = this.#worker;
      this.#worker = undefined;
      this.#expiry?.cancel();
      await worker?.terminate();
    });
  }
}
