/** Performs server-side TLS handshakes on sockets that the listeners have accepted. */
import type { Socket } from 'node:net';
import { createServer, type SecureContext, type Server, type TLSSocket } from 'node:tls';
import { HandshakeAdmission } from './handshake-admission.js';
import { diagnoseHandshake } from './source-problems.js';
import { CLUSTER_NAME, findClusterContext, serverTlsOptions } from './tls-material.js';
import type { TransportContext } from './transport-context.js';
import type { TlsMaterial } from './transport-port.js';

/** Key made of both endpoints, which is the same for a raw socket and its TLS socket. */
function pathOf({ localAddress, localPort, remoteAddress, remotePort }: Socket): string {
  return [localAddress, localPort, remoteAddress, remotePort].join(' ');
}

interface Handshake {
  readonly socket: Socket;
  readonly onSecure: (socket: TLSSocket) => void;
}

export class TlsAcceptor {
  readonly #context: TransportContext;
  /** This server does not listen. Sockets are passed to it once admitted. */
  readonly #server: Server;
  readonly #admission: HandshakeAdmission;
  /** Keyed by `pathOf`. */
  readonly #handshakes = new Map<string, Handshake>();
  /** The remote address of each raw socket. */
  readonly #sources = new WeakMap<Socket, string>();
  #cluster: SecureContext | undefined;

  constructor(context: TransportContext, material: TlsMaterial) {
    this.#context = context;
    this.#admission = new HandshakeAdmission(context.clock, context.limits);
    this.#cluster = findClusterContext(material);
    this.#server = createServer({
      ...serverTlsOptions(material),
      handshakeTimeout: context.limits.handshakeMs,
      SNICallback: (name, use) => {
        use(null, name === CLUSTER_NAME ? this.#cluster : undefined);
      },
    });
    this.#server.on('secureConnection', (socket) => {
      this.#handshakes.get(pathOf(socket))?.onSecure(socket);
    });
    this.#server.on('tlsClientError', (error, socket) => {
      // A socket that the phone has closed no longer knows its addresses, so only its raw socket identifies it.
      const source = this.#sources.get((socket as TLSSocket & { readonly _parent: Socket })._parent);
      if (source !== undefined) context.problems.note(source, diagnoseHandshake(error));
      context.meter.refused('handshakeFailed');
      context.log.write('debug', { err: error }, 'SIP TLS handshake failed');
    });
  }

  /** Number of waiting and running handshakes. */
  get handshakes(): number {
    return this.#admission.size;
  }

  /** Uses a new certificate for future handshakes. */
  replace(material: TlsMaterial): void {
    this.#server.setSecureContext(serverTlsOptions(material));
    this.#cluster = findClusterContext(material);
  }

  /** @param socket A paused socket that already has an error listener. */
  accept(socket: Socket, source: string, onSecure: (socket: TLSSocket) => void): void {
    const { clock, limits, meter, problems } = this.#context;
    const path = pathOf(socket);
    this.#sources.set(socket, source);
    const leave = this.#admission.enter(() => {
      this.#server.emit('connection', socket);
    });
    if (leave === undefined) {
      meter.refused('tooManyHandshakes');
      socket.destroy();
      return;
    }
    const timer = clock.schedule(limits.handshakeMs, () => {
      meter.refused('handshakeTooSlow');
      problems.note(source, 'handshakeAborted');
      socket.destroy();
    });
    const finish = (): void => {
      timer.cancel();
      leave();
      this.#handshakes.delete(path);
    };
    this.#handshakes.set(path, {
      socket,
      onSecure: (secure) => {
        finish();
        onSecure(secure);
      },
    });
    socket.once('close', finish);
  }

  /** Aborts all unfinished handshakes. */
  close(): void {
    this.#admission.close();
    for (const { socket } of this.#handshakes.values()) socket.destroy();
  }
}
