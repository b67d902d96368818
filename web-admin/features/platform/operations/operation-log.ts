/**
 * Keeps this node's recent operations in one file, and copies them to the store in the background. Every save replaces
 * the file and one row, so heartbeats take no space. Reads combine the file with the local replica of the store.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import { isHistory } from '#cluster/store/seals/sealed-tables.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { isFinished, type Operation, type OperationLog } from '#ops/runner/plan.js';

export interface StoredOperationLogOptions {
  readonly file: {
    /** Returns undefined if the file does not exist. */
    read(): Promise<string | undefined>;
    /** Replaces the file atomically and durably. */
    write(text: string): Promise<void>;
  };
  readonly seals: Seals;
  readonly clock: Clock;
  readonly log: Log;
}

const READ_TIMEOUT_MS = 1000;
const RETRY_MS = 2000;
/** Finished operations stay in the file for a while, because the local replica may lag or be replaced by a failback. */
const FINISHED_KEPT = 10;

const IS_UNKNOWN =
  'NOT EXISTS (SELECT 1 FROM operations WHERE operation_id = ? AND (term, revision) >= (?, ?))';

const operationOf = (row: TableRow<'operations'>): Operation => JSON.parse(row.record) as Operation;

function rowOf(operation: Operation): TableRow<'operations'> {
  const { operationId, kind, state, term, revision } = operation;
  return { operation_id: operationId, kind, state, term, revision, record: JSON.stringify(operation) };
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
  readonly #inTurn = createSerialQueue();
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
    await this.#inTurn(() => this.#options.file.write(JSON.stringify(this.#own)));
  }

  async findUnfinished(): Promise<readonly Operation[]> {
    // Another node may have finished an operation that this node's file still shows as running.
    const ownIds = this.#own.filter((one) => !isFinished(one)).map(({ operationId }) => operationId);
    const known = await this.#read(ownIds, true);
    return known.filter((operation) => !isFinished(operation));
  }

  async find(operationId: string): Promise<Operation | undefined> {
    const known = await this.#read([operationId], false);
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
      (row) => (kind === null || row.kind === kind) && row.operation_id < before,
    );
    const own = this.#own.filter((one) => (kind === null || one.kind === kind) && one.operationId < before);
    return merge([...own, ...stored]).slice(0, limit);
  }

  async claim(operation: Operation): Promise<boolean> {
    const next = rowOf(operation);
    const row = await this.#options.seals.update('operations', next, (known) =>
      known === undefined || (operation.term > known.term && !isFinished(operationOf(known))) ? next : known,
    );
    const stored = row && operationOf(row);
    return stored?.term === operation.term && stored.nodeId === operation.nodeId && !isFinished(stored);
  }

  /** Returns the matching rows merged with all of this node's records. Works without the store. */
  async #read(ids: readonly string[], withUnfinished: boolean): Promise<readonly Operation[]> {
    const stored = await this.#query(
      'operation_id IN (SELECT value FROM json_each(?))',
      [JSON.stringify(ids)],
      ({ operation_id, state }) =>
        ids.includes(operation_id) || (withUnfinished && (state === 'running' || state === 'undoing')),
    ).catch(() => []);
    const known = merge([...this.#own, ...stored]);
    // Adopt newer records, so that an outdated one does not reappear while the store is unavailable.
    const ownIds = new Set(this.#own.map(({ operationId }) => operationId));
    this.#own = known.filter(({ operationId }) => ownIds.has(operationId));
    return known;
  }

  /** @param isWanted Selects among the sealed rows, as `condition` does in the history. */
  async #query(
    condition: string,
    parameters: readonly SqlValue[],
    isWanted: (row: TableRow<'operations'>) => boolean,
  ): Promise<Operation[]> {
    const { seals } = this.#options;
    const select: Statement = [`SELECT * FROM operations WHERE ${condition}`, ...parameters];
    return (await seals.readWithHistory('operations', select, READ_TIMEOUT_MS))
      .filter(isWanted)
      .map(operationOf);
  }

  async #write(operation: Operation): Promise<void> {
    const { seals, clock } = this.#options;
    const { operationId, term, revision } = operation;
    const row = rowOf(operation);
    await seals.update(
      'operations',
      row,
      (known) => (known === undefined || isNewer(operation, operationOf(known)) ? row : known),
      isHistory('operations', row, clock.wallMs())
        ? { condition: [IS_UNKNOWN, operationId, term, revision] }
        : {},
    );
  }

  async #send(): Promise<void> {
    if (this.#isSending) return;
    const { clock, log } = this.#options;
    this.#isSending = true;
    this.#retry?.cancel();
    try {
      while (this.#unsent.size > 0) {
        for (const sent of this.#unsent.values()) {
          await this.#write(sent);
          if (this.#unsent.get(sent.operationId) === sent) this.#unsent.delete(sent.operationId);
        }
      }
    } catch (error) {
      log.debug({ err: error }, 'cannot copy operations to the store yet');
      if (!this.#isStopped) this.#retry = clock.schedule(RETRY_MS, () => void this.#send());
    } finally {
      this.#isSending = false;
    }
  }
}
