/**
 * Cuts an SMPP connection into PDUs, and matches responses with requests. The package's own session is not used. It stalls
 * on a length below the header's, and takes any response with the right sequence number. It also ends at the first PDU that
 * it cannot decode, which the SMS centre then delivers again, ahead of all other replies.
 */
import type { Socket } from 'node:net';
import smpp, { type Pdu } from 'smpp';

const HEADER_BYTES = 16;
/** `message_payload` holds up to 64 KB (SMPP 3.4 section 5.3.2.32). */
const PDU_BYTES_MAX = 68 * 1024;
const SEQUENCE_MAX = 0x7f_ff_ff_ff;
/** An SMS centre that sends requests and never reads the responses must not fill the memory. */
const UNREAD_BYTES_MAX = 256 * 1024;

smpp.PDU.maxLength = PDU_BYTES_MAX;

/** Returns only the header of a PDU whose body is malformed. */
function decode(bytes: Buffer): { readonly pdu: Pdu; readonly isReadable: boolean } {
  try {
    return { pdu: new smpp.PDU(bytes), isReadable: true };
  } catch {
    const header = Buffer.from(bytes.subarray(0, HEADER_BYTES));
    header.writeUInt32BE(HEADER_BYTES);
    return { pdu: new smpp.PDU(header), isReadable: false };
  }
}

export class SmppSession {
  readonly socket: Socket;
  readonly #onPdu: (pdu: Pdu, isReadable: boolean) => void;
  /** The requests that await their response, by sequence number. */
  readonly #pending = new Map<number, { readonly command: string; readonly end: (response?: Pdu) => void }>();
  #sequence = 0;
  #unread: Buffer = Buffer.alloc(0);

  /** @param onPdu Gets requests and responses. It must not throw. */
  constructor(socket: Socket, onPdu: (pdu: Pdu, isReadable: boolean) => void) {
    this.socket = socket;
    this.#onPdu = onPdu;
    socket.on('data', (chunk: Buffer) => {
      this.#read(chunk);
    });
    socket.once('close', () => {
      for (const { end } of this.#pending.values()) end();
    });
  }

  /** Resolves with `notSent` if the connection is closed, and with `unknown` if it closes before the response. */
  request(command: string, fields: object): Promise<Pdu | 'notSent' | 'unknown'> {
    this.#sequence = (this.#sequence % SEQUENCE_MAX) + 1;
    const sequence = this.#sequence;
    if (!this.send(new smpp.PDU(command, { ...fields, sequence_number: sequence })))
      return Promise.resolve('notSent');
    return new Promise((resolve) => {
      const end = (response?: Pdu): void => {
        this.#pending.delete(sequence);
        resolve(response ?? 'unknown');
      };
      this.#pending.set(sequence, { command, end });
    });
  }

  /** @returns False if the connection is closed. */
  send(pdu: Pdu): boolean {
    if (this.socket.writableLength > UNREAD_BYTES_MAX) this.socket.destroy();
    if (!this.socket.writable) return false;
    this.socket.write(pdu.toBuffer());
    return true;
  }

  #read(chunk: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, chunk]);
    while (this.#unread.length >= 4 && !this.socket.destroyed) {
      const length = this.#unread.readUInt32BE(0);
      if (length < HEADER_BYTES || length > PDU_BYTES_MAX) {
        this.socket.destroy(new Error('the length of a PDU is impossible'));
        return;
      }
      if (this.#unread.length < length) return;
      const { pdu, isReadable } = decode(this.#unread.subarray(0, length));
      this.#unread = this.#unread.subarray(length);
      this.#onPdu(pdu, isReadable);
      this.#match(pdu);
    }
  }

  #match(pdu: Pdu): void {
    const request = this.#pending.get(pdu.sequence_number);
    const isRefusal = pdu.command === 'generic_nack' && pdu.command_status !== 0;
    if (isRefusal || pdu.command === `${request?.command ?? ''}_resp`) request?.end(pdu);
  }
}
