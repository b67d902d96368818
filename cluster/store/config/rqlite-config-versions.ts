/** Stores versioned configs in rqlite. Every write is idempotent. */
import type { Clock } from '../../base/clock.js';
import { isOperatingError } from '../../base/errors.js';
import { sha256Of } from '../../base/sha256.js';
import type { ConfigVersion } from '../../contracts/call-control-config.js';
import { clusterErrors } from '../../errors.js';
import { queryRows, type ResultRow, type ResultRows } from '../result-rows.js';
import { retryDuringElection } from '../retry-during-election.js';
import { writeWithRetry } from '../write-with-retry.js';
import type { ReadLevel, Statement, StorePort } from '../store-port.js';
import type { TableRow } from '../table-rows.js';
import { SETUP_AUTHOR, type ConfigVersionsPort, type StoredConfig } from './config-versions-port.js';

export interface RqliteConfigVersionsOptions {
  readonly store: StorePort;
  readonly clock: Clock;
  /** Timeout for each request. */
  readonly deadlineMs: number;
}

/** A text as it is stored, and its proof if it has one (proven-settings.ts). */
export interface ConfigText {
  readonly json: string;
  readonly proof?: string;
}

const ADD = `INSERT INTO config_versions (kind, version, sha256, json, created_by, created_wall_ms)
  SELECT ?, COALESCE(MAX(version), 0) + 1, ?, ?, ?, ? FROM config_versions WHERE kind = ?
  ON CONFLICT (kind, sha256) DO NOTHING`;
const ADD_PROVEN = `INSERT INTO config_versions (kind, version, sha256, json, created_by, created_wall_ms, proof)
  SELECT ?1, COALESCE(MAX(version), 0) + 1, ?2, ?3, ?4, ?5, ?6 FROM config_versions WHERE kind = ?1
  ON CONFLICT (kind, sha256) DO NOTHING`;
const ADD_FIRST = `INSERT INTO config_versions
  (kind, version, sha256, json, created_by, created_wall_ms, is_active, activated_by, activated_wall_ms)
  SELECT ?, 1, ?, ?, ?, ?, 1, ?, ? WHERE NOT EXISTS (SELECT 1 FROM config_versions WHERE kind = ?)`;
/** Deactivates the current version only if the new one exists. */
const DEACTIVATE = `UPDATE config_versions SET is_active = 0 WHERE kind = ? AND is_active = 1 AND version <> ?
  AND EXISTS (SELECT 1 FROM config_versions WHERE kind = ? AND version = ?)`;
/**
 * The `activated_wall_ms` in an UPDATE that activates a version; its parameter is the current time. It follows every earlier
 * activation even if the clock is behind, because call control adopts no earlier one.
 */
export const NEXT_ACTIVATION = `MAX(?, (SELECT COALESCE(MAX(other.activated_wall_ms + (other.version <> config_versions.version)), 0)
  FROM config_versions AS other WHERE other.kind = config_versions.kind))`;
const ACTIVATE = `UPDATE config_versions
  SET is_active = 1, activated_by = ?, activated_wall_ms = ${NEXT_ACTIVATION}, rolled_back_wall_ms = NULL
  WHERE kind = ? AND version = ? AND is_active = 0`;
/** This statement and the next do nothing if the active version has changed since it was read. */
const DEACTIVATE_ONE = `UPDATE config_versions SET is_active = 0 WHERE kind = ? AND version = ? AND version <> ?
  AND EXISTS (SELECT 1 FROM config_versions WHERE kind = ? AND version = ?)`;
const ACTIVATE_IF_NONE = `${ACTIVATE} AND NOT EXISTS
  (SELECT 1 FROM config_versions WHERE kind = ? AND is_active = 1)`;
const IS_NONE_ACTIVE = 'NOT EXISTS (SELECT 1 FROM config_versions WHERE kind = ?1 AND is_active = 1)';
/** The condition is `activationOrderOf` in SQL. */
const DEACTIVATE_OLDER = `UPDATE config_versions SET is_active = 0 WHERE kind = ? AND is_active = 1
  AND IIF(version = 1 AND activated_by = '${SETUP_AUTHOR}', 0, COALESCE(activated_wall_ms, 0)) < ?`;
