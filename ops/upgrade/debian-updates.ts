/** Installs the Debian updates that a release carries (ADR 119). The release's signature covers them. */
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';

/** A flat apt repository in a release's folder. Most releases have none. */
export const DEBIAN_UPDATES_FOLDER = 'debian-updates';
/** Debian's convention. A reboot removes it. */
export const REBOOT_REQUIRED_FILE = '/run/reboot-required';

/**
 * Updates the installed packages, and installs their new dependencies, such as a new kernel. It ignores the machine's apt
 * sources, downgrades nothing, and is safe to repeat after a power loss.
 * @returns Whether any package has changed.
 * @throws COMMAND_FAILED
 */
export async function installDebianUpdates(
  repository: string,
  run: (...command: [string, ...string[]]) => Promise<string>,
): Promise<boolean> {
  const state = await mkdtemp(`${tmpdir()}/wardline-apt-`);
  const options = [
    `Dir::Etc::SourceList=${state}/sources.list`,
    'Dir::Etc::SourceParts=-',
    `Dir::State::Lists=${state}/lists`,
    'Dir::Cache::pkgcache=',
    'Dir::Cache::srcpkgcache=',
    'APT::Sandbox::User=root',
    'DPkg::Lock::Timeout=120',
    // There is no terminal on which dpkg could ask about a changed config file.
    'DPkg::Options::=--force-confdef',
    'DPkg::Options::=--force-confold',
  ].map((option) => `--option=${option}`);
  const unattended = (...command: string[]): Promise<string> =>
    run('env', 'DEBIAN_FRONTEND=noninteractive', ...command);
  const apt = (...args: string[]): Promise<string> =>
    unattended('apt-get', '--yes', '--no-install-recommends', ...options, ...args);
  try {
    await mkdir(`${state}/lists/partial`, { recursive: true });
    await writeFile(`${state}/sources.list`, `deb [trusted=yes] file:${repository} ./\n`);
    const before = await run('dpkg-query', '--show');
    // A power loss may have interrupted dpkg. If this does not repair it, apt does, or reports why.
    await unattended('dpkg', '--force-confold', '--configure', '--pending').catch(() => undefined);
    await apt('update', '--error-on=any');
    await apt('upgrade', '--with-new-pkgs', '--fix-broken', '--no-remove');
    const hasChanged = (await run('dpkg-query', '--show')) !== before;
    // Old kernels would fill /boot. apt keeps the running one and the newest.
    await apt('autoremove', '--purge');
    return hasChanged;
  } finally {
    await rm(state, { recursive: true, force: true });
  }
}

/** Runs `installDebianUpdates` for a release's folder, if this machine was installed from an image. */
export async function updateAppliance(
  release: string,
  run: (...command: [string, ...string[]]) => Promise<string>,
): Promise<boolean> {
  const repository = `${release}/${DEBIAN_UPDATES_FOLDER}`;
  // A hospital that runs its own Debian also decides about its updates.
  if (!existsSync('/etc/wardline-appliance') || !existsSync(repository)) return false;
  const hasChanged = await installDebianUpdates(repository, run);
  if (hasChanged) await writeFile(REBOOT_REQUIRED_FILE, '');
  return hasChanged;
}
