/** Measures the package, joining, configuration changes and an upgrade, on Debian containers with systemd. */
import { ContainerSite } from '../support/containers/container-site.js';
import { HeldCalls } from '../support/containers/held-calls.js';
import { DR_NODE, Operator, PARTNER } from '../support/containers/operator.js';
import { startCarrier } from '../support/containers/telephones.js';
import { measureConfigApply, type PhonesApi } from '../support/devices/config-apply.js';
import type { UaFarm } from '../../ops/softphone/ua-farm.js';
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
  upgradeDroppedCalls: {
    unit: 'calls',
    help: 'of 20 recorded calls, those that a rolling upgrade with a schema migration has ended or silenced',
  },
};
export const trials = { full: 3, quick: 1 };

const CHANGES_PER_TRIAL = 10;

async function measureSite(context: BenchContext, site: ContainerSite, farm: UaFarm): Promise<void> {
  const built = await site.buildPackage();
  context.add('packageMiB', built.bytes / 2 ** 20);
  const [operator, b, d, later] = await Promise.all([
    site.addMachine('a', '10.77.0.1', built).then((a) => Operator.initialise(site, a)),
    site.addMachine('b', '10.77.0.2', built),
    site.addMachine('d', '10.78.0.1', built),
    site.buildPackage({ minor: 2 }),
  ]);
  context.add('joinMs', await operator.join(b, PARTNER));
  context.add('joinMs', await operator.join(d, DR_NODE));

  const [calls, colleague] = await Promise.all([
    HeldCalls.prepare(farm, operator),
    operator.addColleague(),
    operator.upload(later),
  ]);
  const phones: PhonesApi = {
    add: (phone) => operator.call('POST /api/phones', phone),
    remove: (id) => operator.call('DELETE /api/phones/:id', undefined, id),
  };
  for (let count = 0; count < CHANGES_PER_TRIAL; count += 1)
    context.add('configApplyMs', await measureConfigApply(farm, phones, '10.77.0.254'));

  await calls.dial();
  const { state, steps } = await operator.waitForOperation(await operator.startUpgrade(later, colleague));
  if (state !== 'passed') throw new Error(`the upgrade failed: ${JSON.stringify(steps)}`);
  context.add('upgradeDroppedCalls', await calls.countDropped());
}

export async function run(context: BenchContext): Promise<void> {
  for (let trial = 1; trial <= context.trials && !context.signal.aborted; trial += 1) {
    const site = await ContainerSite.start();
    try {
      const farm = await startCarrier(site);
      await measureSite(context, site, farm).finally(() => farm.stop());
    } finally {
      await site.stop();
    }
  }
}