const REINSTATE = `INSERT INTO config_versions
  (kind, version, sha256, json, created_by, created_wall_ms, is_active, activated_by, activated_wall_ms)
  SELECT ?1, (SELECT COALESCE(MAX(version), 0) + 1 FROM config_versions WHERE kind = ?1), ?2, ?3, 'repair', ?4, 1, 'repair', ?5
  WHERE ${IS_NONE_ACTIVE}
  ON CONFLICT (kind, sha256) DO UPDATE
  SET json = ?3, is_active = 1, activated_by = 'repair', activated_wall_ms = ?5, rolled_back_wall_ms = NULL`;
const PRUNE = 'DELETE FROM config_versions WHERE kind = ? AND version < ? AND is_active = 0';
const ACTIVE = 'SELECT * FROM config_versions WHERE kind = ? AND is_active = 1';
const ACTIVATION =
  'SELECT version, sha256, activated_wall_ms FROM config_versions WHERE kind = ? AND is_active = 1';
const PREVIOUS = `SELECT version FROM config_versions
  WHERE kind = ? AND is_active = 0 AND activated_wall_ms IS NOT NULL AND rolled_back_wall_ms IS NULL
  ORDER BY activated_wall_ms DESC, version DESC LIMIT 1`;
const NOTE_ROLLED_BACK = `UPDATE config_versions SET rolled_back_wall_ms = ?
  WHERE kind = ? AND version = ? AND is_active = 0
  AND EXISTS (SELECT 1 FROM config_versions WHERE kind = ? AND version = ? AND is_active = 1)`;
const UPGRADING = "SELECT 1 FROM operations WHERE state IN ('running', 'undoing') AND kind = 'upgrade'";
const BY_VERSION = 'SELECT * FROM config_versions WHERE kind = ? AND version = ?';

/** Two simultaneous changes need two attempts. */
const CHANGE_TRIES = 5;
const CHANGES_KEPT = 50;

type VersionRow = TableRow<'config_versions'>;

function versionOf(row: Omit<VersionRow, 'json' | 'proof'>): ConfigVersion {
  const { kind, version, sha256, created_by, created_wall_ms } = row;
  const { is_active, activated_by, activated_wall_ms, rolled_back_wall_ms } = row;
  return {
    kind: kind,
    version: version,
    sha256: sha256,
    createdBy: created_by,
    createdWallMs: created_wall_ms,
    isActive: is_active === 1,
    activatedBy: activated_by,
    activatedWallMs: activated_wall_ms,
    isRolledBack: typeof rolled_back_wall_ms === 'number',
  };
}

function configOf(row: VersionRow): StoredConfig & ConfigText {
  const { json, proof } = row;
  return { ...versionOf(row), json: json, ...(typeof proof === 'string' && { proof }) };
}

function isSameActivation(
  known: ConfigVersion,
  { version, sha256, activated_wall_ms }: ResultRow<typeof ACTIVATION>,
): boolean {
  return known.version === version && known.sha256 === sha256 && known.activatedWallMs === activated_wall_ms;
}

export class RqliteConfigVersions implements ConfigVersionsPort {
  readonly #options: RqliteConfigVersionsOptions;
  /** The last result of `findActive`, by kind. */
  readonly #lastRead = new Map<string, StoredConfig | undefined>();

  constructor(options: RqliteConfigVersionsOptions) {
    this.#options = options;
  }

  async add(kind: string, json: string, createdBy: string, proof?: string): Promise<ConfigVersion> {
    const sha256 = sha256Of(json + (proof ?? ''));
    const values = [kind, sha256, json, createdBy, this.wallMs()];
    await this.#execute([proof === undefined ? [ADD, ...values, kind] : [ADD_PROVEN, ...values, proof]]);
    const find = 'SELECT * FROM config_versions WHERE kind = ? AND sha256 = ?';
    const [row] = await this.#queryLeader([find, kind, sha256]);
    if (row === undefined) throw noSuchConfig(kind, 'newly added');
    return versionOf(row);
  }

