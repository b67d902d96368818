/**
 * Creates and removes the network of a lab site. On the host it creates only namespaces whose names contain the box ID;
 * it never changes a host interface, route, firewall rule or sysctl.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Clock } from '#cluster/base/clock.js';
import {
  BOX_PREFIX,
  BRIDGE,
  getSpace,
  LINE_CARRIER,
  namespaceName,
  namespacesOf,
  type BoxPlan,
  type WanPlan,
} from './box-plan.js';
import {
  connectWan,
  createLan,
  createNamespace,
  plugIn,
  plugInLine,
  removePort,
  renderCuts,
  routeWan,
  setPort,
  type Cut,
  type IpBatch,
} from './network-commands.js';
import { withHighPriority, diesWithParent, inNamespace, run } from './shell.js';
import { DEFAULT_IMPAIRMENT, isImpaired, NO_IMPAIRMENT, type Impairment } from './wan/impairment.js';
import { ShuttleLink } from './wan/shuttle-link.js';

export interface BoxNetworkOptions {
  readonly plan: BoxPlan;
  readonly clock: Clock;
  readonly nodeProgram: string;
  /** Path of the compiled shuttle-main.js. */
  readonly shuttleProgram: string;
  /** Receives a one-line message when a network helper process fails unexpectedly. */
  readonly report: (message: string) => void;
  /** Seeds the WAN's jitter and loss. */
  readonly seed: string;
  /** The state of the WAN links without a fault. Default: `DEFAULT_IMPAIRMENT`. */
  readonly wan?: Impairment | undefined;
}

export class BoxNetwork {
  readonly #options: BoxNetworkOptions;
  #children: ChildProcess[] = [];
  readonly #links = new Map<string, Promise<ShuttleLink>>();
  readonly #impairments = new Map<string, Impairment>();
  /** The machines that have a cable to the carrier's switch. */
  readonly #onLine = new Set<string>();

  constructor(options: BoxNetworkOptions) {
    this.#options = options;
  }

  /**
   * Creates the namespaces, LANs and WAN links.
   * @throws COMMAND_FAILED. Call `close` in that case too, to remove what was created.
   */
  async open(): Promise<void> {
    const { plan } = this.#options;
    for (const namespace of namespacesOf(plan)) await this.#apply(createNamespace(namespace));
    for (const location of [plan.hub, ...plan.remoteLocations]) {
      await this.#apply(createLan(location));
      // Set inside the hub namespace; the host's setting is unaffected.
      await this.#in(location.namespace, ['sysctl', '-qw', 'net.ipv4.ip_forward=1']);
    }
    for (const space of plan.spaces) for (const batch of plugIn(plan, space)) await this.#apply(batch);
    for (const wan of plan.wans)
      for (const batch of [...connectWan(plan, wan, 'direct'), ...routeWan(plan, wan, 'direct')])
        await this.#apply(batch);
    await this.resetWans();
  }

