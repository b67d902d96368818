/** Creates the adapter of an interface. Its listener runs in this thread, and each of its operations in a worker. */
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { POLL_NAMES } from '#cluster/schema/his-catalogue.js';
import type { AdapterContext, Exchange, HisAdapter, WriteExchange } from './his-adapter.js';
import { loadAdapter } from './load-adapter.js';
import { runInWorker } from './worker/threads.js';

/** Opens no connection. */
export async function createAdapter(config: InterfaceConfig, context: AdapterContext): Promise<HisAdapter> {
  const local = await loadAdapter(config, context);
  // A day's list may take seconds to read, for which a caller must not wait.
  const lanes = { lookups: {}, polls: {} };
  const operate =
    (name: string) =>
    async (...all: readonly unknown[]): Promise<unknown> => {
      const exchange = all.at(-1) as Exchange & Partial<WriteExchange>;
      const input = {
        config,
        name,
        parameters: all.slice(0, -1),
        writeId: exchange.writeId,
        author: exchange.author,
      };
      const lane = exchange.isPoll === true ? lanes.polls : lanes.lookups;
      const result = await runInWorker(lane, 'operate', input, context, exchange);
      const poll = POLL_NAMES.find((one) => one === name);
      return poll === undefined ? result : local.restoreRows?.(poll, result as readonly string[]);
    };
  const members = [local, Object.getPrototypeOf(local) as object].flatMap(Object.getOwnPropertyNames);
  const operations = members.filter(
    (name) => !(name in {}) && !['listen', 'close', 'restoreRows'].includes(name),
  );
  // If this fails, the first operation starts a thread and reports the error.
  await runInWorker(lanes.lookups, 'prepare', config, context).catch(() => undefined);
  return {
    ...Object.fromEntries(operations.map((name) => [name, operate(name)])),
    ...(local.listen && { listen: local.listen.bind(local) }),
    ...(local.close && { close: local.close.bind(local) }),
  };
}
