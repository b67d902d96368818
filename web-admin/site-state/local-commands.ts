/** Sends commands to this node's processes over their admin sockets. */
import type { Clock } from '#cluster/base/clock.js';
import { callRpc, type RpcPool } from '#cluster/base/local-rpc.js';
import { createClient } from '#cluster/base/contract.js';
import type { CommandsPort, Contracts } from './commands-port.js';

const QUERY_TIMEOUT_MS = 800;
/** Timeout for commands such as moving an address or activating a configuration. */
const COMMAND_TIMEOUT_MS = 10_000;
const TIMEOUTS_MS: ReadonlyMap<string, number> = new Map([
  ['snapshot', QUERY_TIMEOUT_MS],
  ['directory', QUERY_TIMEOUT_MS],
  // An import hashes up to 200 PINs.
  ['changeStaff', 60_000],
  ['testLine', 20_000],
  // It waits for a person to answer.
  ['testDutyMobile', 120_000],
]);

/** Adds typed calls to a transport. */
export function commandsOver(forward: CommandsPort['forward']): CommandsPort {
  return {
    ask: (service, method, ...args) =>
      createClient<Contracts[typeof service]>((name, params) => forward(service, name, params))(
        method,
        ...args,
      ),
    forward,
  };
}

export function openLocalCommands(options: {
  readonly runFolder: string;
  readonly clock: Clock;
}): CommandsPort {
  const { runFolder, clock } = options;
  const pool: RpcPool = new Map();
  return commandsOver((service, method, params) =>
    callRpc({
      path: `${runFolder}/${service}/admin.sock`,
      method,
      params,
      deadlineMs: TIMEOUTS_MS.get(method) ?? COMMAND_TIMEOUT_MS,
      clock,
      pool,
    }),
  );
}
