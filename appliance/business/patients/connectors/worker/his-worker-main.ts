/** A worker thread of threads.ts. It opens its own connections, so the main thread never sees the bytes of an answer. */
import { getHeapStatistics } from 'node:v8';
import { parentPort } from 'node:worker_threads';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { Connector } from '#cluster/outbound/connector.js';
import type { AdapterContext, Exchange, Tally } from '../his-adapter.js';
import {
  packError,
  type FromWorker,
  type Outcome,
  type Source,
  type TaskRequest,
  type ToWorker,
} from './messages.js';
import { TASKS } from './tasks.js';

/** Each of these costs the main thread an entry of the message log, or a count. */
const TRACES_MAX = 100;
const TRACE_LENGTH_MAX = 65_536;
const TALLIES_MAX = 20_000;
/** The limit of the heap leaves out buffers, in which a database driver collects a row of any size. */
const BUFFER_BYTES_MAX = 256 * 1024 * 1024;
const BUFFER_CHECK_MS = 100;

/** Follows the wall clock of the main thread. */
class TaskClock extends RealClock {
  offsetMs = 0;

  override wallMs(): number {
    return Math.floor(this.monotonicMs() + this.offsetMs);
  }
}

const clock = new TaskClock();
// A failure is logged by the main thread, which decides about it.
const log = openLog({ name: 'business', level: 'silent' });
const running = new Map<number, AbortController>();
const lookups = new Map<number, (answer: readonly string[] | Promise<never>) => void>();
const tallies: Parameters<Tally>[] = [];
let lastLookupId = 0;

function post(message: FromWorker): void {
  parentPort?.postMessage(message);
}

const lookUp = (source: Source) => (key: string) =>
  new Promise<readonly string[]>((resolve) => {
    lookups.set((lastLookupId += 1), resolve);
    post({ kind: 'lookUp', id: lastLookupId, source, key });
  });

function contextOf({
  timeZone,
  knowsHolders,
  policy = { siteAddresses: [], exceptions: [] },
}: TaskRequest): AdapterContext {
  const connector = new Connector({
    policy,
    onRefused: (refusal) => {
      post({ kind: 'refused', refusal });
    },
    resolve: lookUp('addresses'),
  });
  const tally: Tally = (kind, name) => {
    if (tallies.length < TALLIES_MAX) tallies.push(name === undefined ? [kind] : [kind, name.slice(0, 256)]);
  };
  return { timeZone, connector, clock, log, tally, ...(knowsHolders && { listHolders: lookUp('holders') }) };
}

function traceOf(id: number): Exchange['trace'] {
  let count = 0;
  return (type, request) => {
    if (count >= TRACES_MAX) return () => undefined;
    const index = count;
    count += 1;
    post({ kind: 'request', id, type, text: request.slice(0, TRACE_LENGTH_MAX) });
    return (response) => {
      post({ kind: 'response', id, index, text: response.slice(0, TRACE_LENGTH_MAX) });
    };
  };
}

async function run(request: TaskRequest): Promise<void> {
  const { id, name, input, wallMs } = request;
  const aborter = new AbortController();
  running.set(id, aborter);
  clock.offsetMs = wallMs - clock.monotonicMs();
  const watch = (): void => {
    if (getHeapStatistics().external_memory > BUFFER_BYTES_MAX) process.exit(1);
    timer = clock.schedule(BUFFER_CHECK_MS, watch);
  };
  let timer = clock.schedule(BUFFER_CHECK_MS, watch);
  const exchange = { signal: aborter.signal, trace: traceOf(id) };
  const outcome = await TASKS[name as keyof typeof TASKS](input as never, contextOf(request), exchange).then(
    (result): Outcome => ({ result }),
    (error: unknown): Outcome => ({ error: packError(error) }),
  );
  timer.cancel();
  running.delete(id);
  // A request that is still open must not be read while the thread serves another lane.
  aborter.abort();
  post({ kind: 'done', id, tallies: tallies.splice(0), ...outcome });
}

parentPort?.on('message', (message: ToWorker) => {
  if (message.kind === 'task') void run(message);
  else if (message.kind === 'abort') running.get(message.id)?.abort();
  else {
    lookups.get(message.id)?.(
      message.kind === 'found'
        ? message.texts
        : Promise.reject(Object.assign(new Error(message.message), { code: message.code })),
    );
    lookups.delete(message.id);
  }
});
