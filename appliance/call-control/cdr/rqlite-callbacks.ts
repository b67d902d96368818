/** Reads callback requests from the store. */
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import type { CallbackReadPort } from '../ports/callback-read-port.js';
import type { Row, StorePort } from '#cluster/store/store-port.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';

export interface RqliteCallbacksOptions {
  readonly store: StorePort;
  readonly dataKey: DataKeyPort;
  /** Timeout for each query. */
  readonly deadlineMs: number;
}

/** Read from the leader, because a lagging replica could cause a duplicate callback. */
const LEVEL = 'weak';
const FIND =
  "SELECT * FROM queue_entries WHERE state IN ('waiting', 'calling') AND home_node_id = ? AND changed_wall_ms < ? " +
  'ORDER BY arrived_wall_ms, entry_id';
/** A restore closes the backup's waiting requests with revision 0, although live state may still have them. */
const FIND_FINISHED =
  'SELECT entry_id FROM queue_entries WHERE entry_id IN (SELECT value FROM json_each(?)) ' +
  "AND state NOT IN ('waiting', 'calling') AND revision > 0";

function callbackOf(row: Row, dataKey: DataKeyPort): CallbackRecord {
  const trigger = row['trigger_name'];
  return {
    entryId: String(row['entry_id']),
    callId: String(row['call_id']),
    generation: Number(row['generation']),
    department: String(row['department']),
    priority: Number(row['priority']),
    skills: JSON.parse(String(row['skills'])) as readonly string[],
    trigger: typeof trigger === 'string' ? trigger : undefined,
    number: dataKey.decrypt('queue_entries.number', String(row['number'])),
    trunkId: String(row['trunk']),
    reason: row['reason'] === 'lost' || row['reason'] === 'abandoned' ? row['reason'] : 'requested',
    homeNodeId: String(row['home_node_id']),
    arrivedWallMs: Number(row['arrived_wall_ms']),
    state: row['state'] === 'calling' ? 'calling' : 'waiting',
    attempts: Number(row['attempts']),
  };
}

export class RqliteCallbacks implements CallbackReadPort {
  readonly #options: RqliteCallbacksOptions;

  constructor(options: RqliteCallbacksOptions) {
    this.#options = options;
  }

  async findCallbacks(homeNodeId: string, beforeWallMs: number): Promise<readonly CallbackRecord[]> {
    const { store, dataKey, deadlineMs } = this.#options;
    return (await store.query([FIND, homeNodeId, Math.floor(beforeWallMs)], LEVEL, deadlineMs)).map((row) =>
      callbackOf(row, dataKey),
    );
  }

  async findFinished(entryIds: readonly string[]): Promise<readonly string[]> {
    const { store, deadlineMs } = this.#options;
    const rows = await store.query([FIND_FINISHED, JSON.stringify(entryIds)], LEVEL, deadlineMs);
    return rows.map((row) => String(row['entry_id']));
  }
}
