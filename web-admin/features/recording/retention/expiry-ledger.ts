/**
 * The expiry job's progress in the store, and the records that it leaves. Each write is one transaction that checks its
 * own preconditions, and the job's reads go through the Raft log, so it never acts on a stale replica.
 */
import type { DestructionCertificate, VaultKey } from '#cluster/contracts/key-vault.js';
import { UNMERGED_NODES } from '#cluster/dr/held-work.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { addArchived } from '#cluster/store/archive/history.js';
import { IS_UNDER_DESTROYED_KEY } from '#cluster/store/archive/obsolete-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import type { DestructionView, ErasureView } from './schemas.js';
import {
  classesOf,
  endOf,
  holdsOn,
  isCondemned,
  isUnexpired,
  mayBeKept,
  startOf,
} from './call-conditions.js';
import type { Years } from './model/retention-rules.js';

export interface DueKey extends VaultKey {
  readonly vaultId: string;
}

/** A call whose key packets must be moved off the keys that are due. */
export interface KeptCall {
  readonly callId: string;
  readonly endedWallMs: number;
  /** JSON arrays. */
  readonly classes: string;
  readonly partIds: string;
  /** 1 if only a hold keeps the call. */
  readonly isOverdue: number;
}

export interface StoredCertificate extends DestructionCertificate {
  /** The vault's OpenPGP certificate, which is kept because its token may be replaced. */
  readonly publicKey: string;
}

/** The periods and the time by which a run judges expiry. */
export interface Cutoff {
  readonly years: Years;
  readonly nowWallMs: number;
}

/** Some statements cover all recordings of a quarter. */
const TIMEOUT_MS = 120_000;
/** Far longer than a run needs from the recall to its plan. It matters only if the run never gets there. */
const RECALL_MS = 7 * DAY_MS;
const PAGE_SIZE = 200;
const CALL_IDS_PAGE_SIZE = 10_000;
const ERASURES_SHOWN_MAX = 100;
const UNDER_KEYS = `FROM recording_keys JOIN recording_parts part USING (part_id) WHERE fingerprint IN ${LISTED}`;
const UNCONFIRMED =
  `FROM rewrapped_calls kept WHERE NOT is_confirmed AND NOT ${isCondemned('kept.call_id')}` as const;
const CONDEMN = `INSERT OR IGNORE INTO expired_recordings
  (call_id, started_wall_ms, ended_wall_ms, cause, expired_wall_ms)`;

function isKept(call: string, { years, nowWallMs }: Cutoff): string {
  return `((EXISTS ${holdsOn(call)} OR ${isUnexpired(call, years, nowWallMs)}) AND NOT ${isCondemned(call)})`;
}

function isPartKept(cutoff: Cutoff): string {
  return `CASE WHEN ${mayBeKept(cutoff.years, cutoff.nowWallMs)} THEN ${isKept('part.call_id', cutoff)} END`;
}

function fingerprintsOf(keys: readonly VaultKey[]): string {
  return JSON.stringify(keys.map(({ fingerprint }) => fingerprint));
}

