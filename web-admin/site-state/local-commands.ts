/** Sends commands to this node's processes over their admin sockets. */
import type { Clock } from '../../cluster/base/clock.js';
import { callRpc } from '../../cluster/base/local-rpc.js';
import type { CommandsPort } from './live-monitor.js';

const QUERY_TIMEOUT_MS = 800;
/** Timeout for commands such as moving an address or activating a configuration. */
const COMMAND_TIMEOUT_MS = 10_000;
const QUERIES: ReadonlySet<string> = new Set(['picture', 'directory']);

export function openLocalCommands(options: {
  readonly runFolder: string;
  readonly clock: Clock;
}): CommandsPort {
  const { runFolder, clock } = options;
  return {
    ask: (service, method, params = {}) =>
      callRpc({
        path: `${runFolder}/${service}/admin.sock`,
        method,
        params,
        deadlineMs: QUERIES.has(method) ? QUERY_TIMEOUT_MS : COMMAND_TIMEOUT_MS,
        clock,
      }),
  };
}
