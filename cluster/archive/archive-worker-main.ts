/** The thread that runs the tasks of sqlite-files.ts, one at a time. It is given no keys and no access to the store. */
import { parentPort } from 'node:worker_threads';
import { FILE_TASKS } from './sqlite-files.js';

if (parentPort === null) throw new Error('this program runs only as a worker thread');
const port = parentPort;

port.on('message', ({ name, input }: { name: keyof typeof FILE_TASKS; input: readonly unknown[] }) => {
  try {
    port.postMessage({ result: (FILE_TASKS[name] as (...input: readonly unknown[]) => unknown)(...input) });
  } catch (error) {
    port.postMessage({ problem: (error as Error).message });
  }
});
