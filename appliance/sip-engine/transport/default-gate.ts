/**
 * The default `AddressGate`, which decides whether this node may use an address. The kernel cannot be relied
 * on: with non-local binding it sends from IPv6 addresses that the node does not have.
 */
import { networkInterfaces } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import type { AddressGate } from './transport-port.js';

/** Reading the interfaces takes about 0.1 ms, which is too slow for every message. */
const CACHE_MS = 20;
/**
 * Shorter cache time for an absent address, which may have just arrived. Phones connect within a millisecond, and TCP
 * messages rejected then are never retransmitted.
 */
const ABSENT_CACHE_MS = 1;

const WILDCARDS: readonly string[] = ['0.0.0.0', '::'];

/** Loopback and wildcard addresses never move between nodes. */
function isAlwaysOwned(address: string): boolean {
  return address.startsWith('127.') || address === '::1' || WILDCARDS.includes(address);
}

function addressesOfInterfaces(): ReadonlySet<string> {
  const all = Object.values(networkInterfaces()).flatMap((addresses = []) => addresses);
  return new Set(all.map(({ address }) => address));
}

export interface InterfaceGateOptions {
  readonly clock: Clock;
  readonly cacheMs?: number;
  readonly readAddresses?: () => ReadonlySet<string>;
}

/** Treats an address as owned if a local interface has it, so moving an address needs no notification. */
export class InterfaceGate implements AddressGate {
  readonly #clock: Clock;
  readonly #cacheMs: number;
  readonly #readAddresses: () => ReadonlySet<string>;
  #addresses: ReadonlySet<string> = new Set();
  #readAtMs = -Infinity;

  constructor({ clock, cacheMs = CACHE_MS, readAddresses = addressesOfInterfaces }: InterfaceGateOptions) {
    this.#clock = clock;
    this.#cacheMs = cacheMs;
    this.#readAddresses = readAddresses;
  }

  isOwned(address: string): boolean {
    if (isAlwaysOwned(address)) return true;
    const nowMs = this.#clock.monotonicMs();
    const ageMs = nowMs - this.#readAtMs;
    if (ageMs >= this.#cacheMs || (ageMs >= ABSENT_CACHE_MS && !this.#addresses.has(address))) {
      this.#addresses = this.#readAddresses();
      this.#readAtMs = nowMs;
    }
    return this.#addresses.has(address);
  }
}
