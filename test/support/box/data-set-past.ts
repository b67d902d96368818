/** Gives a running lab site the records of the 1.3 data set as its past, and finds them again in its store and archive. */
import { withArchiveFolder } from '#cluster/archive/archive-reader.js';
import { tablesOf } from '#cluster/archive/record-sql.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { firstIdAt, idTimeMs } from '#cluster/base/ids.js';
import { SERIES_NAMES } from '#cluster/store/archive/series.js';
import { RqliteRecordUpkeep } from '#cluster/store/cdr/rqlite-cdr-upkeep.js';
import { DataKey } from '#cluster/store/data-key.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Row, SqlValue, Statement, StorePort } from '#cluster/store/store-port.js';
import type { Box } from '#ops/tooling/lab/box.js';
import {
  DEADLINE_MS,
  KEY_FILES,
  loadDump,
  NOW_WALL_MS,
  readFixture,
} from '#test/contract/release-1.3/open-site.js';
import type { TestContext } from '../spec.js';
import { startRqlited } from '../store/rqlited-group.js';
import { requestStore } from './test-box.js';

/**
 * Audit entries are signed with their dates, so they cannot be aged. The site derives the segments itself, and the other two
 * tables hold a key destruction that is under way in another vault.
 */
const LEFT_OUT = ['audit_entries', 'report_segments', 'expired_recordings', 'key_destruction_calls'];
const TABLES = SERIES_NAMES.flatMap(tablesOf).filter(({ name }) => !LEFT_OUT.includes(name));

/** Moves every time and ID of the dump. */
function shiftDump(shiftMs: number): string {
  return readFixture('store.sql')
    .replaceAll(/\b179\d{10}\b/g, (wallMs) => String(Number(wallMs) + shiftMs))
    .replaceAll(/\b01\w{8}(?=a-------)/g, (time) =>
      firstIdAt(idTimeMs(`${time}a-------00000000000`) + shiftMs),
    );
}

function replicaOf(box: Box, node: string): StorePort {
  return {
    execute: () => Promise.reject(new Error('this port only reads')),
    query: async (statement) => {
      const answer = await requestStore(box, node, {
        path: 'db/query?associative&level=none',
        body: [statement],
      });
      const [result] = (JSON.parse(answer) as { results: { rows?: Row[]; error?: string }[] }).results;
      if (result === undefined || result.error !== undefined) throw new Error(answer);
      return result.rows ?? [];
    },
  };
}

export class DataSetPast {
  readonly #store: StorePort;

  private constructor(store: StorePort) {
    this.#store = store;
  }

  /** Loads the data set, dated to the UTC day that begins at `dayWallMs`, and migrates it as an upgrade does. */
  static async open(t: TestContext, dayWallMs: number): Promise<DataSetPast> {
    const { client: store } = await startRqlited(t);
    await loadDump(store, shiftDump(dayWallMs - (NOW_WALL_MS - (NOW_WALL_MS % DAY_MS))));
    await applyMigrations(store, { nowWallMs: dayWallMs, deadlineMs: DEADLINE_MS });
    // The dump was taken during calls, which would have ended long ago.
    const upkeep = new RqliteRecordUpkeep({ store, node: 'a', deadlineMs: DEADLINE_MS });
    await upkeep.closeAbandoned(dayWallMs + DAY_MS, dayWallMs + DAY_MS);
    await store.execute([["UPDATE queue_entries SET state = 'givenUp'"]], DEADLINE_MS);
    return new DataSetPast(store);
  }

  /** Returns the statements that add the records to a site, with the data key that opens them. */
  async planCopy(box: Box): Promise<readonly Statement[]> {
    const encryptedKey = DataKey.parse(box.dataKey).encrypt('archive_keys.sealed', KEY_FILES.data.trim());
    const statements: Statement[] = [["INSERT INTO archive_keys VALUES ('data set', ?)", encryptedKey]];
    for (const { name } of TABLES)
      for (const row of await this.#read(`SELECT * FROM ${name}`)) {
        const columns = Object.keys(row);
        const sql = `INSERT INTO ${name} (${columns.join()}) VALUES (${columns.map(() => '?').join()})`;
        statements.push([sql, ...(Object.values(row) as SqlValue[])]);
      }
    return statements;
  }

  /** Returns where a node has each row of the data set: `store`, `archive`, both or neither. */
  async locateRows(box: Box, node: string): Promise<readonly { row: string; places: string }[]> {
    const folder = `${await box.rootOf(node)}/var/lib/wardline/archive`;
    const store = withArchiveFolder(replicaOf(box, node), folder, new FakeClock());
    const archive = store.archive!;
    const located = [];
    for (const { name, series } of TABLES) {
      const key = await this.#read(`SELECT name FROM pragma_table_info('${name}') WHERE pk`);
      const sql = `SELECT '${name} ' || json_array(${key.map((column) => String(column['name'])).join()}) AS id FROM ${name}`;
      const sources = [{ place: 'store', rows: await store.query([sql], 'none', DEADLINE_MS) }];
      for (const file of await archive.list({ series }))
        sources.push({ place: 'archive', rows: await archive.query(file, [sql]) });
      for (const { id } of await this.#read(sql)) {
        const holders = sources.filter(({ rows }) => rows.some((row) => row['id'] === id));
        located.push({ row: String(id), places: holders.map(({ place }) => place).join() });
      }
    }
    return located;
  }

  #read(sql: string): Promise<readonly Row[]> {
    return this.#store.query([sql], 'weak', DEADLINE_MS);
  }
}
