/** One node's store on loopback: a real rqlited, started by the production launcher, with the node service's keepers. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import {
  lastEpochRaftPort,
  renderLearnerFlags,
  salvagePorts,
  type StoreTopology,
} from '#cluster/base/epoch-ports.js';
import { openLog } from '#cluster/base/log.js';
import { DrControl } from '#cluster/dr/dr-control.js';
import { EpochFile } from '#cluster/dr/epoch-file.js';
import { EpochKeeper } from '#cluster/dr/epoch-keeper.js';
import { layoutOf, votersOf } from '#cluster/base/site-layout.js';
import { MemberFiles } from '#cluster/dr/member-files.js';
import { MemberKeeper } from '#cluster/dr/member-keeper.js';
import { StoreControl } from '#cluster/dr/store-control.js';
import { every } from '#cluster/base/every.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { compareReplica } from '#cluster/store/compare-replica.js';
import { RqliteClient, type RaftStatus } from '#cluster/store/rqlite-client.js';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';
import { launcherFiles } from './launcher-files.js';
import { RaftLink } from './raft-link.js';
import { raftTimers } from './rqlited-group.js';
import { RQLITED } from './test-rqlited.js';
import { archiveOutput } from '../daemon-logs.js';
import { findFreePortRange } from '../free-port.js';
import { scaledMs } from '../slowness.js';
import type { TestContext } from '../spec.js';
import { waitFor } from '../wait.js';
import { makeFolder } from './make-folder.js';

const NODES = [
  { id: 'a', address: '127.0.0.1', location: 'site' },
  { id: 'b', address: '127.0.0.2', location: 'site' },
  { id: 'd', address: '127.0.0.3', location: 'dr' },
] as const;
const TIMERS = raftTimers('500ms');
/** Flags for a test whose steps cannot be repeated, so that a stall of the machine does not cause an election. */
export const STEADY_LEADER = raftTimers('2s');
const START = { deadlineMs: 30_000 };
const clock = new RealClock();
const log = openLog({ name: 'epoch', level: 'error' });

const loopbackOf = (address: string): string => address.replace('127.0.0.', '127.0.1.');

type NodeId = (typeof NODES)[number]['id'];

/** On a busy machine, a slow answer must not look like a stopped rqlited, which refuses the connection at once. */
class PatientClient extends RqliteClient {
  override raftStatus(deadlineMs: number): Promise<RaftStatus> {
    return super.raftStatus(scaledMs(deadlineMs));
  }
}

interface Running {
  readonly file: EpochFile;
  readonly keeper: EpochKeeper;
  readonly control: DrControl;
  readonly storeControl: StoreControl;
  readonly stopping: AbortController;
  readonly restartStore: () => Promise<void>;
}

export class EpochNode {
  readonly id: NodeId;
  readonly location: string;
  readonly store: RqliteClient;
  /** Only in a site that started `alone`. Elsewhere the nodes connect directly, which costs less. */
  readonly link: RaftLink | undefined;
  /** False stands for a node service that cannot reach the others. Raft is not affected. */
  hearsReports = true;
  /** Further flags for the next start of rqlited. */
  flags: readonly string[] = [];
  readonly #port: number;
  readonly #site: Map<string, EpochNode>;
  readonly #httpAddress: string;
  #raftAddress: string;
  #folder: string;
  #child: ChildProcess | undefined;
  #output = '';
  #running: Running | undefined;

  private constructor(
    t: TestContext,
    id: NodeId,
    port: number,
    site: Map<string, EpochNode>,
    hasLink: boolean,
  ) {
    const { address, location } = NODES.find((one) => one.id === id)!;
    this.id = id;
    this.location = location;
    this.#httpAddress = address;
    this.#raftAddress = address;
    this.#port = port;
    this.#site = site.set(id, this);
    this.#folder = makeFolder(t);
    this.store = new PatientClient({ host: address, port, access: 'plain', clock });
    this.link = hasLink ? new RaftLink(address, loopbackOf(address), port + 1) : undefined;
    t.defer(() => this.powerOff().then(() => this.link?.close()));
  }

