/** Shows and changes this machine's network settings, for the host service, the console and `wardline network`. */
import { existsSync } from 'node:fs';
import { uptime } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { AddressFault } from '#cluster/contracts/addresses.js';
import type { NetworkChange, NetworkStatus } from '#cluster/contracts/network.js';
import { networkHints } from '#cluster/schema/network-hints.js';
import type { NetworkSettings } from '#cluster/schema/network.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { readNetwork } from '#firmware-config/load/read-network.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { ChangeFiles, type ChangeRequest, type StoredChange, type Verdict } from './change-files.js';
import { networkErrors } from './errors.js';
import { findMember } from './linux-network.js';
import { isAbandoned } from './network-job.js';
import type { AddressTrial } from './network-port.js';
import { findDefaultRoute, readLinks, readTimeSources, type Run } from '../membership/read-links.js';

export interface MachineNetworkOptions {
  readonly paths: NodeConfig['paths'];
  readonly isAppliance: boolean;
  /** Starts the network job, and does not wait for it. */
  readonly startJob: () => Promise<void>;
  readonly readUptimeMs: () => number;
  readonly clock: Clock;
}

export const CONFIRM_SECONDS = 180;
const READ_DEADLINE_MS = 5000;

export const readUptimeMs = (): number => 1000 * uptime();

export class MachineNetwork {
  readonly #options: MachineNetworkOptions;
  readonly #files: ChangeFiles;
  readonly #run: Run;

  constructor(options: MachineNetworkOptions) {
    this.#options = options;
    this.#files = new ChangeFiles(options.paths);
    this.#run = (...command) => runCommand(command, { clock: options.clock, deadlineMs: READ_DEADLINE_MS });
  }

