import type { AddressGate } from '#appliance/sip-engine/transport/transport-port.js';

/** Treats an address as owned if it has been set explicitly. */
export class FixedGate implements AddressGate {
  readonly #addresses: Set<string>;

  constructor(addresses: readonly string[] = []) {
    this.#addresses = new Set(addresses);
  }

  own(address: string): void {
    this.#addresses.add(address);
  }

  release(address: string): void {
    this.#addresses.delete(address);
  }

  isOwned(address: string): boolean {
    return this.#addresses.has(address);
  }
}