  /** Starts nodes that found the store together. A single site has no node b. */
  static async startSite(
    t: TestContext,
    layout: 'pair+dr' | 'pair' | 'single' | 'alone' = 'pair+dr',
    flags: readonly string[] = [],
  ): Promise<Readonly<Record<NodeId, EpochNode>>> {
    const port = await findFreePortRange(12);
    const site = new Map<string, EpochNode>();
    const ids = { 'pair+dr': 'abd', pair: 'ab', single: 'ad', alone: 'a' }[layout];
    for (const { id } of NODES)
      if (ids.includes(id)) new EpochNode(t, id, port, site, layout === 'alone').flags = flags;
    for (const node of site.values()) await node.powerOn();
    return Object.fromEntries(site) as Record<NodeId, EpochNode>;
  }

  /** The nodes of this node's site. */
  get nodes(): readonly EpochNode[] {
    return [...this.#site.values()];
  }

  get #topology(): StoreTopology {
    const describe = (node: EpochNode) => ({
      id: node.id,
      address: node.#raftAddress,
      location: node.location,
    });
    return {
      own: describe(this),
      peers: this.nodes.filter((node) => node !== this).map(describe),
      isSingle: layoutOf(this.nodes) === 'single',
      raftPort: this.#port + 1,
      raftLoopback: this.link === undefined ? this.#raftAddress : loopbackOf(this.#raftAddress),
    };
  }

  get #files() {
    return launcherFiles(this.#folder);
  }

