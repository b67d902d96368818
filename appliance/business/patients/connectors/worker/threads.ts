/**
 * Runs everything that reads what a HIS has sent in worker threads (ADR 151). Work comes in lanes, such as the lookups of one
 * interface. A thread serves one lane at a time, so a slow answer holds up only its own lane, and ending the thread costs no other.
 */
import { Worker } from 'node:worker_threads';
import { RealClock, type Timer } from '#cluster/base/clock.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { resolveWithSystem } from '#cluster/outbound/connector.js';
import { HisError, TooLargeError, type AdapterContext, type Exchange } from '../his-adapter.js';
import { unpackError, type FromWorker, type ToWorker } from './messages.js';
import type { TASKS } from './tasks.js';

type TaskName = keyof typeof TASKS;
type Input<Name extends TaskName> = Parameters<(typeof TASKS)[Name]>[0];
type Result<Name extends TaskName> = Awaited<ReturnType<(typeof TASKS)[Name]>>;
type Context = Pick<AdapterContext, 'timeZone' | 'tally'> &
  Partial<Pick<AdapterContext, 'connector' | 'clock'>> & {
    readonly listHolders?: (idNumber: string) => Promise<readonly string[]>;
  };

interface Task {
  readonly exchange: Exchange;
  readonly responses: ReturnType<Exchange['trace']>[];
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly cleanUp: () => void;
}

const HEAP_MB_MAX = 384;
/** A thread that is not busy answers an abort at once. This ends before the link's own grace period. */
const GIVE_UP_MS = 80;
/** A thread that has still not answered is ended. */
const END_MS = 2000;
/** The time for one message, including the start of a thread on a busy node. */
const MESSAGE_MS = 8000;
/** So many idle threads are kept for good, so that a lookup starts none even during a poll. */
const KEPT_COUNT = 2;
const IDLE_MS = 60_000;

const tooCostly = (): Error =>
  new TooLargeError('unknown', 'the response takes too much time or memory to read');

/** The limits protect this process, so they run on real time. */
const clock = new RealClock();
const busy = new Map<object, Thread>();
/** The most recently used one is last. */
let idle: Thread[] = [];
const queues = new WeakMap<object, ReturnType<typeof createSerialQueue>>();

