/**
 * A lab site: its network, its machines and the faults that can be injected into them.
 *
 * Invariant: however this process ends, only the named namespaces and the state folder outlive it, and the next start
 * removes them (leftovers.ts). No host interface, firewall rule or sysctl is changed.
 */
import { existsSync } from 'node:fs';
import { cp, readdir } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleTelephony } from './example-telephony.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { findPartner, getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { pkiFolder } from '#firmware-config/paths/recording-files.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import type { DerivedCertificate } from '#firmware-config/secrets/deterministic-certificate.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { BusinessContract } from '#cluster/contracts/business.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { ArgsOf, MethodName, ResultOf } from '#cluster/base/contract.js';
import type {
  NodeServiceContract,
  NodeServiceStatus,
  OwnershipStatus,
} from '#cluster/contracts/node-service.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import { opsErrors } from '../../errors.js';
import { BoxNetwork } from './box-network.js';
import { getSpace, lanOf, planBox, type BoxPlan } from './box-plan.js';
import { linkDemoAgent } from './demo-login.js';
import { createMembers } from './lab-members.js';
import { claimBox, releaseBox } from './leftovers.js';
import type { MachineInspection } from './machine/inspection.js';
import { machineLayout } from './machine/machine-layout.js';
import { Machine, type MachineStatus } from './machine/machine.js';
import type { ServiceReport } from './machine/supervisor.js';
import { NetworkFaults, type NetworkFaultStatus, type PartitionOptions } from './network-faults.js';
import { diesWithParent, inNamespace, run } from './shell.js';
import { checkDisk, checkPorts } from './single-mode.js';
import { Staging } from './staging.js';
import { stateFolderOf } from './state-folder.js';
import type { Impairment } from './wan/impairment.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import type { NodeServices, ServiceArgs } from './demo/node-services.js';
import { dayOf } from '#cluster/base/calendar.js';
import { listDemoHolidays } from './demo/holidays.js';
import { DEMO_HOSPITAL, type Language } from './traffic/demo-script.js';
import { LAB_PROGRAMS } from './lab-programs.js';

export interface SiteSecrets {
  readonly ca: DerivedCertificate;
  /** The content of the site data key's file. */
  readonly dataKey: string;
}

/** The data that a lab site starts with, instead of empty disks. */
export interface ExistingData {
  /** The secrets with which the data was signed and encrypted. */
  readonly secrets: SiteSecrets;
  /** Returns the host's folder that a machine mounts as its disk, or undefined for an empty disk. Not for single mode. */
  readonly folderOf: (hostId: string) => string | undefined;
}

export interface BoxOptions {
  readonly boxId: string;
  readonly site: Site;
  /** Validated call configuration. Defaults to the demonstration hospital. */
  readonly calls?: CallConfigs;
  /** Extra fields for the configuration of each node. */
  readonly node?: object;
  /** Whether the panel offers one-click demo accounts. Defaults to false. */
  readonly hasDemoLogin?: boolean;
  /** Replaces the demonstration hospital's wrap-up time. */
  readonly wrapUpMs?: number;
  /** Gives the demonstration hospital a name, a calendar and one language. Without them, no holiday changes what a test sees. */
  readonly demoLanguage?: Language;
  /** Runs the public listener, which web chat and survey links need. */
  readonly hasPublicListener?: boolean;
  /** Enables `stepClock`. */
  readonly hasSteppedClock?: boolean | undefined;
  /** Gives the machines a membership with pinned keys, so that the panel can rotate the site's keys. */
  readonly isManaged?: boolean | undefined;
  /** Enables speech recognition on every node. A model is read from the host's folder. */
  readonly speech?: RecogniserSetting | undefined;
  readonly existingData?: ExistingData | undefined;
  /** The state of the WAN links without a fault. Defaults to a round trip of 30 ms. */
  readonly wan?: Impairment;
  readonly clock: Clock;
  /** Path of the rqlited executable. */
  readonly rqlited: string;
  readonly nodeProgram: string;
  /** Project root that contains the compiled Wardline programs. */
  readonly projectRoot: string;
  /** Returns the folder from which a machine runs its programs. Defaults to the project root. */
  readonly releaseOf?: ((hostId: string) => string) | undefined;
  /** Major version of that rqlited. Defaults to the version in the npm package. */
  readonly rqlitedMajor?: number;
  /** Host interface that the lab site will be attached to (attach.ts). Two lab sites cannot share one. */
  readonly attach?: string;
  /** The attached LAN in CIDR notation, if its phones keep their addresses. It becomes a demo phone network. */
  readonly guestNetwork?: string | undefined;
  /** If set, `stop` copies each node's logs to `<logArchive>/<boxId>/<node>` before it deletes them. */
  readonly logArchive?: string | undefined;
  /** Receives one-line messages for the user. */
  readonly report: (message: string) => void;
}

