/**
 * RPC between hosts, over HTTPS with mutual TLS 1.3. A request is `POST /<method>` with the parameters as JSON. The
 * response is `{ result }`, or `{ error }` with an operational error. Methods are declared in cluster/contracts.
 * Both sides announce with `Accept` that they also read the binary form of rpc-body.ts.
 */
import { X509Certificate } from 'node:crypto';
import type { IncomingMessage, OutgoingMessage } from 'node:http';
import { Agent, createServer, request, type Server } from 'node:https';
import { createSecureContext, TLSSocket, type PeerCertificate } from 'node:tls';
import { baseErrors } from '../base/base-errors.js';
import { RealClock } from '../base/clock.js';
import { isOperatingError, OperatingError, type OperatingErrorFields } from '../base/errors.js';
import type { RpcMethods, RpcParams } from '../base/local-rpc.js';
import type { Log } from '../base/log.js';
import { createClient, type Client, type Contract } from '../base/contract.js';
import {
  checkPinnedServer,
  findServiceName,
  fingerprintOf,
  formatServiceName,
  type Credentials,
  type ServiceName,
} from './credentials.js';
import { pkiErrors } from './errors.js';
import { BINARY_TYPE, encodeBody, readBody } from './rpc-body.js';

const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Longer than the clients' idle timeout, so that the server never closes a connection that is about to be reused. */
const SERVER_IDLE_MS = 60_000;
const CLIENT_IDLE_MS = 30_000;
/** A network deadline passes in real time, even for a client on virtual time. */
const DEADLINE_CLOCK = new RealClock();

type Reply = { readonly result: unknown } | { readonly error: OperatingErrorFields };

const ACCEPT = `${BINARY_TYPE}, application/json`;
/** The connections whose server accepts the binary form. */
const BINARY_CONNECTIONS = new WeakSet<object>();

function acceptsBinary({ headers }: IncomingMessage): boolean {
  return headers.accept?.includes(BINARY_TYPE) === true;
}

function send(message: OutgoingMessage, value: unknown, isBinaryAccepted: boolean): void {
  const { type, body } = encodeBody(value, isBinaryAccepted);
  message.setHeader('accept', ACCEPT).setHeader('content-type', type).end(body);
}

export interface MtlsServerOptions {
  readonly credentials: Credentials;
  /** Returns the methods that an authenticated peer may call, usually built with `implement`. */
  readonly methodsFor: (peer: ServiceName) => RpcMethods;
  /** The methods for a client without a valid certificate. By default its handshake fails. */
  readonly anonymousMethods?: RpcMethods;
  readonly log: Log;
}

interface Peer {
  readonly name: ServiceName;
  readonly fingerprint: string;
}

/** Parsing a certificate costs more than a small request, and TLS 1.3 cannot change it within a connection. */
const PEERS = new WeakMap<object, Peer | undefined>();

function findPeer({ socket }: IncomingMessage): Peer | undefined {
  if (socket instanceof TLSSocket && !PEERS.has(socket)) {
    // A resumed session without a certificate counts as authorised.
    const { raw }: Partial<PeerCertificate> = socket.authorized ? socket.getPeerCertificate() : {};
    const certificate = raw && new X509Certificate(raw);
    const name = certificate && findServiceName(certificate);
    PEERS.set(socket, name && { name, fingerprint: fingerprintOf(certificate.publicKey) });
  }
  return PEERS.get(socket);
}

/** The pins are checked for each request, so that a revocation also ends the use of an open connection. */
function methodsOf(peer: Peer | undefined, options: MtlsServerOptions): RpcMethods {
  if (peer === undefined) return options.anonymousMethods ?? {};
  const { members } = options.credentials;
  const name = formatServiceName(peer.name);
  if (members === undefined || members.pins[name] === peer.fingerprint) return options.methodsFor(peer.name);
  if (members.revoked.includes(peer.fingerprint)) throw pkiErrors.PKI_REVOKED({ peer: name });
  return {};
}

async function dispatch(message: IncomingMessage, options: MtlsServerOptions): Promise<unknown> {
  const peer = findPeer(message);
  const method = (message.url ?? '').slice(1);
  const methods = methodsOf(peer, options);
  const handle = Object.hasOwn(methods, method) ? methods[method] : undefined;
  if (handle === undefined) {
    throw pkiErrors.PKI_FORBIDDEN({
      peer: peer === undefined ? 'the peer' : formatServiceName(peer.name),
      method,
    });
  }
  const params = await readBody(message).catch((error: unknown) => {
    throw baseErrors.RPC_BAD_REQUEST({ problem: (error as Error).message, example: '{}' }, error);
  });
  return handle(params as RpcParams);
}

