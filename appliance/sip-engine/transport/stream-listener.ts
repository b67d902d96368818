/** One listening TCP socket. */
import { createServer, isIPv6, type AddressInfo, type Server, type Socket } from 'node:net';

/** Large enough for all of a failed partner's phones to reconnect within one round trip. */
const BACKLOG = 1024;

export interface StreamListenerOptions {
  readonly address: string;
  readonly port: number;
  /** Accepted sockets start paused. */
  readonly isPaused: boolean;
  readonly onSocket: (socket: Socket, listener: StreamListener) => void;
  /** Called for accept errors. The listener keeps running. */
  readonly onError: (error: Error) => void;
}

export class StreamListener {
  readonly address: string;
  readonly port: number;
  readonly #server: Server;

  private constructor(server: Server) {
    this.#server = server;
    ({ address: this.address, port: this.port } = server.address() as AddressInfo);
  }

  /** @throws The system error if the socket cannot be bound. */
  static async open(options: StreamListenerOptions): Promise<StreamListener> {
    const { address, port, isPaused, onSocket, onError } = options;
    const server = createServer({ pauseOnConnect: isPaused });
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(
        { host: address, port, backlog: BACKLOG, ipv6Only: isIPv6(address), exclusive: true },
        () => {
          server.off('error', reject);
          resolve();
        },
      );
    });
    const listener = new StreamListener(server);
    server.on('error', onError);
    server.on('connection', (socket) => {
      onSocket(socket, listener);
    });
    return listener;
  }

  /** Stops listening and resolves once all connections have closed. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      this.#server.close(() => {
        resolve();
      });
    });
  }
}
