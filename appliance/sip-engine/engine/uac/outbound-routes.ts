/**
 * Selects the flow for an outgoing request: a registered phone's flow, an open connection, or a new flow to the
 * resolved URI (RFC 3261 8.1.2, RFC 3263 4). It is on the path of every call, so it is synchronous unless a DNS lookup
 * is needed.
 */
import { isIP } from 'node:net';
import type { Clock } from '#cluster/base/clock.js';
import type { Binding, BindingTable } from '../../flow/binding-table.js';
import { withoutBrackets } from '../../message/ip-address.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import type { SipMessage } from '../../message/sip-message.js';
import { parseSipUri, type SipUri } from '../../message/sip-uri.js';
import { defaultPort } from '../../resolve/next-hop.js';
import { seenFrom, type SipFlow, type SipProtocol } from '../../transport/sip-flow.js';
import { findContact } from '../dialogs/make-dialog.js';

export interface ResolvedTarget {
  readonly protocol: SipProtocol;
  readonly address: string;
  readonly port: number;
  /** For TLS, the name that the certificate must contain. Defaults to the address. */
  readonly serverName?: string;
}

export interface TargetResolver {
  /** Returns the targets in order of preference, or none if the host does not exist. Never rejects. */
  resolve(uri: SipUri): readonly ResolvedTarget[] | Promise<readonly ResolvedTarget[]>;
}

export interface FlowSource {
  flowTo(
    target: ResolvedTarget,
    from?: { readonly address: string; readonly port?: number },
  ): SipFlow | undefined;
  hasConnection(id: number): boolean;
}

export interface OutboundRoutesOptions {
  readonly clock: Clock;
  readonly bindings: BindingTable;
  /** The phones that are registered at the partner. Their flows are used only if the phone has none to this node. */
  readonly partnerBindings: BindingTable;
  /** Whether a service address is on this node. */
  readonly holds: (address: string) => boolean;
  readonly resolver: TargetResolver;
  readonly transport: FlowSource;
  /** Returns the default source address: one that this node currently holds. */
  readonly preferredFrom: (protocol: SipProtocol) => string | undefined;
}

/**
 * Long enough that a probe from call control, rather than a call, usually discovers whether the address has recovered.
 */
const AVOIDED_MS = 300_000;

function endpointOf({ protocol, remoteAddress, remotePort }: SipFlow): string {
  return `${protocol} ${remoteAddress} ${String(remotePort)}`;
}

export class OutboundRoutes {
  readonly #options: OutboundRoutesOptions;
  /** Failed endpoints of hosts with several addresses, and the time until which they are tried last. */
  readonly #avoided = new Map<string, number>();

  constructor(options: OutboundRoutesOptions) {
    this.#options = options;
  }

  /**
   * Returns the preferred flow to a URI.
   * @param from The local address to send from.
   * @returns undefined if the URI is invalid, its host does not resolve, or the transport is unavailable.
   */
  findFlow(uri: string, from?: string): SipFlow | undefined | Promise<SipFlow | undefined> {
    const flows = this.findFlows(uri, from);
    return flows instanceof Promise ? flows.then(([first]) => first) : flows[0];
  }

  /** Returns flows to all addresses of the URI's host, in the order to try them (RFC 3263 4.3). */
  findFlows(uri: string, from?: string): readonly SipFlow[] | Promise<readonly SipFlow[]> {
    const registered = this.#findRegistered((bindings) => bindings.findAll(uri), from);
    if (registered !== undefined) return [registered];
    const parsed = ignoringSyntax(() => parseSipUri(uri));
    if (parsed === undefined) return [];
    const targets = this.#options.resolver.resolve(parsed);
    const { host } = parsed;
    if (targets instanceof Promise) return targets.then((found) => this.#flowsTo(found, host, from));
    return this.#flowsTo(targets, host, from);
  }

  /**
   * Returns flows to an explicit next hop. drachtio-srf resends a challenged request to the IP address that sent the
   * challenge, but a TLS server there must still prove the name originally called (RFC 5922 4).
   * @param uri The Request-URI.
   */
  findFlowsBy(nextHop: string, uri: string, from?: string): readonly SipFlow[] | Promise<readonly SipFlow[]> {
    const flows = this.findFlows(nextHop, from);
    if (flows instanceof Promise) return flows;
    const [flow] = flows;
    if (flow?.protocol !== 'tls' || flow.serverName !== undefined) return flows;
    const choose = (called: readonly SipFlow[]): readonly SipFlow[] => {
      const named = called.find((one) => endpointOf(one) === endpointOf(flow));
      return named === undefined ? flows : [named];
    };
    const called = this.findFlows(uri, from);
    return called instanceof Promise ? called.then(choose) : choose(called);
  }

  /**
   * Finds the current connection of a phone that has reconnected, possibly with another port in its Contact. The old
   * connection is unusable (RFC 5626 5.3).
   */
  findReconnected(uri: string, from: string): SipFlow | undefined {
    return this.#findRegistered(
      (bindings) =>
        [...bindings.findAll(uri), ...bindings.findAllOfHost(uri)].filter(({ flow }) => flow.isReliable),
      from,
    );
  }

