/** The sending side of MLLP, with optional TLS. */
import { once } from 'node:events';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { frame, FrameReader, type Frame } from './mllp-frames.js';

export interface MllpTarget {
  readonly host: string;
  readonly port: number;
  /** In PEM. Without `ca`, the server's certificate must come from a public authority. */
  readonly tls?:
    | {
        readonly ca?: string | undefined;
        readonly cert?: string | undefined;
        readonly key?: string | undefined;
      }
    | undefined;
}

async function* readFrames(socket: Socket): AsyncGenerator<Frame, undefined> {
  const reader = new FrameReader();
  for await (const chunk of socket) {
    yield* reader.read(chunk as Buffer);
    if (reader.strayBytes > 0 && !reader.isInsideFrame) throw new Error('the reply is not an MLLP frame');
  }
}

export class MllpConnection {
  readonly #socket: Socket;
  readonly #frames: AsyncGenerator<Frame, undefined>;

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.#frames = readFrames(socket);
  }

  /**
   * Connects, and verifies the server's certificate if TLS is used.
   * @param signal Closes the connection whenever it is aborted, which fails a pending `receive`.
   * @throws The system's or OpenSSL's error. Nothing has been sent in that case.
   */
  static async open({ host, port, tls }: MllpTarget, signal: AbortSignal): Promise<MllpConnection> {
    signal.throwIfAborted();
    const serverName = isIP(host) === 0 ? { servername: host } : {};
    const socket =
      tls === undefined
        ? connect({ host, port })
        : connectTls({ host, port, ...tls, ...serverName, minVersion: 'TLSv1.2' });
    const abort = (): void => {
      socket.destroy(new Error('no reply before the deadline'));
    };
    signal.addEventListener('abort', abort);
    socket.on('close', () => {
      signal.removeEventListener('abort', abort);
    });
    socket.on('error', () => socket.destroy());
    await once(socket, tls === undefined ? 'connect' : 'secureConnect');
    return new MllpConnection(socket.setNoDelay());
  }

  send(bytes: Buffer): void {
    this.#socket.write(frame(bytes));
  }

  /** @throws If the connection ends first, or the frame is defective. */
  async receive(): Promise<Buffer> {
    const { value } = await this.#frames.next();
    if (value === undefined) throw new Error('the connection was closed without a reply');
    if (value.defect !== undefined) throw new Error(`the reply is ${value.defect}`);
    return value.bytes;
  }

  close(): void {
    this.#socket.destroy();
  }
}
