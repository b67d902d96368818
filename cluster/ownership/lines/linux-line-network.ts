/** Sets up the dedicated lines with ip, nft and arping. Needs the net_admin and net_raw capabilities. */
import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import type { Clock } from '../../base/clock.js';
import type { Log } from '../../base/log.js';
import { runCommand } from '../../base/run-command.js';
import type { LinePlan, LinePlans } from '../../base/carrier-lines.js';
import { LinuxServiceAddress } from '../linux-service-address.js';
import type { LineNetworkPort } from './line-network-port.js';
import {
  DELETE_LINE_RULES,
  deviceOf,
  LINE_TABLE,
  planRelease,
  planRouteRules,
  planStandbyRoutes,
  planTake,
  renderLineRules,
  ROUTE_TABLE,
  type Lan,
} from './line-rules.js';

/** An entry of `ip -json address`. */
interface Link {
  readonly ifname: string;
  readonly ifindex: number;
  readonly flags: readonly string[];
  /** The bond or bridge to which the port belongs. */
  readonly master?: string;
  readonly addr_info: readonly { readonly family: string; readonly local: string }[];
}

interface Options {
  readonly lan: Lan;
  readonly clock: Clock;
  readonly log: Log;
}

const NFT = '/usr/sbin/nft';

/** Whether a device exists and has no other use. Closing one that has, such as the management port, would lock users out. */
function isFree(link: Link | undefined, { lines }: LinePlans): boolean {
  if (link === undefined || link.master !== undefined) return false;
  return link.addr_info.every(
    ({ family, local }) => family !== 'inet' || lines.some(({ address }) => address === local),
  );
}

export class LinuxLineNetwork implements LineNetworkPort {
  readonly #options: Options;
  /** What the loaded packet rules were made from. */
  #loaded = '';

  constructor(options: Options) {
    this.#options = options;
  }

  async configure(plans: LinePlans | undefined, before: LinePlans | undefined): Promise<readonly string[]> {
    const { lan } = this.#options;
    if (before !== undefined && before !== plans) await this.#removeOutdated(before, plans);
    if (plans === undefined) return [];
    const links = await this.#createVlans(plans);
    const lines = plans.lines.filter(
      (line) => deviceOf(line) === lan.device || isFree(links.get(deviceOf(line)), plans),
    );
    const devices = [...new Set(lines.flatMap((line) => [line.port, deviceOf(line)]))];
    const closed = devices.filter((name) => name !== lan.device && isFree(links.get(name), plans));
    // A rule refers to a device by its index, which changes when the device is created again.
    const key = JSON.stringify([
      plans,
      closed,
      [lan.device, ...devices].map((name) => links.get(name)?.ifindex),
    ]);
    // `list tables` would read every element of the port maps: 160 ms of CPU instead of 9 with nftables 1.0.6.
    if (
      key !== this.#loaded ||
      !(await this.#run([NFT, 'list', 'chains', 'ip'])).includes(`ip ${LINE_TABLE}`)
    )
      await this.#run([NFT, '-f', '-'], renderLineRules({ ...plans, lines }, lan, closed));
    this.#loaded = key;
    // Adding a rule that exists fails, and so does a route while the LAN is down.
    await this.#attempt([
      ...closed.flatMap((name) =>
        links.get(name)?.flags.includes('UP') === true ? [] : `link set dev ${name} up`,
      ),
      ...planRouteRules(plans),
      ...plans.lines.flatMap((line) => planStandbyRoutes(line, lan)),
    ]);
    return lines.map(({ address }) => address);
  }

  async setHeld(line: LinePlan, isHeld: boolean): Promise<void> {
    if (!isHeld) return this.#attempt(planRelease(line));
    // The announcement goes first, because the rules deliver the carrier's packets even without the address. arping then
    // waits for a second, so it is not awaited.
    this.#run(['arping', '-q', '-U', '-c', '1', '-I', deviceOf(line), line.address]).catch(
      (error: unknown) => {
        this.#options.log.debug({ err: error }, "cannot announce a line's address");
      },
    );
    await this.#run(['ip', '-batch', '-'], `${planTake(line).join('\n')}\n`);
  }

  hasAddress(line: LinePlan): boolean {
    return networkInterfaces()[deviceOf(line)]?.some(({ address }) => address === line.address) === true;
  }

  hasLink(line: LinePlan): boolean {
    try {
      // The port's own flag changes at once, whereas the kernel may take a second to pass it on to a VLAN.
      return readFileSync(`/sys/class/net/${line.port}/carrier`, 'latin1').startsWith('1');
    } catch {
      // The port is missing or switched off.
      return false;
    }
  }

  async isAnswered(line: LinePlan, address: string): Promise<boolean> {
    const device = new LinuxServiceAddress({ ...this.#options, interface: deviceOf(line) });
    return (await device.hasDuplicateNode(address)) === true;
  }

  async #readLinks(): Promise<ReadonlyMap<string, Link>> {
    const links = JSON.parse(await this.#run(['ip', '-json', 'address'])) as readonly Link[];
    return new Map(links.map((link) => [link.ifname, link]));
  }

  /** @returns All devices. A VLAN that the kernel has refused is missing from them. */
  async #createVlans({ lines }: LinePlans): Promise<ReadonlyMap<string, Link>> {
    const links = await this.#readLinks();
    const missing = lines.filter(
      (line) =>
        line.vlan !== undefined && !links.has(deviceOf(line)) && links.get(line.port)?.master === undefined,
    );
    if (missing.length === 0) return links;
    for (const line of missing)
      await this.#attempt([
        `link add link ${line.port} name ${deviceOf(line)} type vlan id ${String(line.vlan)}`,
      ]);
    return this.#readLinks();
  }

  /** Leaves alone what has not changed, so that editing one trunk interrupts no call. */
  async #removeOutdated(before: LinePlans, plans: LinePlans | undefined): Promise<void> {
    const lines = plans?.lines ?? [];
    const routes = new Set(lines.flatMap((line) => line.routes.map(({ network }) => network)));
    const rules = plans === undefined ? [] : planRouteRules(plans);
    for (const old of before.lines) {
      const onDevice = lines.filter((line) => deviceOf(line) === deviceOf(old));
      if (!onDevice.some((line) => line.address === old.address && line.prefixLength === old.prefixLength))
        await this.#attempt(planRelease(old));
      await this.#attempt([
        ...old.routes.flatMap(({ network }) =>
          routes.has(network) ? [] : `route flush table ${ROUTE_TABLE} exact ${network}`,
        ),
        ...(old.vlan !== undefined && onDevice.length === 0 ? [`link delete dev ${deviceOf(old)}`] : []),
      ]);
    }
    await this.#attempt(
      planRouteRules(before).flatMap((rule) => (rules.includes(rule) ? [] : rule.replace('add', 'delete'))),
    );
    if (plans === undefined) await this.#run([NFT, '-f', '-'], DELETE_LINE_RULES);
  }

  /** Runs `ip` commands that may fail because their result exists already. */
  async #attempt(commands: readonly string[]): Promise<void> {
    await this.#run(['ip', '-force', '-batch', '-'], `${commands.join('\n')}\n`).catch((error: unknown) => {
      this.#options.log.debug({ err: error }, 'some commands for the dedicated lines had no effect');
    });
  }

  #run(command: readonly [string, ...string[]], input = ''): Promise<string> {
    return runCommand(command, { clock: this.#options.clock, input });
  }
}
