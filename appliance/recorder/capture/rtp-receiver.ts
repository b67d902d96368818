/**
 * Receives the RTP copies. They wait in the kernel until the recorder asks for them, and udp-batch.c then reads them
 * together, because node:dgram spends a system call, a buffer and a callback on each packet (ADR 50).
 */
import { closeSync } from 'node:fs';
import { createRequire } from 'node:module';
import { getSystemErrorName } from 'node:util';
import type { Clock } from '#cluster/base/clock.js';
import type { RtpAudio } from '#cluster/base/rtp-packet.js';
import { RtpBatch, type Sender } from './rtp-batch.js';

/** The host's net.core.rmem_max. The kernel doubles it, and then holds about a second of 100 calls. */
const SOCKET_BUFFER_BYTES = 4 * 2 ** 20;
/** The kernel spreads the sources over these sockets. Together, their buffers bridge a stall of several seconds. */
const SOCKETS_PER_ADDRESS = 8;
const RECORD_HEADER_BYTES = 8;

/** Each function returns a negated errno if it fails. */
interface UdpBatchAddon {
  /** @returns The descriptor of a bound socket. */
  open(address: number, port: number, bufferBytes: number, isShared: 0 | 1): number;
  /**
   * Moves the waiting datagrams to `records`, each after its source address (4 bytes), source port (2) and length (2)
   * in network order. Datagrams of more than 2,048 bytes are skipped.
   * @returns The number of bytes written.
   */
  read(fd: number, records: Buffer): number;
  /** @returns How many datagrams the socket has dropped since it was opened. */
  countDrops(fd: number): number;
}

export interface RtpEndpoints {
  readonly addresses: readonly string[];
  readonly port: number;
}

export interface RtpReceiverOptions extends RtpEndpoints {
  /** The folder of the release, which has the compiled addon. */
  readonly release: string;
  /** @param ageMs How long ago the audio was read from its socket. */
  readonly onAudio: (audio: RtpAudio, sender: Sender, ageMs: number) => void;
  /** Called when the kernel has dropped packets because a socket's buffer was full. */
  readonly onDropped: (packets: number) => void;
  readonly clock: Clock;
}

function check(result: number, action: string): number {
  if (result < 0) throw new Error(`cannot ${action}: ${getSystemErrorName(result)}`);
  return result;
}

export class RtpReceiver {
  readonly #options: RtpReceiverOptions;
  readonly #addon: UdpBatchAddon;
  readonly #sockets: { readonly fd: number; drops: number }[] = [];
  /** Holds a whole socket buffer. Only the pages that a read has reached take memory. */
  readonly #records = Buffer.allocUnsafeSlow(2 * SOCKET_BUFFER_BYTES);
  readonly #batch = new RtpBatch();

  /** @throws Error if an address cannot be bound. */
  constructor(options: RtpReceiverOptions) {
    const { release, addresses, port } = options;
    this.#options = options;
    this.#addon = createRequire(import.meta.url)(
      `${release}/artefacts/programs/udp-batch.node`,
    ) as UdpBatchAddon;
    for (const address of addresses) {
      const number = Buffer.from(address.split('.').map(Number)).readUInt32BE();
      const open = (isShared: 0 | 1): number =>
        check(
          this.#addon.open(number, port, SOCKET_BUFFER_BYTES, isShared),
          `bind ${address}:${String(port)}`,
        );
      // Without this exclusive bind, a second recorder would join the first one's sockets and take half of its calls.
      closeSync(open(0));
      for (let count = 0; count < SOCKETS_PER_ADDRESS; count += 1)
        this.#sockets.push({ fd: open(1), drops: 0 });
    }
  }

  /** Handles every packet that has arrived. The packets of one source stay in order. */
  read(): void {
    const { onAudio, onDropped, clock } = this.#options;
    for (const socket of this.#sockets) {
      const bytes = check(this.#addon.read(socket.fd, this.#records), 'read RTP');
      if (bytes === 0) continue;
      const readAtMs = clock.monotonicMs();
      this.#addRecords(bytes);
      // The age is read for each run, because the process may be preempted in the middle of a batch.
      for (const { audio, sender } of this.#batch.take())
        onAudio(audio, sender, clock.monotonicMs() - readAtMs);
      const drops = check(this.#addon.countDrops(socket.fd), 'count dropped packets');
      if (drops > socket.drops) onDropped(drops - socket.drops);
      socket.drops = drops;
    }
  }

  /** Handles the remaining packets. A later `read` does nothing. */
  close(): void {
    this.read();
    for (const { fd } of this.#sockets.splice(0)) closeSync(fd);
  }

  #addRecords(bytes: number): void {
    const records = this.#records;
    let knownNumber: number | undefined;
    let address = '';
    for (let at = 0; at < bytes;) {
      const number = records.readUInt32BE(at);
      if (number !== knownNumber) address = records.subarray(at, at + 4).join('.');
      knownNumber = number;
      const port = records.readUInt16BE(at + 4);
      const start = at + RECORD_HEADER_BYTES;
      at = start + records.readUInt16BE(at + 6);
      this.#batch.add(records.subarray(start, at), { address, port });
    }
  }
}
