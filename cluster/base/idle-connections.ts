/** Closes an HTTP server's idle connections without losing a request. */
import type { Server } from 'node:http';
import type { Socket } from 'node:net';

/**
 * Node.js runs its timers before it reads its sockets. A server that has been kept from the CPU would therefore close a
 * connection on which a request has arrived meanwhile, and the client would get ECONNRESET. This reads first.
 */
export function readBeforeClosingIdle(server: Server): void {
  server.on('timeout', (socket: Socket) => {
    const { bytesRead } = socket;
    setImmediate(() => {
      if (socket.bytesRead === bytesRead) socket.destroy();
    });
  });
}
