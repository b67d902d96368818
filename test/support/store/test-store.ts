/** The stores for tests of a feature's rules. Each fails its test if the product sends a write that is not safe to repeat. */
import { setImmediate } from 'node:timers/promises';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { TestContext } from '../spec.js';
import { MemoryDatabase } from './memory-database.js';
import { isCalledByProduct, RepeatCheck } from './repeat-check.js';
import { startRqlited } from './rqlited-group.js';

/** As on the wire, undefined and Infinity become null. */
const asReceived = <T>(request: T): T => JSON.parse(JSON.stringify(request)) as T;

/** The request and the response each take a turn of the event loop, so that concurrent callers interleave. */
async function respond<T>(work: () => T): Promise<T> {
  await setImmediate();
  try {
    return work();
  } finally {
    await setImmediate();
  }
}

/** Returns a function that receives a write, and returns another that commits and repeats it. */
function createWriter(t: Pick<TestContext, 'defer'>, database: MemoryDatabase) {
  const check = new RepeatCheck(t, database);
  return (statements: readonly Statement[]) => {
    const received = asReceived(statements);
    const isRepeated = isCalledByProduct();
    return (): void => {
      database.commit(received);
      if (isRepeated) check.repeat(received);
    };
  };
}

/** Returns an in-process store without tables, for unit tests of rules that are written in SQL. */
export function openMemoryStore(t: Pick<TestContext, 'defer'>): StorePort {
  const database = new MemoryDatabase(t);
  const receive = createWriter(t, database);
  return {
    execute: (statements) => respond(receive(statements)),
    // A query cannot write in rqlited either.
    query: (statement) => respond(() => database.rollBackAfter(() => database.run(asReceived(statement)))),
  };
}

/** Returns a real rqlited without tables. Writes are repeated on a copy in memory, which costs no Raft round trip. */
export async function openRqlitedStore(t: TestContext): Promise<StorePort> {
  const { client } = await startRqlited(t);
  const receive = createWriter(t, new MemoryDatabase(t));
  return {
    execute: async (statements, deadlineMs) => {
      const applyToCopy = receive(statements);
      await client.execute(statements, deadlineMs);
      try {
        applyToCopy();
      } catch {
        // Concurrent writes may reach the copy in another order, in which one of them is refused.
      }
    },
    query: (...request) => client.query(...request),
  };
}

/** Returns a store without tables, which is a real rqlited unless the runner was given `--in-process`. */
export async function openTestStore(t: TestContext): Promise<StorePort> {
  return process.env['WARDLINE_TEST_IN_PROCESS'] === '1' ? openMemoryStore(t) : openRqlitedStore(t);
}