function toReply(error: unknown, log: Log): Reply {
  if (isOperatingError(error)) {
    const { code, message, action, retryable } = error;
    return { error: { code, message, action, retryable } };
  }
  log.error({ err: error }, 'RPC handler failed');
  const action = "Check the service's log, and report the fault.";
  return { error: { code: 'INTERNAL', message: 'internal error', action, retryable: false } };
}

/** Creates a server that is not listening yet. It accepts only clients with a valid certificate from the cluster CA. */
export function createMtlsServer(options: MtlsServerOptions): Server {
  const server = createServer(
    {
      ...options.credentials,
      requestCert: true,
      rejectUnauthorized: options.anonymousMethods === undefined,
      minVersion: 'TLSv1.3',
      handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    },
    (message, response) => {
      void dispatch(message, options)
        .then(
          (result): Reply => ({ result }),
          (error: unknown) => toReply(error, options.log),
        )
        .then((reply) => {
          send(response, reply, acceptsBinary(message));
        });
    },
  );
  let { cert, ca } = options.credentials;
  server.prependListener('connection', () => {
    if (cert === options.credentials.cert && ca === options.credentials.ca) return;
    ({ cert, ca } = options.credentials);
    server.setSecureContext({ ...options.credentials, minVersion: 'TLSv1.3' });
  });
  server.keepAliveTimeout = SERVER_IDLE_MS;
  return server;
}

export interface MtlsClientOptions {
  readonly credentials: Credentials;
  /** The name that the server's certificate must have. */
  readonly peer: ServiceName;
  readonly address: string;
  readonly port: number;
  /** For each call, including the connection setup. */
  readonly deadlineMs: number;
  /** Overrides `deadlineMs`, keyed by method. */
  readonly methodDeadlinesMs?: Readonly<Record<string, number>>;
}

/**
 * Creates a client that reuses its connections. Idle connections do not keep the process alive.
 * Each call throws the server's `OperatingError`, or PKI_PEER_UNREACHABLE.
 */
export function mtlsClient<C extends Contract>(options: MtlsClientOptions): Client<C> {
  const { credentials, address, port } = options;
  const peer = formatServiceName(options.peer);
  let current: { readonly agent: Agent; readonly credentials: Credentials } | undefined;
  const getAgent = (): Agent => {
    if (
      current?.credentials.cert !== credentials.cert ||
      current.credentials.ca !== credentials.ca ||
      current.credentials.members !== credentials.members
    ) {
      const agent = new Agent({
        secureContext: createSecureContext(credentials),
        servername: peer,
        checkServerIdentity: checkPinnedServer(credentials),
        keepAlive: true,
        timeout: CLIENT_IDLE_MS,
      });
      current = { agent, credentials: { ...credentials } };
    }
    return current.agent;
  };
  const post = (method: string, params: RpcParams): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const deadlineMs = options.methodDeadlinesMs?.[method] ?? options.deadlineMs;
      const outgoing = request(
        { agent: getAgent(), host: address, port, method: 'POST', path: `/${method}` },
        (response) => {
          if (acceptsBinary(response)) BINARY_CONNECTIONS.add(response.socket);
          readBody(response).then(resolve, reject);
        },
      );
      // Unlike AbortSignal.timeout, this timer does not wake the process after the answer.
      const timer = DEADLINE_CLOCK.schedule(deadlineMs, () => {
        outgoing.destroy(new Error(`no answer within ${String(deadlineMs)} ms`));
      });
      outgoing
        .on('error', reject)
        .on('close', () => {
          timer.cancel();
        })
        .on('socket', (socket) => {
          try {
            send(outgoing, params, BINARY_CONNECTIONS.has(socket));
          } catch (error) {
            outgoing.destroy(error as Error);
          }
        });
    });
  return createClient<C>(async (method, params) => {
    const reply = (await post(method, params).catch((error: unknown) => {
      const problem = (error as Error).message;
      throw pkiErrors.PKI_PEER_UNREACHABLE({ peer, address: `${address}:${String(port)}`, problem }, error);
    })) as Reply;
    if ('error' in reply) throw new OperatingError(reply.error);
    return reply.result;
  });
}
