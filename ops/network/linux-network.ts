/** Puts network settings into effect on this machine, with systemd-networkd, chrony and nftables. */
import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Clock } from '#cluster/base/clock.js';
import { findFileText, ifMissing, replaceFile, syncPath } from '#cluster/base/durable-file.js';
import type { Log } from '#cluster/base/log.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { NetworkSettings } from '#cluster/schema/network.js';
import { devicesOf, VIRTUAL_DEVICE } from '#firmware-config/derive/network.js';
import { getHost } from '#firmware-config/derive/site-nodes.js';
import { readCallConfigs, readHostConfigs, type Configs } from '#firmware-config/load/read-config.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { networkSettingsPath } from '#firmware-config/paths/host-files.js';
import {
  NETWORKD_PREFIX,
  renderNetwork,
  renderResolver,
  TIME_SOURCES_FILE,
} from '#firmware-config/render/machine-network.js';
import { nftablesPath, renderNftables } from '#firmware-config/render/nftables.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { replaceRendered } from '../membership/apply.js';
import { applyCommand } from '../membership/installed.js';
import { stateFile } from '../membership/state-files.js';
import { answerProbes, endAddressTrial, startAddressTrial } from './address-trial.js';
import { networkErrors } from './errors.js';
import type { NetworkPlan, NetworkPort, NetworkState } from './network-port.js';
import { findDefaultRoute, readLinks, type Run } from '../membership/read-links.js';

export type Member = Pick<Configs, 'site' | 'node'>;

export interface LinuxNetworkOptions {
  readonly paths: NodeConfig['paths'];
  /** A lab machine shares /etc and the clock with its host, so only its settings file and its firewall change. */
  readonly isLab: boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/** Spanning tree may block a port for 50 s after its link has come up. */
const GATEWAY_WAIT_MS = 60_000;
const COMMAND_DEADLINE_MS = 30_000;
const APPLY_DEADLINE_MS = 300_000;

/** Returns undefined on a machine that has not been set up. */
export async function findMember({ config }: NodeConfig['paths']): Promise<Member | undefined> {
  if (!existsSync(`${config}/site.json`)) return undefined;
  return readHostConfigs(['--site', `${config}/site.json`, '--node', `${config}/node.json`]);
}

function touchesInterfaces({ files }: Pick<NetworkState, 'files'>): boolean {
  return Object.keys(files).some((path) => path.startsWith(NETWORKD_PREFIX));
}

export class LinuxNetwork implements NetworkPort {
  readonly #options: LinuxNetworkOptions;
  readonly #run: Run;

  constructor(options: LinuxNetworkOptions) {
    this.#options = options;
    this.#run = (...command) =>
      runCommand(command, { clock: options.clock, deadlineMs: COMMAND_DEADLINE_MS });
  }

