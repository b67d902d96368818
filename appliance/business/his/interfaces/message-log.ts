/**
 * The encrypted log of messages to and from hospital systems. An inbound message is logged in the transaction that applies
 * it to the patient index, and its unique digest is what recognises a duplicate on any node. Messages that arrive during a
 * commit share the next one.
 */
import { randomUUID } from 'node:crypto';
import { isOperatingError } from '../../../../cluster/base/errors.js';
import { PersistentErrorLog } from '../../../../cluster/base/persistent-error-log.js';
import type { LoggedMessage, MessageContent } from '../../../../cluster/contracts/business.js';
import type { Statement } from '../../../../cluster/store/store-port.js';
import { BackgroundTask } from '../../base/background-task.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';

export type MessageEntry = Pick<LoggedMessage, 'interfaceId' | 'direction' | 'type' | 'outcome'> & {
  readonly durationMs?: number;
  readonly content: { readonly [Name in keyof MessageContent]: MessageContent[Name] | undefined };
};

export interface MessageFilter {
  readonly interfaceId?: string;
  readonly onlyProblems?: boolean;
  readonly beforeId?: number;
  readonly limit: number;
}

interface Pending {
  readonly statements: readonly Statement[];
  readonly bytes: number;
  readonly resolve: (result: 'stored' | 'duplicate') => void;
  readonly reject: (error: unknown) => void;
}

const FIELD = 'his_messages.sealed';
const TEXT_CHARACTERS_MAX = 16_384;
const LIST_MAX = 200;
const PENDING_MAX = 2000;
/** A write blocks all others, and a large Raft entry delays the heartbeats. */
const BATCH_BYTES = 256 * 1024;

const INSERT = `INSERT INTO his_messages
  (digest, interface_id, node_id, wall_ms, direction, type, outcome, duration_ms, sealed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`;

/** The type is stored in clear and comes from the sender, so anything that could be a name or a number is replaced. */
function safeType(type: string): string {
  return /^[A-Za-z][\w^ ./:-]{0,47}$/.test(type) && !/\d{4}/.test(type) ? type : 'other';
}

export class MessageLog {
  readonly #context: FeatureContext;
  readonly #pending: Pending[] = [];
  readonly #writer: BackgroundTask;
  readonly #errorLog: PersistentErrorLog;

  constructor(context: FeatureContext) {
    this.#context = context;
    this.#writer = new BackgroundTask('write the message log', context.log, () => this.#writeAll());
    this.#errorLog = new PersistentErrorLog(context.clock, 0);
  }

  /**
   * Logs a message and executes its statements atomically, unless a message with this digest is in the log.
   * @throws HIS_OVERLOADED, or the errors of the store and the data key.
   */
  commit(
    digest: string,
    entry: MessageEntry,
    effects: readonly Statement[],
  ): Promise<'stored' | 'duplicate'> {
    return new Promise((resolve, reject) => {
      if (this.#pending.length >= PENDING_MAX) throw businessErrors.HIS_OVERLOADED({ count: PENDING_MAX });
      const statements = [this.#planInsert(digest, entry), ...effects];
      const bytes = statements.flat().reduce<number>((sum, part) => sum + String(part).length, 0);
      this.#pending.push({ statements, bytes, resolve, reject });
      this.#writer.wake();
    });
  }

  /** Logs a message that changes nothing else. It is lost if the store is unavailable. */
  add(entry: MessageEntry): void {
    this.commit(randomUUID(), entry, []).then(
      () => this.#errorLog.end(),
      (error: unknown) => {
        if (this.#errorLog.isDue())
          this.#context.log.warn({ err: error }, 'the message log is losing entries');
      },
    );
  }

  settle(): Promise<void> {
    return this.#writer.settle();
  }

  async list({
    interfaceId,
    onlyProblems,
    beforeId,
    limit,
  }: MessageFilter): Promise<readonly LoggedMessage[]> {
    const sql = `SELECT id, interface_id AS interfaceId, node_id AS nodeId, wall_ms AS wallMs, direction, type, outcome,
        duration_ms AS durationMs FROM his_messages
      WHERE id < ? AND interface_id = COALESCE(?, interface_id) AND NOT (? AND outcome IN ('ok', 'duplicate'))
      ORDER BY id DESC LIMIT ?`;
    const rows = await this.#context.store.readLatest([
      sql,
      beforeId ?? Number.MAX_SAFE_INTEGER,
      interfaceId ?? null,
      onlyProblems === true,
      Math.min(limit, LIST_MAX),
    ]);
    return rows as unknown as readonly LoggedMessage[];
  }

  /** @throws HIS_NOT_FOUND */
  async getContent(id: number): Promise<MessageContent> {
    const { store, dataKey } = this.#context;
    const [row] = await store.readLatest(['SELECT sealed FROM his_messages WHERE id = ?', id]);
    if (row === undefined) throw businessErrors.HIS_NOT_FOUND({ what: 'message' });
    return JSON.parse(dataKey.decrypt(FIELD, String(row['sealed']))) as MessageContent;
  }

  #planInsert(digest: string, entry: MessageEntry): Statement {
    const { nodeId, dataKey, clock } = this.#context;
    const content = JSON.stringify(entry.content, (_name, value: unknown) =>
      typeof value === 'string' ? value.slice(0, TEXT_CHARACTERS_MAX) : value,
    );
    return [
      INSERT,
      digest,
      entry.interfaceId,
      nodeId,
      Math.floor(clock.wallMs()),
      entry.direction,
      safeType(entry.type),
      entry.outcome,
      entry.durationMs === undefined ? null : Math.round(entry.durationMs),
      dataKey.encrypt(FIELD, content),
    ];
  }

  async #writeAll(): Promise<void> {
    // Let the other messages of the same network read join the first one.
    await Promise.resolve();
    while (this.#pending.length > 0) {
      let bytes = 0;
      const last = this.#pending.findIndex((one) => (bytes += one.bytes) >= BATCH_BYTES);
      await this.#write(this.#pending.splice(0, last < 0 ? Infinity : last + 1));
    }
  }

  /** A duplicate fails the whole transaction, which is then split in halves until the duplicate is alone. */
  async #write(batch: readonly Pending[]): Promise<void> {
    try {
      await this.#context.store.write(batch.flatMap(({ statements }) => statements));
      for (const { resolve } of batch) resolve('stored');
    } catch (error) {
      const isRefused = isOperatingError(error, 'STORE_REFUSED');
      if (isRefused && batch.length > 1) {
        const half = Math.floor(batch.length / 2);
        await this.#write(batch.slice(0, half));
        await this.#write(batch.slice(half));
      } else if (isRefused && String(error.details['problem']).includes('his_messages.digest')) {
        for (const { resolve } of batch) resolve('duplicate');
      } else {
        for (const { reject } of batch) reject(error);
      }
    }
  }
}
