/**
 * A set of configured addresses and networks, such as `10.77.0.20` and `10.0.0.0/8`. It is queried for every datagram.
 */
import { BlockList, isIPv6 } from 'node:net';

export class NetworkSet {
  readonly #addresses = new Set<string>();
  /** Undefined if there are no networks, which saves a microsecond per check. */
  readonly #networks: BlockList | undefined;

  /** @param nets Addresses and networks that the configuration has validated. */
  constructor(nets: readonly string[]) {
    const networks = nets.filter((net) => net.includes('/'));
    for (const net of nets) if (!net.includes('/')) this.#addresses.add(net);
    this.#networks = networks.length === 0 ? undefined : new BlockList();
    for (const network of networks) {
      const [address = '', prefix] = network.split('/');
      this.#networks?.addSubnet(address, Number(prefix), isIPv6(address) ? 'ipv6' : 'ipv4');
    }
  }

  /** @param address An address in canonical spelling. */
  has(address: string): boolean {
    if (this.#addresses.has(address)) return true;
    return this.#networks?.check(address, isIPv6(address) ? 'ipv6' : 'ipv4') ?? false;
  }
}
