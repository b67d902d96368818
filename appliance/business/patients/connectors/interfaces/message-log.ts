/**
 * The encrypted log of messages to and from hospital systems. An inbound message is logged in the transaction that applies
 * it to the patient index, and its unique digest is what recognises a duplicate on any node.
 */
import { randomUUID } from 'node:crypto';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import type { LoggedMessage, MessageContent } from '#cluster/contracts/business.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'his_messages.direction': LoggedMessage['direction'];
    'his_messages.outcome': LoggedMessage['outcome'];
  }
}

export type MessageEntry = Pick<LoggedMessage, 'interfaceId' | 'direction' | 'type' | 'outcome'> & {
  /** Where and when a queued message was received. Default: here and now. */
  readonly nodeId?: string;
  readonly wallMs?: number;
  readonly durationMs?: number;
  readonly content: { readonly [Name in keyof MessageContent]: MessageContent[Name] | undefined };
};

export interface MessageFilter {
  readonly interfaceId?: string;
  readonly onlyProblems?: boolean;
  readonly beforeId?: number;
  readonly limit: number;
}

const FIELD = 'his_messages.sealed';
export const TEXT_CHARACTERS_MAX = 16_384;
const LIST_MAX = 200;
const PENDING_MAX = 2000;
/** A write blocks all others, and a large Raft entry delays the heartbeats. */
const BATCH_BYTES = 256 * 1024;

const INSERT = `INSERT INTO his_messages
  (digest, interface_id, node_id, wall_ms, direction, type, outcome, duration_ms, sealed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`;

/** The type is stored in clear and comes from the sender, so anything that could be a name or a number is replaced. */
export function safeType(type: string): string {
  return /^[A-Za-z][\w^ ./:-]{0,47}$/.test(type) && !/\d{4}/.test(type) ? type : 'other';
}

export class MessageLog {
  readonly #context: FeatureContext;
  readonly #pending: Statement[] = [];
  readonly #writer: JobRunner;
  readonly #errorLog: PersistentErrorLog;

  constructor(context: FeatureContext) {
    this.#context = context;
    this.#writer = new JobRunner(context, { name: 'write-message-log', run: () => this.#writeAll() });
    this.#errorLog = new PersistentErrorLog(context.clock, 0);
  }

  /** Logs a message that changes nothing else. It is lost if the store is unavailable. */
  add(entry: MessageEntry): void {
    try {
      if (this.#pending.length >= PENDING_MAX) throw businessErrors.HIS_OVERLOADED({ count: PENDING_MAX });
      const [sql, ...values] = this.planInsert(randomUUID(), entry);
      // A write whose outcome is unknown is sent again.
      this.#pending.push([`${sql} ON CONFLICT DO NOTHING`, ...values]);
      void this.#writer.run();
    } catch (error) {
      this.#noteLoss(error);
    }
  }

  settle(): Promise<void> {
    return this.#writer.settle();
  }

  list({ interfaceId, onlyProblems, beforeId, limit }: MessageFilter): Promise<readonly LoggedMessage[]> {
    const sql = `SELECT id, interface_id AS interfaceId, node_id AS nodeId, wall_ms AS wallMs, direction, type, outcome,
        duration_ms AS durationMs FROM his_messages
      WHERE id < ? AND interface_id = COALESCE(?, interface_id) AND NOT (? AND outcome IN ('ok', 'duplicate'))
      ORDER BY id DESC LIMIT ?`;
    return this.#context.store.readLatest([
      sql,
      beforeId ?? Number.MAX_SAFE_INTEGER,
      interfaceId ?? null,
      onlyProblems === true,
      Math.min(limit, LIST_MAX),
    ]);
  }

  /** @throws HIS_NOT_FOUND */
  async getContent(id: number): Promise<MessageContent> {
    const { store, dataKey } = this.#context;
    const [row] = await store.readLatest(['SELECT sealed FROM his_messages WHERE id = ?', id]);
    if (row === undefined) throw businessErrors.HIS_NOT_FOUND({ what: 'message' });
    return JSON.parse(dataKey.decrypt(FIELD, row.sealed)) as MessageContent;
  }

  /** The statement fails if a message with this digest is in the log. */
  planInsert(digest: string, entry: MessageEntry): Statement {
    const { nodeId, dataKey, clock } = this.#context;
    const content = JSON.stringify(entry.content, (_name, value: unknown) =>
      typeof value === 'string' ? value.slice(0, TEXT_CHARACTERS_MAX) : value,
    );
    return [
      INSERT,
      digest,
      entry.interfaceId,
      entry.nodeId ?? nodeId,
      entry.wallMs ?? Math.floor(clock.wallMs()),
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
      const last = this.#pending.findIndex((one) => (bytes += one.join().length) >= BATCH_BYTES);
      try {
        await this.#context.store.write(this.#pending.splice(0, last < 0 ? Infinity : last + 1));
        this.#errorLog.end();
      } catch (error) {
        this.#noteLoss(error);
      }
    }
  }

  #noteLoss(error: unknown): void {
    if (this.#errorLog.isDue()) this.#context.log.warn({ err: error }, 'the message log is losing entries');
  }
}
