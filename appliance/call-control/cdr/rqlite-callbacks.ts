/** Reads callback requests from the store. */
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import type { CallbackReadPort } from '../ports/callback-read-port.js';
import { ANY_HOME_NODE } from '../ports/site-recovery-port.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { queryRows } from '#cluster/store/result-rows.js';
import type { TableRow } from '#cluster/store/table-rows.js';

export interface RqliteCallbacksOptions {
  readonly store: StorePort;
  readonly dataKey: DataKeyPort;
  /** Timeout for each query. */
  readonly deadlineMs: number;
  /** The nodes of both sites. A request of any other node, which has been removed, counts as `ANY_HOME_NODE`'s. */
  readonly siteNodeIds?: readonly string[];
}

/** Read from the leader, because a lagging replica could cause a duplicate callback. */
const LEVEL = 'weak';
const FIND = `SELECT * FROM queue_entries WHERE state IN ('waiting', 'calling') AND home_node_id = ? AND changed_wall_ms < ?
  ORDER BY arrived_wall_ms, entry_id`;
const FIND_UNOWNED = `SELECT * FROM queue_entries WHERE state IN ('waiting', 'calling') AND home_node_id <> ''
  AND home_node_id NOT IN (SELECT value FROM json_each(?)) AND changed_wall_ms < ? ORDER BY arrived_wall_ms, entry_id`;
const FIND_FINISHED = `SELECT entry_id FROM queue_entries WHERE entry_id IN (SELECT value FROM json_each(?))
  AND state NOT IN ('waiting', 'calling') AND revision > 0`;

function callbackOf(row: TableRow<'queue_entries'>, dataKey: DataKeyPort): CallbackRecord {
  return {
    entryId: row.entry_id,
    callId: row.call_id,
    generation: row.generation,
    department: row.department,
    priority: row.priority,
    skills: JSON.parse(row.skills) as readonly string[],
    trigger: row.trigger_name ?? undefined,
    number: dataKey.decrypt('queue_entries.number', row.number),
    trunkId: row.trunk,
    reason: row.reason === 'lost' || row.reason === 'abandoned' ? row.reason : 'requested',
    homeNodeId: row.home_node_id,
    arrivedWallMs: row.arrived_wall_ms,
    state: row.state === 'calling' ? 'calling' : 'waiting',
    attempts: row.attempts,
  };
}

export class RqliteCallbacks implements CallbackReadPort {
  readonly #options: RqliteCallbacksOptions;

  constructor(options: RqliteCallbacksOptions) {
    this.#options = options;
  }

  async findCallbacks(homeNodeId: string, beforeWallMs: number): Promise<readonly CallbackRecord[]> {
    const { store, dataKey, deadlineMs, siteNodeIds } = this.#options;
    const before = Math.floor(beforeWallMs);
    const rows =
      homeNodeId === ANY_HOME_NODE && siteNodeIds !== undefined
        ? await queryRows(store, [FIND_UNOWNED, JSON.stringify(siteNodeIds), before], LEVEL, deadlineMs)
        : await queryRows(store, [FIND, homeNodeId, before], LEVEL, deadlineMs);
    return rows.map((row) => callbackOf(row, dataKey));
  }

  async findFinished(entryIds: readonly string[]): Promise<readonly string[]> {
    const { store, deadlineMs } = this.#options;
    const rows = await queryRows(store, [FIND_FINISHED, JSON.stringify(entryIds)], LEVEL, deadlineMs);
    return rows.map((row) => row.entry_id);
  }
}
