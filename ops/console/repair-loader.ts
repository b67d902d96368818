/** Copies the boot loader from the intact disk of the mirror to the other. */
import type { Clock } from '#cluster/base/clock.js';
import { listLoaders } from '../start-check/check-disks.js';
import { machineProbes } from '../start-check/probes.js';
import type { Terminal } from './terminal.js';

/** @throws COMMAND_FAILED */
export async function repairLoader(terminal: Terminal, clock: Clock): Promise<void> {
  const probes = machineProbes(clock);
  const loaders = await listLoaders(probes);
  const source = loaders.find(({ isIntact }) => isIntact);
  const target = loaders.find(({ isIntact }) => !isIntact);
  if (target === undefined || source === undefined) {
    terminal.print(
      target === undefined
        ? 'No boot loader is damaged.'
        : 'No disk has an intact copy. Replace this machine before it restarts.',
    );
    return;
  }
  const question = `Overwrite the boot loader of ${target.disk} with that of ${source.disk}? (yes/no): `;
  if (!/^y/i.test(await terminal.ask(question))) return;
  await probes.run('dd', `if=${source.partition}`, `of=${target.partition}`, 'bs=1M', 'conv=fsync,nocreat');
}
