/**
 * Stores the records of a service address as one Redis hash with a field per record. Measured against one key per
 * record, reads cost the same and writes a third less. One command also reads or lists an address atomically, whereas
 * SCAN visits every key in the database. The hashes are in database 0, because rtpengine would treat each write in
 * databases 1 and 2 as a call update.
 */
import type { Client, RedisConnection } from './redis-connection.js';
import type { RecordChange } from './unsent-records.js';

export interface StoredRecord {
  readonly key: string;
  readonly record: string;
}

function hashOf(addressId: string): string {
  return `sip:${addressId}`;
}

/** Merges consecutive changes of the same address and type into one command, preserving their order. */
function commandsOf(changes: readonly RecordChange[]): readonly string[][] {
  const commands: string[][] = [];
  let last: string[] = [];
  for (const { addressId, key, record } of changes) {
    const head = [record === undefined ? 'HDEL' : 'HSET', hashOf(addressId)] as const;
    if (last[0] !== head[0] || last[1] !== head[1]) {
      last = [...head];
      commands.push(last);
    }
    last.push(...(record === undefined ? [key] : [key, record]));
  }
  return commands;
}

/**
 * Pipelines the changes, followed by a WAIT if `waitMs` is given.
 * @returns The number of replicas that acknowledged all writes, or 0 if no WAIT was sent.
 */
export async function runExchange(
  client: Client,
  changes: readonly RecordChange[],
  waitMs: number | undefined,
): Promise<number> {
  const writes = commandsOf(changes).map((words) => client.sendCommand(words));
  // WAIT must follow the writes: it covers only earlier commands on the same connection.
  const [held] = await Promise.all([waitMs === undefined ? 0 : client.wait(1, waitMs), ...writes]);
  return held;
}

/** @throws LIVE_STATE_UNAVAILABLE */
export async function readRecords(
  connection: RedisConnection,
  addressId: string,
): Promise<readonly StoredRecord[]> {
  const fields = await connection.request('read records', (client) => client.hGetAll(hashOf(addressId)));
  return Object.entries(fields).map(([key, record]) => ({ key, record }));
}

/** @throws LIVE_STATE_UNAVAILABLE */
export async function listKeys(connection: RedisConnection, addressId: string): Promise<readonly string[]> {
  return connection.request('list records', (client) => client.hKeys(hashOf(addressId)));
}
