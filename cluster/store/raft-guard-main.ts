/**
 * Enforces mutual TLS on the Raft port. rqlited 8.26 accepts `-node-verify-client` but ignores it, so it listens on
 * loopback, and this process forwards only the connections that present a Raft certificate (docs/adr/0054).
 *
 *     node dist/cluster/store/raft-guard-main.js ADDRESS LOOPBACK_ADDRESS PORT CA CERTIFICATE KEY
 */
import { once } from 'node:events';
import { connect, createSecureContext, createServer, type TLSSocket } from 'node:tls';
import { RealClock } from '../base/clock.js';
import { lastEpochRaftPort } from '../base/epoch-ports.js';
import { describeErrorChain, isOperatingError } from '../base/errors.js';
import { readCredentials, type Credentials } from '../pki/credentials.js';

const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Detects a peer that lost power. Go's listeners use the same interval. */
const KEEPALIVE_MS = 15_000;
/** An outsider must not be able to fill the log. */
const LOG_INTERVAL_MS = 10_000;

const clock = new RealClock();
let loggedMs = -Infinity;

function logRefusal(error: Error, socket: TLSSocket): void {
  if (clock.monotonicMs() - loggedMs < LOG_INTERVAL_MS) return;
  loggedMs = clock.monotonicMs();
  // The type says Error, but the value is OpenSSL's code, or null.
  const problem = (socket.authorizationError as unknown as string | null) ?? error.message.trim();
  process.stderr.write(`refused a Raft connection: ${problem}\n`);
}

function forward(from: TLSSocket, to: TLSSocket): void {
  from.setNoDelay().pipe(to);
  // Raft reconnects and reports failures itself.
  from.on('error', () => from.destroy());
  from.on('close', () => {
    to.destroySoon();
  });
}

async function guard(
  address: string,
  loopback: string,
  port: number,
  credentials: Credentials,
): Promise<void> {
  const secureContext = createSecureContext(credentials);
  const server = createServer(
    {
      ...credentials,
      requestCert: true,
      rejectUnauthorized: true,
      minVersion: 'TLSv1.3',
      handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    },
    (peer) => {
      // The Raft CA issues only one name.
      const rqlited = connect({ host: loopback, port, secureContext, checkServerIdentity: () => undefined });
      forward(peer.setKeepAlive(true, KEEPALIVE_MS), rqlited);
      forward(rqlited, peer);
    },
  );
  server.on('tlsClientError', (error, socket) => {
    logRefusal(error, socket);
    socket.destroy();
  });
  await once(server.listen(port, address), 'listening');
  // Accepting fails while a flood of connections uses up the file descriptors.
  server.on('error', () => undefined);
}

/** Guards the ports of all epochs. rqlited listens behind only one of them (docs/adr/0055). */
async function main(): Promise<void> {
  const [address = '', loopback = '', portText = '', ca = '', cert = '', key = ''] = process.argv.slice(2);
  const credentials = await readCredentials({ ca, cert, key });
  const first = Number(portText);
  for (let port = first; port <= lastEpochRaftPort(first); port += 1)
    await guard(address, loopback, port, credentials);
}

main().catch((error: unknown) => {
  const summary = isOperatingError(error) ? `${error.message}\n${error.action}` : describeErrorChain(error);
  process.stderr.write(`${summary}\n`);
  process.exit(1);
});
