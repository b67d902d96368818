/**
 * The flow on which a request leaves: a registered phone's own, an open connection, or a new way to what the URI
 * resolves to (RFC 3261 8.1.2, RFC 3263 4). Synchronous wherever no name has to be asked for: it is on the way of
 * every call.
 */
import { isIP } from 'node:net';
import type { Clock } from '../../../../cluster/base/clock.js';
import type { Binding, BindingTable } from '../../flow/binding-table.js';
import { withoutBrackets } from '../../message/ip-address.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import type { SipMessage } from '../../message/sip-message.js';
import { parseSipUri, type SipUri } from '../../message/sip-uri.js';
import { defaultPort } from '../../resolve/next-hop.js';
import type { SipFlow, SipProtocol } from '../../transport/sip-flow.js';
import { findContact } from '../dialogs/make-dialog.js';

export interface ResolvedTarget {
  readonly protocol: SipProtocol;
  readonly address: string;
  readonly port: number;
  /** Of TLS: the name that the certificate has to have; absent: the address. */
  readonly serverName?: string;
}

export interface TargetResolver {
  /** In order of preference; empty when there is no such host. Never rejects. */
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
  readonly resolver: TargetResolver;
  readonly transport: FlowSource;
  /** Where to send from when nothing says it: an address of ours that this node owns. */
  readonly preferredFrom: (protocol: SipProtocol) => string | undefined;
}

/** Mostly a probe of call control finds out whether the address serves again, and no caller waits for it. */
const AVOIDED_MS = 300_000;

function placeOf({ protocol, remoteAddress, remotePort }: SipFlow): string {
  return `${protocol} ${remoteAddress} ${String(remotePort)}`;
}

export class OutboundRoutes {
  readonly #options: OutboundRoutesOptions;
  /** Places that did not serve while their name has others, and until when they are tried last. */
  readonly #avoided = new Map<string, number>();

  constructor(options: OutboundRoutesOptions) {
    this.#options = options;
  }

  /**
   * @param from the address of ours to send from
   * @returns undefined when the URI is none, its host has no address, or there is no such transport here
   */
  findFlow(uri: string, from?: string): SipFlow | undefined | Promise<SipFlow | undefined> {
    const flows = this.findFlows(uri, from);
    return flows instanceof Promise ? flows.then(([first]) => first) : flows[0];
  }

  /** Those of all addresses that its name has, in the order in which they are to be tried (RFC 3263 4.3). */
  findFlows(uri: string, from?: string): readonly SipFlow[] | Promise<readonly SipFlow[]> {
    const registered = this.#chooseAlive(this.#options.bindings.findAll(uri), from);
    if (registered !== undefined) return [this.#sentFrom(registered, from)];
    const parsed = ignoringSyntax(() => parseSipUri(uri));
    if (parsed === undefined) return [];
    const targets = this.#options.resolver.resolve(parsed);
    const { host } = parsed;
    if (targets instanceof Promise) return targets.then((found) => this.#flowsTo(found, host, from));
    return this.#flowsTo(targets, host, from);
  }

  /**
   * drachtio-srf repeats what was challenged to the address that the challenge came from: a TLS server there has to prove the name
   * that was called, as before (RFC 5922 4).
   * @param uri that is called
   */
  findFlowsBy(nextHop: string, uri: string, from?: string): readonly SipFlow[] | Promise<readonly SipFlow[]> {
    const flows = this.findFlows(nextHop, from);
    if (flows instanceof Promise) return flows;
    const [flow] = flows;
    if (flow?.protocol !== 'tls' || flow.serverName !== undefined) return flows;
    const choose = (called: readonly SipFlow[]): readonly SipFlow[] => {
      const named = called.find((one) => placeOf(one) === placeOf(flow));
      return named === undefined ? flows : [named];
    };
    const called = this.findFlows(uri, from);
    return called instanceof Promise ? called.then(choose) : choose(called);
  }

  /**
   * A phone on a connection that has a new one since, and may name another port in its Contact: the old one leads
   * nowhere (RFC 5626 5.3).
   */
  findReconnected(uri: string, from: string): SipFlow | undefined {
    const { bindings } = this.#options;
    const known = [...bindings.findAll(uri), ...bindings.findAllOfHost(uri)];
    return this.#chooseAlive(
      known.filter(({ flow }) => flow.isReliable),
      from,
    );
  }

  /**
   * To whoever sent a request by a connection that is gone: by the one that he has registered over since, or to where he
   * listens (RFC 3261 18.2.2).
   */
  findWayBack(
    request: SipMessage,
    { protocol, localAddress, remoteAddress: address }: SipFlow,
  ): SipFlow | undefined {
    const { host, port = defaultPort(protocol) } = request.via;
    const contact = findContact(request)?.uri ?? request.from.uri;
    const reconnected = this.findReconnected(contact, localAddress);
    return reconnected ?? this.#flowsTo([{ protocol, address, port }], host, localAddress)[0];
  }

  /** It was silent or could not serve. */
  avoid(flow: SipFlow): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const [place, untilMs] of this.#avoided) if (untilMs <= nowMs) this.#avoided.delete(place);
    this.#avoided.set(placeOf(flow), nowMs + AVOIDED_MS);
  }

  /** Whether messages can still go there: a stream whose connection is gone is none. */
  isAlive(flow: SipFlow): boolean {
    return flow.connectionId === undefined
      ? flow.protocol === 'udp'
      : this.#options.transport.hasConnection(flow.connectionId);
  }

  /** The same remote over another protocol (RFC 3261 18.1.1: what is too long for a datagram). */
  overTcp(flow: SipFlow): SipFlow | undefined {
    const target = { protocol: 'tcp', address: flow.remoteAddress, port: flow.remotePort } as const;
    return this.#options.transport.flowTo(target, { address: flow.localAddress });
  }

  #chooseAlive(bindings: readonly Binding[], from: string | undefined): SipFlow | undefined {
    const flows = bindings.flatMap(({ flow }) => (this.isAlive(flow) ? [flow] : []));
    return flows.find(({ localAddress }) => localAddress === from) ?? flows[0];
  }

  /** A phone takes datagrams from any address of ours; a connection is what it is. */
  #sentFrom(flow: SipFlow, from: string | undefined): SipFlow {
    if (from === undefined || from === flow.localAddress || flow.protocol !== 'udp') return flow;
    const { protocol, remoteAddress: address, remotePort: port } = flow;
    return this.#options.transport.flowTo({ protocol, address, port }, { address: from }) ?? flow;
  }

  /** @param host of the URI: a server has to prove that name, and not the one it led to (RFC 5922 4) */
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
    return (this.#avoided.get(placeOf(flow)) ?? 0) > this.#options.clock.monotonicMs();
  }
}