  async plan(settings: NetworkSettings): Promise<NetworkPlan> {
    const member = await findMember(this.#options.paths);
    const before: Record<string, string | null> = {};
    const after: Record<string, string | null> = {};
    for (const [path, content] of await this.#render(settings, member)) {
      const present = (await findFileText(path)) ?? null;
      if (present === content) continue;
      before[path] = present;
      after[path] = content;
    }
    const { service } = settings;
    if (service === undefined || !touchesInterfaces({ files: after }))
      return { before: { files: before }, after: { files: after } };
    const device = devicesOf(service).top;
    // On a bench or an isolated LAN no gateway answers, whatever the settings are.
    const route = await findDefaultRoute(this.#run);
    const hasGateway = route !== undefined && (await this.#answers(route));
    return {
      before: { files: before, interface: member?.node.interface },
      after: { files: after, interface: member && device },
      probe: hasGateway ? { gateway: service.gateway, device } : undefined,
    };
  }

  async apply({ after, probe }: NetworkPlan): Promise<void> {
    const { clock } = this.#options;
    if (after.trial !== undefined) {
      await startAddressTrial(after.trial, this.#run);
      return answerProbes(after.trial);
    }
    await this.#writeFiles(after);
    // The user may be connected by the management interface, and would not notice that calls are cut off.
    const endMs = clock.monotonicMs() + GATEWAY_WAIT_MS;
    while (probe !== undefined && !(await this.#answers(probe))) {
      if (clock.monotonicMs() > endMs) throw networkErrors.NETWORK_NO_GATEWAY(probe);
      await clock.sleep(1000);
    }
    await this.#reloadDaemons(after);
    await this.#moveServices(after);
  }

  async restore(before: NetworkState): Promise<void> {
    if (before.trial !== undefined) return endAddressTrial(before.trial, this.#run);
    await this.#writeFiles(before);
    if (!touchesInterfaces(before)) return this.#reloadDaemons(before);
    // Repeating the undo would cut the network each time. "wardline apply" loads the firewall too, and the host service
    // repeats it until it succeeds.
    const logFailure = (error: unknown): void => {
      this.#options.log.error({ err: error }, 'the interfaces are restored, but a later step has failed');
    };
    await this.#reloadDaemons(before).catch(logFailure);
    await this.#moveServices(before).catch(logFailure);
  }

  /** Returns the content of every file that the settings decide, or null if it must not exist. */
  async #render(settings: NetworkSettings, member: Member | undefined): Promise<Map<string, string | null>> {
    const { paths, isLab } = this.#options;
    const state = member && (await stateFile(member.node).find());
    const rendered = renderNetwork(settings, paths, state?.timeServer);
    if (isLab)
      return new Map(
        rendered
          .filter(({ path }) => path === networkSettingsPath(paths))
          .map((one) => [one.path, one.content]),
      );
    // Without DNS servers of Wardline's, the resolver's file belongs to cloud-init or to the machine's owner.
    if ((await readNetwork(paths)).dnsServers.length > 0) rendered.push(renderResolver(settings));
    const folder = dirname(NETWORKD_PREFIX);
    const present = ((await readdir(folder).catch(ifMissing)) ?? [])
      .map((name) => `${folder}/${name}`)
      .filter((path) => path.startsWith(NETWORKD_PREFIX));
    return new Map<string, string | null>([
      ...[...present, TIME_SOURCES_FILE].map((path) => [path, null] as const),
      ...rendered.map(({ path, content }) => [path, content] as const),
    ]);
  }

  async #writeFiles(state: NetworkState): Promise<void> {
    for (const [path, content] of Object.entries(state.files)) {
      if (content !== null) await replaceFile(path, content, { mode: 0o644 });
      else if (existsSync(path)) await rm(path).then(() => syncPath(dirname(path)));
    }
    if (touchesInterfaces(state)) await this.#rebuildInterfaces();
  }

  /** networkd neither changes nor deletes a bond or VLAN that exists, and it is told to keep old addresses. */
  async #rebuildInterfaces(): Promise<void> {
    const run = this.#run;
    await run('systemctl', 'stop', 'systemd-networkd.socket', 'systemd-networkd.service');
    try {
      const { devices, ports } = await readLinks(run);
      // In this order a VLAN goes before the bond that carries it.
      for (const name of devices
        .filter((one) => VIRTUAL_DEVICE.test(one))
        .toSorted()
        .toReversed())
        await run('ip', 'link', 'delete', name);
      for (const { name } of ports) await run('ip', '-4', 'address', 'flush', 'dev', name);
    } finally {
      await run('systemctl', 'reset-failed', 'systemd-networkd*');
      await run('systemctl', 'start', 'systemd-networkd.socket', 'systemd-networkd.service');
    }
  }

  async #reloadDaemons({ files }: NetworkState): Promise<void> {
    const { paths, log } = this.#options;
    // Not a restart, after which chrony would step the clock of a running node to a wrong server's time.
    if (TIME_SOURCES_FILE in files)
      await this.#run('chronyc', 'reload', 'sources').catch((error: unknown) => {
        log.warn({ err: error }, 'chrony does not answer; it reads the time servers when it starts');
      });
    const member = await findMember(paths);
    if (member === undefined || member.node.loopbackAddress !== undefined) return;
    const { site, node } = member;
    const callPaths = {
      telephony: `${paths.config}/telephony.json`,
      routing: `${paths.config}/routing.json`,
    };
    const calls =
      getHost(site, node.nodeId).role === 'full' ? await readCallConfigs(callPaths, site) : undefined;
    const content = renderNftables(site, node, calls?.telephony, await readNetwork(paths));
    await replaceRendered({ path: nftablesPath(node), content });
    await this.#run('nft', '-f', nftablesPath(node));
  }

  /** Binds a member's services to the interface that now has its address. */
  async #moveServices({ interface: name }: NetworkState): Promise<void> {
    const { paths, clock } = this.#options;
    const member = await findMember(paths);
    if (name === undefined || member === undefined) return;
    const { site, node } = member;
    if (node.interface !== name)
      await replaceRendered({
        path: `${paths.config}/node.json`,
        content: JSON.stringify({ ...node, interface: name }),
      });
    // keepalived's sockets are bound to the device that was deleted. A node without a partner has no such unit.
    await this.#run('systemctl', 'try-restart', '--no-block', unitName('keepalived')).catch(() => undefined);
    await runCommand(applyCommand(node), { clock, deadlineMs: APPLY_DEADLINE_MS });
    // Until its restart, the node service has put its service addresses back on the former interface. They would stay there,
    // also after a failover.
    const served = site.nodes.map(({ serviceAddress = '' }) => `${serviceAddress}/32`);
    for (const { interface: device, address } of (await readLinks(this.#run)).addresses)
      if (device !== name && served.includes(address))
        await this.#run('ip', 'address', 'flush', 'dev', device, 'to', address);
  }

  /** Asks by ARP, because a gateway may ignore ping. */
  #answers({ gateway, device }: NonNullable<NetworkPlan['probe']>): Promise<boolean> {
    return this.#run('arping', '-f', '-w', '2', '-I', device, gateway).then(
      () => true,
      () => false,
    );
  }
}
