/** A datagram with which a node confirms, every 20 ms, that its ownership records have not changed (docs/adr/0006). */
export interface Beacon {
  /** The heartbeat counter of the sender's current records. */
  readonly heartbeat: number;
  /** Whether the sender receives beacons. If not, it needs a new record every 20 ms instead. */
  readonly isReceiving: boolean;
}

/** Exchanges beacons with the partner. Any of them may be lost. */
export interface BeaconPort {
  /** Never throws. */
  send(beacon: Beacon): void;
  onBeacon(listener: (beacon: Beacon) => void): void;
}
