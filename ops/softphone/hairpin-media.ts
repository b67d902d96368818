/**
 * Media of a carrier that hairpins a call back to the appliance. The SDP and packets of each leg are passed to the
 * other.
 */
import { createSocket } from 'node:dgram';
import { UaMedia, type MediaOptions } from './ua-media.js';

export interface MediaFaults {
  /** The audio direction that is dropped: towards the caller or towards the callee. */
  readonly deafness?: 'none' | 'toCaller' | 'toCalled';
  /** Drops one in this many packets, in each direction. */
  readonly loseEvery?: number;
  /** Drops the dynamic payload types, which include telephone events. */
  readonly dropsKeys?: boolean;
}

const FIRST_DYNAMIC_TYPE = 96;

class HairpinMedia extends UaMedia {
  readonly #options: MediaOptions;
  readonly #socket = createSocket('udp4');
  readonly #faults: MediaFaults;
  #passed = 0;
  #state: 'new' | 'open' | 'closed' = 'new';
  #other: HairpinMedia | undefined;
  /** The SDP received on this leg. */
  output = '';
  isDeaf = false;

  constructor(options: MediaOptions, faults: MediaFaults) {
    super(options);
    this.#faults = faults;
    this.#options = options;
    this.#socket.on('error', () => undefined);
    this.#socket.on('message', (packet) => {
      this.#other?.pass(packet);
    });
  }

  passTo(other: HairpinMedia): void {
    this.#other = other;
  }

  override async open(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#socket.bind(0, this.#options.address, resolve);
    });
    this.#state = 'open';
  }

  override close(): void {
    super.close();
    if (this.#state !== 'closed') this.#socket.close();
    this.#state = 'closed';
  }

  override offer(): string {
    return this.#write();
  }

  override answer(): string {
    return this.#write();
  }

  override acceptOffer(sdp: string): boolean {
    this.output = sdp;
    return true;
  }

  override acceptAnswer(sdp: string): boolean {
    return this.acceptOffer(sdp);
  }

  /** Returns the other leg's SDP with the local address and port substituted. */
  #write(): string {
    return (this.#other?.output ?? '')
      .replace(/^c=IN IP4 .*$/gm, `c=IN IP4 ${this.#options.address}`)
      .replace(/^m=audio \d+/gm, `m=audio ${String(this.#socket.address().port)}`)
      .replace(/^a=rtcp:.*\r\n/gm, '');
  }

  pass(packet: Buffer): void {
    const address = /^c=IN IP4 (\S+)/m.exec(this.output)?.[1];
    const port = Number(/^m=audio (\d+) /m.exec(this.output)?.[1] ?? 0);
    if (this.#state !== 'open' || this.isDeaf || address === undefined || port === 0) return;
    const { loseEvery = Infinity, dropsKeys = false } = this.#faults;
    this.#passed += 1;
    if (this.#passed % loseEvery === 0 || (dropsKeys && ((packet[1] ?? 0) & 0x7f) >= FIRST_DYNAMIC_TYPE))
      return;
    this.#socket.send(packet, port, address, () => undefined);
  }
}

/** Creates the connected media of the incoming leg and of the outgoing leg placed for it. */
export function createHairpinMedia(
  options: MediaOptions,
  faults: MediaFaults,
): readonly [HairpinMedia, HairpinMedia] {
  const [inside, outside] = [new HairpinMedia(options, faults), new HairpinMedia(options, faults)];
  inside.passTo(outside);
  outside.passTo(inside);
  inside.isDeaf = faults.deafness === 'toCaller';
  outside.isDeaf = faults.deafness === 'toCalled';
  return [inside, outside];
}
