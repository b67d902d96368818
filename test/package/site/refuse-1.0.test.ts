/** Each way of putting this checkout on a Debian container that has the real release 1.0. */
import { ContainerSite, type BuiltPackage } from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { Operator } from '#test/support/containers/operator.js';
import { addAgents, callReception, startCarrier } from '#test/support/containers/telephones.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const WAY_FORWARD = /upgrades start at 1\.1\W+Upgrade the site to 1\.1 first/;

spec('a 1.0 site', { deadlineMs: 240_000 }, (it, before) => {
  let old: BuiltPackage, current: BuiltPackage;
  let a: Container;
  let farm: UaFarm;
  let operator: Operator;

  before({ deadlineMs: 1_200_000 }, async (t) => {
    const site = await ContainerSite.start();
    t.defer(() => site.stop());
    [old, current] = [await site.buildPackage('1.0'), await site.buildPackage()];
    farm = await startCarrier(site);
    t.defer(() => farm.stop());
    a = await site.addMachine('a', '10.77.0.1', old);
    operator = await Operator.initialise(site, a);
    await addAgents(farm, operator, 1);
  });

  const install = (): Promise<string> => a.run(`dpkg --install ${current.path}`);

  it('refuses the package', async () => {
    await assertRejects(install(), WAY_FORWARD);
    assert.is(
      await a.run("dpkg-query -Wf '${Version} ${Status}' wardline"),
      `${old.version} install ok installed`,
    );
  });

  it('shows the way forward in its panel, and stays in service', async () => {
    await a.run(`cp ${current.path} /var/lib/wardline/host/package.deb`);
    const operationId = await operator.startUpgrade(current, await operator.addColleague());
    const { state, steps } = await operator.waitForOperation(operationId);
    assert.is(state, 'failed');
    assert.match(steps.find(({ id }) => id === 'installRelease')?.failure?.message ?? '', WAY_FORWARD);
    assert.is(await a.run('readlink /opt/wardline'), `/opt/wardline-releases/${old.version}\n`);
    await callReception(farm);
  });

  it('is not started by a new installation on its data', async () => {
    await a.run('dpkg --purge wardline');
    await install();
    await assertRejects(a.run('wardline apply'), WAY_FORWARD);
  });
});
