import { openLog } from '#cluster/base/log.js';
import { serviceControl } from '#ops/host/service-control.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

spec('service control of the host service', (it) => {
  it("acts only on this machine's Wardline services, and never stops itself", async () => {
    const done: string[] = [];
    const { controlService } = serviceControl({
      services: ['calls', 'host'],
      manager: {
        status: () => Promise.resolve([]),
        control: (service, action) => Promise.resolve(void done.push(`${action} ${service}`)),
      },
      log: openLog({ name: 'host', node: 'a', level: 'silent' }),
    });
    await controlService({ service: 'calls', action: 'restart' });
    for (const service of ['ssh', '../calls', '*', '--force'])
      await assertRejects(
        Promise.resolve(controlService({ service, action: 'stop' })),
        /expected one of calls, host/,
      );
    await assertRejects(
      Promise.resolve(controlService({ service: 'host', action: 'stop' })),
      /cannot be stopped/,
    );
    assert.equal(done, ['restart calls']);
  });
});
