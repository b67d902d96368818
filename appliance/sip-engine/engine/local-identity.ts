/**
 * The engine's local identity on a flow: the address used in Via, Contact and for `localhost`, and its service address
 * ID.
 */
import { isIPv6 } from 'node:net';
import type { LinePlan } from '#cluster/base/carrier-lines.js';
import type { SipListen } from '../config/engine-config.js';
import { NetworkSet } from '../transport/network-set.js';
import type { SipFlow, SipProtocol } from '../transport/sip-flow.js';

export interface LocalIdentity {
  readonly addressId: string;
  readonly protocol: SipProtocol;
  /** For example `10.77.0.11:5060`. IPv6 addresses are in brackets. */
  readonly hostPort: string;
}

type IdentityListen = Pick<
  SipListen,
  'protocol' | 'address' | 'port' | 'addressId' | 'externalAddress' | 'localNets'
>;

interface Identities {
  readonly inside: LocalIdentity;
  readonly external: LocalIdentity | undefined;
  readonly localNets: NetworkSet;
}

/** Address ID for sockets that have none. They are not shared with a partner. */
export const UNNAMED_ADDRESS = 'x';

/** The Contact parameter with the service address ID, where a dedicated line hides the address itself. */
export const HOME_PARAM = 'home';

function hostPortText(address: string, port: number): string {
  return `${isIPv6(address) ? `[${address}]` : address}:${String(port)}`;
}

function identitiesOf(listen: IdentityListen): Identities {
  const { protocol, address, port, externalAddress } = listen;
  const addressId = listen.addressId ?? UNNAMED_ADDRESS;
  const inside = Object.freeze({ addressId, protocol, hostPort: hostPortText(address, port) });
  const external =
    externalAddress === undefined
      ? undefined
      : Object.freeze({ addressId, protocol, hostPort: hostPortText(externalAddress, port) });
  return { inside, external, localNets: new NetworkSet(listen.localNets) };
}

export class LocalIdentities {
  readonly #byListen = new Map<string, Identities>();
  readonly #listens: readonly IdentityListen[];
  readonly #isHeld: (address: string) => boolean;
  #lines: readonly { readonly publicAddress: string; readonly networks: NetworkSet }[] = [];

  /**
   * @param listens The open sockets, with their actual ports.
   * @param isHeld Whether one of our addresses is currently on this node rather than the partner.
   */
  constructor(listens: readonly IdentityListen[], isHeld: (address: string) => boolean = () => true) {
    this.#listens = listens;
    this.#isHeld = isHeld;
    for (const listen of listens) {
      this.#byListen.set(`${listen.protocol}|${listen.address}|${String(listen.port)}`, identitiesOf(listen));
    }
  }

