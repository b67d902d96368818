/** Beacons between two partners, delivered at once. */
import type { Beacon, BeaconPort } from '#cluster/ownership/beacon-port.js';

export class FakeBeacons implements BeaconPort {
  /** Drops what this side sends. */
  isBlocked = false;
  #partner: FakeBeacons | undefined;
  #listener: ((beacon: Beacon) => void) | undefined;

  static pair(): readonly [FakeBeacons, FakeBeacons] {
    const pair = [new FakeBeacons(), new FakeBeacons()] as const;
    pair[0].#partner = pair[1];
    pair[1].#partner = pair[0];
    return pair;
  }

  send(beacon: Beacon): void {
    if (!this.isBlocked && this.#partner !== undefined) this.#partner.#listener?.(beacon);
  }

  onBeacon(listener: (beacon: Beacon) => void): void {
    this.#listener = listener;
  }
}