  async status(): Promise<NetworkStatus> {
    const { paths, isAppliance } = this.#options;
    const [change, settings, { ports, addresses }, route, timeSources] = await Promise.all([
      this.findChange(),
      readNetwork(paths),
      readLinks(this.#run),
      findDefaultRoute(this.#run),
      readTimeSources(this.#run),
    ]);
    const gateway = route?.gateway ?? null;
    return { isAppliance, settings, ports, addresses, gateway, timeSources, change: change ?? null };
  }

  /** Returns the latest change, unless that is a trial of addresses, which must not be confirmed. */
  async findChange(): Promise<NetworkChange | undefined> {
    const change = await this.#findLatest();
    return change === undefined || change.request.trial !== undefined ? undefined : this.#describe(change);
  }

  async isChanging(): Promise<boolean> {
    return (await this.#files.findCurrent()) !== undefined;
  }

  /** Whether a change would be refused now. */
  async isBusy(): Promise<boolean> {
    await this.#findLatest();
    return this.#isUpgrading() || this.isChanging();
  }

  /**
   * Starts a trial of addresses, or returns its state. One that has been interrupted or has run out starts again.
   * @throws NETWORK_BUSY
   */
  async runTrial(changeId: string, trial: AddressTrial): Promise<{ isReady: boolean; fault?: AddressFault }> {
    const latest = await this.#findLatest();
    if (latest?.request.changeId === changeId) {
      const { phase, fault } = latest.progress ?? {};
      if (fault !== undefined) return { isReady: false, fault };
      if (phase !== 'undone') return { isReady: phase === 'waiting' && latest.verdict === undefined };
    }
    const settings = await readNetwork(this.#options.paths);
    await this.#start({ changeId, settings, trial, confirmSeconds: CONFIRM_SECONDS });
    return { isReady: false };
  }

  /** Does not wait for the undo. */
  async endTrial(changeId: string): Promise<void> {
    if ((await this.#files.findCurrent())?.request.changeId === changeId)
      await this.#files.proposeVerdict('undo');
  }

  async #findLatest(): Promise<StoredChange | undefined> {
    const { startJob, clock } = this.#options;
    const change = await this.#files.findLatest();
    // The job closes such a request, which would otherwise block every later change.
    if (change !== undefined && isAbandoned(change, clock.wallMs())) await startJob();
    return change;
  }

  /** @throws CONFIG_INVALID */
  async check(input: unknown): Promise<NetworkSettings> {
    const { paths, isAppliance } = this.#options;
    // The validator is large, and the host service seldom needs it.
    const { parseNetwork } = await import('#firmware-config/load/parse-network.js');
    const [member, present, { ports }] = await Promise.all([
      findMember(paths),
      readNetwork(paths),
      readLinks(this.#run),
    ]);
    const settings = parseNetwork(input, {
      isAppliance,
      // A port that has failed must not prevent other changes.
      ports: [
        ...new Set([
          ...ports.map(({ name }) => name),
          ...[present.service, present.management].flatMap((link) => link?.ports ?? []),
        ]),
      ],
      member: member && { site: member.site, hostId: member.node.nodeId },
    });
    if (member !== undefined && present.service !== undefined && settings.service === undefined)
      throw invalidConfig('network', [
        { path: 'service', problem: 'is missing', fix: networkHints.networkNeedsService.en },
      ]);
    return settings;
  }

  /**
   * Starts a change, and returns at once. It is undone unless `settle` keeps it within `confirmSeconds` of its taking
   * effect. A change of `service` or `management` takes all interfaces down for some seconds, which drops calls.
   * @throws CONFIG_INVALID, NETWORK_BUSY
   */
  async change(changeId: string, input: unknown, confirmSeconds = CONFIRM_SECONDS): Promise<void> {
    if ((await this.findChange())?.changeId === changeId) return;
    await this.#start({ changeId, settings: await this.check(input), confirmSeconds });
  }

  /** An upgrade may return to a release that cannot undo a change. */
  #isUpgrading(): boolean {
    return existsSync(`${this.#options.paths.wardline}.previous`);
  }

  async #start(change: Omit<ChangeRequest, 'startedWallMs'>): Promise<void> {
    const { startJob, clock } = this.#options;
    if (this.#isUpgrading()) throw networkErrors.NETWORK_BUSY();
    const request = { ...change, startedWallMs: Math.floor(clock.wallMs()) };
    if (!(await this.#files.create(request))) throw networkErrors.NETWORK_BUSY();
    await startJob();
  }

  /**
   * Keeps or undoes a change. It is safe to repeat. Once it has resolved with `keep`, not even a power loss undoes it.
   * @throws NETWORK_NOT_WAITING
   */
  async settle(changeId: string, verdict: Verdict): Promise<void> {
    const change = await this.findChange();
    if (change?.changeId === changeId && change.phase === 'waiting')
      await this.#files.proposeVerdict(verdict);
    const settled = await this.#files.findLatest();
    if (settled?.request.changeId !== changeId || settled.verdict !== verdict)
      throw networkErrors.NETWORK_NOT_WAITING();
  }

  #describe({ request, progress = { phase: 'applying' }, verdict }: StoredChange): NetworkChange {
    const { changeId, startedWallMs } = request;
    const { phase, reason, problem, deadlineUptimeMs = 0 } = progress;
    if (verdict === 'keep') return { changeId, startedWallMs, phase: 'kept' };
    if (phase !== 'waiting')
      return { changeId, startedWallMs, phase, ...(reason && { reason }), ...(problem && { problem }) };
    if (verdict === 'undo') return { changeId, startedWallMs, phase: 'undoing' };
    const secondsLeft = Math.max(0, Math.floor((deadlineUptimeMs - this.#options.readUptimeMs()) / 1000));
    return { changeId, startedWallMs, phase, secondsLeft };
  }
}

/** Opens the network of a machine that was installed from the package. It needs root, and works before the setup too. */
export function openMachineNetwork(
  clock: Clock,
  paths: NodeConfig['paths'] = DEFAULTS.paths,
): MachineNetwork {
  return new MachineNetwork({
    paths,
    isAppliance: existsSync('/etc/wardline-appliance'),
    // A start would do nothing while the job of the last change is still exiting.
    startJob: async () => {
      await runCommand(['systemctl', 'restart', '--no-block', 'wardline-network.service'], { clock });
    },
    readUptimeMs,
    clock,
  });
}
