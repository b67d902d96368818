/**
 * The copies of all logs in the store. Anyone with write access to the store can change them, so this class promises
 * only the types of what it returns. Reads use the local replica unless stated otherwise. The older entries
 * are in the archive, but the heads and the last entry of each log never leave the store.
 */
import { findJson } from '../base/json.js';
import { findInvalidParam } from '../base/params.js';
import type { AuditEntry, SignedHead, StoredEntry } from '../contracts/audit.js';
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { addArchived, readHistory } from '../store/archive/history.js';
import { queryRows } from '../store/result-rows.js';
import type { ReadLevel, Row, SqlValue, Statement, StorePort } from '../store/store-port.js';
import type { AuditFilter } from './audit-port.js';
import { signedHeadSchema } from './verify-proof.js';

const DEADLINE_MS = 5000;
const PAGE_SIZE = 2000;
/** One head is kept for each block of this many entries, and for each certificate of the node. */
const BLOCK_SIZE = 4096;
const LOGS_MAX = 1000;
const COLUMNS = 'log_id, idx, entry, seal';
const CANDIDATES = "json_extract(entry, '$.detail.candidates')";
/** Without the subquery, SQLite prefers the index on the time and reads every entry. */
const AMONG_CANDIDATES = `instr(${CANDIDATES}, ?) AND wall_ms IN (SELECT wall_ms FROM audit_entries
  INDEXED BY audit_entries_candidates WHERE ${CANDIDATES} <> '' AND instr(${CANDIDATES}, ?))`;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

function entryOf(row: Row): StoredEntry {
  return {
    logId: textOf(row['log_id']),
    index: Number(row['idx']),
    text: textOf(row['entry']),
    seal: textOf(row['seal']),
  };
}

/** Sorts like `log_id, idx`. */
const placeOf = (row: Row): string => `${textOf(row['log_id'])} ${String(row['idx']).padStart(16, '0')}`;

/** Omits rows that hold no head. */
function headsOf(rows: readonly Row[]): readonly SignedHead[] {
  return rows
    .map((row) => findJson(textOf(row['head'])))
    .filter((value): value is SignedHead => findInvalidParam(signedHeadSchema, value) === undefined);
}

/** Adds a head, and removes the heads of its block that it makes redundant. */
function planHead(signed: SignedHead): readonly Statement[] {
  const { logId, size, rootHash } = signed.head;
  const [{ certificate }, count] = [signed.signature, signed.cosignatures.length];
  return [
    [
      `DELETE FROM audit_heads WHERE log_id = ? AND size >= ? AND (size < ? OR size = ? AND root_hash = ?)
       AND cosignatures <= ? AND json_extract(head, '$.signature.certificate') = ?`,
      logId,
      size - (size % BLOCK_SIZE),
      size,
      size,
      rootHash,
      count,
      certificate,
    ],
    [
      'INSERT INTO audit_heads (log_id, size, root_hash, cosignatures, head) VALUES (?, ?, ?, ?, ?)',
      logId,
      size,
      rootHash,
      count,
      JSON.stringify(signed),
    ],
  ];
}

export class AuditStore {
  readonly #store: StorePort;

  constructor(store: StorePort) {
    this.#store = store;
  }

  /** Writes entries together with a head that covers them. Existing entries are kept unless `isRepair` is set. */
  write(entries: readonly StoredEntry[], head: SignedHead, isRepair = false): Promise<void> {
    const sql = `INSERT OR ${isRepair ? 'REPLACE' : 'IGNORE'} INTO audit_entries (${COLUMNS}) VALUES (?, ?, ?, ?)`;
    const rows = entries.map(({ logId, index, text, seal }): Statement => [sql, logId, index, text, seal]);
    return this.#store.execute([...rows, ...planHead(head)], DEADLINE_MS);
  }

