/**
 * Datagrams packed into one buffer, which passes between threads without a copy. Each has a header with its time of
 * arrival (8 bytes), source port (2), source address as text (1 + 15) and length (2).
 */

export interface RtpEndpoints {
  readonly addresses: readonly string[];
  readonly port: number;
}

export interface Sender {
  readonly address: string;
  readonly port: number;
}

/** @param ageMs How long ago the datagram was read from its socket. */
export type DatagramHandler = (datagram: Buffer, sender: Sender, ageMs: number) => void;

const PORT_AT = 8;
const ADDRESS_AT = 11;
const LENGTH_AT = 26;
const HEADER_BYTES = 28;
/** Holds the largest UDP datagram. */
const BATCH_BYTES = 128 * 1024;

/** Unlike `performance.now`, this clock has the same origin in every thread. */
function nowMs(): number {
  // oxlint-disable-next-line no-restricted-properties -- A Clock cannot be shared between threads.
  return Number(process.hrtime.bigint()) / 1e6;
}

export class BatchWriter {
  readonly #send: (bytes: Uint8Array<ArrayBuffer>) => void;
  readonly #buffer = Buffer.alloc(BATCH_BYTES);
  #length = 0;

  constructor(send: (bytes: Uint8Array<ArrayBuffer>) => void) {
    this.#send = send;
  }

  add(datagram: Buffer, { address, port }: Sender): void {
    if (this.#length + HEADER_BYTES + datagram.length > BATCH_BYTES) this.flush();
    const [buffer, at] = [this.#buffer, this.#length];
    buffer.writeDoubleLE(nowMs(), at);
    buffer.writeUInt16LE(port, at + PORT_AT);
    buffer.writeUInt8(buffer.write(address, at + ADDRESS_AT, 'latin1'), at + ADDRESS_AT - 1);
    buffer.writeUInt16LE(datagram.length, at + LENGTH_AT);
    buffer.set(datagram, at + HEADER_BYTES);
    this.#length += HEADER_BYTES + datagram.length;
  }

  flush(): void {
    if (this.#length > 0) this.#send(new Uint8Array(this.#buffer.subarray(0, this.#length)));
    this.#length = 0;
  }
}

export function readBatch(bytes: Uint8Array, handle: DatagramHandler): void {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const readAtMs = nowMs();
  for (let at = 0; at < buffer.length;) {
    const addressEnd = at + ADDRESS_AT + buffer.readUInt8(at + ADDRESS_AT - 1);
    const address = buffer.toString('latin1', at + ADDRESS_AT, addressEnd);
    const end = at + HEADER_BYTES + buffer.readUInt16LE(at + LENGTH_AT);
    const sender = { address, port: buffer.readUInt16LE(at + PORT_AT) };
    handle(buffer.subarray(at + HEADER_BYTES, end), sender, readAtMs - buffer.readDoubleLE(at));
    at = end;
  }
}