  /**
   * Finds a flow for responding to a request whose connection has closed: the connection the sender has since
   * registered on, or its Via port (RFC 3261 18.2.2).
   */
  findResponseFlow(
    request: SipMessage,
    { protocol, localAddress, remoteAddress: address }: SipFlow,
  ): SipFlow | undefined {
    const { host, port = defaultPort(protocol) } = request.via;
    const contact = findContact(request)?.uri ?? request.from.uri;
    const reconnected = this.findReconnected(contact, localAddress);
    return reconnected ?? this.#flowsTo([{ protocol, address, port }], host, localAddress)[0];
  }

  /** Deprioritises an endpoint that did not respond or was unavailable. */
  avoid(flow: SipFlow): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const [endpoint, untilMs] of this.#avoided) if (untilMs <= nowMs) this.#avoided.delete(endpoint);
    this.#avoided.set(endpointOf(flow), nowMs + AVOIDED_MS);
  }

  /** Checks whether a flow is still usable. A stream flow needs an open connection. */
  isAlive(flow: SipFlow): boolean {
    return flow.connectionId === undefined
      ? flow.protocol === 'udp'
      : this.#options.transport.hasConnection(flow.connectionId);
  }

  /** Returns a TCP flow to the same endpoint, for a request too large for UDP (RFC 3261 18.1.1). */
  overTcp(flow: SipFlow): SipFlow | undefined {
    const target = { protocol: 'tcp', address: flow.remoteAddress, port: flow.remotePort } as const;
    return this.#options.transport.flowTo(target, { address: flow.localAddress });
  }

  /**
   * Returns a registered flow as `from` sees it. The phone thus gets the request on the flow that it opened, which is all
   * that NAT, a firewall or the phone itself may admit, while the dialog belongs to the address of its call.
   */
  #findRegistered(
    find: (bindings: BindingTable) => readonly Binding[],
    from: string | undefined,
  ): SipFlow | undefined {
    const { bindings, partnerBindings, holds, preferredFrom } = this.#options;
    // A binding outlives the move of its address, and only the node that has the address can use the flow.
    const flows = [
      ...find(bindings).filter(({ flow }) => holds(flow.localAddress)),
      ...find(partnerBindings).filter(({ flow }) => !holds(flow.localAddress)),
      ...find(bindings).filter(({ flow }) => !flow.isReliable),
    ].flatMap(({ flow }) => (this.isAlive(flow) ? [flow] : []));
    const flow = flows.find(({ localAddress }) => localAddress === from) ?? flows[0];
    if (flow === undefined) return undefined;
    const address = from ?? (holds(flow.localAddress) ? flow.localAddress : preferredFrom(flow.protocol));
    return seenFrom(flow, address ?? flow.localAddress);
  }

  /** @param host The URI's host. A TLS server must prove this name, not the one it resolved to (RFC 5922 4). */
  #flowsTo(targets: readonly ResolvedTarget[], host: string, from: string | undefined): readonly SipFlow[] {
    const isName = isIP(withoutBrackets(host)) === 0;
    const flows = targets.flatMap((found) => {
      const target = found.protocol === 'tls' && isName ? { ...found, serverName: host } : found;
      const address = from ?? this.#options.preferredFrom(target.protocol);
      const flow = this.#options.transport.flowTo(target, address === undefined ? undefined : { address });
      return flow ?? [];
    });
    if (this.#avoided.size === 0) return flows;
    return [
      ...flows.filter((flow) => !this.#isAvoided(flow)),
      ...flows.filter((flow) => this.#isAvoided(flow)),
    ];
  }

  #isAvoided(flow: SipFlow): boolean {
    return (this.#avoided.get(endpointOf(flow)) ?? 0) > this.#options.clock.monotonicMs();
  }
}