  setLines(lines: readonly LinePlan[]): void {
    this.#lines = lines.map(({ publicAddress, routes }) => ({
      publicAddress,
      networks: new NetworkSet(routes.map(({ network }) => network)),
    }));
  }

  /** Returns the address that the peer sees, if the flow runs over a dedicated line. */
  findLineAddress({
    protocol,
    remoteAddress,
  }: Pick<SipFlow, 'protocol' | 'remoteAddress'>): string | undefined {
    if (protocol !== 'udp') return undefined;
    return this.#lines.find(({ networks }) => networks.has(remoteAddress))?.publicAddress;
  }

  of(flow: SipFlow): LocalIdentity {
    const found = this.#byListen.get(`${flow.protocol}|${flow.localAddress}|${String(flow.localPort)}`);
    if (found === undefined) {
      const hostPort = hostPortText(flow.localAddress, flow.localPort);
      return { addressId: UNNAMED_ADDRESS, protocol: flow.protocol, hostPort };
    }
    const line = this.findLineAddress(flow);
    if (line !== undefined) return { ...found.inside, hostPort: hostPortText(line, flow.localPort) };
    if (found.external === undefined) return found.inside;
    return found.localNets.has(flow.remoteAddress) ? found.inside : found.external;
  }

  /** Endpoints as reported to applications, such as `udp/10.77.0.11:5060`. */
  get internalHostPorts(): readonly string[] {
    return this.#listens.map(({ protocol, address, port }) => `${protocol}/${hostPortText(address, port)}`);
  }

  get externalHostPorts(): readonly string[] {
    return this.#listens.map(
      ({ protocol, address, port, externalAddress }) =>
        `${protocol}/${hostPortText(externalAddress ?? address, port)}`,
    );
  }

  /** Returns the first local address for the protocol that satisfies `fits`. */
  findAddress(protocol: SipProtocol, fits: (address: string) => boolean): string | undefined {
    return this.#listens.find((listen) => listen.protocol === protocol && fits(listen.address))?.address;
  }

  /** IDs of all addresses, whether held by this node or the partner. */
  get addressIds(): readonly string[] {
    return [...new Set(this.#listens.map(({ addressId }) => addressId ?? UNNAMED_ADDRESS))];
  }

  /** Returns the listening endpoint for a service address and protocol. */
  findListen(
    addressId: string,
    protocol: SipProtocol,
  ): { readonly address: string; readonly port: number } | undefined {
    return this.#listens.find((listen) => listen.addressId === addressId && listen.protocol === protocol);
  }

  /** Lists the other service addresses that listen with the flow's protocol and port. */
  listOthers(flow: SipFlow): readonly { readonly address: string; readonly addressId: string }[] {
    const own = this.of(flow).addressId;
    return this.#listens.flatMap(({ protocol, port, address, addressId = UNNAMED_ADDRESS }) => {
      const isOther = addressId !== own && addressId !== UNNAMED_ADDRESS;
      return isOther && protocol === flow.protocol && port === flow.localPort ? [{ address, addressId }] : [];
    });
  }

  /** Checks whether the host and port are an endpoint of this engine or its partner. */
  isOurs(host: string, port: number): boolean {
    return this.#at(host, port).length > 0;
  }

  /** Checks whether a message sent to the host and port would come back to this process. */
  isHere(host: string, port: number): boolean {
    return this.#at(host, port).some(({ address }) => this.#isHeld(address));
  }

  /** Checks whether one of our addresses is currently on this node rather than the partner. */
  holds(address: string): boolean {
    return this.#isHeld(address);
  }

  /** Like `holds`, by service address ID. */
  holdsAddressId(addressId: string): boolean {
    return this.#listens.some(
      (listen) => (listen.addressId ?? UNNAMED_ADDRESS) === addressId && this.#isHeld(listen.address),
    );
  }

  #at(host: string, port: number): readonly IdentityListen[] {
    const bare = host.startsWith('[') ? host.slice(1, -1) : host;
    const isLine = this.#lines.some(({ publicAddress }) => publicAddress === bare);
    return this.#listens.filter(
      (listen) =>
        listen.port === port && (isLine || listen.address === bare || listen.externalAddress === bare),
    );
  }
}

export const TRANSPORT_PARAM: Readonly<Record<SipProtocol, string>> = {
  udp: '',
  tcp: ';transport=tcp',
  tls: ';transport=tls',
};

/**
 * Builds a Contact URI with the identity's address and transport.
 * @param peer The remote URI. If it is sips, the Contact must be sips too (RFC 3261 8.1.1.8, 12.1.1).
 */
export function contactUri({ hostPort, protocol }: LocalIdentity, peer = '', user = ''): string {
  const authority = `${user === '' ? '' : `${user}@`}${hostPort}`;
  const isSecure = protocol === 'tls' && peer.startsWith('sips:');
  return isSecure ? `sips:${authority}` : `sip:${authority}${TRANSPORT_PARAM[protocol]}`;
}

export function viaValue(identity: LocalIdentity, branch: string): string {
  return `SIP/2.0/${identity.protocol.toUpperCase()} ${identity.hostPort};branch=${branch};rport`;
}