class Thread {
  readonly #worker = new Worker(new URL('./his-worker-main.js', import.meta.url), {
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
  });
  readonly #tasks = new Map<number, Task>();
  #lane: object = {};
  #context: Context | undefined;
  #lastId = 0;
  #idleSinceMs = 0;
  /** Resolves once a task that has been given up is over. */
  #overdue: Promise<void> | undefined;
  /** Resolves once the thread's memory is free. */
  #ending: Promise<void> | undefined;

  constructor() {
    this.#worker
      .on('message', (message: FromWorker) => {
        this.#receive(message);
      })
      .on('error', (error: NodeJS.ErrnoException) => {
        this.#end(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? tooCostly() : error);
      })
      .on('exit', () => {
        this.#end(tooCostly());
      });
  }

  run(lane: object, name: TaskName, input: unknown, context: Context, exchange: Exchange): Promise<unknown> {
    const { timeZone, connector, clock: own = clock } = context;
    const id = (this.#lastId += 1);
    return new Promise((resolve, reject) => {
      const policy = connector?.options.policy;
      this.#post({
        kind: 'task',
        id,
        name,
        input,
        timeZone,
        wallMs: own.wallMs(),
        policy,
        knowsHolders: 'listHolders' in context,
      });
      const timers: Timer[] = [];
      let onOver: (() => void) | undefined;
      const abort = (): void => {
        this.#post({ kind: 'abort', id });
        timers.push(
          clock.schedule(GIVE_UP_MS, () => {
            this.#overdue = new Promise((resolveOverdue) => (onOver = resolveOverdue));
            reject(tooCostly());
          }),
          clock.schedule(END_MS, () => {
            this.#end(tooCostly());
          }),
        );
      };
      const cleanUp = (): void => {
        exchange.signal.removeEventListener('abort', abort);
        for (const timer of timers) timer.cancel();
        this.#tasks.delete(id);
        onOver?.();
      };
      exchange.signal.addEventListener('abort', abort);
      this.#tasks.set(id, { exchange, responses: [], resolve, reject, cleanUp });
      [this.#lane, this.#context] = [lane, context];
      busy.set(lane, this);
      this.#worker.ref();
    });
  }

  /** A new task would be ended with a thread that is stuck, and a second thread would double the lane's memory. */
  async untilUsable(): Promise<void> {
    await this.#overdue;
    await this.#ending;
  }

  #post(message: ToWorker): void {
    this.#worker.postMessage(message);
  }

  #receive(message: FromWorker): void {
    const { connector, tally } = this.#context ?? {};
    if (message.kind === 'refused') return connector?.options.onRefused?.(message.refusal);
    if (message.kind === 'lookUp') return void this.#lookUp(message);
    const task = this.#tasks.get(message.id);
    if (task === undefined) return;
    if (message.kind === 'request') task.responses.push(task.exchange.trace(message.type, message.text));
    else if (message.kind === 'response') task.responses[message.index]?.(message.text);
    else {
      for (const counted of message.tallies) tally?.(...counted);
      task.cleanUp();
      if ('error' in message) task.reject(unpackError(message.error));
      else task.resolve(message.result);
      if (this.#tasks.size === 0) this.#rest();
    }
  }

  async #lookUp({ id, source, key }: Extract<FromWorker, { kind: 'lookUp' }>): Promise<void> {
    const { connector, listHolders } = this.#context ?? {};
    const find = source === 'holders' ? listHolders : (connector?.options.resolve ?? resolveWithSystem);
    try {
      this.#post({ kind: 'found', id, texts: (await find?.(key)) ?? [] });
    } catch (error) {
      const { message, code } = error as NodeJS.ErrnoException;
      this.#post({ kind: 'failed', id, message, code });
    }
  }

  #rest(): void {
    busy.delete(this.#lane);
    this.#worker.unref();
    this.#idleSinceMs = clock.monotonicMs();
    idle.push(this);
    for (const thread of idle.slice(0, -KEPT_COUNT))
      if (this.#idleSinceMs - thread.#idleSinceMs > IDLE_MS) thread.#end(tooCostly());
  }

  #end(error: Error): void {
    idle = idle.filter((thread) => thread !== this);
    for (const { cleanUp, reject } of this.#tasks.values()) {
      cleanUp();
      reject(error);
    }
    this.#ending ??= this.#worker.terminate().then(() => {
      if (busy.get(this.#lane) === this) busy.delete(this.#lane);
    });
  }
}

/**
 * Runs a task of tasks.ts. Its limit of time is the exchange's signal, or else that of a message.
 * @param lane Any object. The tasks that run for it at one time share a thread, and must have the same context.
 * @throws The task's error, or TooLargeError at a limit.
 */
export async function runInWorker<Name extends TaskName>(
  lane: object,
  name: Name,
  input: Input<Name>,
  context: Context,
  given?: Exchange,
): Promise<Result<Name>> {
  await busy.get(lane)?.untilUsable();
  const exchange = given ?? { signal: AbortSignal.timeout(MESSAGE_MS), trace: () => () => undefined };
  if (exchange.signal.aborted) throw new HisError('notSent', 'the deadline has passed');
  const thread = busy.get(lane) ?? idle.pop() ?? new Thread();
  return (await thread.run(lane, name, input, context, exchange)) as Result<Name>;
}

/** Like `runInWorker`, for one message at a time, so that a limit is met only by the message that has caused it. */
export function readInWorker<Name extends TaskName>(
  lane: object,
  name: Name,
  input: Input<Name>,
  context: Context,
): Promise<Result<Name>> {
  const inTurn = queues.get(lane) ?? createSerialQueue();
  queues.set(lane, inTurn);
  return inTurn(() => runInWorker(lane, name, input, context));
}
