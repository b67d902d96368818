/** Streams a whole SQLite database from or to one rqlited. The rqlite-js package would hold it in memory. */
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { describeErrorChain } from '../base/errors.js';
import { clusterErrors } from '../errors.js';
import type { StoreCredentials } from './rqlite-client.js';

export interface StoreEndpoint {
  readonly host: string;
  readonly port: number;
  readonly serverName: string;
  readonly credentials: StoreCredentials;
}

async function send(
  { host, port, serverName, credentials }: StoreEndpoint,
  path: string,
  signal: AbortSignal,
  body?: AsyncIterable<Uint8Array>,
): Promise<IncomingMessage> {
  const { tls, username, password } = credentials;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const method = body === undefined ? 'GET' : 'POST';
    const auth = `${username}:${password}`;
    const options = { ...tls, host, port, servername: serverName, path, method, auth, signal, agent: false };
    const outgoing = request(options, resolve).on('error', reject);
    pipeline(body ?? [], outgoing).catch(reject);
  }).catch((error: unknown) => {
    throw clusterErrors.STORE_UNAVAILABLE({ host, port, problem: describeErrorChain(error) }, error);
  });
  if (response.statusCode === 200) return response;
  const answer = (await text(response)).trim();
  const problem =
    response.statusCode === 401
      ? `"${username}" may not copy the database; issue the files of all nodes again with "wardline ca issue"`
      : answer;
  throw clusterErrors.STORE_UNAVAILABLE({ host, port, problem });
}

/**
 * Reads the node's own replica. Without `noleader` the file would come from the leader, which cuts it off after 30 s
 * without an error (measured).
 * @throws STORE_UNAVAILABLE
 */
export function downloadDatabase(endpoint: StoreEndpoint, signal: AbortSignal): Promise<IncomingMessage> {
  return send(endpoint, '/db/backup?noleader', signal);
}

/**
 * Replaces the database of an rqlited that is the only member of its cluster.
 * @throws STORE_UNAVAILABLE
 */
export async function bootDatabase(
  endpoint: StoreEndpoint,
  file: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<void> {
  await text(await send(endpoint, '/boot', signal, file));
}
