/** Measures the package and joining on Debian containers with systemd, and configuration changes on a lab site. */
import { exampleSite } from '../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../firmware-config/load/parse-site.js';
import { withBenchBox } from '../support/box/bench-box.js';
import { ContainerSite } from '../support/containers/container-site.js';
import { DR_NODE, Operator, PARTNER } from '../support/containers/operator.js';
import { measureConfigApply } from '../support/devices/config-apply.js';
import { parseExampleCalls } from '../support/example-calls.js';
import { PanelClient } from '../support/panel/panel-client.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'lifecycle';
export const metrics: Metrics = {
  packageMiB: { unit: 'MiB', help: 'size of the Debian package' },
  configApplyMs: {
    unit: 'ms',
    help: 'time from adding a phone in the panel until it has registered at every node',
  },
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

const CHANGES_PER_TRIAL = 10;

function measureChanges(context: BenchContext): Promise<void> {
  return withBenchBox(parseExampleCalls(parseSite(exampleSite())), async (box, phones) => {
    const panel = await PanelClient.openFirst(box, 'a');
    for (let count = 0; count < context.trials * CHANGES_PER_TRIAL && !context.signal.aborted; count += 1)
      context.add('configApplyMs', await measureConfigApply(phones, panel));
  });
}

export async function run(context: BenchContext): Promise<void> {
  await measureChanges(context);
  for (let trial = 1; trial <= context.trials && !context.signal.aborted; trial += 1)
    await measureJoins(context);
}