  /** Undoes `impair` on every WAN link. */
  async resetWans(): Promise<void> {
    const { plan, wan = DEFAULT_IMPAIRMENT } = this.#options;
    for (const { location } of plan.wans)
      if (isImpaired(wan) || this.#links.has(location)) await this.impair(location, wan);
  }

  /** Replaces all partition rules in one transaction. */
  async cut(cuts: readonly Cut[]): Promise<void> {
    const { plan, clock } = this.#options;
    const input = renderCuts(plan, cuts);
    await run(inNamespace(plan.hub.namespace, ['nft', '-f', '-']), { clock, input });
  }

  /** Returns the current impairment of the WAN link to a location. */
  impairmentOf(location: string): Impairment {
    return this.#impairments.get(location) ?? NO_IMPAIRMENT;
  }

  /**
   * Changes the impairment of the WAN link to a location. It applies immediately to subsequent packets. The emulation
   * wakes three processes for each packet, so it starts on first use, and an unimpaired link bypasses it.
   * @throws LAB_FAULT_FAILED
   */
  async impair(location: string, change: Partial<Impairment>): Promise<Impairment> {
    const { plan } = this.#options;
    const wan = plan.wans.find((one) => one.location === location);
    if (wan === undefined) throw new RangeError(`no WAN to "${location}"`);
    const link = this.#links.get(location) ?? this.#startEmulation(wan);
    this.#links.set(location, link);
    const applied = await (await link).change(change);
    this.#impairments.set(location, applied);
    for (const batch of routeWan(plan, wan, isImpaired(applied) ? 'emulated' : 'direct'))
      await this.#apply(batch);
    return applied;
  }

  /** Sets the link of a node or client up or down, like plugging in or pulling its cable. */
  async setPort(spaceId: string, state: 'up' | 'down'): Promise<void> {
    const { plan } = this.#options;
    await this.#apply(setPort(plan, getSpace(plan, spaceId), state));
  }

  /**
   * Adds a carrier's own subnet, which has no route to any LAN, and gives each machine at these locations a cable to it.
   * @returns The namespace in which the carrier has the address `LINE_CARRIER`.
   */
  async connectLine(locations: readonly string[] = ['site']): Promise<string> {
    const namespace = this.#lineNamespace;
    await this.#apply(createNamespace(namespace));
    await this.#apply(createLan({ namespace, gateway: `${LINE_CARRIER}/29` }));
    // Otherwise the bridge takes the address of one of its ports, and changes it when that node loses power.
    await this.#apply({ namespace, lines: [`link set ${BRIDGE} address 02:00:0a:4f:05:01`] });
    for (const space of this.#options.plan.spaces) {
      if (space.kind !== 'node' || !locations.includes(space.location)) continue;
      await this.#apply(plugInLine(namespace, space));
      this.#onLine.add(space.id);
    }
    return namespace;
  }

  /** Plugs in or pulls a node's cable to the carrier, if it has one. */
  async setLinePort(spaceId: string, state: 'up' | 'down'): Promise<void> {
    const batch = setPort(this.#options.plan, getSpace(this.#options.plan, spaceId), state);
    if (this.#onLine.has(spaceId)) await this.#apply({ ...batch, namespace: this.#lineNamespace });
  }

  get #lineNamespace(): string {
    return namespaceName(this.#options.plan.boxId, 'line');
  }

  /** Deletes the namespace of a node or client with everything in it. */
  async unplug(spaceId: string): Promise<void> {
    const { plan, clock } = this.#options;
    // Remove the port first, because the kernel deletes a namespace's links only some time after the namespace.
    const removal = removePort(plan, getSpace(plan, spaceId));
    await this.#apply(removal);
    if (this.#onLine.has(spaceId)) await this.#apply({ ...removal, namespace: this.#lineNamespace });
    await run(['ip', 'netns', 'delete', getSpace(plan, spaceId).namespace], { clock });
  }

  /** Recreates the namespace of a node or client, as after a reboot, and connects it to its LAN. */
  async plug(spaceId: string): Promise<void> {
    const { plan } = this.#options;
    const space = getSpace(plan, spaceId);
    await this.#apply(createNamespace(space.namespace));
    for (const batch of plugIn(plan, space)) await this.#apply(batch);
    if (this.#onLine.has(spaceId)) await this.#apply(plugInLine(this.#lineNamespace, space));
  }

  /** Stops the helper processes and removes all namespaces. Idempotent. */
  async close(): Promise<void> {
    const children = this.#children;
    this.#children = [];
    this.#links.clear();
    this.#onLine.clear();
    const exits = children.filter((child) => child.exitCode === null && child.signalCode === null);
    const ended = exits.map((child) => once(child, 'exit'));
    for (const child of exits) child.kill('SIGKILL');
    await Promise.all(ended);
    await removeNamespaces(this.#options.plan.boxId, this.#options.clock);
  }

  async #startEmulation(wan: WanPlan): Promise<ShuttleLink> {
    const { plan, seed, shuttleProgram, nodeProgram } = this.#options;
    const { nearTun, nearShuttle, farTun, farShuttle } = wan.udpPorts;
    const tun = (name: string, own: number, shuttle: number): string[] => [
      'socat',
      `TUN,tun-name=${name},tun-type=tun,iff-no-pi`,
      `UDP4:127.0.0.1:${String(shuttle)},bind=127.0.0.1:${String(own)}`,
    ];
    const shuttle = {
      udpPorts: wan.udpPorts,
      impairment: NO_IMPAIRMENT,
      seed: `${seed}:${wan.location}`,
    };
    const process = this.#spawn([
      nodeProgram,
      '--enable-source-maps',
      shuttleProgram,
      JSON.stringify(shuttle),
    ]);
    const link = new ShuttleLink(process, wan.location, this.#options.clock);
    await link.ready();
    this.#spawn(tun(wan.nearInterface, nearTun, nearShuttle));
    this.#spawn(tun(wan.farInterface, farTun, farShuttle));
    for (const name of [wan.nearInterface, wan.farInterface])
      await this.#waitForInterface(plan.hub.namespace, name);
    for (const batch of connectWan(plan, wan, 'emulated')) await this.#apply(batch);
    return link;
  }

  #spawn(command: readonly string[]): ChildProcess {
    const [program, ...args] = diesWithParent(
      inNamespace(this.#options.plan.hub.namespace, withHighPriority(command)),
    );
    const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'ignore'], detached: true });
    this.#children.push(child);
    const name = command.slice(0, 4).join(' ');
    child.on('error', (error) => {
      this.#options.report(`cannot start a network helper of the box: ${name}: ${error.message}`);
    });
    child.on('exit', (code, signal) => {
      if (!this.#children.includes(child)) return;
      this.#options.report(
        `a network helper of the box has exited: ${name} ended with ${String(signal ?? code)}`,
      );
    });
    return child;
  }

  async #waitForInterface(namespace: string, name: string): Promise<void> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + 5000;
    for (;;) {
      try {
        await run(['ip', '-n', namespace, 'link', 'show', name], { clock });
        return;
      } catch (error) {
        if (clock.monotonicMs() > endMs) throw error;
        await clock.sleep(10);
      }
    }
  }

  async #in(namespace: string, command: readonly string[]): Promise<void> {
    await run(inNamespace(namespace, command), { clock: this.#options.clock });
  }

  async #apply(batch: IpBatch): Promise<void> {
    await applyBatch(batch, this.#options.clock);
  }
}

/**
 * Runs an iproute2 batch in its namespace, or on the host if it has none.
 * @throws COMMAND_FAILED
 */
export async function applyBatch({ namespace, lines }: IpBatch, clock: Clock): Promise<void> {
  const scope = namespace === undefined ? [] : ['-n', namespace];
  await run(['ip', ...scope, '-batch', '-'], { clock, input: `${lines.join('\n')}\n` });
}

/**
 * Deletes all namespaces of a lab site, including their links and bridges, regardless of which process created them.
 */
export async function removeNamespaces(boxId: string, clock: Clock): Promise<void> {
  const listed = await run(['ip', 'netns', 'list'], { clock });
  const names = listed.split('\n').map((line) => line.split(' ')[0] ?? '');
  const own = names.filter((name) => name.startsWith(`${BOX_PREFIX}-${boxId}-`));
  for (const name of own) await run(['ip', 'netns', 'delete', name], { clock });
}
