import { assert, assertRejects, spec } from '#test/support/spec.js';
import {
  finishKilledInstall,
  packagesOfPolicy,
  planQuietCommands,
  policyText,
  classifyPolicy,
  withoutServiceStarts,
  type ServiceHost,
} from '#ops/tooling/setup/quiet-services.mjs';
import { createFakeRun } from './fake-run.js';

const FOREIGN = '#!/bin/sh\nexit 0\n';

interface FakeHost extends ServiceHost {
  policy: string | undefined;
}

function fakeHost(policy?: string, hasSystemd = false): FakeHost {
  const host: FakeHost = {
    policy,
    hasSystemd,
    readPolicy: () => host.policy,
    writePolicy: (text) => {
      host.policy = text;
    },
    removePolicy: () => {
      host.policy = undefined;
    },
  };
  return host;
}

spec('daemons of newly installed packages', (it) => {
  it('cannot start during the installation, and the policy is removed afterwards', async () => {
    const services = fakeHost();
    let during: string | undefined;
    await withoutServiceStarts({ run: createFakeRun().run, services, packages: ['sox'] }, () => {
      during = services.policy;
      return Promise.resolve();
    });
    assert.match(during ?? '', /^#!\/bin\/sh\n[^]*exit 101\n$/);
    assert.is(services.policy, undefined);
  });

  it('are disabled, and the policy is removed, even if the installation fails', async () => {
    const services = fakeHost();
    const { run, commands } = createFakeRun();
    const failing = withoutServiceStarts({ run, services, packages: ['keepalived'] }, () =>
      Promise.reject(new Error('apt failed')),
    );
    await assertRejects(failing, /^apt failed$/);
    assert.is(services.policy, undefined);
    assert.equal(commands, ['update-rc.d keepalived disable']);
  });

  it('follow an existing policy, which is left unchanged', async () => {
    const services = fakeHost(FOREIGN);
    await withoutServiceStarts({ run: createFakeRun().run, services, packages: ['redis-server'] }, () => {
      assert.is(services.policy, FOREIGN);
      return Promise.resolve();
    });
    assert.is(services.policy, FOREIGN);
  });

  it('are stopped and disabled through systemd when it is the init', () => {
    assert.equal(
      planQuietCommands({ packages: ['sox', 'redis-server'], hasSystemd: true, isPolicyForeign: false }),
      [['systemctl', 'disable', '--now', 'redis-server.service']],
    );
  });

  it('are also stopped when a foreign policy may have let them start', () => {
    assert.equal(
      planQuietCommands({ packages: ['redis-server'], hasSystemd: false, isPolicyForeign: true }),
      [
        ['service', 'redis-server', 'stop'],
        ['update-rc.d', 'redis-server', 'disable'],
      ],
    );
  });

  it('include those that are not named after their package', () => {
    const commands = planQuietCommands({ packages: ['samba'], hasSystemd: true, isPolicyForeign: false });
    assert.equal(
      commands.map((command) => command.at(-1)),
      ['smbd.service', 'nmbd.service', 'samba-ad-dc.service'],
    );
  });

  it('do not include previously installed daemons, which may be in use', () => {
    assert.equal(planQuietCommands({ packages: ['sox'], hasSystemd: true, isPolicyForeign: true }), []);
  });
});

spec('daemon start policy', (it) => {
  it('is recognised by its marker and records the packages being installed', () => {
    const text = policyText(['redis-server', 'sox']);
    assert.is(classifyPolicy(text), 'ours');
    assert.equal(packagesOfPolicy(text), ['redis-server', 'sox']);
    assert.is(classifyPolicy(FOREIGN), 'foreign');
    assert.is(classifyPolicy(undefined), 'none');
  });

  it('is removed after a killed installation, once dpkg is repaired and new daemons are disabled', async () => {
    const services = fakeHost(policyText(['redis-server']), true);
    const { run, commands } = createFakeRun();
    await finishKilledInstall({ run, services, logPath: 'log' });
    assert.equal(commands, ['dpkg --configure -a', 'systemctl disable --now redis-server.service']);
    assert.is(services.policy, undefined);
  });

  it('is not removed by the next start if it is foreign', async () => {
    const services = fakeHost(FOREIGN);
    const { run, commands } = createFakeRun();
    await finishKilledInstall({ run, services, logPath: 'log' });
    assert.is(services.policy, FOREIGN);
    assert.equal(commands, []);
  });
});