export class ExpiryLedger {
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store.within(TIMEOUT_MS);
  }

  /** Returns the fingerprints of the keys whose destruction is planned but not certified. */
  async findPlanned(): Promise<readonly string[]> {
    const sql = 'SELECT fingerprint FROM key_destructions WHERE certificate IS NULL';
    return (await this.#store.readOnce([sql], 'strong')).map((row) => row.fingerprint);
  }

  /** Returns the time until which a restore onto an empty store has paused the job (ops/backup/backup-plans.ts). */
  async readPauseWallMs(): Promise<number> {
    const sql = "SELECT value FROM backup_settings WHERE name = 'expiryPausedUntil'";
    const [row] = await this.#store.readOnce([sql], 'strong');
    return Number(row?.value ?? 0);
  }

  async listUnmergedNodes(): Promise<readonly string[]> {
    return (await this.#store.readOnce(UNMERGED_NODES, 'strong')).map(({ nodeId }) => nodeId);
  }

  /** Returns true if a recording is waiting to be erased, or its hold was released after it expired. */
  async hasErasures(cutoff: Cutoff): Promise<boolean> {
    const sql = `SELECT 1 FROM expired_recordings WHERE erased_wall_ms IS NULL UNION ALL
      SELECT 1 FROM rewrapped_calls kept WHERE is_overdue AND NOT ${isKept('kept.call_id', cutoff)} LIMIT 1` as const;
    return (await this.#store.readOnce([sql], 'strong')).length > 0;
  }

  /** Cancels plans, and reprieves the recordings that no other destruction lists. */
  cancel(fingerprints: readonly string[]): Promise<void> {
    const cancelled = `(SELECT fingerprint FROM key_destructions WHERE certificate IS NULL AND fingerprint IN ${LISTED})`;
    return this.#store.writeOnce([
      [`DELETE FROM key_destruction_calls WHERE fingerprint IN ${cancelled}`, JSON.stringify(fingerprints)],
      [`DELETE FROM key_destructions WHERE fingerprint IN ${cancelled}`, JSON.stringify(fingerprints)],
      [
        'DELETE FROM expired_recordings WHERE erased_wall_ms IS NULL AND call_id NOT IN (SELECT call_id FROM key_destruction_calls)',
      ],
    ]);
  }

  /** Condemns the recordings that outlived their key because of a hold that has since been released. */
  condemnReleased(cutoff: Cutoff): Promise<void> {
    const call = 'kept.call_id';
    return this.#store.writeOnce([
      [
        `${CONDEMN} SELECT ${call}, IFNULL(${startOf(call)}, 0), IFNULL(${endOf(call)}, 0), 'holdReleased', ?
        FROM rewrapped_calls kept WHERE is_overdue AND NOT ${isKept(call, cutoff)}`,
        cutoff.nowWallMs,
      ],
    ]);
  }

  /**
   * Brings the index of the archived recordings under some keys back into the store, where the statements below decide about
   * them. No call is archived until `resumeArchiving`.
   * @throws ARCHIVE_UNAVAILABLE, so that no key is destroyed while some of its recordings are unknown.
   */
  async recall(keys: readonly VaultKey[]): Promise<void> {
    const { archive } = this.#store.port;
    if (archive === undefined || keys.length === 0) return;
    const calls = `call_id IN (SELECT call_id ${UNDER_KEYS})`;
    const listed = fingerprintsOf(keys);
    await this.#store.writeOnce([[`DELETE FROM recording_keys WHERE ${IS_UNDER_DESTROYED_KEY}`]]);
    await archive.recall(
      { series: 'calls', isWanted: ({ tallies }) => keys.some(({ fingerprint }) => fingerprint in tallies) },
      {
        expired_recordings: [calls, listed],
        recording_parts: [calls, listed],
        recording_keys: [`part_id IN (SELECT part_id FROM recording_parts WHERE ${calls})`, listed],
      },
      RECALL_MS,
    );
  }

  async resumeArchiving(): Promise<void> {
    await this.#store.port.archive?.resume('calls');
  }

  /** Lists the calls that must survive a key as unconfirmed, before any of their packets is changed. */
  markKept(key: VaultKey, cutoff: Cutoff): Promise<void> {
    return this.#store.writeOnce([
      [
        `INSERT OR REPLACE INTO rewrapped_calls (call_id, is_overdue, is_confirmed)
        SELECT part.call_id, NOT ${isUnexpired('part.call_id', cutoff.years, cutoff.nowWallMs)}, 0
        ${UNDER_KEYS} AND ${isPartKept(cutoff)}`,
        fingerprintsOf([key]),
      ],
    ]);
  }

  findUnconfirmed(): Promise<readonly KeptCall[]> {
    return this.#store.readOnce(
      [
        `SELECT kept.call_id AS callId, is_overdue AS isOverdue, ${endOf('kept.call_id')} AS endedWallMs /* number */,
        ${classesOf('kept.call_id')} AS classes /* string */,
        (SELECT json_group_array(part_id) FROM recording_parts WHERE call_id = kept.call_id) AS partIds /* string */
        ${UNCONFIRMED} LIMIT ?`,
        PAGE_SIZE,
      ],
      'strong',
    );
  }

  confirm(callId: string, indexUpdates: readonly Statement[]): Promise<void> {
    return this.#store.writeOnce([
      ...indexUpdates,
      ['UPDATE rewrapped_calls SET is_confirmed = 1 WHERE call_id = ?', callId],
    ]);
  }

  /**
   * Commits to destroying a key, and condemns the recordings under it. Does nothing if one of them must be kept, for
   * example because of a hold that was placed a moment ago, or if the key already has a plan.
   */
  plan(key: DueKey, cutoff: Cutoff): Promise<void> {
    const { fingerprint, vaultId, retentionClass, period } = key;
    const listed = fingerprintsOf([key]);
    const call = 'listed.call_id';
    const canPlan = `NOT EXISTS (SELECT 1 FROM key_destructions WHERE fingerprint = ?) AND NOT EXISTS (SELECT 1 ${UNCONFIRMED})`;
    const hasCalls = 'EXISTS (SELECT 1 FROM key_destruction_calls WHERE fingerprint = ?)';
    return this.#store.writeOnce([
      [
        `INSERT OR IGNORE INTO key_destruction_calls (fingerprint, call_id) SELECT fingerprint, part.call_id ${UNDER_KEYS}
          AND ${canPlan} AND NOT EXISTS (SELECT 1 ${UNDER_KEYS} AND ${isPartKept(cutoff)})`,
        listed,
        fingerprint,
        listed,
      ],
      [
        `INSERT INTO key_destructions (fingerprint, vault_id, retention_class, period)
          SELECT ?, ?, ?, ? WHERE ${canPlan} AND (${hasCalls} OR NOT EXISTS (SELECT 1 ${UNDER_KEYS}))`,
        fingerprint,
        vaultId,
        retentionClass,
        period,
        fingerprint,
        fingerprint,
        listed,
      ],
      [
        `${CONDEMN} SELECT ${call}, IFNULL(${startOf(call)}, 0), IFNULL(${endOf(call)}, 0), 'keyDestroyed', ?
          FROM key_destruction_calls listed WHERE fingerprint = ?`,
        cutoff.nowWallMs,
        fingerprint,
      ],
    ]);
  }

  /** Returns the sorted IDs of the calls that expire with a key. */
  async callIdsOf(fingerprint: string): Promise<readonly string[]> {
    const sql =
      'SELECT call_id AS id FROM key_destruction_calls WHERE fingerprint = ? AND call_id > ? ORDER BY call_id LIMIT ?';
    const ids: string[] = [];
    for (;;) {
      const page = await this.#store.readOnce([sql, fingerprint, ids.at(-1) ?? '', CALL_IDS_PAGE_SIZE]);
      ids.push(...page.map(({ id }) => id));
      if (page.length < CALL_IDS_PAGE_SIZE) break;
    }
    const archived = await addArchived(this.#store.port, [], [sql, fingerprint, '', -1], {
      series: 'calls',
      lookups: [fingerprint],
      idOf: ({ id }) => id,
    });
    return [...new Set([...ids, ...archived.map(({ id }) => id)])].sort();
  }

  certify(
    fingerprint: string,
    certificate: StoredCertificate,
    calls: number,
    nowWallMs: number,
  ): Promise<void> {
    return this.#store.writeOnce([
      [
        'UPDATE key_destructions SET certificate = ?, calls = ?, destroyed_wall_ms = ? WHERE fingerprint = ?',
        JSON.stringify(certificate),
        calls,
        nowWallMs,
        fingerprint,
      ],
    ]);
  }

  /** Returns some condemned recordings that still have to be erased; none while a planned key still exists. */
  findUnerased(): Promise<readonly { readonly callId: string; readonly cause: string }[]> {
    return this.#store.readOnce(
      [
        `SELECT call_id AS callId, cause FROM expired_recordings WHERE erased_wall_ms IS NULL
        AND NOT EXISTS (SELECT 1 FROM key_destructions WHERE certificate IS NULL) LIMIT ?`,
        PAGE_SIZE,
      ],
      'strong',
    );
  }

  markErased(callIds: readonly string[], nowWallMs: number): Promise<void> {
    const listed = JSON.stringify(callIds);
    return this.#store.writeOnce([
      [`UPDATE expired_recordings SET erased_wall_ms = ? WHERE call_id IN ${LISTED}`, nowWallMs, listed],
      [`DELETE FROM rewrapped_calls WHERE call_id IN ${LISTED}`, listed],
    ]);
  }

  listDestructions(): Promise<readonly DestructionView[]> {
    return this.#store.readLatest([
      `SELECT fingerprint, vault_id AS vaultId, retention_class AS retentionClass, period, calls /* number */,
        destroyed_wall_ms AS destroyedWallMs /* number */ FROM key_destructions WHERE certificate IS NOT NULL
        ORDER BY destroyed_wall_ms DESC`,
    ]);
  }

  /** Lists the most recent erasures that followed the release of a hold. No certificate lists them. */
  listLateErasures(): Promise<readonly ErasureView[]> {
    return this.#store.readLatest([
      `SELECT call_id AS callId, erased_wall_ms AS erasedWallMs /* number */ FROM expired_recordings
        WHERE cause = 'holdReleased' AND erased_wall_ms IS NOT NULL ORDER BY erased_wall_ms DESC LIMIT ?`,
      ERASURES_SHOWN_MAX,
    ]);
  }

  async findCertificate(fingerprint: string): Promise<StoredCertificate | undefined> {
    const sql =
      'SELECT certificate /* string */ FROM key_destructions WHERE fingerprint = ? AND certificate IS NOT NULL';
    const [row] = await this.#store.readLatest([sql, fingerprint]);
    return row === undefined ? undefined : (JSON.parse(row.certificate) as StoredCertificate);
  }

  /** Counts the recording parts under each key, by fingerprint. One that is being archived counts twice. */
  async countParts(keys: readonly VaultKey[]): Promise<ReadonlyMap<string, number>> {
    const rows = await this.#store.readReplica([
      `SELECT fingerprint, COUNT(*) AS parts FROM recording_keys WHERE fingerprint IN ${LISTED} GROUP BY fingerprint`,
      fingerprintsOf(keys),
    ]);
    const counts = new Map(rows.map(({ fingerprint, parts }) => [fingerprint, parts]));
    for (const { tallies } of (await this.#store.port.archive?.list({ series: 'calls' })) ?? [])
      for (const { fingerprint } of keys.filter((key) => key.fingerprint in tallies))
        counts.set(fingerprint, (counts.get(fingerprint) ?? 0) + (tallies[fingerprint] ?? 0));
    return counts;
  }
}
