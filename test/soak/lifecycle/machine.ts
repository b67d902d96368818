/** An installed node, whose store is observed and disturbed from outside the product. */
import { readFile } from 'node:fs/promises';
import { isStoreClosed } from '#cluster/site-role/site-role-monitor.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { clock } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import type { Commit, Replica } from './checker.js';
import type { Fault, NodeId } from './sequence.js';

interface QueryResponse {
  readonly results: readonly [{ readonly values?: readonly (readonly [string])[]; readonly error?: string }];
}

interface StatusResponse {
  readonly store: {
    readonly node_id: string;
    readonly raft: { readonly state: string; readonly term: number };
  };
}

const PKI = '/etc/wardline/pki';
const SITE_ROLE_FILE = '/run/wardline/node/site-role';
/** Those of voters and learners in every epoch. */
const RAFT_PORTS = '4002-4010';
const END_PAUSE = 'nft delete table ip pause';

export class Machine {
  readonly nodeId: NodeId;
  readonly container: Container;

  constructor(nodeId: NodeId, container: Container) {
    this.nodeId = nodeId;
    this.container = container;
  }

  /** @throws While the machine is off, or has not joined. */
  async readAddress(): Promise<string> {
    const { config } = JSON.parse(
      await readFile(this.container.pathOf('/etc/wardline/site.json'), 'utf8'),
    ) as { config: Site };
    return config.nodes.find(({ id }) => id === this.nodeId)!.address;
  }

  /** Tries a strong read, which goes through the Raft log as a write does. Returns undefined unless this machine leads. */
  async findCommit(): Promise<Commit | undefined> {
    const leadership = await this.#findLeadership();
    if (leadership === undefined) return undefined;
    const readFence = () => isStoreClosed(this.container.pathOf(SITE_ROLE_FILE));
    const wasFenced = await readFence();
    const startMs = clock.monotonicMs();
    const { error } = await this.#query('SELECT 1', 'strong');
    const endMs = clock.monotonicMs();
    const isFenced = wasFenced || (await readFence());
    if (error !== undefined || (await this.#findLeadership()) !== leadership) return undefined;
    return { machine: this.container.name, leadership, isFenced, startMs, endMs };
  }

  async readReplica(): Promise<Replica> {
    const { values = [], error } = await this.#query('SELECT ticket_id FROM tickets', 'none');
    if (error !== undefined && !error.includes('no such table')) throw new Error(error);
    return { machine: this.container.name, ids: new Set(values.flat()) };
  }

  /**
   * Prepares a pause of the Raft stream from this machine to an address.
   * @returns A function that cleans up, and tells whether the stream was long enough to be paused.
   */
  async armPause(
    address: string,
    { afterKbytes, durationMs }: Extract<Fault, { kind: 'pause' }>,
  ): Promise<() => Promise<boolean>> {
    const table = `table ip pause {
      chain output {
        type filter hook output priority 0
        ip daddr ${address} tcp dport ${RAFT_PORTS} quota over ${String(afterKbytes)} kbytes counter drop
      }
    }\n`;
    await this.container.run('nft -f -', table);
    const watcher = this.container
      .start(`until nft list table ip pause | grep -q 'packets [1-9]'; do sleep 0.2; done
      echo paused; sleep ${String(durationMs / 1000)}; ${END_PAUSE}`);
    return async () => {
      watcher.kill();
      await this.container.run(`${END_PAUSE}; true`);
      return watcher.output().includes('paused');
    };
  }

  async #findLeadership(): Promise<string | undefined> {
    const { store } = (await this.#get('status')) as StatusResponse;
    return store.raft.state === 'Leader' ? `${store.node_id}, term ${String(store.raft.term)}` : undefined;
  }

  async #query(sql: string, level: 'none' | 'strong'): Promise<QueryResponse['results'][0]> {
    return ((await this.#get(`db/query?level=${level}&q=${encodeURIComponent(sql)}`)) as QueryResponse)
      .results[0];
  }

  async #get(path: string): Promise<unknown> {
    const pki = this.container.pathOf(PKI);
    const password = (await readFile(`${pki}/operator-store-password`, 'utf8')).trim();
    const login = [
      '-u',
      `operator:${password}`,
      '--cert',
      `${pki}/operator.pem`,
      '--key',
      `${pki}/operator-key.pem`,
    ];
    const url = `https://${await this.readAddress()}:4001/${path}`;
    return JSON.parse(await this.container.runInNetwork(['curl', '-fskS', '-m', '5', ...login, url]));
  }
}