/** Two keepalived instances that start together need their one-second start-up delay plus a master-down interval. */
const SETTLE_TIMEOUT_MS = 10_000;
const MOVE_RETRY_MS = 100;
/**
 * What the primary site needs of a DR node. Its store keeps the quorum when another node loses power, and the primary site
 * stays isolated until its node service has said that it is on standby (cluster/site-role). Recordings are also encrypted to its vault.
 */
const DR_FIRST_SERVICES = ['raft-guard', 'rqlited', 'redis-own', 'node', 'vault'];

/** Runs one start-up step. `work` returns a message that describes what it did. */
export type StepRunner = (work: () => Promise<string>) => Promise<void>;

const runStep: StepRunner = async (work) => {
  await work();
};

function demonstrationHospital({
  site,
  hasDemoLogin = false,
  guestNetwork,
  wrapUpMs,
  demoLanguage,
  clock,
}: BoxOptions): CallConfigs {
  // The simulated carrier answers this number.
  const departments = exampleRouting.departments.map((one) => ({ ...one, onCallNumber: '13900001200' }));
  const calendar = demoLanguage && listDemoHolidays(dayOf(clock.wallMs(), site.timeZone), demoLanguage);
  const routing = parseRouting({ ...exampleRouting, departments, ...(calendar && { calendar }) });
  const example = parseTelephony(
    {
      ...(exampleTelephony(site.layout, lanOf(site)) as object),
      ...(wrapUpMs !== undefined && { wrapUpMs }),
      // A recording notice in two languages would keep a caller from a free agent for 9 s.
      ...(demoLanguage && { hospital: DEMO_HOSPITAL, prompts: { languageOrder: [demoLanguage] } }),
    },
    { routing, site },
  );
  const telephony =
    guestNetwork === undefined
      ? example
      : { ...example, phoneNetworks: [...(example.phoneNetworks ?? []), guestNetwork] };
  return { routing, telephony: hasDemoLogin ? linkDemoAgent(telephony) : telephony };
}

export class Box {
  readonly site: Site;
  readonly plan: BoxPlan;
  readonly network: BoxNetwork;
  readonly stateFolder: string;
  /** The cluster CA, which is new unless the site has existing data. Only the nodes of a managed site get its key. */
  readonly ca: DerivedCertificate;
  /** The content of the site data key's file. */
  readonly dataKey: string;
  readonly #options: BoxOptions;
  readonly #machines: ReadonlyMap<string, Machine>;
  /** Duplicate nodes: machines that have a node's configuration but run in another namespace. */
  readonly #duplicates: Machine[] = [];
  readonly #members: ReturnType<typeof createMembers> | undefined;
  readonly calls: CallConfigs;
  readonly #faults: NetworkFaults;
  readonly #staging: Staging;
  #isClaimed = false;

