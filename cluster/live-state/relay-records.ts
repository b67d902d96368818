/**
 * What the local relay has written down of its calls for the partner's relay. Each is a key of the node's own Redis, in a
 * database of its own; the partner's relay learns of a call by the event that its change makes.
 */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { RedisConnection, type RedisAccess } from './redis-connection.js';

export interface RelayRecordsOptions {
  readonly host: string;
  readonly port: number;
  readonly database: number;
  readonly access?: RedisAccess;
  /** The relay has written a call anew. What happens while there is no connection is not told. */
  readonly onWritten?: (mediaCallId: string) => void;
  readonly clock: Clock;
  readonly log: Log;
}

const DEADLINE_MS = 500;
/**
 * Writes the first character over itself: the record stays as it is, and its event is made again (docs/media-relay.md,
 * trap B). A record that is not there must not be made.
 */
const TELL_AGAIN = `
local told = 0
for _, key in ipairs(KEYS) do
  if redis.call('EXISTS', key) == 1 then
    redis.call('SETRANGE', key, 0, '{')
    told = told + 1
  end
end
return told`;
const TELL_HERE = `
if redis.call('EXISTS', KEYS[1]) == 0 then return 0 end
redis.call('PUBLISH', ARGV[1] .. KEYS[1], 'set')
return 1`;
/**
 * Nothing is added to a record that the relay has written anew since, which is told again. One of the same length has the same
 * streams a few packets further, and what is added fits it.
 */
const COMPLETE = `
if redis.call('STRLEN', KEYS[1]) ~= tonumber(ARGV[1]) then return 0 end
redis.call('SETRANGE', KEYS[1], ARGV[1] - 1, ARGV[2] .. '}')
return 1`;

export class RelayRecords {
  readonly #database: number;
  readonly #connection: RedisConnection;
  /** Who listens can ask nothing on the same connection. */
  readonly #listening: RedisConnection | undefined;

  constructor(options: RelayRecordsOptions) {
    this.#database = options.database;
    this.#connection = new RedisConnection({ ...options, deadlineMs: DEADLINE_MS });
    const { onWritten } = options;
    if (onWritten !== undefined) this.#listening = this.#listen(options, onWritten);
  }

  async open(): Promise<void> {
    await Promise.all([this.#connection.open(), this.#listening?.open()]);
  }

  close(): void {
    this.#connection.close();
    this.#listening?.close();
  }

  #listen(options: RelayRecordsOptions, onWritten: (mediaCallId: string) => void): RedisConnection {
    const channel = `__keyevent@${String(options.database)}__:set`;
    const connection = new RedisConnection({
      ...options,
      deadlineMs: DEADLINE_MS,
      // Again after each reconnect: the same listener counts once.
      onUp: () => {
        connection
          .ask('listen to the relay', (client) => client.subscribe(channel, onWritten))
          .catch((error: unknown) => {
            options.log.debug({ err: error }, 'what the relay writes is not heard yet');
          });
      },
    });
    return connection;
  }

  /** @returns by media call id; those that are not there are left out @throws LIVE_STATE_AWAY */
  async read(mediaCallIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (mediaCallIds.length === 0) return new Map();
    const records = await this.#connection.ask('tell calls of the relay', (client) =>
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
   * Adds to a record what the relay has left out; the partner's relay hears of it.
   * @param record as it was read @param more in front of its last brace @throws LIVE_STATE_AWAY
   */
  async complete(mediaCallId: string, record: string, more: string): Promise<void> {
    await this.#connection.ask('complete a call of the relay', (client) =>
      client.eval(COMPLETE, {
        keys: [mediaCallId],
        arguments: [String(Buffer.byteLength(record)), more],
      }),
    );
  }

  /**
   * Of the local replica of the partner's records, which takes no writes: whoever listens to it is told that the call was written,
   * and this node's relay reads it.
   * @returns false: it is not written down @throws LIVE_STATE_AWAY
   */
  async tellHere(mediaCallId: string): Promise<boolean> {
    const told = await this.#connection.ask('tell a call of the relay here', (client) =>
      client.eval(TELL_HERE, { keys: [mediaCallId], arguments: [`__keyspace@${String(this.#database)}__:`] }),
    );
    return told === 1;
  }

  /** @returns how many of them are written down at all @throws LIVE_STATE_AWAY */
  async tellAgain(mediaCallIds: readonly string[]): Promise<number> {
    const told = await this.#connection.ask('tell calls of the relay again', (client) =>
      client.eval(TELL_AGAIN, { keys: [...mediaCallIds] }),
    );
    return Number(told);
  }
}
