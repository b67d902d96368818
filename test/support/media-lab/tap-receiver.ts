/** Receives the RTP copies of media taps on one port and tells them apart by their source, as the recorder does. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import type { RtpEndpoint } from '#appliance/call-control/ports/tap-port.js';
import { findTone } from '#cluster/base/tone.js';
import type { TestContext } from '../spec.js';
import { ADDRESS } from './local-rtpengine.js';

const HEADER_BYTES = 12;
const FIRST_DYNAMIC_TYPE = 96;

export class TapReceiver {
  readonly #socket = createSocket('udp4');
  /** The newest packet from each source port since `forget`. Telephone events are ignored. */
  readonly #packets = new Map<number, Buffer>();
  /** The SSRCs received since `forget`. */
  readonly ssrcs = new Set<number>();
  #sent = 0;

  static async open(t: TestContext): Promise<TapReceiver> {
    const receiver = new TapReceiver();
    receiver.#socket.on('message', (packet, { port }) => {
      const isTelephoneEvent =
        payloadType(packet) >= FIRST_DYNAMIC_TYPE && packet.length === HEADER_BYTES + 4;
      if (!isTelephoneEvent) receiver.#packets.set(port, packet);
      receiver.ssrcs.add(packet.readUInt32BE(8));
    });
    await once(receiver.#socket.bind(0, ADDRESS), 'listening');
    t.defer(() => void receiver.#socket.close());
    return receiver;
  }

  get destination(): RtpEndpoint {
    return { address: ADDRESS, port: this.#socket.address().port };
  }

  /** Sends one packet, by default of PCMA. */
  sendTo({ address, port }: RtpEndpoint, type = 8): void {
    const packet = Buffer.concat([Buffer.from([0x80, type]), Buffer.alloc(170, 1)]);
    packet.writeUInt16BE(this.#sent++ % 65_536, 2);
    this.#socket.send(packet, port, address);
  }

  forget(): void {
    this.#packets.clear();
    this.ssrcs.clear();
  }

  newestFrom(source: RtpEndpoint | undefined): Buffer | undefined {
    return this.#packets.get(source?.port ?? 0);
  }

  /** Describes the audio from a source, such as `450 Hz`. */
  heard(source: RtpEndpoint | undefined): string {
    const packet = this.#packets.get(source?.port ?? 0);
    if (packet === undefined) return 'nothing';
    const type = payloadType(packet);
    if (type !== 0 && type !== 8) return `payload type ${String(type)}`;
    return `${String(findTone(packet.subarray(HEADER_BYTES), type === 8 ? 'PCMA' : 'PCMU'))} Hz`;
  }
}

function payloadType(packet: Buffer): number {
  return packet.readUInt8(1) & 0x7f;
}
