/** The sending side of MLLP, on a socket from cluster/outbound. */
import type { Socket } from 'node:net';
import { frame, FrameReader, type Frame } from './mllp-frames.js';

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

  constructor(socket: Socket) {
    this.#socket = socket;
    this.#frames = readFrames(socket);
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
