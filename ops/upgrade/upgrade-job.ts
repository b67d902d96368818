/**
 * The part of an upgrade that changes a machine. It runs as root in wardline-upgrade.service, because it stops the host
 * service and writes outside its sandbox. Each phase is on disk before its work starts.
 */
import { readdir, rm } from 'node:fs/promises';
import { findFileText } from '#cluster/base/durable-file.js';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { isUnsettled, type UpgradeAttempt, type UpgradeRequest } from '#cluster/contracts/upgrade.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { replaceRendered } from '../membership/apply.js';
import { applyCommand } from '../membership/installed.js';
import { attemptFile, StateFile } from '../membership/state-files.js';
import { packagePath } from '../release/package-files.js';
import { decideAction } from './decide-action.js';
import { upgradeErrors } from './errors.js';
import { installPackage, replaceLink } from './install-package.js';
import { readActiveVersion, requestFile, verifyPackage } from './upgrade-files.js';

export interface UpgradeJobOptions {
  readonly node: NodeConfig;
  /** @throws COMMAND_FAILED */
  readonly run: (...command: [string, ...string[]]) => Promise<string>;
  /** Stops every Wardline unit except the packet filter and this one. */
  readonly stopServices: () => Promise<void>;
  /**
   * Installs the Debian updates in a release's folder. Returns whether any package has changed.
   * @throws COMMAND_FAILED
   */
  readonly updateDebian: (release: string) => Promise<boolean>;
  /** Returns 0 if call control does not respond. */
  readonly countCalls: () => Promise<number>;
  readonly clock: Clock;
  readonly log: Log;
}

const TRIAL_MINUTES = 10;
const POLL_INTERVAL_MS = 500;

/** `wardline apply` reads these and writes them back with its release's defaults, which an older release rejects. */
const REWRITTEN_CONFIGS = ['node.json', 'telephony.json', 'routing.json'];

export class UpgradeJob {
  readonly #options: UpgradeJobOptions;
  readonly #releases: string;
  /** While this link exists, the unit runs the job from it. */
  readonly #previousLink: string;
  readonly #savedConfigs: StateFile<Readonly<Record<string, string | undefined>>>;

  constructor(options: UpgradeJobOptions) {
    const { node } = options;
    this.#options = options;
    this.#releases = `${node.paths.wardline}-releases`;
    this.#previousLink = `${node.paths.wardline}.previous`;
    this.#savedConfigs = new StateFile(node, 'upgrade-configs');
  }

  /** Works until the request's goal is reached and the machine is not on trial. */
  async run(): Promise<void> {
    const { node, countCalls, clock } = this.#options;
    const found = await attemptFile(node).find();
    if (found !== undefined && isUnsettled(found))
      await this.#rollBack(found, found.problem ?? 'the machine restarted during the upgrade');
    let actedMs = clock.monotonicMs();
    for (;;) {
      const [request, attempt] = [await requestFile(node).find(), await attemptFile(node).find()];
      if (request !== undefined && decideAction(request, attempt) !== undefined) {
        await this.#reach(request, attempt);
        actedMs = clock.monotonicMs();
        continue;
      }
      if (attempt?.phase !== 'trial') return;
      // The node may have taken over from a failed partner, and a restart would end those calls.
      if (clock.monotonicMs() - actedMs > TRIAL_MINUTES * 60_000 && (await countCalls()) === 0)
        await this.#rollBack(attempt, `it was not confirmed within ${String(TRIAL_MINUTES)} minutes`);
      else await clock.sleep(POLL_INTERVAL_MS);
    }
  }

