/**
 * Erases a machine's part in a site (ADR 116).
 *
 * The point of no return is one rename: the config folder becomes the marker of the reset. Before it, nothing is lost and
 * the node starts as usual. After it, no service can start, and wardline-reset.service erases the rest, if need be at
 * the next boot. It deletes the marker last.
 */
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { findJsonFile, ifMissing, syncPath } from '#cluster/base/durable-file.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { DELETE_ADDRESS_FENCE } from '#firmware-config/render/nftables.js';
import { TOKEN_DROP_IN } from '#firmware-config/render/vault-token.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { MOVE_FILES } from '../disks/recordings-pair.js';
import type { SiteState } from '../membership/state-files.js';
import { resetErrors } from './errors.js';

export interface ResetOptions {
  /** Precedes every path. Empty except in tests. */
  readonly root: string;
  /** @throws COMMAND_FAILED */
  readonly run: (...command: [string, ...string[]]) => Promise<string>;
}

export const RESET_MARKER = `${DEFAULTS.paths.config}.erasing`;

const UNITS = '/etc/systemd/system';
const PACKET_FILTER = 'wardline-packet-filter.service';
const SETUP = 'wardline-setup.service';
/** What `wardline apply` and the console write outside Wardline's own folders, apart from the units. */
const SYSTEM_FILES = [
  '/etc/chrony/conf.d/wardline.conf',
  '/etc/chrony/sources.d/wardline.sources',
  '/etc/sysctl.d/90-wardline.conf',
  '/etc/sysusers.d/wardline.conf',
  TOKEN_DROP_IN,
];
/** Each path exists while its work is in progress. */
const OTHER_WORK = {
  'an upgrade': `${DEFAULTS.paths.wardline}.previous`,
  'a network change': `${dataPath(DEFAULTS.paths, 'host')}/network-change`,
  'a move of the recordings': MOVE_FILES.state,
};

/** Keeps the folder itself, and any mount point in it. */
async function emptyFolder(folder: string): Promise<void> {
  for (const name of (await readdir(folder).catch(ifMissing)) ?? []) {
    const path = `${folder}/${name}`;
    await rm(path, { recursive: true, force: true }).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code !== 'EBUSY') throw error;
      return emptyFolder(path);
    });
  }
}

export class MachineReset {
  readonly #root: string;
  readonly #run: ResetOptions['run'];

  constructor({ root, run }: ResetOptions) {
    this.#root = root;
    this.#run = run;
  }

  /** Whether a reset has passed its point of no return, and has not finished. */
  get isUnfinished(): boolean {
    return existsSync(this.#root + RESET_MARKER);
  }

  /**
   * Stops the services and passes the point of no return.
   * @param check Throws if anything would be lost. It runs once more when the services have stopped, because a call
   *   may have been recorded meanwhile. If it throws then, they are started again.
   * @throws RESET_BUSY, COMMAND_FAILED, and the errors of `check`.
   */
  async begin(check: () => Promise<void>): Promise<void> {
    const config = this.#root + DEFAULTS.paths.config;
    await check();
    for (const [work, path] of Object.entries(OTHER_WORK))
      if (existsSync(this.#root + path)) throw resetErrors.RESET_BUSY({ work });
    const running = await this.#listRunningUnits();
    try {
      await this.#stopServices();
      await check();
      await mkdir(config, { recursive: true });
      await rename(config, this.#root + RESET_MARKER);
    } catch (error) {
      // One by one, because a transient unit no longer exists.
      for (const unit of running) await this.#run('systemctl', 'start', '--no-block', unit).catch(() => '');
      throw error;
    }
    await syncPath(dirname(config));
  }

  /** Erases what is left, if a reset has begun. Every step is safe to repeat. */
  async finish(): Promise<void> {
    if (!this.isUnfinished) return;
    const [root, run] = [this.#root, this.#run];
    // After a reboot, systemd has tried to start them again.
    await this.#stopServices();
    const files = (await readdir(root + UNITS)).filter((name) =>
      /^wardline-.*\.(service|timer|path|socket)$/.test(name),
    );
    if (files.length > 0) {
      await run('systemctl', 'disable', ...files);
      // This also cancels the starts that are still queued.
      await run('systemctl', 'stop', ...files.filter((name) => !name.includes('@')));
    }
    await this.#dropServiceAddresses();
    for (const path of [...files.map((name) => `${UNITS}/${name}`), ...SYSTEM_FILES])
      await rm(root + path, { force: true });
    await run('systemctl', 'daemon-reload');
    await run('systemctl', 'reset-failed', 'wardline-*');
    // Adding the table first makes its deletion succeed if it is gone already.
    await run('nft', 'add table inet wardline; delete table inet wardline');
    // A kernel without ARP filtering has no fence to delete.
    await run('nft', DELETE_ADDRESS_FENCE).catch(() => undefined);
    const { config, data, run: runFolder } = DEFAULTS.paths;
    for (const folder of [data, runFolder]) await emptyFolder(root + folder);
    await rm(root + config, { recursive: true, force: true });
    // The logs of third-party daemons may name callers. On a hospital's own Debian, the journal is not Wardline's to erase.
    if (existsSync(`${root}/etc/wardline-appliance`)) {
      await run('journalctl', '--rotate');
      await run('journalctl', '--vacuum-size=1');
    }
    await run('sync');
    await rm(root + RESET_MARKER, { recursive: true });
    await run('sync');
    if (existsSync(`${root}/usr/lib/systemd/system/${SETUP}`))
      await run('systemctl', 'start', '--no-block', SETUP);
  }

  /** The kernel keeps them after the services have stopped, while the partner takes them over. */
  async #dropServiceAddresses(): Promise<void> {
    const path = `${this.#root}${dataPath(DEFAULTS.paths, 'site')}/state.json`;
    const nodes = ((await findJsonFile(path)) as SiteState | undefined)?.site.nodes ?? [];
    for (const { address, serviceAddress = address } of nodes)
      if (serviceAddress !== address) await this.#run('ip', 'address', 'flush', 'to', `${serviceAddress}/32`);
  }

  /** The packet filter stays until the services have gone. */
  async #listRunningUnits(): Promise<readonly string[]> {
    const options = ['--plain', '--no-legend', '--state=active,activating,reloading,deactivating'];
    const lines = (await this.#run('systemctl', 'list-units', ...options, 'wardline-*')).split('\n');
    const spared = ['', PACKET_FILTER, 'wardline-reset.service'];
    return lines.map((line) => line.split(' ')[0] ?? '').filter((unit) => !spared.includes(unit));
  }

  /** The setup or an apply may start services while it is being stopped, hence the repetition. */
  async #stopServices(): Promise<void> {
    for (let round = 0; round < 5; round += 1) {
      const units = await this.#listRunningUnits();
      if (units.length === 0) return;
      await this.#run('systemctl', 'stop', ...units);
    }
    throw resetErrors.RESET_BUSY({ work: 'a restart of the services' });
  }
}
