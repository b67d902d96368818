/** The steps that an upgrade shares with a joining machine, which installs the site's release. They need root. */
import { rename, rm, symlink } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncPath } from '#cluster/base/durable-file.js';

const NONINTERACTIVE = ['env', 'DEBIAN_FRONTEND=noninteractive'] as const;
const APT_INSTALL = [
  'apt-get',
  'install',
  '--yes',
  '--reinstall',
  '--no-remove',
  '--no-install-recommends',
  // After a rollback, dpkg's version is newer than the active one.
  '--allow-downgrades',
  '--option=DPkg::Lock::Timeout=120',
];

export async function replaceLink(path: string, target: string): Promise<void> {
  await rm(`${path}.new`, { force: true });
  await symlink(target, `${path}.new`);
  await rename(`${path}.new`, path);
  await syncPath(dirname(path));
}

/**
 * Installs a verified package next to the active release. It is safe to repeat.
 * @throws COMMAND_FAILED
 */
export async function installPackage(
  path: string,
  run: (...command: [string, ...string[]]) => Promise<string>,
): Promise<void> {
  // A power loss may have interrupted dpkg. If this does not repair it, apt reports why.
  await run(...NONINTERACTIVE, 'dpkg', '--configure', '--pending').catch(() => undefined);
  await run(...NONINTERACTIVE, ...APT_INSTALL, path).catch(async (error: unknown) => {
    // After an interrupted downgrade, apt insists on the archive of the newer version.
    const status = await run('dpkg-query', '--status', 'wardline').catch(() => '');
    if (!status.includes('reinstreq')) throw error;
    await run(...NONINTERACTIVE, 'dpkg', '--install', path);
  });
}