  constructor(options: BoxOptions) {
    this.#options = options;
    this.site = options.site;
    this.plan = planBox(options.boxId, options.site);
    this.stateFolder = stateFolderOf(options.boxId);
    this.#staging = new Staging(`${this.stateFolder}/programs`);
    this.network = new BoxNetwork({
      plan: this.plan,
      clock: options.clock,
      nodeProgram: options.nodeProgram,
      report: options.report,
      shuttleProgram: LAB_PROGRAMS.shuttle,
      seed: options.boxId,
      wan: options.wan,
    });
    this.#faults = new NetworkFaults(this.plan, this.network);
    this.calls = options.calls ?? demonstrationHospital(options);
    this.ca = options.existingData?.secrets.ca ?? createClusterCa(options.site.siteId);
    this.dataKey = options.existingData?.secrets.dataKey ?? createDataKeyFile();
    const secrets = { ca: this.ca, dataKey: this.dataKey, sharedSecret: this.calls.telephony.sharedSecret };
    if (options.isManaged === true) this.#members = createMembers(this.site, secrets, options.clock.wallMs());
    this.#machines = new Map(hostsOf(options.site).map(({ id }) => [id, this.#makeMachine(id, id)]));
  }

  /**
   * Claims the box ID, creates the network and disks, boots all machines in parallel and moves each service address to
   * its home node. Resolves when every service is up or has been given up. After a failure, `stop` removes what was
   * created.
   * @param step Runs each step and receives its completion message.
   * @param lateNodeId A DR node without a partner, most of whose services wait for `startRemaining`.
   * @throws LAB_BOX_RUNNING if a running process owns a lab site with this ID.
   */
  async start(step: StepRunner = runStep, lateNodeId?: string): Promise<void> {
    const { boxId, clock, attach } = this.#options;
    const machines = [...this.#machines.values()];
    const names = [...this.#machines.keys()].join(', ');
    await step(async () => {
      const removed = await claimBox(boxId, clock, attach);
      this.#isClaimed = true;
      const left = removed.length === 0 ? '' : `; removed what was left of: ${removed.join(', ')}`;
      return `box "${boxId}"${left}`;
    });
    await step(async () => {
      await (this.plan.isLoopback ? checkPorts(this.site) : this.network.open());
      return `network: ${describeNetwork(this.plan)}`;
    });
    await step(async () => {
      await this.#staging.copy(clock);
      if (this.plan.isLoopback) await checkDisk(this.stateFolder);
      await Promise.all(machines.map((machine) => machine.makeDisk()));
      return `disks of ${names}`;
    });
    await step(async () => {
      await Promise.all(
        [...this.#machines].map(([id, machine]) =>
          machine.powerOn(id === lateNodeId ? DR_FIRST_SERVICES : []),
        ),
      );
      return `power on: ${names}, with their daemons`;
    });
    await step(async () => {
      await this.failBackAll();
      return 'every service address is on its home node';
    });
  }

  /** Completes the start of the late node. Rejects if that node loses its power first. */
  async startRemaining(nodeId: string): Promise<void> {
    await this.#getOn(nodeId).startRemaining();
  }

  /** Whether this process has created anything for `stop` to remove. */
  get exists(): boolean {
    return this.#isClaimed;
  }

  /** Shuts the lab site down and removes its state. Idempotent; never touches a lab site of another process. */
  async stop(): Promise<void> {
    if (!this.#isClaimed) return;
    await this.cutPower();
    await this.network.close();
    await this.#archiveLogs();
    await releaseBox(this.#options.boxId, this.#options.clock);
    this.#isClaimed = false;
  }

  /** Powers off every machine, which also aborts a start that is waiting for one. */
  async cutPower(): Promise<void> {
    await Promise.all([...this.#machines.values(), ...this.#duplicates].map((machine) => machine.powerOff()));
  }

  /** Simulates a power cut: takes the link down and kills all processes of the node at once. */
  async kill(nodeId: string): Promise<void> {
    const machine = this.#getOn(nodeId);
    if (this.plan.isLoopback) return machine.powerOff();
    await Promise.all([this.network.setPort(nodeId, 'down'), this.network.setLinePort(nodeId, 'down')]);
    await machine.powerOff();
    await this.network.unplug(nodeId);
    this.#faults.forgetCable(nodeId);
  }

  /**
   * Boots a powered-off node from its existing disk with a new network interface, then fails its service address back
   * (rule 8: a node never reclaims an address just by starting).
   * @returns Whether every service address is on its home node; false while a partner is off.
   */
  async powerOn(nodeId: string): Promise<boolean> {
    const machine = this.#get(nodeId);
    if (machine.isOn) throw opsErrors.LAB_NODE_ON({ node: nodeId });
    if (!this.plan.isLoopback) await this.network.plug(nodeId);
    await machine.powerOn();
    return this.failBackAll();
  }

  /**
   * Boots a spare machine with the configuration of a node, in the namespace and with the address of a client. Does not
   * wait for its services, which either start later or are rejected.
   */
  async addDuplicateNode(nodeId: string, spaceId: string): Promise<Machine> {
    const machine = this.#makeMachine(nodeId, spaceId);
    this.#duplicates.push(machine);
    await machine.makeDisk();
    void machine.powerOn();
    return machine;
  }

  /** Gives a powered-off node an empty disk, as after a repair. Its configuration is installed at the next boot. */
  async replaceDisk(nodeId: string): Promise<void> {
    const machine = this.#get(nodeId);
    if (machine.isOn) throw opsErrors.LAB_NODE_ON({ node: nodeId });
    await machine.makeDisk();
  }

  /**
   * Fails each service address back to its home node in turn, provided that both partners are on.
   * @returns Whether every service address is now on its home node.
   */
  async failBackAll(): Promise<boolean> {
    const { site } = this.#options;
    let areAllOnHomeNode = true;
    for (const { id, serviceAddress } of site.nodes) {
      const partner = findPartner(site, id);
      if (serviceAddress === undefined || partner === undefined) continue;
      if (!this.isOn(id) || !this.isOn(partner.id)) {
        areAllOnHomeNode = false;
        continue;
      }
      await this.#failBack(id, [id, partner.id]);
    }
    return areAllOnHomeNode;
  }

  /**
   * Fails one address back. A node that has just started runs a self-test call first; until then its address may move
   * back and forth.
   */
  async #failBack(homeNodeId: string, nodes: readonly string[]): Promise<void> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + SETTLE_TIMEOUT_MS;
    for (;;) {
      const owner = await this.#waitForSettledOwner(homeNodeId, nodes);
      if (owner === homeNodeId) return;
      try {
        await this.move(homeNodeId, owner);
        return;
      } catch (error) {
        const isTooEarly = isOperatingError(error, 'NODE_MOVE_NOT_POSSIBLE');
        if (!isTooEarly || clock.monotonicMs() > endMs) throw error;
        await clock.sleep(MOVE_RETRY_MS);
      }
    }
  }

  /**
   * Moves a service address from its owner to the partner, as an operator would for maintenance.
   * @param homeNodeId ID of the address's home node.
   * @throws NODE_MOVE_NOT_POSSIBLE, NODE_MOVE_FAILED, LAB_NODE_OFF
   */
  async move(homeNodeId: string, owner: string): Promise<void> {
    await this.#getOn(owner).requestNodeService('move', { homeNodeId });
  }

  /** Returns the address ownership that a node's node service reports. Empty for a node without a partner. */
  async ownership(nodeId: string): Promise<readonly OwnershipStatus[]> {
    return (await this.nodeStatus(nodeId)).ownership;
  }

  /**
   * Calls an RPC method of a node's call control, as its panel would.
   * @throws The method's operational error, or LAB_NODE_OFF.
   */
  requestCallControl<Name extends MethodName<CallControlContract>>(
    nodeId: string,
    method: Name,
    ...args: ArgsOf<CallControlContract[Name]>
  ): Promise<ResultOf<CallControlContract[Name]>> {
    return this.#getOn(nodeId).requestCallControl(method, ...args);
  }

  /**
   * Calls an RPC method of a node's SIP engine.
   * @throws The method's operational error, or LAB_NODE_OFF.
   */
  requestEngine<Name extends MethodName<SipEngineContract>>(
    nodeId: string,
    method: Name,
    ...args: ArgsOf<SipEngineContract[Name]>
  ): Promise<ResultOf<SipEngineContract[Name]>> {
    return this.#getOn(nodeId).requestEngine(method, ...args);
  }

  /**
   * Calls an RPC method of a node's node service.
   * @throws The method's operational error, or LAB_NODE_OFF.
   */
  requestNode<Name extends MethodName<NodeServiceContract>>(
    nodeId: string,
    method: Name,
    ...args: ArgsOf<NodeServiceContract[Name]>
  ): Promise<ResultOf<NodeServiceContract[Name]>> {
    return this.#getOn(nodeId).requestNodeService(method, ...args);
  }

  /**
   * Calls an RPC method of a node's business process, as its panel would.
   * @throws The method's operational error, or LAB_NODE_OFF.
   */
  requestBusiness<Name extends MethodName<BusinessContract>>(
    nodeId: string,
    method: Name,
    ...args: ArgsOf<BusinessContract[Name]>
  ): Promise<ResultOf<BusinessContract[Name]>> {
    return this.#getOn(nodeId).requestBusiness(method, ...args);
  }

  /**
   * Runs a business service on a node, as its panel would.
   * @throws The service's operational error, or LAB_NODE_OFF.
   */
  runService<Name extends keyof NodeServices>(
    nodeId: string,
    name: Name,
    ...args: ServiceArgs<Name>
  ): ReturnType<NodeServices[Name]> {
    return this.#getOn(nodeId).runService(name, args) as ReturnType<NodeServices[Name]>;
  }

  /** Returns the status that a node's node service reports. */
  async nodeStatus(nodeId: string): Promise<NodeServiceStatus> {
    return this.#getOn(nodeId).requestNodeService('status');
  }

  /** Stalls the whole node for `forMs`, like a virtual machine during a snapshot. */
  async freeze(nodeId: string, forMs: number): Promise<void> {
    const resume = await this.#getOn(nodeId).freeze();
    await this.#options.clock.sleep(forMs);
    resume();
  }

  /** Stalls the whole node until it is powered off. Resolves once its processes have been stopped. */
  async hang(nodeId: string): Promise<void> {
    await this.#getOn(nodeId).freeze();
  }

  /** Stalls one service of a node for `forMs`. */
  async freezeService(nodeId: string, service: string, forMs: number): Promise<void> {
    const params = { service, signal: 'SIGSTOP', thawAfterMs: forMs };
    await this.#getOn(nodeId).request('signal', params, forMs + 5000);
  }

  /** Crashes (SIGKILL) or terminates (SIGINT) one service of a node. The supervisor restarts it. */
  async killService(
    nodeId: string,
    service: string,
    signal: 'SIGKILL' | 'SIGINT' = 'SIGKILL',
  ): Promise<void> {
    await this.#getOn(nodeId).request('signal', { service, signal });
  }

  /**
   * Sets the time of day of a node's Wardline processes to the host's plus an offset, until the node loses power. The
   * host's clock is never changed. Needs the option `hasSteppedClock`.
   */
  async stepClock(nodeId: string, offsetMs: number): Promise<void> {
    await this.#getOn(nodeId).request('stepClock', { offsetMs });
  }

  /** Blocks traffic between two nodes or clients, in addition to existing partitions. */
  partition(one: string, other: string, options?: PartitionOptions): Promise<void> {
    this.#requireNamespaces('a partition');
    return this.#faults.partition(one, other, options);
  }

  /** Removes all partitions, reconnects cables and resets the WAN links. */
  heal(): Promise<void> {
    return this.plan.isLoopback ? Promise.resolve() : this.#faults.heal();
  }

  /** Disconnects the network cable of a node. Its processes keep running. */
  async unplug(nodeId: string): Promise<void> {
    this.#getOn(nodeId);
    this.#requireNamespaces('a network cable');
    await this.#faults.unplug(nodeId);
  }

  async plug(nodeId: string): Promise<void> {
    this.#getOn(nodeId);
    this.#requireNamespaces('a network cable');
    await this.#faults.plug(nodeId);
  }

  /**
   * Changes the impairment of the WAN link to a location.
   * @param change Omitted fields keep their values.
   * @returns The resulting impairment.
   */
  wan(location: string, change: Partial<Impairment>): Promise<Impairment> {
    return this.#faults.wan(location, change);
  }

  networkFaults(): NetworkFaultStatus {
    return this.#faults.status();
  }

  /**
   * Fills the node's disk completely, including the blocks reserved for root.
   * @returns The number of bytes allocated.
   */
  fillDisk(nodeId: string): Promise<number> {
    this.#requireNamespaces('filling the disk');
    return this.#getOn(nodeId).fillDisk();
  }

  /** Undoes `fillDisk`. */
  freeDisk(nodeId: string): Promise<void> {
    return this.#getOn(nodeId).freeDisk();
  }

  /**
   * Returns the state of those components of a node that respond.
   * @throws LAB_NODE_OFF, or RPC_TIMEOUT if the node is frozen.
   */
  inspect(nodeId: string): Promise<MachineInspection> {
    return this.#getOn(nodeId).inspect();
  }

  /**
   * Returns the status that the node's supervisor reports.
   * @throws LAB_NODE_OFF, or RPC_TIMEOUT if the node is frozen.
   */
  status(nodeId: string): Promise<MachineStatus> {
    return this.#getOn(nodeId).status();
  }

  isOn(nodeId: string): boolean {
    return this.#get(nodeId).isOn;
  }

  isStarting(nodeId: string): boolean {
    return this.#get(nodeId).isStarting;
  }

  /**
   * Runs a command in the network namespace of a client or node, on the host's file system.
   * @returns Its standard output.
   */
  runIn(spaceId: string, command: readonly string[], deadlineMs?: number): Promise<string> {
    const args = diesWithParent(inNamespace(getSpace(this.plan, spaceId).namespace, command));
    const { clock } = this.#options;
    return run(args, deadlineMs === undefined ? { clock } : { clock, deadlineMs });
  }

  /**
   * Returns the command that runs `command` as root on a node or vault host, with its files, sockets and network.
   * @throws LAB_NODE_OFF
   */
  commandOn(hostId: string, command: readonly string[]): Promise<readonly string[]> {
    return this.#getOn(hostId).enter(command);
  }

  /**
   * Returns the path under which the host sees a machine's files, until the machine is powered off.
   * @throws LAB_NODE_OFF
   */
  rootOf(hostId: string): Promise<string> {
    return this.#getOn(hostId).getRoot();
  }

  /** Returns the command, without arguments, that runs `wardline` on a node or vault host. */
  wardlineCommand(hostId: string): Promise<readonly string[]> {
    const { nodeProgram, projectRoot } = this.#options;
    return this.commandOn(hostId, [nodeProgram, `${projectRoot}/artefacts/programs/wardline.js`]);
  }

  /**
   * Waits until a node owns the address and its partner has confirmed that, and returns the owner's ID.
   * @throws LAB_NO_OWNER on timeout.
   */
  async #waitForSettledOwner(homeNodeId: string, nodes: readonly string[]): Promise<string> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + SETTLE_TIMEOUT_MS;
    let seen = 'nothing';
    while (clock.monotonicMs() < endMs && nodes.every((id) => this.isOn(id))) {
      const states = await Promise.all(
        nodes.map(async (id) => {
          const known = await this.ownership(id).catch(() => []);
          return { id, state: known.find((entry) => entry.homeNodeId === homeNodeId)?.state ?? 'no answer' };
        }),
      );
      const owner = states.find(({ state }) => state === 'Settled');
      if (owner !== undefined) return owner.id;
      seen = states.map(({ id, state }) => `${id} ${state}`).join(', ');
      await clock.sleep(50);
    }
    throw opsErrors.LAB_NO_OWNER({ homeNodeId, seconds: SETTLE_TIMEOUT_MS / 1000, seen });
  }

  async #archiveLogs(): Promise<void> {
    const { boxId, logArchive, report } = this.#options;
    if (logArchive === undefined) return;
    try {
      for (const name of await readdir(this.stateFolder)) {
        const { logs } = machineLayout(`${this.stateFolder}/${name}`);
        if (existsSync(logs)) await cp(logs, `${logArchive}/${boxId}/${name}`, { recursive: true });
      }
    } catch (error) {
      report(`could not copy the logs to ${logArchive}: ${describeErrorChain(error)}`);
    }
  }

  #requireNamespaces(what: string): void {
    if (this.plan.isLoopback) throw opsErrors.LAB_NEEDS_NAMESPACES({ what });
  }

  #get(nodeId: string): Machine {
    const machine = this.#machines.get(nodeId);
    if (machine === undefined) {
      throw opsErrors.LAB_UNKNOWN_NODE({ node: nodeId, known: [...this.#machines.keys()].join(', ') });
    }
    return machine;
  }

  #getOn(nodeId: string): Machine {
    const machine = this.#get(nodeId);
    if (!machine.isOn) throw opsErrors.LAB_NODE_OFF({ node: nodeId });
    return machine;
  }

  #makeMachine(nodeId: string, spaceId: string): Machine {
    const {
      clock,
      rqlited,
      rqlitedMajor,
      nodeProgram,
      projectRoot,
      site,
      speech,
      report: print,
    } = this.#options;
    const major = rqlitedMajor === undefined ? {} : { rqlitedMajor };
    const staging = this.#staging;
    const { isLoopback } = this.plan;
    const root = isLoopback ? `${this.stateFolder}/${spaceId}-root` : '';
    const paths = {
      rqlited: staging.add('rqlited', rqlited),
      node: staging.add('node', nodeProgram),
      wardline: this.#options.releaseOf?.(nodeId) ?? staging.addRelease(projectRoot),
      config: root + DEFAULTS.paths.config,
      data: root + DEFAULTS.paths.data,
      run: root + DEFAULTS.paths.run,
    };
    const network = isLoopback ? { interface: 'lo', loopbackAddress: getHost(site, nodeId).address } : {};
    const node = parseNode({ version: 1, nodeId, paths, ...network, ...major, ...this.#options.node });
    return new Machine({
      id: spaceId,
      namespace: getSpace(this.plan, spaceId).namespace,
      stateFolder: `${this.stateFolder}/${spaceId}`,
      dataFolder: this.#options.existingData?.folderOf(spaceId),
      supervisorProgram: LAB_PROGRAMS.machine,
      nodeProgram,
      configs: {
        root,
        site,
        node,
        pki: renderPki({
          site,
          hostId: nodeId,
          ca: this.ca,
          dataKey: this.dataKey,
          folder: pkiFolder(node),
          nowWallMs: clock.wallMs(),
        }),
        member: this.#members?.get(nodeId),
        calls: this.calls,
        hasDemoLogin: this.#options.hasDemoLogin ?? false,
        hasPublicListener: this.#options.hasPublicListener ?? false,
        hasSteppedClock: this.#options.hasSteppedClock ?? false,
        speech:
          speech?.engine === 'local' ? { ...speech, folder: staging.add('speech', speech.folder) } : speech,
      },
      clock,
      onReport: (machine, report) => {
        const message = describeReport(machine, report);
        if (message !== undefined) print(message);
      },
      onUnexpectedEnd: (machine) => {
        print(
          `node ${machine}: its supervisor exited unexpectedly; see ${this.stateFolder}/${machine}/log/supervisor.log`,
        );
      },
    });
  }
}

/** Formats a service report as a one-line message. Returns undefined if the service is up. */
export function describeReport(machine: string, report: ServiceReport): string | undefined {
  const { service, what, detail } = report;
  switch (what) {
    case 'up':
      return undefined;
    case 'crashed':
      return `node ${machine}: ${service} ended and is being restarted: ${detail}`;
    case 'gaveUp':
      return `node ${machine}: ${service} keeps failing and will not be restarted: ${detail}`;
    case 'overdue':
      return `node ${machine}: ${service} has not become ready: ${detail}`;
    case 'cannotPrepare':
      return `node ${machine}: ${service} cannot be prepared: ${detail}`;
  }
}

function describeNetwork(plan: BoxPlan): string {
  const lans = [plan.hub, ...plan.remoteLocations].map(({ id, subnet }) => `${id} ${subnet}`);
  return `${lans.join(', ')}; ${String(plan.spaces.length)} machines and clients`;
}
