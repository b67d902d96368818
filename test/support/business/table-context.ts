/** A feature's context for unit tests: virtual time, and an in-process store that has only the tables of that feature. */
import type { FeatureContext } from '#appliance/business/base/feature.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Row } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import type { TestContext } from '../spec.js';
import { dataKey } from '../store/test-data-key.js';
import { openMemoryStore } from '../store/test-store.js';

const DEADLINE_MS = 10_000;
const log = openLog({ name: 'test', level: 'silent' });
/** The migrations take much longer than a test, so they run once in a process. */
let schema: Promise<readonly Row[]> | undefined;

async function readSchema(t: TestContext): Promise<readonly Row[]> {
  const port = openMemoryStore(t);
  await applyMigrations(port, { nowWallMs: 0, deadlineMs: DEADLINE_MS });
  const sql = "SELECT tbl_name, sql FROM sqlite_master WHERE type IN ('table', 'index') AND sql IS NOT NULL";
  return port.query([sql], 'weak', DEADLINE_MS);
}

/** The tables have their indexes, but no triggers. */
export async function openTableContext(t: TestContext, tables: readonly string[]) {
  const definitions = (await (schema ??= readSchema(t))).filter((row) =>
    tables.includes(String(row['tbl_name'])),
  );
  const port = openMemoryStore(t);
  await port.execute(
    definitions.map((row) => [String(row['sql'])]),
    DEADLINE_MS,
  );
  const clock = new FakeClock();
  const context: Partial<FeatureContext> = {
    nodeId: 'a',
    store: new Store(port, clock),
    dataKey,
    clock,
    log,
  };
  return context as FeatureContext & { readonly clock: FakeClock };
}
