/**
 * Tells the other nodes' business processes to read the store. The datagram carries no data, so a forged one only
 * causes a query, and a lost one delays a message until the change feed reports it.
 */
import { createSocket } from 'node:dgram';
import type { Log } from '#cluster/base/log.js';

export interface ChangeSignal {
  send(): void;
  onReceived(listener: () => void): void;
}

interface Endpoint {
  readonly address: string;
  readonly port: number;
}

/** The socket does not keep the process alive. */
export function openChangeSignal(own: Endpoint, peers: readonly Endpoint[], log: Log): ChangeSignal {
  const socket = createSocket('udp4').unref();
  socket.on('error', (error) => {
    log.warn({ err: error }, 'cannot receive change signals; chat messages from other nodes will be late');
  });
  socket.bind(own.port, own.address);
  return {
    send: () => {
      for (const { address, port } of peers) socket.send('.', port, address, () => undefined);
    },
    onReceived: (listener) => void socket.on('message', listener),
  };
}
