/** Measures the package, and how long a machine takes to join, on Debian containers with systemd. */
import { ContainerSite } from '../support/containers/container-site.js';
import { DR_NODE, Operator, PARTNER } from '../support/containers/operator.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'lifecycle';
export const metrics: Metrics = {
  packageMiB: { unit: 'MiB', help: 'size of the Debian package' },
  joinMs: {
    unit: 'ms',
    help: 'time from Admit until the machine is in service, for a partner and a DR node',
  },
};
export const trials = { full: 3, quick: 1 };

async function measureJoins(context: BenchContext): Promise<void> {
  const site = await ContainerSite.start();
  try {
    const built = await site.buildPackage();
    context.add('packageMiB', built.bytes / 2 ** 20);
    const operator = await Operator.initialise(site, await site.addMachine('a', '10.77.0.1', built));
    for (const request of [PARTNER, DR_NODE]) {
      const machine = await site.addMachine(request.hostId, request.address ?? '', built);
      context.add('joinMs', await operator.join(machine, request));
    }
  } finally {
    await site.stop();
  }
}

export async function run(context: BenchContext): Promise<void> {
  for (let trial = 1; trial <= context.trials && !context.signal.aborted; trial += 1)
    await measureJoins(context);
}