  get members(): MemberFiles {
    return new MemberFiles(this.#files);
  }

  get dataFolder(): string {
    return `${this.#folder}/rqlite`;
  }

  /** Adds a node to the site, as an admission does. */
  async admit(t: TestContext, id: NodeId): Promise<EpochNode> {
    const node = new EpochNode(t, id, this.#port, this.#site, this.link !== undefined);
    node.flags = this.flags;
    await node.members.markFounded();
    await this.applySite();
    await node.powerOn();
    return node;
  }

  async leaveSite(): Promise<void> {
    await this.powerOff();
    this.#site.delete(this.id);
    await this.applySite();
  }

  /** Changes the Raft address, from the next `applySite` on. */
  readdress(): void {
    this.#raftAddress = this.#raftAddress.replace('127.0.0.', '127.0.3.');
  }

  /** Restarts the running nodes with the current list of nodes. They stop cleanly, as under systemd. */
  async applySite(): Promise<void> {
    const running = this.nodes.filter((node) => node.#running !== undefined);
    for (const node of running) await node.#stop('SIGTERM');
    for (const node of running) await node.powerOn();
  }

  /** The snapshots of epoch 0. */
  get snapshotFolder(): string {
    return `${this.#folder}/rqlite/rsnapshots`;
  }

  get control(): DrControl {
    if (this.#running === undefined) throw new Error(`node ${this.id} is off`);
    return this.#running.control;
  }

  get storeControl(): StoreControl {
    return this.#running!.storeControl;
  }

  get isStoreRunning(): boolean {
    return this.#child?.exitCode === null;
  }

  restartStore(): Promise<void> {
    return this.#running!.restartStore();
  }

  async takeSnapshot(): Promise<void> {
    const { status } = await fetch(`http://${this.#httpAddress}:${this.#port}/snapshot`, { method: 'POST' });
    if (status !== 200) throw new Error(`node ${this.id} has taken no snapshot: status ${status}`);
  }

  async readRole(): Promise<string> {
    await this.control.publishRole();
    return readFileSync(`${this.#folder}/role`, 'utf8');
  }

  replaceDisk(t: TestContext): void {
    this.#folder = makeFolder(t);
  }

  async powerOn(): Promise<void> {
    const topology = this.#topology;
    const { raftPort } = topology;
    const file = new EpochFile(`${this.#folder}/epoch`, topology);
    // As after a boot, the launcher's last report is gone, and it runs before the node service hears of a later epoch.
    rmSync(`${this.#files.launched}.member`, { force: true });
    this.#spawn();
    await waitFor('the launcher has chosen its member', () => this.members.find(), START);
    await file.open();
    const stopping = new AbortController();
    const inTurn = createSerialQueue();
    const common = {
      nodeId: this.id,
      file,
      members: this.members,
      storeOf: (id: string) => this.#site.get(id)?.store ?? this.store,
      restartStore: () =>
        inTurn(async () => {
          const isOn = (): boolean => !stopping.signal.aborted;
          if (isOn()) await this.#end('SIGTERM');
          if (isOn()) this.#spawn();
        }),
      clock,
      log,
    };
    const keeper: EpochKeeper = new EpochKeeper({
      ...common,
      topology,
      takeOver: (epoch) => storeControl.takeOver(epoch),
      launchedFile: `${this.#folder}/launched`,
      queryPeer: ({ id }) => {
        const peer = this.#site.get(id);
        const isReachable = peer !== undefined && this.hearsReports && peer.hearsReports;
        return Promise.resolve(isReachable ? peer.#running?.keeper.report() : undefined);
      },
      outdatedStore: new RqliteClient({
        host: this.#raftAddress,
        port: salvagePorts(raftPort).http,
        access: 'plain',
        clock,
      }),
      onFenceChanged: () => undefined,
    });
    const control = new DrControl({
      nodeId: this.id,
      isDrNode: this.location === 'dr',
      layout: layoutOf(this.nodes)!,
      file,
      keeper,
      readOtherSite: () => keeper.peers(),
      measureLoss: () => undefined,
      store: this.store,
      roleFile: `${this.#folder}/role`,
      readFreeBytes: () => Promise.resolve(2 ** 40),
      clock,
    });
    const storeControl: StoreControl = new StoreControl({ ...common, nodes: this.nodes, keeper });
    this.#running = { file, keeper, control, storeControl, stopping, restartStore: common.restartStore };
    const statuses = new Map<string, RaftStatus>();
    for (const { id, store } of this.nodes)
      every(1000, { clock, signal: stopping.signal }, () =>
        store.raftStatus(2000).then(
          (status) => statuses.set(id, status),
          () => statuses.delete(id),
        ),
      );
    new MemberKeeper({ ...common, raftPort, recentStatuses: () => statuses, compare: compareReplica }).start(
      stopping.signal,
    );
    keeper.start();
  }

  powerOff(): Promise<void> {
    return this.#stop('SIGKILL');
  }

  async #stop(signal: NodeJS.Signals): Promise<void> {
    const file = this.#running?.file;
    this.#running?.keeper.stop();
    this.#running?.stopping.abort();
    this.#running = undefined;
    // Work that the keepers have begun continues in this process, but must not reach the disk after the next start.
    const written = file?.update((state) => state);
    if (file !== undefined) file.update = () => Promise.reject(new Error(`node ${this.id} is off`));
    await Promise.all([written, this.#end(signal)]);
  }

  /** For a few seconds after the first election, rqlited would still join any leader if it lost its own. */
  async untilBootstrapEnded(): Promise<void> {
    await waitFor('rqlited has stopped joining', () => this.#output.includes('HTTP API available'), START);
  }

  /** Waits until rqlited has opened its directory, or has exited because it cannot. */
  async untilOpenedOrExited(): Promise<void> {
    await waitFor(
      'rqlited has opened its directory or exited',
      async () => this.#child?.exitCode !== null || (await this.store.raftStatus(1000)).raftId !== '',
      START,
    );
  }

  /** As firmware-config/services/rqlited-arguments.ts has it. */
  #membership(): readonly string[] {
    const { own, raftPort, raftLoopback } = this.#topology;
    const voters = votersOf(this.nodes);
    const port = voters.includes(this) ? raftPort : lastEpochRaftPort(raftPort);
    const addresses = [`-raft-addr=${raftLoopback}:${port}`, `-raft-adv-addr=${own.address}:${port}`];
    const join = `-join=${voters.map((node) => `${node.#raftAddress}:${raftPort}`).join(',')}`;
    if (!voters.includes(this))
      return [...addresses, '-raft-non-voter', '-join-attempts=1000', '-join-interval=500ms', join];
    return voters.length === 1 ? addresses : [...addresses, `-bootstrap-expect=${voters.length}`, join];
  }

  #spawn(): void {
    const [id, address] = [this.id, this.#httpAddress];
    mkdirSync(`${this.#folder}/rqlite`, { recursive: true });
    const [program, ...args] = launchRqlited(
      this.#files,
      [
        RQLITED,
        `-node-id=${id}`,
        `-http-addr=${address}:${String(this.#port)}`,
        ...TIMERS,
        ...this.flags,
        ...this.#membership(),
        `${this.#folder}/rqlite`,
      ],
      renderLearnerFlags(this.#topology, 0),
    );
    this.#child = archiveOutput(spawn(program, args), `rqlited-${id}`);
    this.#output = '';
    this.#child.stderr?.on('data', (chunk) => (this.#output += String(chunk)));
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill(signal);
    // As the unit's stop timeout does.
    const timer = clock.schedule(5000, () => child.kill('SIGKILL'));
    await ended;
    timer.cancel();
    // The launcher's disk watcher holds the pipes for another half second.
    for (const pipe of child.stdio) pipe?.destroy();
  }
}
