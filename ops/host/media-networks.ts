/** The method that keeps the firewall's media networks in step with the phones and trunks in the panel. */
import { replaceFile } from '#cluster/base/durable-file.js';
import { runCommand } from '#cluster/base/run-command.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { mediaSourcesPath, renderMediaSources } from '#firmware-config/render/nftables.js';
import { opsErrors } from '../errors.js';
import type { HostContext, HostHandlers } from './host-context.js';

const NETWORK = /^(25[0-5]|2[0-4]\d|1?\d?\d)(\.(25[0-5]|2[0-4]\d|1?\d?\d)){3}(\/(8|9|[12]\d|3[0-2]))?$/;

export function mediaNetworks({
  node,
  clock,
  log,
}: Pick<HostContext, 'node' | 'clock' | 'log'>): HostHandlers<'setMediaNetworks'> {
  const path = mediaSourcesPath(node);
  let applied: string | undefined;
  const inTurn = createSerialQueue();
  const apply = async (networks: readonly string[]): Promise<null> => {
    const commands = renderMediaSources(networks);
    if (commands === applied || node.loopbackAddress !== undefined) return null;
    applied = undefined;
    // The firewall includes the file, so save only what nft has accepted, and never a part of it.
    await runCommand(['nft', '-f', '-'], { clock, input: commands });
    await replaceFile(path, commands);
    applied = commands;
    log.info({ networks }, 'media networks applied');
    return null;
  };
  return {
    setMediaNetworks: ({ networks }) => {
      if (networks.length === 0 || !networks.every((network) => NETWORK.test(network)))
        throw opsErrors.HOST_BAD_COMMAND({
          field: 'networks',
          problem: 'expected IPv4 addresses or networks',
        });
      return inTurn(() => apply(networks));
    },
  };
}