  async #reach(
    { attemptId, version, goal }: UpgradeRequest,
    known: UpgradeAttempt | undefined,
  ): Promise<void> {
    const previous = await readActiveVersion(this.#options.node);
    const attempt: UpgradeAttempt =
      known?.attemptId === attemptId ? known : { attemptId, version, previous, phase: 'failed' };
    switch (goal) {
      case 'install':
        return this.#install(attempt);
      case 'activate':
        return this.#updateAndActivate(attempt);
      case 'confirm':
        return this.#save({ ...attempt, phase: 'confirmed' });
      case 'rollBack':
        return attempt.phase === 'installed'
          ? this.#save({ ...attempt, phase: 'rolledBack' })
          : this.#rollBack(attempt, undefined);
      case 'finish':
        return this.#finish(attempt);
    }
  }

  async #save(attempt: UpgradeAttempt): Promise<void> {
    await attemptFile(this.#options.node).write(attempt);
    this.#options.log.info(attempt, 'upgrade phase changed');
  }

  async #install(attempt: UpgradeAttempt): Promise<void> {
    const { node, run } = this.#options;
    const { version } = attempt;
    try {
      if ((await verifyPackage(node, packagePath(node))) !== version)
        throw upgradeErrors.UPGRADE_NO_PACKAGE({ version });
      await installPackage(packagePath(node), run);
      await run(`${this.#releases}/${version}/bin/wardline`, 'apply', '--check');
    } catch (error) {
      return this.#save({ ...attempt, phase: 'failed', problem: describeErrorChain(error) });
    }
    return this.#save({ ...attempt, phase: 'installed' });
  }

  /** The services keep running while Debian is updated, so that a node without a partner still takes emergency calls. */
  async #updateAndActivate(attempt: UpgradeAttempt): Promise<void> {
    const { node, updateDebian } = this.#options;
    try {
      // The update takes minutes, in which the partner may fail. The panel checks again before it repeats its request.
      if (await updateDebian(`${this.#releases}/${attempt.version}`)) {
        await requestFile(node).remove();
        return;
      }
    } catch (error) {
      return this.#save({ ...attempt, phase: 'rolledBack', problem: describeErrorChain(error) });
    }
    return this.#activate(attempt);
  }

  async #activate(attempt: UpgradeAttempt): Promise<void> {
    const { node, run, stopServices } = this.#options;
    const configs: Record<string, string | undefined> = {};
    for (const name of REWRITTEN_CONFIGS) configs[name] = await findFileText(`${node.paths.config}/${name}`);
    await this.#savedConfigs.write(configs);
    await replaceLink(this.#previousLink, `${this.#releases}/${attempt.previous}`);
    await this.#save({ ...attempt, phase: 'switching' });
    try {
      await stopServices();
      await replaceLink(node.paths.wardline, `${this.#releases}/${attempt.version}`);
      await run(...applyCommand(node));
    } catch (error) {
      return this.#rollBack(attempt, describeErrorChain(error));
    }
    return this.#save({ ...attempt, phase: 'trial' });
  }

  async #rollBack(attempt: UpgradeAttempt, problem: string | undefined): Promise<void> {
    const { node, run, stopServices, log } = this.#options;
    const tolerate = (error: unknown): void => {
      log.error({ err: error }, 'a service did not stop or start during the rollback');
    };
    await this.#save({ ...attempt, phase: 'rollingBack', problem });
    await stopServices().catch(tolerate);
    await replaceLink(node.paths.wardline, `${this.#releases}/${attempt.previous}`);
    for (const [name, content] of Object.entries(await this.#savedConfigs.get()))
      if (content !== undefined)
        await replaceRendered({ path: `${node.paths.config}/${name}`, content, isSecret: true });
    // The host service repeats a failed apply, so it must run in any case.
    await run(...applyCommand(node))
      .catch((error: unknown) => {
        tolerate(error);
        return run('systemctl', 'start', '--all', '--no-block', 'wardline-*.service');
      })
      .catch(tolerate);
    await this.#save({ ...attempt, phase: 'rolledBack', problem });
  }

  /** Deletes the package, and every release but this attempt's two. */
  async #finish(attempt: UpgradeAttempt): Promise<void> {
    const { node } = this.#options;
    await rm(packagePath(node), { force: true });
    const kept = [attempt.previous, attempt.version, await readActiveVersion(node)];
    if (attempt.phase === 'confirmed')
      for (const name of await readdir(this.#releases))
        if (!kept.includes(name)) await rm(`${this.#releases}/${name}`, { recursive: true, force: true });
    await rm(this.#previousLink, { force: true });
    await this.#save({ ...attempt, phase: 'finished' });
  }
}
