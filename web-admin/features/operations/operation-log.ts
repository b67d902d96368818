/**
 * Keeps this node's recent operations in one file, and copies them to the store in the background. Every save replaces
 * the file and one row, so heartbeats take no space. Reads combine the file with the local replica of the store.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { ReadLevel, SqlValue, Statement, StorePort } from '../../../cluster/store/store-port.js';
import { isFinished, type Operation, type OperationLog } from '../../../ops/runner/plan.js';

export interface StoredOperationLogOptions {
  readonly file: {
    /** Returns undefined if the file does not exist. */
    read(): Promise<string | undefined>;
    /** Replaces the file atomically and durably. */
    write(text: string): Promise<void>;
  };
  readonly store: StorePort;
  readonly clock: Clock;
  readonly log: Log;
}

const READ_TIMEOUT_MS = 1000;
const WRITE_TIMEOUT_MS = 3000;
const RETRY_MS = 2000;
/** Finished operations stay in the file for a while, because the local replica may lag or be replaced by a failback. */
const FINISHED_KEPT = 10;

const UPSERT = `INSERT INTO operations (operation_id, kind, state, term, revision, record) VALUES (?, ?, ?, ?, ?, ?)
  ON CONFLICT (operation_id) DO UPDATE
  SET state = excluded.state, term = excluded.term, revision = excluded.revision, record = excluded.record`;
const IF_NEWER = 'WHERE (excluded.term, excluded.revision) > (term, revision)';
const IF_NEXT_TERM = "WHERE excluded.term > term AND state IN ('running', 'undoing')";

function upsert(operation: Operation, condition: string): Statement {
  const { operationId, kind, state, term, revision } = operation;
  return [`${UPSERT} ${condition}`, operationId, kind, state, term, revision, JSON.stringify(operation)];
}

function isNewer(one: Operation, other: Operation): boolean {
  return one.term === other.term ? one.revision > other.revision : one.term > other.term;
}

/** Returns the newest record of each operation. IDs sort chronologically, and the latest operation comes first. */
function merge(records: readonly Operation[]): readonly Operation[] {
  const newest = new Map<string, Operation>();
  for (const record of records) {
    const known = newest.get(record.operationId);
    if (known === undefined || isNewer(record, known)) newest.set(record.operationId, record);
  }
  return [...newest.values()].toSorted((a, b) => (a.operationId < b.operationId ? 1 : -1));
}

export class StoredOperationLog implements OperationLog {
  readonly #options: StoredOperationLogOptions;
  #own: readonly Operation[] = [];
  readonly #unsent = new Map<string, Operation>();
  #writing: Promise<unknown> = Promise.resolve();
  #isSending = false;
  #isStopped = false;
  #retry: Timer | undefined;

  constructor(options: StoredOperationLogOptions) {
    this.#options = options;
  }

  /** Never rejects: a damaged file must not keep the panel from starting. */
  async open(): Promise<void> {
    const { file, log } = this.#options;
    try {
      this.#own = merge(JSON.parse((await file.read()) ?? '[]') as Operation[]);
    } catch (error) {
      log.error({ err: error }, "cannot read this node's operations; using those in the store");
    }
    for (const operation of this.#own) this.#unsent.set(operation.operationId, operation);
    void this.#send();
  }

  stop(): void {
    this.#isStopped = true;
    this.#retry?.cancel();
  }

  /** The recent operations that this node has run, latest first. */
  get own(): readonly Operation[] {
    return this.#own;
  }

  async save(operation: Operation): Promise<void> {
    this.#unsent.set(operation.operationId, operation);
    this.#own = merge([operation, ...this.#own]).filter(
      (one, index) => index < FINISHED_KEPT || !isFinished(one) || this.#unsent.has(one.operationId),
    );
    void this.#send();
    const written = this.#writing.then(() => this.#options.file.write(JSON.stringify(this.#own)));
    this.#writing = written.catch(() => undefined);
    await written;
  }

  async findUnfinished(): Promise<readonly Operation[]> {
    // Another node may have finished an operation that this node's file still shows as running.
    const ownIds = this.#own.filter((one) => !isFinished(one)).map(({ operationId }) => operationId);
    const known = await this.#read(
      "state IN ('running', 'undoing') OR operation_id IN (SELECT value FROM json_each(?))",
      [JSON.stringify(ownIds)],
    );
    return known.filter((operation) => !isFinished(operation));
  }

  async find(operationId: string): Promise<Operation | undefined> {
    const known = await this.#read('operation_id = ?', [operationId]);
    return known.find((operation) => operation.operationId === operationId);
  }

  /**
   * Returns the latest operations, of one kind or of all.
   * @param before Returns only operations that started before the one with this ID.
   * @throws STORE_..., because a list of only this node's operations would look complete.
   */
  async list(filter: { kind?: string; before?: string; limit: number }): Promise<readonly Operation[]> {
    const { kind = null, before = '~', limit } = filter;
    const stored = await this.#query(
      '(? IS NULL OR kind = ?) AND operation_id < ? ORDER BY operation_id DESC LIMIT ?',
      [kind, kind, before, limit],
      'none',
    );
    const own = this.#own.filter((one) => (kind === null || one.kind === kind) && one.operationId < before);
    return merge([...own, ...stored]).slice(0, limit);
  }

  async claim(operation: Operation): Promise<boolean> {
    await this.#options.store.execute([upsert(operation, IF_NEXT_TERM)], WRITE_TIMEOUT_MS);
    const [stored] = await this.#query('operation_id = ?', [operation.operationId], 'strong');
    return stored?.term === operation.term && stored.nodeId === operation.nodeId && !isFinished(stored);
  }

  /** Returns the matching rows merged with all of this node's records. Works without the store. */
  async #read(condition: string, parameters: readonly SqlValue[]): Promise<readonly Operation[]> {
    const stored = await this.#query(condition, parameters, 'none').catch(() => []);
    const known = merge([...this.#own, ...stored]);
    // Adopt newer records, so that an outdated one does not reappear while the store is unavailable.
    const ownIds = new Set(this.#own.map(({ operationId }) => operationId));
    this.#own = known.filter(({ operationId }) => ownIds.has(operationId));
    return known;
  }

  async #query(condition: string, parameters: readonly SqlValue[], level: ReadLevel): Promise<Operation[]> {
    const rows = await this.#options.store.query(
      [`SELECT record FROM operations WHERE ${condition}`, ...parameters],
      level,
      level === 'none' ? READ_TIMEOUT_MS : WRITE_TIMEOUT_MS,
    );
    return rows.map((row) => JSON.parse(String(row['record'])) as Operation);
  }

  async #send(): Promise<void> {
    if (this.#isSending) return;
    const { store, clock, log } = this.#options;
    this.#isSending = true;
    this.#retry?.cancel();
    try {
      while (this.#unsent.size > 0) {
        const batch = [...this.#unsent.values()];
        await store.execute(
          batch.map((operation) => upsert(operation, IF_NEWER)),
          WRITE_TIMEOUT_MS,
        );
        for (const sent of batch)
          if (this.#unsent.get(sent.operationId) === sent) this.#unsent.delete(sent.operationId);
      }
    } catch (error) {
      log.debug({ err: error }, 'cannot copy operations to the store yet');
      if (!this.#isStopped) this.#retry = clock.schedule(RETRY_MS, () => void this.#send());
    } finally {
      this.#isSending = false;
    }
  }
}
