/** Measures the package, joining, configuration changes and an upgrade, on Debian containers with systemd. */
import { once } from 'node:events';
import { ContainerSite } from '#test/support/containers/container-site.js';
import { HeldCalls } from '#test/support/containers/held-calls.js';
import { ANSWERS, DR_NODE, Operator, PARTNER } from '#test/support/containers/operator.js';
import { startCarrier } from '#test/support/containers/telephones.js';
import { measureConfigApply, type PhonesApi } from '#test/support/devices/config-apply.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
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
    help: 'time from Admit until the machine is in service, for a partner and (without --quick) a DR node',
  },
  upgradeDroppedCalls: {
    unit: 'calls',
    help: 'of 20 recorded calls, those that a rolling upgrade with a schema migration has ended or silenced',
  },
};
export const trials = { full: 3, quick: 1 };
export const deadlineMs = 45 * 60_000;
/** Leaves time for the first run on a machine, which also builds the containers' image. */
export const quickMs = 9 * 60_000;

const CHANGES_PER_TRIAL = { full: 10, quick: 3 };

async function measureSite(context: BenchContext, site: ContainerSite, farm: UaFarm): Promise<void> {
  const log = (line: string): void => {
    context.log(`${process.uptime().toFixed(0)} s: ${line}`);
  };
  // Joining and upgrading the DR node would take a quick run beyond four minutes.
  const invitations = context.quick ? [PARTNER] : [PARTNER, DR_NODE];
  const built = await site.buildPackage();
  context.add('packageMiB', built.bytes / 2 ** 20);
  log('the package is built');
  const [operator, later, ...others] = await Promise.all([
    site.addMachine('a', '10.77.0.1', built).then((a) => Operator.initialise(site, a)),
    site.buildPackage({ ahead: 1 }),
    ...invitations.map(async (invitation) => ({
      invitation,
      machine: await site.addMachine(invitation.hostId, invitation.address ?? '', built),
    })),
  ]);
  log('the first node is in service');
  for (const { machine, invitation } of others) {
    context.add('joinMs', await operator.join(machine, invitation));
    log(`node ${machine.name} has joined`);
  }

  const [calls, colleague] = await Promise.all([
    HeldCalls.prepare(farm, operator),
    operator.addColleague(),
    operator.upload(later),
  ]);
  log('the agents are logged in, and the later release is uploaded');
  const phones: PhonesApi = {
    add: (phone) => operator.call('POST /api/phones', phone),
    remove: (id) => operator.call('DELETE /api/phones/:id', undefined, id),
  };
  const servers = [ANSWERS, ...invitations].flatMap(({ serviceAddress }) => serviceAddress ?? []);
  for (let count = 0; count < CHANGES_PER_TRIAL[context.quick ? 'quick' : 'full']; count += 1)
    context.add('configApplyMs', await measureConfigApply(farm, phones, '10.77.0.254', servers));

  await calls.dial();
  log('the calls are connected');
  const { state, steps } = await operator.waitForOperation(await operator.startUpgrade(later, colleague));
  if (state !== 'passed') throw new Error(`the upgrade failed: ${JSON.stringify(steps)}`);
  context.add('upgradeDroppedCalls', await calls.countDropped());
  log('the site is upgraded');
}

export async function run(context: BenchContext): Promise<void> {
  const aborted = once(context.signal, 'abort');
  for (let trial = 1; trial <= context.trials && !context.signal.aborted; trial += 1) {
    const site = await ContainerSite.start();
    try {
      const farm = await startCarrier(site);
      await Promise.race([measureSite(context, site, farm), aborted]).finally(() => farm.stop());
    } finally {
      await site.stop();
    }
  }
}
