/** A worker thread of the panel. It runs one task at a time, and is given no keys and no access to the store. */
import { once } from 'node:events';
import { parentPort } from 'node:worker_threads';
import { isOperatingError } from '#cluster/base/errors.js';
import { WORKER_TASKS } from '../features/worker-tasks.js';
import type { FromWorker, TaskLink, ToWorker } from './worker-messages.js';

if (parentPort === null) throw new Error('this program runs only as a worker thread');
const port = parentPort;

function post(message: FromWorker): void {
  port.postMessage(message);
}

const link: TaskLink = {
  report: (done, total) => {
    post({ kind: 'progress', done, total });
  },
  write: (bytes) => {
    post({ kind: 'chunk', bytes });
  },
  async *readRows(sheet) {
    for (;;) {
      post({ kind: 'read', sheet });
      const [answer] = (await once(port, 'message')) as [ToWorker];
      if (answer.kind !== 'rows' || answer.rows === undefined) return;
      yield answer.rows;
    }
  },
};

/** A programming error ends the thread, and reaches the panel as the worker's `error` event. */
async function run(name: string, input: unknown): Promise<void> {
  try {
    const task = await WORKER_TASKS[name as keyof typeof WORKER_TASKS]();
    post({ kind: 'result', value: await task(input as never, link) });
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    const { code, message, action, retryable, details } = error;
    post({ kind: 'error', error: { code, message, action, retryable, details } });
  }
}

port.on('message', (message: ToWorker) => {
  if (message.kind === 'task') void run(message.name, message.input);
});