  async addFirst(kind: string, json: string, createdBy: string): Promise<void> {
    const nowMs = this.wallMs();
    const sha256 = sha256Of(json);
    await this.#execute([[ADD_FIRST, kind, sha256, json, createdBy, nowMs, createdBy, nowMs, kind]]);
  }

  async activate(
    kind: string,
    version: number,
    activatedBy: string,
    insteadOf?: number,
  ): Promise<ConfigVersion> {
    await this.#assertNoUpgrade();
    await this.#execute(
      insteadOf === undefined
        ? [
            [DEACTIVATE, kind, version, kind, version],
            [ACTIVATE, activatedBy, this.wallMs(), kind, version],
          ]
        : this.#planCompareAndSwap(kind, insteadOf, version, activatedBy),
    );
    return versionOf(await this.#getRow(kind, version));
  }

  async activateAll(versions: readonly Pick<ConfigVersion, 'kind' | 'version'>[], by: string): Promise<void> {
    await this.#assertNoUpgrade();
    await this.#execute(
      versions.flatMap(({ kind, version }): Statement[] => [
        [DEACTIVATE, kind, version, kind, version],
        [ACTIVATE, by, this.wallMs(), kind, version],
      ]),
    );
  }

  async reinstate(kind: string, json: string, activationOrder: number): Promise<void> {
    await this.#assertNoUpgrade();
    await this.#execute([
      [DEACTIVATE_OLDER, kind, activationOrder],
      [REINSTATE, kind, sha256Of(json), json, this.wallMs(), activationOrder],
    ]);
  }

  change(
    kind: string,
    change: (json: string | undefined) => string | Promise<string>,
    changedBy: string,
  ): Promise<ConfigVersion> {
    return this.replace(kind, async (before) => ({ json: await change(before?.json) }), changedBy);
  }

  /** Like `change`, with the proofs. */
  async replace(
    kind: string,
    change: (before: (StoredConfig & ConfigText) | undefined) => ConfigText | Promise<ConfigText>,
    changedBy: string,
  ): Promise<ConfigVersion> {
    await this.#assertNoUpgrade();
    for (let tries = 0; tries < CHANGE_TRIES; tries += 1) {
      const [row] = await this.#queryLeader([ACTIVE, kind]);
      const before = row === undefined ? undefined : configOf(row);
      const { json, proof } = await change(before);
      const { version } = await this.add(kind, json, changedBy, proof);
      await this.#execute([
        ...this.#planCompareAndSwap(kind, before?.version ?? 0, version, changedBy),
        [PRUNE, kind, version - CHANGES_KEPT],
      ]);
      const changed = versionOf(await this.#getRow(kind, version));
      if (changed.isActive) return changed;
    }
    throw clusterErrors.STORE_CONTENDED({ kind });
  }

  async rollBack(
    kind: string,
    activatedBy: string,
    insteadOf?: number,
    admit?: (version: number) => Promise<void>,
  ): Promise<ConfigVersion> {
    await this.#assertNoUpgrade();
    const [active] = await this.#queryLeader([ACTIVE, kind]);
    const left = active?.version ?? 0;
    if (insteadOf !== undefined && insteadOf !== left) return versionOf(await this.#getRow(kind, insteadOf));
    const [row] = await this.#queryLeader([PREVIOUS, kind]);
    if (row === undefined) throw noSuchConfig(kind, 'previously active');
    const version = row.version;
    await admit?.(version);
    // Use one transaction, or a concurrent rollback could return to the version that is being left.
    await this.#execute([
      ...this.#planCompareAndSwap(kind, left, version, activatedBy),
      [NOTE_ROLLED_BACK, this.wallMs(), kind, left, kind, version],
    ]);
    return versionOf(await this.#getRow(kind, version));
  }

  /** Reads the text only when the active version has changed. */
  async findActive(kind: string): Promise<StoredConfig | undefined> {
    const [row] = await this.#query([ACTIVATION, kind], 'none');
    if (row === undefined) return undefined;
    const known = this.#lastRead.get(kind);
    if (known !== undefined && isSameActivation(known, row)) return known;
    const read = await this.readActive(kind, 'none');
    this.#lastRead.set(kind, read);
    return read;
  }

  /** Reads through the Raft log, because a newly elected leader may not have applied all of it yet. */
  findActiveAtLeader(kind: string): Promise<StoredConfig | undefined> {
    return this.readActive(kind, 'strong');
  }

  async readActive(kind: string, level: ReadLevel): Promise<(StoredConfig & ConfigText) | undefined> {
    const [row] = await this.#query([ACTIVE, kind], level);
    return row === undefined ? undefined : configOf(row);
  }

  async getVersion(kind: string, version: number): Promise<StoredConfig> {
    const [row] = await this.#queryFresh([BY_VERSION, kind, version]);
    if (row === undefined) throw noSuchConfig(kind, String(version));
    return configOf(row);
  }

  async list(kind: string): Promise<readonly ConfigVersion[]> {
    const sql = `SELECT kind, version, sha256, created_by, created_wall_ms, is_active, activated_by, activated_wall_ms,
      rolled_back_wall_ms FROM config_versions WHERE kind = ? ORDER BY version DESC`;
    return (await this.#queryFresh([sql, kind])).map(versionOf);
  }

  /**
   * An upgrade checks once that the new release accepts the configuration, and its rollback needs one that the previous
   * release accepts.
   * @throws STORE_CONFIG_LOCKED
   */
  async #assertNoUpgrade(): Promise<void> {
    if ((await this.#queryLeader([UPGRADING])).length > 0) throw clusterErrors.STORE_CONFIG_LOCKED();
  }

  /**
   * Plans a compare-and-swap in one transaction at the leader. If two users saw the same version, one of them is
   * rejected, whichever nodes they use.
   */
  #planCompareAndSwap(kind: string, before: number, version: number, by: string): readonly Statement[] {
    return [
      [DEACTIVATE_ONE, kind, before, version, kind, version],
      [ACTIVATE_IF_NONE, by, this.wallMs(), kind, version, kind],
    ];
  }

  async #getRow(kind: string, version: number): Promise<VersionRow> {
    const [row] = await this.#queryLeader([BY_VERSION, kind, version]);
    if (row === undefined) throw noSuchConfig(kind, String(version));
    return row;
  }

  /** Reads from the leader so that a user sees a change just made. Falls back to the local replica. */
  async #queryFresh<Sql extends string>(statement: Statement<Sql>): Promise<ResultRows<Sql>> {
    try {
      return await this.#query(statement, 'weak');
    } catch (error) {
      if (!isOperatingError(error) || !error.retryable) throw error;
      return this.#query(statement, 'none');
    }
  }

  #execute(statements: readonly Statement[]): Promise<void> {
    const { store, clock, deadlineMs } = this.#options;
    return writeWithRetry(store, statements, { clock, deadlineMs });
  }

  /** Reads from the leader, retrying during an election. Used just before and after a write. */
  #queryLeader<Sql extends string>(statement: Statement<Sql>): Promise<ResultRows<Sql>> {
    return retryDuringElection(this.#options.clock, () => this.#query(statement, 'weak'));
  }

  #query<Sql extends string>(statement: Statement<Sql>, level: ReadLevel): Promise<ResultRows<Sql>> {
    return queryRows(this.#options.store, statement, level, this.#options.deadlineMs);
  }

  wallMs(): number {
    return Math.floor(this.#options.clock.wallMs());
  }
}

function noSuchConfig(kind: string, version: string): Error {
  return clusterErrors.STORE_NO_SUCH_CONFIG({ kind, version });
}
