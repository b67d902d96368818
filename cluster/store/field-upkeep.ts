/**
 * Encrypts the fields that an older release, or a node without the data key, stored in clear, and notices when the nodes
 * have different keys. Each update applies only if the row is unchanged, so it is safe beside any other writer.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { Job } from '../jobs/job.js';
import { encryptCallNumbers, PARTY, partyHashes, decryptParty } from './cdr/call-numbers.js';
import type { DataKey } from './data-key.js';
import { queryRows, type ResultRow } from './result-rows.js';
import type { Statement, StorePort } from './store-port.js';
import { IN_CLEAR } from './tables/calls.js';

export interface FieldUpkeepOptions {
  readonly store: StorePort;
  readonly dataKey: DataKey;
  /** Whether this node converts rows at the moment. Every node checks its key. */
  readonly isOurs: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

const DEADLINE_MS = 5000;
/** Kept small because a write blocks all others. */
const BATCH = 200;
const BUSY_PAUSE_MS = 500;

const KEYS_IN_USE = `SELECT DISTINCT substr(value, 5, 8) AS id /* string */ FROM (
  SELECT iif(number_hashes IS NULL, '', caller) AS value FROM calls ORDER BY opened_wall_ms DESC LIMIT 1000)
  WHERE value GLOB 'enc:*'`;

function partyHashOf(
  { direction, party }: Readonly<Record<'direction' | 'party', string>>,
  dataKey: DataKey,
): string | null {
  return partyHashes(dataKey, decryptParty(dataKey, direction, party))[0] ?? null;
}

/** Reads a batch of rows, and returns the statements that convert them. */
type Conversion = (store: StorePort, dataKey: DataKey) => Promise<readonly Statement[]>;

function conversion<Sql extends string>(rule: {
  readonly find: Sql;
  readonly plan: (row: ResultRow<Sql>, dataKey: DataKey) => Statement;
}): Conversion {
  return async (store, dataKey) =>
    (await queryRows(store, [rule.find, BATCH], 'weak', DEADLINE_MS)).map((row) => rule.plan(row, dataKey));
}

const CONVERSIONS: readonly Conversion[] = [
  conversion({
    find: `SELECT call_id, revision, caller, dialled, direction, ${PARTY} AS party /* string */ FROM calls WHERE ${IN_CLEAR.calls} LIMIT ?`,
    plan: (row, dataKey) => {
      const { caller, dialled, number_hashes } = encryptCallNumbers(dataKey, row.caller, row.dialled);
      const sql =
        'UPDATE calls SET caller = ?, dialled = ?, number_hashes = ?, party_hash = ? WHERE call_id = ? AND revision = ?';
      return [sql, caller, dialled, number_hashes, partyHashOf(row, dataKey), row.call_id, row.revision];
    },
  }),
  conversion({
    find: `SELECT call_id, node, step_no, json_extract(detail, '$.number') AS number /* string */ FROM call_steps WHERE ${IN_CLEAR.steps} LIMIT ?`,
    plan: (row, dataKey) => [
      "UPDATE call_steps SET detail = json_set(detail, '$.number', ?) WHERE call_id = ? AND node = ? AND step_no = ?",
      dataKey.encrypt('call_steps.number', row.number),
      row.call_id,
      row.node,
      row.step_no,
    ],
  }),
  conversion({
    find: `SELECT entry_id, number FROM queue_entries WHERE ${IN_CLEAR.callbacks} LIMIT ?`,
    plan: (row, dataKey) => [
      'UPDATE queue_entries SET number = ? WHERE entry_id = ? AND number = ?',
      dataKey.encrypt('queue_entries.number', row.number),
      row.entry_id,
      row.number,
    ],
  }),
];

export class FieldUpkeep implements Job {
  readonly name = 'field-upkeep';
  readonly topics = ['calls'];
  readonly pauseMs = 15_000;
  readonly #options: FieldUpkeepOptions;
  #unknownKeyIds: readonly string[] = [];

  constructor(options: FieldUpkeepOptions) {
    this.#options = options;
  }

  /** IDs of the keys that the latest 1,000 calls use and that this node lacks. */
  get unknownKeyIds(): readonly string[] {
    return this.#unknownKeyIds;
  }

  readonly run = async (): Promise<void> => {
    while (await this.turn()) await this.#options.clock.sleep(BUSY_PAUSE_MS);
  };

  /**
   * Checks the key, then converts one batch of each table. Nothing is converted while this node's key may be wrong.
   * @returns Whether there may be more to convert.
   * @throws The store's error.
   */
  async turn(): Promise<boolean> {
    const { store, dataKey, isOurs, log } = this.#options;
    if (!dataKey.isLoaded) return false;
    const inUse = await queryRows(store, [KEYS_IN_USE], 'none', DEADLINE_MS);
    this.#unknownKeyIds = inUse.map((row) => row.id).filter((id) => !dataKey.ids.includes(id));
    if (this.#unknownKeyIds.length > 0 || !isOurs()) return false;
    const statements: Statement[] = [];
    for (const plan of CONVERSIONS) statements.push(...(await plan(store, dataKey)));
    if (statements.length === 0) return false;
    await store.execute(statements, DEADLINE_MS);
    const hasMore = statements.length >= BATCH;
    if (!hasMore) log.info('encrypted the last fields that were stored in clear');
    return hasMore;
  }
}
