/** The panel's clients for all recorders or all key vaults of the site, each with a polled status. */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Client, Contract } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { KeyVaultContract, VaultStatus } from '#cluster/contracts/key-vault.js';
import type { ArchiveContract, RecorderStatus } from '#cluster/contracts/recorder.js';

export interface ServiceHost<C extends Contract> {
  /** A node ID, or the ID of a vault. */
  readonly id: string;
  /** The machine that runs it. Default: `id`. */
  readonly hostId?: string;
  readonly location: string;
  /** Throws the service's own error, PKI_PEER_UNREACHABLE, or PKI_UNREADABLE if the panel has no certificate. */
  readonly ask: Client<C>;
}

export interface ServiceState<Status> {
  /** The result of the last poll. Undefined if that poll failed, and before the first one. */
  readonly status: Status | undefined;
  /** Why the last poll failed. */
  readonly problem: string | undefined;
  /** When the service became reachable or unreachable. */
  readonly sinceWallMs: number;
}

export type RemoteService<C extends Contract, Status> = ServiceHost<C> &
  ServiceState<Status> & { readonly hostId: string };

export interface ServiceGroupOptions<C extends Contract, Status> {
  /** In order of preference: this node, its location, then the other location. */
  readonly hosts: readonly ServiceHost<C>[];
  readonly readStatus: (ask: Client<C>) => Promise<Status>;
  readonly clock: Clock;
}

const POLL_INTERVAL_MS = 3000;

export class ServiceGroup<C extends Contract, Status> {
  readonly #options: ServiceGroupOptions<C, Status>;
  readonly #services = new Map<string, RemoteService<C, Status>>();
  readonly #stopping = new AbortController();

  constructor(options: ServiceGroupOptions<C, Status>) {
    this.#options = options;
    const sinceWallMs = options.clock.wallMs();
    for (const host of options.hosts)
      this.#services.set(host.id, {
        hostId: host.id,
        ...host,
        status: undefined,
        problem: undefined,
        sinceWallMs,
      });
  }

  /** Every service, nearest first. */
  get all(): readonly RemoteService<C, Status>[] {
    return [...this.#services.values()];
  }

  /** Every service in the order in which to try them: nearest first, and last those that failed their last poll. */
  get preferred(): readonly RemoteService<C, Status>[] {
    return this.all.toSorted((a, b) => Number(a.problem !== undefined) - Number(b.problem !== undefined));
  }

  /** Polls now, for example after a change. Never rejects. */
  async refresh(): Promise<readonly RemoteService<C, Status>[]> {
    await Promise.all(this.#options.hosts.map((host) => this.#poll(host)));
    return this.all;
  }

  start(): void {
    const loop = { clock: this.#options.clock, signal: this.#stopping.signal, startsNow: true };
    for (const host of this.#options.hosts) every(POLL_INTERVAL_MS, loop, () => this.#poll(host));
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #poll(host: ServiceHost<C>): Promise<void> {
    const { readStatus, clock } = this.#options;
    const result = await readStatus(host.ask).then(
      (status) => ({ status, problem: undefined }),
      (error: unknown) => ({ status: undefined, problem: describeErrorChain(error) }),
    );
    const before = this.#services.get(host.id);
    const isUnchanged = (before?.status === undefined) === (result.status === undefined);
    const sinceWallMs = before !== undefined && isUnchanged ? before.sinceWallMs : clock.wallMs();
    this.#services.set(host.id, { hostId: host.id, ...host, ...result, sinceWallMs });
  }
}

export type Vaults = ServiceGroup<KeyVaultContract, VaultStatus>;
export type Archives = ServiceGroup<ArchiveContract, RecorderStatus>;

export function watchVaults(hosts: readonly ServiceHost<KeyVaultContract>[], clock: Clock): Vaults {
  return new ServiceGroup({ hosts, readStatus: (ask) => ask('status'), clock });
}

export function watchArchives(hosts: readonly ServiceHost<ArchiveContract>[], clock: Clock): Archives {
  return new ServiceGroup({ hosts, readStatus: (ask) => ask('status'), clock });
}
