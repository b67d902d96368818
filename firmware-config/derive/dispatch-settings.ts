/** Derives the ACD settings from the telephony and routing configs. Pure. */
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Telephony, TelephonyQueue, TelephonySeat } from '#cluster/schema/telephony.js';

/** Matches `DepartmentSettings` in appliance/. Unused options are present with the value undefined. */
export type QueueSettings = Required<{ [Key in keyof TelephonyQueue]: TelephonyQueue[Key] | undefined }> &
  Pick<TelephonyQueue, 'departmentId' | 'strategy' | 'ringMs' | 'maxWaitMs'>;

/** Matches `DispatchSettings` in appliance/; a test keeps the two compatible. */
export type DispatchConfig = Telephony['dispatch'] & {
  readonly departments: Readonly<Record<string, QueueSettings>>;
  readonly strandedTo: string;
};

const NOTHING = { overflowTo: undefined, callbackAfterMs: undefined, announceEveryMs: undefined };

/**
 * Returns settings for every department of the routing config, including those that the telephony config does not list.
 */
export function dispatchSettingsOf(telephony: Telephony, routing: Routing): DispatchConfig {
  const departments = routing.departments.map(({ id }): readonly [string, QueueSettings] => {
    const queue = telephony.queues.find(({ departmentId }) => departmentId === id);
    return [id, { ...NOTHING, ...(queue ?? { departmentId: id, ...TELEPHONY_DEFAULTS.queue }) }];
  });
  return {
    ...telephony.dispatch,
    departments: Object.fromEntries(departments),
    strandedTo: mainDepartmentOf(routing),
  };
}

/**
 * Returns the node that offers calls to a seat while that node holds its own service address. The default depends only
 * on the digits of the extension, so two nodes whose configs differ by one phone, as in a rolling restart, agree on all
 * other seats.
 * @param nodes The node IDs of the pair, sorted.
 */
export function dispatchNodeOfSeat(
  { dispatchNode, extension }: Pick<TelephonySeat, 'dispatchNode' | 'extension'>,
  nodes: readonly string[],
): string {
  // A seat may prefer a node of the other site, or one that has been removed.
  if (dispatchNode !== undefined && nodes.includes(dispatchNode)) return dispatchNode;
  let sum = 0;
  for (const digit of extension) sum += Number(digit);
  return nodes[sum % nodes.length] ?? '';
}

/** Returns the department for calls that no other takes, most likely the switchboard. */
export function mainDepartmentOf({ otherwise, numbers, departments }: Routing): string {
  const main = otherwise ?? numbers.find(({ isEmergency }) => !isEmergency) ?? numbers[0];
  return main?.departmentId ?? departments[0]?.id ?? '';
}
