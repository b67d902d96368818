/** The method that keeps the firewall's media networks in step with the phones and trunks in the panel. */
import { open, rename } from 'node:fs/promises';
import { runCommand } from '#cluster/base/run-command.js';
import { mediaSourcesPath, renderMediaSources } from '#firmware-config/render/nftables.js';
import { hostErrors } from './errors.js';
import type { HostContext, HostHandlers } from './host-context.js';

const NETWORK = /^(25[0-5]|2[0-4]\d|1?\d?\d)(\.(25[0-5]|2[0-4]\d|1?\d?\d)){3}(\/(8|9|[12]\d|3[0-2]))?$/;

export function mediaNetworks({
  node,
  clock,
  log,
}: Pick<HostContext, 'node' | 'clock' | 'log'>): HostHandlers<'setMediaNetworks'> {
  const path = mediaSourcesPath(node);
  let applied: string | undefined;
  let last: Promise<unknown> = Promise.resolve();
  const apply = async (networks: readonly string[]): Promise<null> => {
    const commands = renderMediaSources(networks);
    if (commands === applied || node.loopbackAddress !== undefined) return null;
    applied = undefined;
    // The firewall includes the file, so save only what nft has accepted, and never a part of it.
    await runCommand(['nft', '-f', '-'], { clock, input: commands });
    const file = await open(`${path}.new`, 'w', 0o600);
    try {
      await file.writeFile(commands);
      await file.datasync();
    } finally {
      await file.close();
    }
    await rename(`${path}.new`, path);
    applied = commands;
    log.info({ networks }, 'media networks applied');
    return null;
  };
  return {
    setMediaNetworks: ({ networks }) => {
      if (networks.length === 0 || !networks.every((network) => NETWORK.test(network)))
        throw hostErrors.HOST_BAD_COMMAND({
          field: 'networks',
          problem: 'expected IPv4 addresses or networks',
        });
      const done = last.then(() => apply(networks));
      last = done.catch(() => undefined);
      return done;
    },
  };
}
