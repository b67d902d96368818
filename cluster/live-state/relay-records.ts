/**
 * Access to the call records that the local rtpengine writes for the partner's rtpengine. Each call is a key in a
 * dedicated database of the local Redis. The partner's rtpengine learns of a call through the keyspace notification for
 * that key.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { RedisConnection, subscribe, type RedisAccess } from './redis-connection.js';

export interface RelayRecordsOptions {
  readonly host: string;
  readonly port: number;
  readonly database: number;
  readonly access?: RedisAccess;
  /** Called when rtpengine writes a call. Writes that happen while disconnected are not reported. */
  readonly onWritten?: (mediaCallId: string) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const DEADLINE_MS = 500;
/**
 * Overwrites the first character with itself, which leaves the record unchanged but fires its notification again
 * (docs/developer/media-relay.md, trap B). A missing record must not be created.
 */
const RENOTIFY_SCRIPT = `
local told = 0
for _, key in ipairs(KEYS) do
  if redis.call('EXISTS', key) == 1 then
    redis.call('SETRANGE', key, 0, '{')
    told = told + 1
  end
end
return told`;
const NOTIFY_LOCAL_SCRIPT = `
if redis.call('EXISTS', KEYS[1]) == 0 then return 0 end
redis.call('PUBLISH', ARGV[1] .. KEYS[1], 'set')
return 1`;
/**
 * Appends only if the record's length is unchanged; a record that rtpengine has rewritten is reported again anyway. A
 * rewrite of the same length describes the same streams a few packets later, so the addition still fits.
 */
const COMPLETE_SCRIPT = `
if redis.call('STRLEN', KEYS[1]) ~= tonumber(ARGV[1]) then return 0 end
redis.call('SETRANGE', KEYS[1], ARGV[1] - 1, ARGV[2] .. '}')
return 1`;

export class RelayRecords {
  readonly #database: number;
  readonly #connection: RedisConnection;
  /** A separate connection, because a subscribed connection cannot run other commands. */
  readonly #listening: RedisConnection | undefined;

  constructor(options: RelayRecordsOptions) {
    this.#database = options.database;
    this.#connection = new RedisConnection({ ...options, deadlineMs: DEADLINE_MS });
    const { onWritten } = options;
    const channel = `__keyevent@${String(options.database)}__:set`;
    if (onWritten !== undefined)
      this.#listening = subscribe({ ...options, deadlineMs: DEADLINE_MS }, channel, onWritten);
  }

  async open(): Promise<void> {
    await Promise.all([this.#connection.open(), this.#listening?.open()]);
  }

  close(): void {
    this.#connection.close();
    this.#listening?.close();
  }

  /**
   * Reads call records, keyed by media call ID. Missing records are omitted.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async read(mediaCallIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (mediaCallIds.length === 0) return new Map();
    const records = await this.#connection.request('read rtpengine call records', (client) =>
      client.mGet([...mediaCallIds]),
    );
    return new Map(
      mediaCallIds.flatMap((id, index) => {
        const record = records[index];
        return typeof record === 'string' ? [[id, record] as const] : [];
      }),
    );
  }

  /**
   * Appends fields that rtpengine omitted from a record. The write notifies the partner's rtpengine.
   * @param record The record as it was read.
   * @param more Text to insert before the record's closing brace.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async complete(mediaCallId: string, record: string, more: string): Promise<void> {
    await this.#connection.request('complete an rtpengine call record', (client) =>
      client.eval(COMPLETE_SCRIPT, {
        keys: [mediaCallId],
        arguments: [String(Buffer.byteLength(record)), more],
      }),
    );
  }

  /**
   * Publishes a keyspace notification on the read-only local replica of the partner's records, so that this node's
   * rtpengine reads the call.
   * @returns False if the record does not exist.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async notifyLocal(mediaCallId: string): Promise<boolean> {
    const notified = await this.#connection.request('publish an rtpengine call record locally', (client) =>
      client.eval(NOTIFY_LOCAL_SCRIPT, {
        keys: [mediaCallId],
        arguments: [`__keyspace@${String(this.#database)}__:`],
      }),
    );
    return notified === 1;
  }

  /**
   * Fires the keyspace notification of each call again.
   * @returns How many of the records exist.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async renotify(mediaCallIds: readonly string[]): Promise<number> {
    const notified = await this.#connection.request('republish rtpengine call records', (client) =>
      client.eval(RENOTIFY_SCRIPT, { keys: [...mediaCallIds] }),
    );
    return Number(notified);
  }
}
