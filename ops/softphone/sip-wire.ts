/** SIP transport of a user agent: a UDP socket, or inbound and outbound TCP or TLS connections. */
import { createSocket, type Socket } from 'node:dgram';
import { connect as connectTcp, createServer, isIPv4, type Server, type Socket as TcpSocket } from 'node:net';
import {
  connect as connectTls,
  createSecureContext,
  createServer as createTlsServer,
  type SecureContext,
} from 'node:tls';
import { RecentMap } from './recent-map.js';
import { takeFromStream } from './sip-text.js';

/** One TLS context shared by all connections, because a hundred phones reconnect after a takeover. */
let secureContext: SecureContext | undefined;
const REPEATED_MAX = 1000;
/** Limit on unanswered requests per connection, sized for a phone with many concurrent calls. */
const UNANSWERED_MAX = 50;
/**
 * Idle time before a keep-alive. Without it an idle phone never notices that its server has moved to another machine
 * (RFC 5626 3.5.1).
 */
const PING_MS = 10_000;

export type WireProtocol = 'udp' | 'tcp' | 'tls';

export interface HostPort {
  readonly address: string;
  readonly port: number;
}

/** Key and certificate in PEM format. */
export interface WireCertificate {
  readonly key: string;
  readonly cert: string;
}

export interface Wire {
  readonly protocol: WireProtocol;
  /** The local address, as used in Via and Contact. */
  readonly local: HostPort;
  /** Never throws. A message that cannot be sent is dropped, as on a network. */
  send(text: string, to: HostPort): void;
  close(): void;
}

export interface WireOptions {
  readonly protocol: WireProtocol;
  /** Port 0 picks a free port. */
  readonly local: HostPort;
  /** Server certificate. Without it, inbound TLS connections are impossible. */
  readonly certificate: WireCertificate | undefined;
  readonly onMessage: (text: string, from: HostPort) => void;
  /** Called when an outbound connection closes unexpectedly. */
  readonly onLost?: (peer: HostPort) => void;
}

function isReachable({ address, port }: HostPort): boolean {
  return isIPv4(address) && Number.isInteger(port) && port > 0 && port < 65_536;
}

async function openUdp({ local, onMessage }: WireOptions): Promise<Wire> {
  const socket: Socket = createSocket({ type: 'udp4', recvBufferSize: 1 << 20 });
  socket.on('message', (bytes, { address, port }) => {
    onMessage(bytes.toString('utf8'), { address, port });
  });
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject);
    socket.bind(local.port, local.address, resolve);
  });
  socket.removeAllListeners('error');
  socket.on('error', () => undefined);
  let isOpen = true;
  return {
    protocol: 'udp',
    local: { address: local.address, port: socket.address().port },
    send: (text, to) => {
      if (isOpen && isReachable(to)) socket.send(text, to.port, to.address, () => undefined);
    },
    close: () => {
      if (!isOpen) return;
      isOpen = false;
      socket.close();
    },
  };
}

/**
 * Reads messages from a stream. Decodes UTF-8 only once a message is complete, because a chunk may end inside a
 * character.
 */
function readStream(socket: TcpSocket, from: HostPort, onMessage: WireOptions['onMessage']): void {
  let pending = '';
  socket.setEncoding('latin1');
  socket.on('data', (chunk: string) => {
    let taken = takeFromStream(pending + chunk);
    pending += chunk;
    for (; typeof taken === 'object'; taken = takeFromStream(pending)) {
      pending = taken.rest;
      onMessage(Buffer.from(taken.message, 'latin1').toString('utf8'), from);
    }
    if (taken === 'hopeless') socket.destroy();
  });
}

class StreamWire implements Wire {
  readonly protocol: WireProtocol;
  readonly #options: WireOptions;
  readonly #server: Server;
  readonly #open = new Map<string, TcpSocket>();
  /** The most recent requests on each connection that have had no response. */
  readonly #unanswered = new Map<TcpSocket, string[]>();
  /** Requests that have already been resent once. */
  readonly #repeated = new RecentMap<true>(REPEATED_MAX);
  #isOpen = true;

  constructor(options: WireOptions) {
    this.#options = options;
    this.protocol = options.protocol;
    const accept = (socket: TcpSocket): void => {
      this.#track(socket, { address: socket.remoteAddress ?? '', port: socket.remotePort ?? 0 });
    };
    const { protocol, certificate } = options;
    this.#server = protocol === 'tls' ? createTlsServer({ ...certificate }, accept) : createServer(accept);
  }

  async listen(): Promise<void> {
    const { port, address } = this.#options.local;
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen(port, address, resolve);
    });
  }

  get local(): HostPort {
    const { address, port } = this.#options.local;
    const bound = this.#server.address();
    return { address, port: typeof bound === 'object' && bound !== null ? bound.port : port };
  }

  /** Sends over the existing connection to the destination, or opens a new one. */
  send(text: string, to: HostPort): void {
    if (!isReachable(to)) return;
    const known = this.#open.get(nameOf(to));
    const socket = known?.writable === true ? known : this.#connect(to);
    socket.write(text);
    if (text.startsWith('SIP/2.0')) return;
    const unanswered = this.#unanswered.get(socket) ?? [];
    this.#unanswered.set(socket, [...unanswered, text].slice(-UNANSWERED_MAX));
  }

  close(): void {
    this.#isOpen = false;
    for (const socket of this.#open.values()) socket.destroy();
    this.#server.close();
  }

  #connect(to: HostPort): TcpSocket {
    const options = { host: to.address, port: to.port, localAddress: this.#options.local.address };
    const socket =
      this.protocol === 'tls'
        ? connectTls({
            ...options,
            rejectUnauthorized: false,
            secureContext: (secureContext ??= createSecureContext()),
          })
        : connectTcp(options);
    this.#track(socket, to);
    socket.setTimeout(PING_MS, () => socket.write('\r\n\r\n'));
    socket.on('close', () => {
      if (this.#isOpen) this.#options.onLost?.(to);
    });
    return socket;
  }

  #track(socket: TcpSocket, peer: HostPort): void {
    const name = nameOf(peer);
    this.#open.set(name, socket);
    socket.setNoDelay();
    this.#unanswered.set(socket, []);
    readStream(socket, peer, (text, from) => {
      const branch = /;branch=([^;,\s]+)/i.exec(text)?.[1];
      const unanswered = this.#unanswered.get(socket) ?? [];
      if (branch !== undefined)
        this.#unanswered.set(
          socket,
          unanswered.filter((one) => !one.includes(branch)),
        );
      this.#options.onMessage(text, from);
    });
    socket.on('error', () => socket.destroy());
    socket.on('close', (hadError) => {
      if (this.#open.get(name) === socket) this.#open.delete(name);
      const unanswered = this.#unanswered.get(socket) ?? [];
      this.#unanswered.delete(socket);
      // After a connection reset, resend unanswered requests once over a new connection, as real phones do.
      if (!hadError || !this.#isOpen) return;
      for (const text of unanswered.filter((one) => this.#repeated.get(one) === undefined)) {
        this.#repeated.set(text, true);
        this.send(text, peer);
      }
    });
  }
}

export function nameOf({ address, port }: HostPort): string {
  return `${address}:${String(port)}`;
}

/**
 * Opens the transport.
 * @throws A system error if the port is in use.
 */
export async function openWire(options: WireOptions): Promise<Wire> {
  if (options.protocol === 'udp') return openUdp(options);
  const wire = new StreamWire(options);
  await wire.listen();
  return wire;
}