  /** Deletes the rows that lie outside a log of this size. */
  trim(logId: string, size: number): Promise<void> {
    return this.#store.execute(
      [
        ['DELETE FROM audit_entries WHERE log_id = ? AND (idx < 0 OR idx >= ?)', logId, size],
        ['DELETE FROM audit_heads WHERE log_id = ? AND size > ?', logId, size],
      ],
      DEADLINE_MS,
    );
  }

  async findLogIds(): Promise<readonly string[]> {
    // One index lookup per log, because DISTINCT would read every entry.
    const sql = `SELECT MIN(id) AS id FROM (SELECT MIN(log_id) AS id FROM audit_entries WHERE log_id > ?
      UNION ALL SELECT MIN(log_id) FROM audit_heads WHERE log_id > ?)`;
    const logIds: string[] = [];
    while (logIds.length < LOGS_MAX) {
      const after = logIds.at(-1) ?? '';
      const [row] = await this.#query([sql, after, after]);
      if (typeof row?.['id'] !== 'string') return logIds;
      logIds.push(row['id']);
    }
    throw new RangeError(`the store holds more than ${String(LOGS_MAX)} audit logs`);
  }

  /** Returns the highest index plus one. */
  async readEnd(logId: string, level: ReadLevel = 'none'): Promise<number> {
    const [row] = await this.#query(
      ['SELECT MAX(idx) AS last FROM audit_entries WHERE log_id = ?', logId],
      level,
    );
    return Math.min(Math.max(0, Number(row?.['last'] ?? -1) + 1), Number.MAX_SAFE_INTEGER);
  }

  async readHeads(logId: string, fromSize: number): Promise<readonly SignedHead[]> {
    const sql = 'SELECT head FROM audit_heads WHERE log_id = ? AND size >= ? ORDER BY size';
    return headsOf(await this.#query([sql, logId, fromSize]));
  }

  /** Returns the largest head for each certificate that the node has used. */
  async readNewestHeads(logId: string): Promise<readonly SignedHead[]> {
    const sql = `SELECT head, MAX(size) AS size FROM audit_heads WHERE log_id = ? AND json_valid(head)
      GROUP BY json_extract(head, '$.signature.certificate')`;
    return headsOf(await this.#query([sql, logId]));
  }

  /** Yields pages of entries in order. A `start` of 0 includes rows with a negative index. */
  async *readEntries(logId: string, start: number, end: number): AsyncGenerator<readonly StoredEntry[]> {
    let after: number | undefined = start === 0 ? Number.MIN_SAFE_INTEGER : start - 1;
    while (after !== undefined) {
      const { page, next } = await this.#readPage(logId, after, end);
      yield page;
      after = next;
    }
  }

  /** @returns `next` is the index after which to continue, if there may be more. */
  async #readPage(
    logId: string,
    after: number,
    end: number,
  ): Promise<{ readonly page: readonly StoredEntry[]; readonly next: number | undefined }> {
    const sql = `SELECT ${COLUMNS} FROM audit_entries WHERE log_id = ? AND idx > ? AND idx < ? ORDER BY idx LIMIT ?`;
    const stored = await queryRows(this.#store, [sql, logId, after, end, PAGE_SIZE], 'none', DEADLINE_MS);
    const firstOf = ({ tallies }: ArchiveManifest): number => tallies[`first ${logId}`] ?? Infinity;
    const hasLater = (file: ArchiveManifest): boolean =>
      firstOf(file) < end && (file.tallies[`last ${logId}`] ?? -Infinity) > after;
    const files = (await this.#store.archive?.list({ series: 'audit', isWanted: hasLater })) ?? [];
    if (files.length === 0) {
      const page = stored.map(entryOf);
      return { page, next: page[PAGE_SIZE - 1]?.index };
    }
    // The page ends where no source can have been cut short, so only the files of that range are opened.
    const archivedFrom = files.reduce((first, file) => Math.min(first, firstOf(file)), Infinity);
    const last = Math.min(
      end - 1,
      Math.max(after + 1, archivedFrom) + PAGE_SIZE - 1,
      stored[PAGE_SIZE - 1]?.idx ?? Infinity,
    );
    const rows = await addArchived(this.#store, stored, [sql, logId, after, last + 1, PAGE_SIZE], {
      series: 'audit',
      isWanted: (file) => hasLater(file) && firstOf(file) <= last,
      idOf: placeOf,
    });
    const page = rows.map(entryOf).filter(({ index }) => index <= last);
    return { page: page.sort((a, b) => a.index - b.index), next: last < end - 1 ? last : undefined };
  }

  async search(filter: AuditFilter): Promise<readonly StoredEntry[]> {
    const { before } = filter;
    const conditions: readonly (readonly [string, ...(SqlValue | undefined)[]])[] = [
      ['wall_ms >= ?', filter.fromWallMs ?? 0],
      ['wall_ms < ?', filter.toWallMs],
      ['actor = ?', filter.actor],
      // The unary plus makes SQLite prefer the index on the subject, which is far more selective.
      [filter.subject === undefined ? 'action = ?' : '+action = ?', filter.action],
      ['subject = ?', filter.subject],
      ['outcome = ?', filter.outcome],
      ['subject IN (SELECT value FROM json_each(?))', filter.subjects && JSON.stringify(filter.subjects)],
      ['+action IN (SELECT value FROM json_each(?))', filter.actions && JSON.stringify(filter.actions)],
      ["json_extract(entry, '$.detail.patient') = ?", filter.patient],
      [AMONG_CANDIDATES, filter.candidate, filter.candidate],
      ['(wall_ms, log_id, idx) < (?, ?, ?)', before?.wallMs, before?.logId, before?.index],
    ];
    const given = conditions.filter((one): one is Statement => one[1] !== undefined);
    const sql =
      `SELECT ${COLUMNS}, wall_ms FROM audit_entries WHERE ${given.map(([text]) => text).join(' AND ')}
      ORDER BY wall_ms DESC, log_id DESC, idx DESC LIMIT ?` as const;
    const lookup = filter.patient ?? filter.candidate ?? filter.subject ?? filter.actor ?? filter.action;
    const rows = await readHistory(
      this.#store,
      [sql, ...given.flatMap(([, ...values]) => values), filter.limit],
      {
        series: 'audit',
        fromWallMs: filter.fromWallMs,
        toWallMs: Math.min(filter.toWallMs ?? Infinity, before?.wallMs ?? Infinity),
        lookups: filter.subjects ?? (lookup === undefined ? undefined : [lookup]),
        idOf: placeOf,
        newest: { limit: filter.limit, timeOf: (row) => Number(row.wall_ms) },
      },
      DEADLINE_MS,
    );
    return rows.map(entryOf);
  }

  /**
   * Returns, from the leader, the oldest entries in the inbox that this node has to add to its log. Entries that are
   * already in a log are removed from the inbox.
   * @param owners The nodes whose entries are wanted.
   */
  async readInbox(
    owners: { readonly only: readonly string[] } | { readonly except: readonly string[] },
    limit: number,
  ): Promise<readonly AuditEntry[]> {
    const from = `FROM audit_inbox WHERE node ${'only' in owners ? 'IN' : 'NOT IN'} (SELECT value FROM json_each(?))`;
    const nodes = JSON.stringify('only' in owners ? owners.only : owners.except);
    if ((await this.#query([`SELECT 1 AS found ${from} LIMIT 1`, nodes])).length === 0) return [];
    const oldest = `${from} ORDER BY wall_ms, entry_id LIMIT ?`;
    const isLogged =
      'EXISTS (SELECT 1 FROM audit_entries WHERE audit_entries.entry_id = audit_inbox.entry_id)';
    await this.#store.execute(
      [
        [
          `DELETE FROM audit_inbox WHERE entry_id IN (SELECT entry_id ${oldest}) AND ${isLogged}`,
          nodes,
          limit,
        ],
      ],
      DEADLINE_MS,
    );
    const rows = await this.#query([`SELECT *, ${isLogged} AS is_logged ${oldest}`, nodes, limit], 'weak');
    return rows
      .filter((row) => !row['is_logged'])
      .map((row) => ({
        entryId: textOf(row['entry_id']),
        node: textOf(row['node']),
        wallMs: Number(row['wall_ms']) || 0,
        actor: textOf(row['actor']),
        action: textOf(row['action']),
        subject: textOf(row['subject']),
        outcome: textOf(row['outcome']) as AuditEntry['outcome'],
        detail: { ...(findJson(textOf(row['detail'])) as AuditEntry['detail']) },
      }));
  }

  #query(statement: Statement, level: ReadLevel = 'none'): Promise<readonly Row[]> {
    return this.#store.query(statement, level, DEADLINE_MS);
  }
}
