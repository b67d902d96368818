/**
 * Decides whether a phone may register a Contact. A binding routes all later requests for that URI to the phone, so
 * registering a colleague's or a carrier's Contact would hijack their calls.
 */
import { isIP } from 'node:net';
import { isSameHost, plainAddress } from '../message/ip-address.js';
import { NetworkSet } from '../transport/network-set.js';
import type { SipFlow } from '../transport/sip-flow.js';
import { bindingKey, type Binding, type BindingTable } from './binding-table.js';

export interface ContactClaim {
  /** The Contact URI. */
  readonly contact: string;
  readonly user: string | undefined;
  readonly instance: string | undefined;
  readonly source: SipFlow;
}

function hostOf(contact: string): string {
  const key = bindingKey(contact);
  return plainAddress(key.slice(key.lastIndexOf('@') + 1).replace(/:\d+$/, ''));
}

/** Recognises a phone that was reassigned to another seat by its source address and its port or instance. */
function isSameDevice({ flow, instance }: Binding, claim: ContactClaim): boolean {
  const { source } = claim;
  if (flow.remoteAddress !== source.remoteAddress) return false;
  return flow.remotePort === source.remotePort || (instance !== undefined && instance === claim.instance);
}

export class ContactClaims {
  readonly #bindings: BindingTable;
  readonly #networks: NetworkSet;
  readonly #names: ReadonlySet<string>;

  /** @param peers Hosts, addresses and networks of peers that are not phones. */
  constructor(bindings: BindingTable, peers: readonly string[]) {
    this.#bindings = bindings;
    this.#networks = new NetworkSet(peers);
    this.#names = new Set(peers.map((peer) => peer.toLowerCase()));
  }

  /**
   * Checks whether the Contact belongs to another party. A phone behind NAT may register an address other than its
   * source, unless that address is known to be in use.
   */
  isForeign(claim: ContactClaim): boolean {
    const { contact, user, source } = claim;
    const host = hostOf(contact);
    if (isSameHost(host, source.remoteAddress)) return false;
    if (this.#names.has(host) || (isIP(host) !== 0 && this.#networks.has(host))) return true;
    return [...this.#bindings.findAll(contact), ...this.#bindings.findAllOfHost(contact)].some(
      (known) => known.user !== undefined && known.user !== user && !isSameDevice(known, claim),
    );
  }
}
