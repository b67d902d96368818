/**
 * Resolves a target to an ordered list of addresses (RFC 3263 4.2). Numeric and cached targets are returned
 * synchronously, since nearly all requests in a hospital go to an IP address.
 *
 * Invariant: every lookup ends within its deadline, and pending queries and cached results are bounded. An unresolvable
 * name yields an empty list rather than an exception; the caller decides how to respond (503).
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import type { SipProtocol } from '../transport/sip-flow.js';
import type { ResolveTarget } from './next-hop.js';
import { QueryCache } from './query-cache.js';
import { orderServers, type SrvRecord } from './srv-order.js';

export interface Address {
  readonly protocol: SipProtocol;
  /** Numeric, without brackets. */
  readonly address: string;
  readonly port: number;
}

/** DNS queries. Like Node's, both reject if the name does not exist. */
export interface DnsFunctions {
  readonly resolveSrv: (name: string) => Promise<readonly SrvRecord[]>;
  /** Returns all addresses, best first, including those from the hosts file. */
  readonly lookup: (host: string) => Promise<readonly string[]>;
}

export interface DnsResolverOptions {
  readonly clock: Clock;
  readonly rng: Rng;
  readonly dns: DnsFunctions;
  readonly limits?: Partial<DnsLimits>;
}

export interface DnsLimits {
  /** Total timeout for all queries for one target. */
  readonly deadlineMs: number;
  /** Fixed cache lifetime, because Node exposes no TTL for SRV records or hosts file entries. */
  readonly answerMs: number;
  readonly noAnswerMs: number;
  /** Limit per cache (SRV and host). */
  readonly answersMax: number;
  readonly openMax: number;
  /** Limit on addresses per target. The call would time out before more could be tried. */
  readonly addressesMax: number;
}

const LIMITS: DnsLimits = {
  deadlineMs: 3000,
  answerMs: 30_000,
  noAnswerMs: 5000,
  answersMax: 1000,
  openMax: 100,
  addressesMax: 16,
};

const NOTHING: readonly Address[] = [];

type HostTarget = Exclude<ResolveTarget, { readonly kind: 'address' }>;
type ServiceTarget = Extract<ResolveTarget, { readonly kind: 'service' }>;

/** RFC 2782: the target "." means that the service is decidedly not available. */
function isDenied(servers: readonly SrvRecord[]): boolean {
  return servers.length === 1 && (servers[0]?.name === '.' || servers[0]?.name === '');
}

export class DnsResolver {
  readonly #options: DnsResolverOptions;
  readonly #limits: DnsLimits;
  readonly #servers: QueryCache<SrvRecord>;
  readonly #hosts: QueryCache<string>;

  constructor(options: DnsResolverOptions) {
    this.#options = options;
    this.#limits = { ...LIMITS, ...options.limits };
    const { clock, dns } = options;
    const { deadlineMs } = this.#limits;
    this.#servers = new QueryCache({
      clock,
      ...this.#limits,
      // Use at most half the time, so that the hosts file can still resolve the name if DNS is down.
      ask: (name) => this.#withTimeout(dns.resolveSrv(name), deadlineMs / 2),
    });
    this.#hosts = new QueryCache({
      clock,
      ...this.#limits,
      ask: (host) => this.#withTimeout(dns.lookup(host), deadlineMs),
    });
  }

  status(): { readonly answers: number; readonly refused: number } {
    return {
      answers: this.#servers.size + this.#hosts.size,
      refused: this.#servers.refused + this.#hosts.refused,
    };
  }

  /** @returns The addresses to try, in order, or none if the name does not resolve. Never rejects. */
  resolve(target: ResolveTarget): readonly Address[] | Promise<readonly Address[]> {
    if (target.kind === 'address') {
      const { protocol, address, port } = target;
      return [{ protocol, address, port }];
    }
    return this.#findKnown(target) ?? this.#query(target);
  }

  #findKnown(target: HostTarget): readonly Address[] | undefined {
    const servers = target.kind === 'host' ? [] : this.#servers.find(target.service);
    if (servers === undefined) return undefined;
    return this.#combine(target, servers, (host) => this.#hosts.find(host));
  }

  /** The SRV and address queries share one deadline. */
  async #query(target: HostTarget): Promise<readonly Address[]> {
    const answered = target.kind === 'host' ? this.#queryHost(target) : this.#queryService(target);
    try {
      return await this.#withTimeout(answered, this.#limits.deadlineMs);
    } catch {
      return NOTHING;
    }
  }

  async #queryHost({ protocol, host, port }: HostTarget): Promise<readonly Address[]> {
    const addresses = await this.#hosts.ask(host);
    return this.#toAddresses(addresses, protocol, port);
  }

  async #queryService(target: ServiceTarget): Promise<readonly Address[]> {
    const servers = await this.#servers.ask(target.service);
    if (servers.length === 0) return this.#queryHost(target);
    const found = new Map<string, readonly string[]>();
    const names = new Set(servers.slice(0, this.#limits.addressesMax).map(({ name }) => name));
    const ask = async (name: string): Promise<void> => {
      found.set(name, await this.#hosts.ask(name));
    };
    if (!isDenied(servers)) await Promise.all([...names].map(ask));
    return this.#combine(target, servers, (host) => found.get(host) ?? []) ?? NOTHING;
  }

  /** @returns undefined if `find` does not know one of the hosts. */
  #combine(
    { protocol, host, port }: HostTarget,
    servers: readonly SrvRecord[],
    find: (host: string) => readonly string[] | undefined,
  ): readonly Address[] | undefined {
    if (isDenied(servers)) return NOTHING;
    if (servers.length === 0) {
      const addresses = find(host);
      return addresses && this.#toAddresses(addresses, protocol, port);
    }
    const all: Address[] = [];
    for (const server of orderServers(servers.slice(0, this.#limits.addressesMax), this.#options.rng)) {
      const addresses = find(server.name);
      if (addresses === undefined) return undefined;
      all.push(...this.#toAddresses(addresses, protocol, server.port));
    }
    return all.slice(0, this.#limits.addressesMax);
  }

  #toAddresses(addresses: readonly string[], protocol: SipProtocol, port: number): readonly Address[] {
    return addresses.slice(0, this.#limits.addressesMax).map((address) => ({ protocol, address, port }));
  }

  /** Rejects at the deadline and ignores any later result. */
  #withTimeout<T>(answer: Promise<T>, deadlineMs: number): Promise<T> {
    return new Promise((resolve, reject) => {
      const timer = this.#options.clock.schedule(deadlineMs, () => {
        reject(new Error('DNS query timed out'));
      });
      answer.then(resolve, reject).finally(() => {
        timer.cancel();
      });
    });
  }
}
