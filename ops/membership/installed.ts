/** What the Debian package has installed on this machine. */
import { readFile } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { membershipFolder } from '#firmware-config/paths/host-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { ACTIVE_RELEASE, type Release } from '../release/release.js';
import type { Versions } from './contract.js';

export async function readRelease(): Promise<Release> {
  return JSON.parse(await readFile(`${ACTIVE_RELEASE}/release.json`, 'utf8')) as Release;
}

/** Redis and rtpengine count with their minor versions, between which their stored formats may change. */
export async function readVersions(clock: Clock): Promise<Versions> {
  const read = async (name: string): Promise<string> => {
    const version = await runCommand(['dpkg-query', '-W', '-f', '${source:Upstream-Version}', name], {
      clock,
    });
    return version.split('.').slice(0, 2).join('.');
  };
  return {
    wardline: (await readRelease()).version,
    redis: await read('redis-server'),
    rtpengine: await read('rtpengine-daemon'),
  };
}

/** The command that applies the site state. The lock keeps the console and the host service from doing so at once. */
export function applyCommand(node: NodeConfig): [string, ...string[]] {
  return [
    'flock',
    `${membershipFolder(node)}/apply.lock`,
    `${node.paths.wardline}/bin/wardline`,
    'apply-locked',
  ];
}
