/** One node's store on loopback: a real rqlited, started by the production launcher, with its epoch keeper. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { lastEpochRaftPort, salvagePorts } from '#cluster/base/epoch-ports.js';
import { openLog } from '#cluster/base/log.js';
import { DrControl } from '#cluster/dr/dr-control.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { EpochKeeper } from '#cluster/dr/epoch-keeper.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';
import { RQLITED } from './test-rqlited.js';
import { archiveOutput } from '../daemon-logs.js';
import { findFreePortRange } from '../free-port.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from './make-folder.js';

const NODES = [
  { id: 'a', address: '127.0.0.1', location: 'site' },
  { id: 'b', address: '127.0.0.2', location: 'site' },
  { id: 'd', address: '127.0.0.3', location: 'dr' },
] as const;
const TIMERS = ['-raft-timeout=500ms', '-raft-election-timeout=500ms', '-raft-leader-lease-timeout=500ms'];
const clock = new RealClock();
const log = openLog({ name: 'epoch', level: 'error' });

type Member = (typeof NODES)[number];

export class EpochNode {
  readonly store: RqliteClient;
  /** False stands for a node service that cannot reach the others. Raft is not affected. */
  hearsReports = true;
  /** Further flags for the next start of rqlited. */
  flags: readonly string[] = [];
  readonly #own: Member;
  readonly #port: number;
  readonly #site: ReadonlyMap<string, EpochNode>;
  #folder: string;
  #child: ChildProcess | undefined;
  #running: { readonly keeper: EpochKeeper; readonly control: DrControl } | undefined;

  private constructor(t: TestContext, own: Member, port: number, site: ReadonlyMap<string, EpochNode>) {
    this.#own = own;
    this.#port = port;
    this.#site = site;
    this.#folder = makeFolder(t);
    this.store = new RqliteClient({ host: own.address, port, access: 'plain', clock });
    t.defer(() => this.powerOff());
  }

  /** A single site has no node b. */
  static async startSite(
    t: TestContext,
    layout: 'pair+dr' | 'single' = 'pair+dr',
  ): Promise<Readonly<Record<Member['id'], EpochNode>>> {
    const port = await findFreePortRange(12);
    const site = new Map<string, EpochNode>();
    for (const own of NODES.filter(({ id }) => layout !== 'single' || id !== 'b'))
      site.set(own.id, new EpochNode(t, own, port, site));
    for (const node of site.values()) await node.powerOn();
    return Object.fromEntries(site) as Record<Member['id'], EpochNode>;
  }

  get #isSingle(): boolean {
    return !this.#site.has('b');
  }

  /** The snapshots of epoch 0. */
  get snapshotFolder(): string {
    return `${this.#folder}/rqlite/rsnapshots`;
  }

  get control(): DrControl {
    if (this.#running === undefined) throw new Error(`node ${this.#own.id} is off`);
    return this.#running.control;
  }

  async readRole(): Promise<string> {
    await this.control.publishRole();
    return readFileSync(`${this.#folder}/role`, 'utf8');
  }

  replaceDisk(t: TestContext): void {
    this.#folder = makeFolder(t);
  }

  async powerOn(): Promise<void> {
    const [own, raftPort] = [this.#own, this.#port + 1];
    const topology = {
      own,
      peers: NODES.filter(({ id }) => id !== own.id && this.#site.has(id)),
      isSingle: this.#isSingle,
      raftPort,
      raftLoopback: own.address,
    };
    const file = new EpochFile(`${this.#folder}/epoch`, topology);
    this.#spawn();
    await file.open();
    const keeper: EpochKeeper = new EpochKeeper({
      file,
      topology,
      launchedFile: `${this.#folder}/launched`,
      queryPeer: ({ id }) => {
        const peer = this.#site.get(id);
        const isReachable = peer !== undefined && this.hearsReports && peer.hearsReports;
        return Promise.resolve(isReachable ? peer.#running?.keeper.report() : undefined);
      },
      storeOf: (id) => this.#site.get(id)?.store ?? this.store,
      outdatedStore: new RqliteClient({
        host: own.address,
        port: salvagePorts(raftPort).http,
        access: 'plain',
        clock,
      }),
      restartStore: async () => {
        await this.#end('SIGTERM');
        if (this.#running?.keeper === keeper) this.#spawn();
      },
      onFenceChanged: () => undefined,
      clock,
      log,
    });
    const control = new DrControl({
      nodeId: own.id,
      isDrNode: own.location === 'dr',
      layout: this.#isSingle ? 'single' : 'pair+dr',
      file,
      keeper,
      readOtherSite: () => keeper.peers(),
      measureLoss: () => undefined,
      store: this.store,
      roleFile: `${this.#folder}/role`,
      readFreeBytes: () => Promise.resolve(2 ** 40),
      clock,
    });
    this.#running = { keeper, control };
    keeper.start();
  }

  async powerOff(): Promise<void> {
    this.#running?.keeper.stop();
    this.#running = undefined;
    await this.#end('SIGKILL');
  }

  /** As firmware-config/services/rqlited-arguments.ts has it. */
  #membership(): readonly string[] {
    const { address, location } = this.#own;
    const at = (host: string, port = this.#port + 1): string => `${host}:${String(port)}`;
    if (!this.#isSingle)
      return [
        `-raft-addr=${at(address)}`,
        '-bootstrap-expect=3',
        `-join=${NODES.map((node) => at(node.address)).join(',')}`,
      ];
    if (location === 'site') return [`-raft-addr=${at(address)}`];
    return [
      `-raft-addr=${at(address, lastEpochRaftPort(this.#port + 1))}`,
      '-raft-non-voter',
      '-join-attempts=1000',
      '-join-interval=500ms',
      `-join=${at(NODES[0].address)}`,
    ];
  }

  #spawn(): void {
    const { id, address } = this.#own;
    mkdirSync(`${this.#folder}/rqlite`, { recursive: true });
    const [program, ...args] = launchRqlited(
      { epoch: `${this.#folder}/epoch`, launched: `${this.#folder}/launched` },
      [
        RQLITED,
        `-node-id=${id}`,
        `-http-addr=${address}:${String(this.#port)}`,
        ...TIMERS,
        ...this.flags,
        ...this.#membership(),
        `${this.#folder}/rqlite`,
      ],
    );
    this.#child = archiveOutput(spawn(program, args), `rqlited-${id}`);
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill(signal);
    await ended;
  }
}
