/**
 * Numbered schema migrations. Each is one transaction that first inserts its number into schema_version, so if two
 * nodes run it at once, one fails there and changes nothing. Any node may therefore migrate at any time, and may retry
 * after a lost response.
 *
 * The first is the baseline, which creates the schema of release 1.3.0 (docs/adr/0191). Never change it or a released
 * migration; add one with the next free number to the feature's file in tables/. It must keep whatever the previous
 * release uses, because nodes are upgraded one at a time.
 */
import { isOperatingError } from '../base/errors.js';
import { clusterErrors } from '../errors.js';
import { queryRows } from './result-rows.js';
import type { Statement, StorePort } from './store-port.js';
import type { Migrations } from './table-rules.js';
import { FEATURE_TABLES } from './tables/index.js';

export interface Migration {
  readonly version: number;
  readonly statements: readonly string[];
}

/** The schema version of release 1.3.0. */
export const BASELINE_VERSION = 68;

const BASELINE = FEATURE_TABLES.flatMap(({ baseline }): readonly string[] => baseline);
const createsTable = (sql: string): boolean => /^CREATE (VIRTUAL )?TABLE /.test(sql);

const BY_FEATURE = FEATURE_TABLES.map(({ migrations }): Migrations => migrations);
const VERSIONS = new Set(BY_FEATURE.flatMap((migrations) => Object.keys(migrations).map(Number)));

export const MIGRATIONS: readonly Migration[] = [
  {
    version: BASELINE_VERSION,
    // The tables come first, because a feature may have an index or a trigger on the table of another.
    statements: [...BASELINE.filter(createsTable), ...BASELINE.filter((sql) => !createsTable(sql))],
  },
  ...[...VERSIONS]
    .toSorted((a, b) => a - b)
    .map((version) => ({
      version,
      statements: BY_FEATURE.flatMap((migrations) => migrations[version] ?? []),
    })),
];

const SCHEMA_VERSION =
  'CREATE TABLE IF NOT EXISTS schema_version (version INTEGER NOT NULL PRIMARY KEY, applied_wall_ms INTEGER NOT NULL)';

/** Pure. */
export function planMigration({ version, statements }: Migration, nowWallMs: number): readonly Statement[] {
  return [
    [SCHEMA_VERSION],
    ['INSERT INTO schema_version (version, applied_wall_ms) VALUES (?, ?)', version, Math.floor(nowWallMs)],
    ...statements.map((sql): Statement => [sql]),
  ];
}

/** Returns whether the error means that the migration has already been applied, for example by another node. */
function isAlreadyApplied(error: unknown): boolean {
  const problem = isOperatingError(error, 'STORE_REFUSED') ? String(error.details['problem']) : '';
  return problem.includes('UNIQUE constraint failed: schema_version');
}

/**
 * Returns the schema version at the leader, or 0 if there is none.
 * @throws STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_REFUSED
 */
export async function readVersion(store: StorePort, deadlineMs: number): Promise<number> {
  try {
    const [row] = await queryRows(
      store,
      ['SELECT MAX(version) AS version FROM schema_version'],
      'weak',
      deadlineMs,
    );
    return Number(row?.version ?? 0);
  } catch (error) {
    if (isOperatingError(error, 'STORE_NO_TABLES')) return 0;
    throw error;
  }
}

/**
 * Applies all missing migrations.
 * @param options.deadlineMs Timeout for each request.
 * @returns The store's schema version, which may be newer than this release knows.
 * @throws STORE_UNAVAILABLE or STORE_NO_LEADER, which can be retried.
 * @throws STORE_REFUSED if a migration is invalid.
 * @throws STORE_TOO_OLD if the store is older than the baseline. Only a restore opens such a store (ops/backup/earlier).
 */
export async function applyMigrations(
  store: StorePort,
  options: {
    readonly nowWallMs: number;
    readonly deadlineMs: number;
    readonly migrations?: readonly Migration[];
  },
): Promise<number> {
  const { nowWallMs, deadlineMs, migrations = MIGRATIONS } = options;
  let version = await readVersion(store, deadlineMs);
  if (version > 0 && version < BASELINE_VERSION) throw clusterErrors.STORE_TOO_OLD({ version });
  for (const migration of migrations) {
    if (migration.version <= version) continue;
    try {
      await store.execute(planMigration(migration, nowWallMs), deadlineMs);
    } catch (error) {
      // Ignore the error if another node was faster or an earlier attempt succeeded after all.
      if (!isAlreadyApplied(error)) throw error;
    }
    version = migration.version;
  }
  return version;
}

/** Selects the time at which a store was created, which tells a replaced store from the original. */
export const STORE_CREATION = 'SELECT applied_wall_ms FROM schema_version ORDER BY version LIMIT 1';
