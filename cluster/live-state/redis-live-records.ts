/**
 * Stores live-state records in the local Redis, with one hash per kind. One write is in flight at a time, and it
 * carries all changes since the previous one. After a reconnect, all records are written again (continuity rule 10).
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { LiveRecordsStatus } from '../contracts/call-control-status.js';
import {
  LIVE_RECORDS_VERSION,
  LIVE_RECORD_KINDS,
  type LiveRecordKind,
  type LiveRecordsPort,
} from './live-records-port.js';
import { RedisConnection, type RedisAccess } from './redis-connection.js';

export interface RedisLiveRecordsOptions {
  readonly host: string;
  readonly port: number;
  readonly access?: RedisAccess;
  readonly clock: Clock;
  readonly log: Log;
}

const DEADLINE_MS = 500;
const RETRY_MS = 200;
/**
 * Batching delay, far below what the partner waits for. One write per change is expensive (measured: 6 of a call's 16
 * ms of CPU).
 */
const BATCH_DELAY_MS = 5;
/** Size limit of one write, in characters. */
const WRITE_MAX = 256 * 1024;

function keyOf(kind: string): string {
  return `records/${kind}`;
}

interface RecordKey {
  readonly kind: LiveRecordKind;
  readonly id: string;
}

interface SerialisedRecord extends RecordKey {
  /** Undefined if the record was removed. */
  readonly record: string | undefined;
}

export class RedisLiveRecords implements LiveRecordsPort {
  readonly #options: RedisLiveRecordsOptions;
  readonly #connection: RedisConnection;
  readonly #records = new Map<LiveRecordKind, Map<string, object>>(
    LIVE_RECORD_KINDS.map((kind) => [kind, new Map()]),
  );
  /** Records whose latest value has not been written to Redis. */
  readonly #unsent = new Map<string, RecordKey>();
  #isReachable = false;
  #isHeld = false;
  #writing: Promise<void> | undefined;
  #isClosed = false;

  constructor(options: RedisLiveRecordsOptions) {
    this.#options = options;
    this.#connection = new RedisConnection({
      ...options,
      deadlineMs: DEADLINE_MS,
      onUp: () => {
        this.#isReachable = true;
        this.#resendAll();
      },
      onDown: () => {
        this.#isReachable = false;
      },
    });
  }

  /** Resolves when connected, or after 500 ms. */
  open(): Promise<void> {
    return this.#connection.open();
  }

  /** Suspends writes until `isRead` resolves, so that the previous process's records can be read first. */
  holdUntil(isRead: Promise<unknown>): void {
    this.#isHeld = true;
    void isRead.then(() => {
      this.#isHeld = false;
      this.#wake();
    });
  }

  /**
   * Flushes pending changes for the next process, if Redis accepts them, and disconnects. Later changes are ignored.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#writing;
    this.#connection.close();
  }

  put(kind: LiveRecordKind, id: string, value: object): void {
    if (this.#isClosed) return;
    const known = this.#records.get(kind);
    if (known?.get(id) === value) return;
    known?.set(id, value);
    this.#change(kind, id);
  }

  remove(kind: LiveRecordKind, id: string): void {
    if (this.#isClosed) return;
    this.#records.get(kind)?.delete(id);
    this.#change(kind, id);
  }

  async all(kind: LiveRecordKind): Promise<ReadonlyMap<string, unknown>> {
    const texts = await this.#connection.request('read records', (client) => client.hGetAll(keyOf(kind)));
    const records = new Map<string, unknown>();
    for (const [id, text] of Object.entries(texts)) {
      try {
        records.set(id, JSON.parse(text));
      } catch {
        this.#options.log.error({ kind, id }, 'skipped a corrupt live-state record');
      }
    }
    return records;
  }

  status(): LiveRecordsStatus {
    return { isReachable: this.#isReachable, unsent: this.#unsent.size };
  }

  #change(kind: LiveRecordKind, id: string): void {
    this.#unsent.set(`${kind}/${id}`, { kind, id });
    this.#wake();
  }

  #wake(): void {
    if (this.#isHeld || this.#unsent.size === 0) return;
    this.#writing ??= this.#write();
  }

  #resendAll(): void {
    for (const [kind, records] of this.#records) for (const id of records.keys()) this.#change(kind, id);
  }

  /**
   * Takes as many changed records as fit into one write. Each is serialised with its latest value, since a call changes
   * several times in quick succession.
   */
  #take(): readonly SerialisedRecord[] {
    const taken: SerialisedRecord[] = [];
    let size = 0;
    for (const [key, { kind, id }] of this.#unsent) {
      if (size >= WRITE_MAX) break;
      const value = this.#records.get(kind)?.get(id);
      const record = value === undefined ? undefined : JSON.stringify({ ...value, v: LIVE_RECORDS_VERSION });
      taken.push({ kind, id, record });
      size += record?.length ?? 0;
      this.#unsent.delete(key);
    }
    return taken;
  }

  /** Never rejects. */
  async #write(): Promise<void> {
    const { clock, log } = this.#options;
    while (this.#unsent.size > 0) {
      await clock.sleep(BATCH_DELAY_MS);
      const taken = this.#take();
      try {
        await this.#connection.request('store records', (client) => {
          const batch = client.multi();
          for (const { kind, id, record } of taken) {
            if (record === undefined) batch.hDel(keyOf(kind), id);
            else batch.hSet(keyOf(kind), id, record);
          }
          return batch.exec();
        });
      } catch (error) {
        if (this.#isClosed) return;
        log.debug({ err: error, count: taken.length }, 'retrying the write of live-state records');
        for (const { kind, id } of taken) this.#change(kind, id);
        await clock.sleep(RETRY_MS);
      }
    }
    this.#writing = undefined;
  }
}
