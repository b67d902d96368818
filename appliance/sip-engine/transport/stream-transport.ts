/** Manages all inbound and outbound TCP and TLS connections. */
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { Rng } from '#cluster/base/rng.js';
import type { WireSender } from '../transaction/transaction-port.js';
import { canonicalAddress } from './listen-address.js';
import type { SipFlow } from './sip-flow.js';
import { StreamConnection } from './stream-connection.js';
import { StreamListener } from './stream-listener.js';
import { TlsAcceptor } from './tls-acceptor.js';
import { checkTlsMaterial, clientTlsOptions } from './tls-material.js';
import { reportNotSent, type TransportContext } from './transport-context.js';
import type { ListenAddress, NotSentReason, RefusalReason, TlsMaterial } from './transport-port.js';

export interface StreamTransportOptions {
  readonly context: TransportContext;
  readonly rng: Rng;
  readonly tls: TlsMaterial | undefined;
  readonly onConnectionClosed: (flow: SipFlow) => void;
}

/** Time at shutdown for peers to read the last messages. */
const CLOSE_MS = 1000;
/** Each process draws its connection IDs from one of 2^20 ranges of 2^32 IDs. */
const RUNS = 2 ** 20;
const IDS_OF_RUN = 2 ** 32;

/** Key of interchangeable connections (RFC 3261 18.1.1). It includes the verified server name. */
function routeOf(flow: SipFlow): string {
  const { protocol, localAddress, localPort, remoteAddress, remotePort, serverName = '' } = flow;
  return [protocol, localAddress, localPort, remoteAddress, remotePort, serverName].join(' ');
}

export class StreamTransport {
  readonly #options: StreamTransportOptions;
  readonly #context: TransportContext;
  readonly #listeners: StreamListener[] = [];
  readonly #connections = new Map<number, StreamConnection>();
  readonly #byRoute = new Map<string, StreamConnection>();
  /** Raw accepted TCP sockets, including those still in the TLS handshake. */
  readonly #accepted = new Set<Socket>();
  #openedByUs = 0;
  #tls: TlsMaterial | undefined;
  #acceptor: TlsAcceptor | undefined;
  #lastId: number;

  constructor(options: StreamTransportOptions) {
    this.#options = options;
    this.#context = options.context;
    this.#tls = options.tls;
    // Start in a random range, so that a flow stored by a previous process or the partner cannot match another peer's
    // connection.
    this.#lastId = options.rng.integer(0, RUNS - 1) * IDS_OF_RUN;
  }

  get connections(): number {
    return this.#connections.size;
  }

  get handshakes(): number {
    return this.#acceptor?.handshakes ?? 0;
  }

  has(id: number): boolean {
    return this.#connections.has(id);
  }

  /**
   * Starts listening.
   * @returns The bound port.
   * @throws The system error, or SIP_BAD_CERTIFICATE.
   */
  async open({ protocol, address, port }: ListenAddress): Promise<number> {
    const isTls = protocol === 'tls';
    if (isTls) this.#acceptor ??= new TlsAcceptor(this.#context, checkTlsMaterial(this.#tls));
    const listener = await StreamListener.open({
      address,
      port,
      isPaused: isTls,
      onSocket: (socket, { port: localPort }) => {
        this.#accept(socket, { protocol, localAddress: address, localPort });
      },
      onError: (error) => {
        this.#context.log.write('warn', { err: error, address }, 'failed to accept a SIP connection');
      },
    });
    this.#listeners.push(listener);
    return listener.port;
  }

  /** @throws SIP_BAD_CERTIFICATE, in which case the old certificate stays in use. */
  replaceTls(material: TlsMaterial): void {
    this.#tls = checkTlsMaterial(material);
    this.#acceptor?.replace(material);
  }

