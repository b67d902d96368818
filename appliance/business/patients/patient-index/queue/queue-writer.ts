/**
 * Appends inbound messages to the queue in the store, which takes one write and no read. The store accepts a position
 * only if it is above all earlier ones, so the positions have the order of the commits, whatever the nodes' clocks say.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import { JobRunner } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import type { FeatureContext } from '../../../base/feature.js';
import { businessErrors } from '../../../errors.js';
import type { QueueCursors } from './queue-cursors.js';
import { nextPosition, encryptMessage, type QueuedMessage, type SiteLocation } from './queued-message.js';

interface Pending {
  readonly message: QueuedMessage;
  readonly json: string;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** Beyond this, senders are told to keep their messages. */
export const QUEUED_MAX = 5000;
const MESSAGE_BYTES_MAX = 64 * 1024;
/** A write blocks all others, and a large Raft entry delays the heartbeats. */
const BATCH_CHARACTERS = 128 * 1024;
/** A message waits for at most two writes, and senders commonly give up after 10 s. */
const DEADLINE_MS = 4000;
const ATTEMPTS_MAX = 8;
/** Each further attempt leaves this many times more room for what the other node appends meanwhile. */
const LEAD_FACTOR = 8;
/** Keeps a forged row from driving the positions beyond the safe integers. */
const POSITIONS_PER_MS_MAX = 100;

const STATE = `SELECT MAX((SELECT IFNULL(MAX(position), 0) FROM his_queue),
    (SELECT IFNULL(MAX(last_position), 0) FROM his_queue_cursors)) AS head,
  (SELECT COUNT(*) FROM his_queue) AS count`;
/** Violates NOT NULL, and so fails the transaction, unless the message may be appended at this position. */
const APPEND = `INSERT INTO his_queue (position, interface_id, wall_ms, sealed) VALUES (?1, ?2, ?3,
  (SELECT ?4 FROM (${STATE}) WHERE head < ?1 AND count < ${String(QUEUED_MAX)}))`;

export class QueueWriter {
  readonly #context: FeatureContext;
  readonly #store: Store;
  readonly #location: SiteLocation;
  readonly #cursors: QueueCursors;
  readonly #pending: Pending[] = [];
  readonly #task: JobRunner;
  #lastPosition = 0;

  constructor(context: FeatureContext, location: SiteLocation, cursors: QueueCursors) {
    this.#cursors = cursors;
    this.#context = context;
    this.#store = context.store.within(DEADLINE_MS);
    this.#location = location;
    this.#task = new JobRunner(context, { name: 'write-message-queue', run: () => this.#writeAll() });
  }

  /**
   * Resolves once the message is committed. Concurrent calls share a transaction.
   * @returns False if it was not queued, because it is too large.
   * @throws HIS_OVERLOADED if the queue is full, and the errors of the store and the data key.
   */
  async append(message: QueuedMessage): Promise<boolean> {
    const json = JSON.stringify(message);
    if (Buffer.byteLength(json) > MESSAGE_BYTES_MAX) return false;
    await new Promise<void>((resolve, reject) => {
      this.#pending.push({ message, json, resolve, reject });
      void this.#task.run();
    });
    return true;
  }

  settle(): Promise<void> {
    return this.#task.settle();
  }

  async #writeAll(): Promise<void> {
    // Let the other messages of the same network read join the first one.
    await Promise.resolve();
    while (this.#pending.length > 0) {
      let characters = 0;
      const last = this.#pending.findIndex(({ json }) => (characters += json.length) >= BATCH_CHARACTERS);
      const batch = this.#pending.splice(0, last < 0 ? Infinity : last + 1);
      try {
        await this.#write(batch);
        for (const { resolve } of batch) resolve();
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
  }

  /** A write whose answer was lost is refused and then appended again. The indexer recognises the duplicates. */
  async #write(batch: readonly Pending[], attempt = 1): Promise<void> {
    if (attempt > 1) {
      const [state] = await this.#store.read([STATE]);
      const count = Number(state?.count);
      if (count + batch.length > QUEUED_MAX) throw businessErrors.HIS_OVERLOADED({ count });
      const limit = Math.floor(this.#context.clock.wallMs()) * POSITIONS_PER_MS_MAX;
      const head = Math.min(Number(state?.head), limit);
      this.#lastPosition = Math.max(this.#lastPosition, head + LEAD_FACTOR ** (attempt - 1));
    }
    try {
      await this.#store.write(batch.map((one) => this.#planAppend(one)));
    } catch (error) {
      if (!isOperatingError(error, 'STORE_REFUSED') || attempt >= ATTEMPTS_MAX) throw error;
      await this.#write(batch, attempt + 1);
    }
  }

  #planAppend({ message: { interfaceId, receivedWallMs }, json }: Pending): Statement {
    const { dataKey, clock } = this.#context;
    // A store that has been replaced has no cursors, but the processes remember them.
    const last = Math.max(this.#lastPosition, this.#cursors.positionOf(this.#location));
    const position = nextPosition(last, clock.wallMs(), this.#location);
    this.#lastPosition = position;
    return [APPEND, position, interfaceId, receivedWallMs, encryptMessage(dataKey, position, json)];
  }
}
