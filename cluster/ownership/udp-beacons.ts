/**
 * Beacons over UDP. Like VRRP advertisements they are not authenticated. They carry no claim, and can only confirm a
 * record that has just arrived through live state.
 */
import { createSocket, type Socket } from 'node:dgram';
import type { Log } from '../base/log.js';
import type { Beacon, BeaconPort } from './beacon-port.js';

export interface UdpBeaconsOptions {
  readonly ownAddress: string;
  readonly partnerAddress: string;
  /** The same on both nodes. */
  readonly port: number;
  readonly log: Log;
}

/** The heartbeat counter as a big-endian double, and one byte for `isReceiving`. Later releases may append fields. */
const BEACON_BYTES = 9;

export class UdpBeacons implements BeaconPort {
  readonly #options: UdpBeaconsOptions;
  readonly #socket: Socket;
  #isBound = false;

  constructor(options: UdpBeaconsOptions) {
    const { ownAddress, port, log } = options;
    this.#options = options;
    this.#socket = createSocket('udp4');
    this.#socket.on('error', (error) => {
      log.warn(
        { err: error, port },
        'cannot exchange beacons; the heartbeat goes through live state instead',
      );
    });
    this.#socket.bind(port, ownAddress, () => (this.#isBound = true));
  }

  send({ heartbeat, isReceiving }: Beacon): void {
    if (!this.#isBound) return;
    const bytes = Buffer.allocUnsafe(BEACON_BYTES);
    bytes.writeUInt8(Number(isReceiving), bytes.writeDoubleBE(heartbeat));
    this.#socket.send(bytes, this.#options.port, this.#options.partnerAddress);
  }

  onBeacon(listener: (beacon: Beacon) => void): void {
    this.#socket.on('message', (bytes, { address, port }) => {
      const isPartner = address === this.#options.partnerAddress && port === this.#options.port;
      if (isPartner && bytes.length >= BEACON_BYTES)
        listener({ heartbeat: bytes.readDoubleBE(), isReceiving: bytes[BEACON_BYTES - 1] === 1 });
    });
  }
}