  /** @throws If the port is invalid. */
  send(bytes: Buffer, flow: SipFlow, sender: WireSender): void {
    const { connectionId } = flow;
    const known =
      connectionId === undefined ? this.#byRoute.get(routeOf(flow)) : this.#connections.get(connectionId);
    if (known !== undefined && !known.isClosed) known.send(bytes, sender);
    else if (connectionId !== undefined) this.#refuseToSend(flow, sender, 'connectionGone');
    else if (this.#openedByUs >= this.#context.limits.outgoingConnectionsMax)
      this.#refuseToSend(flow, sender, 'tooManyConnections');
    else if (!this.#isListening(flow)) this.#refuseToSend(flow, sender, 'noTransport');
    else this.#dial(flow).send(bytes, sender);
  }

  dropConnectionsOf(address: string): void {
    for (const connection of this.#connections.values()) {
      if (connection.flow.localAddress === address) connection.destroy('notOwner');
    }
  }

  /** Closes all connections after flushing queued data, provided the peers read it promptly. Idempotent. */
  async close(): Promise<void> {
    const closed = this.#listeners.splice(0).map((listener) => listener.close());
    this.#acceptor?.close();
    const connections = [...this.#connections.values()];
    const timer = this.#context.clock.schedule(CLOSE_MS, () => {
      for (const connection of connections) connection.destroy();
    });
    for (const connection of connections) connection.end();
    await Promise.all([...closed, ...connections.map((connection) => connection.closed)]);
    timer.cancel();
  }

  #refuseToSend(flow: SipFlow, sender: WireSender, reason: NotSentReason): void {
    reportNotSent(this.#context, { flow, sender, reason });
  }

  #isListening(flow: SipFlow): boolean {
    return this.#listeners.some(
      ({ address, port }) => address === flow.localAddress && port === flow.localPort,
    );
  }

  #dial(flow: SipFlow): StreamConnection {
    const { protocol, localAddress, remoteAddress: host, remotePort: port } = flow;
    if (isIP(host) === 0) throw new Error(`${host} is not an IP address`);
    const where = { host, port, localAddress };
    this.#openedByUs += 1;
    try {
      if (protocol !== 'tls') return this.#add(flow, connect(where), 'connect');
      const options = clientTlsOptions(checkTlsMaterial(this.#tls), flow);
      return this.#add(flow, connectTls({ ...options, ...where }), 'secureConnect');
    } catch (error) {
      this.#openedByUs -= 1;
      throw error;
    }
  }

  #accept(socket: Socket, listen: Pick<SipFlow, 'protocol' | 'localAddress' | 'localPort'>): void {
    // The socket has no error listener until it becomes a connection, and it may be reset at any time.
    socket.on('error', () => undefined);
    const { remoteAddress, remotePort } = socket;
    const source = canonicalAddress(remoteAddress ?? '');
    const refusal = this.#refusalOf(source, listen.localAddress);
    if (refusal !== undefined || remoteAddress === undefined || remotePort === undefined) {
      if (refusal !== undefined) this.#context.meter.refused(refusal);
      if (refusal === 'tooManyOfSource' || refusal === 'tooManyConnections')
        this.#context.problems.note(source, 'tooManyConnections');
      socket.destroy();
      return;
    }
    this.#accepted.add(socket);
    socket.once('close', () => {
      this.#accepted.delete(socket);
      this.#context.guard.connectionClosed(source);
    });
    const flow: SipFlow = { isReliable: true, ...listen, remoteAddress: source, remotePort };
    if (listen.protocol !== 'tls') this.#addAccepted(flow, socket);
    else {
      this.#acceptor?.accept(socket, source, (secure) => {
        this.#addAccepted(flow, secure);
      });
    }
  }

  /** Returns the reason to reject a connection. If there is none, the guard has counted it. */
  #refusalOf(source: string, localAddress: string): RefusalReason | undefined {
    const { gate, guard, limits } = this.#context;
    if (!gate.isOwned(localAddress)) return 'notOwner';
    if (this.#accepted.size >= limits.connectionsMax) return 'tooManyConnections';
    return guard.refuseConnection(source);
  }

  #addAccepted(flow: SipFlow, socket: Socket): void {
    this.#context.meter.connectionAccepted();
    this.#add(flow, socket);
  }

  #add(flow: SipFlow, socket: Socket, openEvent?: 'connect' | 'secureConnect'): StreamConnection {
    this.#lastId += 1;
    const connection = new StreamConnection({
      context: this.#context,
      flow: { ...flow, connectionId: this.#lastId },
      socket,
      ...(openEvent === undefined ? {} : { openEvent }),
      onClosed: (closed) => {
        this.#forget(closed);
      },
    });
    this.#connections.set(this.#lastId, connection);
    this.#byRoute.set(routeOf(flow), connection);
    return connection;
  }

  #forget(connection: StreamConnection): void {
    const { flow, isAccepted } = connection;
    if (!isAccepted) this.#openedByUs -= 1;
    this.#connections.delete(flow.connectionId);
    const route = routeOf(flow);
    if (this.#byRoute.get(route) === connection) this.#byRoute.delete(route);
    this.#options.onConnectionClosed(flow);
  }
}
