/**
 * An MLLP listener with optional TLS. It handles one frame at a time on each connection and reads nothing meanwhile,
 * so replies keep their order. Only one connection at a time may read a frame beyond 1 MiB, which bounds the memory.
 */
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:tls';
import type { Clock, Timer } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { createSourceList } from '../source-list.js';
import { frame, FrameReader, type Frame } from './mllp-frames.js';

export const CONNECTIONS_MAX = 32;
/** The time in which a peer must finish a frame that it has started, or read a reply. */
export const STALL_TIMEOUT_MS = 30_000;
const LARGE_FRAME_BYTES = 1024 * 1024;
const HANDSHAKE_TIMEOUT_MS = 10_000;
/** A feed may be silent for hours, so only TCP keep-alive ends an idle connection. */
const KEEP_ALIVE_MS = 60_000;

export interface MllpServerOptions {
  /** Default: every IPv4 address, including service addresses that the node takes over later. */
  readonly host?: string;
  readonly port: number;
  /** IPv4 addresses and networks in CIDR notation. */
  readonly allowedSources: readonly string[];
  /** In PEM. With `ca`, a client must present a certificate that this authority has signed. */
  readonly tls?:
    | { readonly cert: string; readonly key: string; readonly ca?: string | undefined }
    | undefined;
  /** Returns the reply. If it rejects, the connection is closed. */
  readonly onFrame: (frame: Frame, source: string) => Promise<Buffer>;
  /** Reports a connection that was refused or that sent something other than frames. */
  readonly onProblem: (problem: string, source: string) => void;
  readonly clock: Clock;
}

export interface MllpServer {
  readonly port: number;
  connections(): number;
  /** Stops listening and closes all connections. */
  close(): Promise<void>;
}

/** Resolves, in the order of the calls, with the function that ends the turn. */
type TakeTurn = () => Promise<() => void>;

function createTurns(): TakeTurn {
  let last = Promise.resolve();
  return () =>
    new Promise((begin) => {
      last = last.then(() => new Promise<void>(begin));
    });
}

/** Never rejects. */
async function serveConnection(
  socket: Socket,
  { onFrame, onProblem, clock }: MllpServerOptions,
  takeTurn: TakeTurn,
): Promise<void> {
  const source = socket.remoteAddress ?? '';
  const reader = new FrameReader();
  let stall: Timer | undefined;
  let endTurn: (() => void) | undefined;
  const answer = async (received: Frame): Promise<void> => {
    stall?.cancel();
    stall = undefined;
    const reply = frame(await onFrame(received, source));
    endTurn?.();
    endTurn = undefined;
    const timer = clock.schedule(STALL_TIMEOUT_MS, () => socket.destroy());
    await new Promise((resolve) => socket.write(reply, resolve));
    timer.cancel();
  };
  const finish = async (): Promise<void> => {
    const unfinished = reader.abandon();
    if (unfinished !== undefined) await answer(unfinished).catch(() => undefined);
    endTurn?.();
    socket.destroySoon();
  };
  // A sender may close its side after the last message and still wait for the acknowledgement.
  socket.allowHalfOpen = true;
  socket.on('error', () => socket.destroy());
  try {
    for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
      const strayBefore = reader.strayBytes;
      for (const received of reader.read(chunk as Buffer)) {
        if (!socket.writable) return;
        await answer(received);
      }
      if (strayBefore === 0 && reader.strayBytes > 0)
        onProblem(
          'bytes outside an MLLP frame were ignored; check that both sides use MLLP and agree on TLS',
          source,
        );
      if (reader.pendingBytes > LARGE_FRAME_BYTES && endTurn === undefined) {
        // TCP holds the sender back meanwhile, which is not the sender's stall.
        stall?.cancel();
        stall = undefined;
        endTurn = await takeTurn();
      }
      if (reader.isInsideFrame) stall ??= clock.schedule(STALL_TIMEOUT_MS, () => void finish());
    }
  } catch {
    // The connection was reset. The sender repeats what was not acknowledged.
  } finally {
    await finish();
  }
}

function createTlsLayer(
  options: MllpServerOptions,
  tls: NonNullable<MllpServerOptions['tls']>,
  takeTurn: TakeTurn,
): TlsServer {
  const server = createTlsServer({
    ...tls,
    minVersion: 'TLSv1.2',
    handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    requestCert: tls.ca !== undefined,
    // The certificate is checked below, where the reason and the source can be reported.
    rejectUnauthorized: false,
  });
  server.on('secureConnection', (socket) => {
    if (tls.ca === undefined || socket.authorized) {
      void serveConnection(socket, options, takeTurn);
      return;
    }
    const reason =
      socket.getPeerX509Certificate() === undefined ? 'none was sent' : socket.authorizationError;
    options.onProblem(`the client certificate was refused: ${String(reason)}`, socket.remoteAddress ?? '');
    socket.destroy();
  });
  server.on('tlsClientError', (error: NodeJS.ErrnoException, socket) => {
    // A port check that connects and closes is not a fault.
    if (error.code !== 'ECONNRESET')
      options.onProblem(
        `the TLS handshake failed: ${error.code ?? error.message}`,
        socket.remoteAddress ?? '',
      );
    socket.destroy();
  });
  return server;
}

/** @throws The system error if the port is in use, or OpenSSL's if the certificate or key is invalid. */
export async function listenMllp(options: MllpServerOptions): Promise<MllpServer> {
  const { host = '0.0.0.0', port, tls, onProblem } = options;
  const sources = createSourceList(options.allowedSources);
  const takeTurn = createTurns();
  const tlsLayer = tls === undefined ? undefined : createTlsLayer(options, tls, takeTurn);
  const sockets = new Set<Socket>();
  const findRefusal = (source: string): string | undefined => {
    if (!sources.check(source)) return 'the address is not an allowed source';
    return sockets.size < CONNECTIONS_MAX
      ? undefined
      : `${String(CONNECTIONS_MAX)} connections are already open`;
  };
  const settings = {
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: KEEP_ALIVE_MS,
  };
  const server = createServer(settings, (socket) => {
    const source = socket.remoteAddress ?? '';
    const refusal = findRefusal(source);
    if (refusal !== undefined) {
      socket.destroy();
      onProblem(`a connection was refused: ${refusal}`, source);
      return;
    }
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    if (tlsLayer === undefined) void serveConnection(socket, options, takeTurn);
    else tlsLayer.emit('connection', socket);
  });
  await once(server.listen({ host, port }), 'listening');
  server.on('error', (error) => {
    onProblem(`a connection could not be accepted: ${describeErrorChain(error)}`, '');
  });
  return {
    port: (server.address() as AddressInfo).port,
    connections: () => sockets.size,
    close: async () => {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
