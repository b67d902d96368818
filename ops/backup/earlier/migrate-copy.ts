/** Migrates the temporary copy of a store of any release (docs/adr/0191). A running store is never this old. */
import { applyMigrations, BASELINE_VERSION, planMigration, readVersion } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { FROM_0_1 } from './migrations/from-0.1.js';
import { TO_1_0 } from './migrations/to-1.0.js';
import { TO_1_1 } from './migrations/to-1.1.js';
import { TO_1_2 } from './migrations/to-1.2.js';
import { TO_1_3 } from './migrations/to-1.3.js';

const BEFORE_BASELINE = { ...TO_1_0, ...TO_1_1, ...TO_1_2, ...TO_1_3 };
const VERSION_OF_0_1 = 4;

/** @throws STORE_... */
export async function migrateCopy(
  copy: StorePort,
  options: { readonly nowWallMs: number; readonly deadlineMs: number },
): Promise<void> {
  const { nowWallMs, deadlineMs } = options;
  const stored = await readVersion(copy, deadlineMs);
  if (stored === VERSION_OF_0_1)
    await copy.execute(
      FROM_0_1.map((sql) => [sql]),
      deadlineMs,
    );
  for (let version = stored + 1; version <= BASELINE_VERSION; version += 1) {
    const statements = BEFORE_BASELINE[version];
    if (statements === undefined)
      throw new Error(`no release has written the schema version ${String(stored)}`);
    await copy.execute(planMigration({ version, statements }, nowWallMs), deadlineMs);
  }
  await applyMigrations(copy, options);
}
