import { existsSync, rmSync } from 'node:fs';
import { requestRestart } from '#cluster/health/restart-command.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const services = ['rtpengine', 'calls'];

spec('service restart request', (it) => {
  it('resolves once it has been picked up', async (t) => {
    const [folder, clock] = [makeFolder(t), new FakeClock()];
    const file = `${folder}/rtpengine`;
    let isDone = false;
    const request = requestRestart('rtpengine', { folder, services, clock }).then(() => (isDone = true));
    while (!existsSync(file)) await clock.advance(1);
    await clock.advance(1000);
    assert.not.ok(isDone);
    rmSync(file);
    await clock.advance(100);
    await request;
    assert.ok(isDone);
  });

  it('is withdrawn if it is not picked up', async (t) => {
    const [folder, clock] = [makeFolder(t), new FakeClock()];
    const request = assertRejects(
      requestRestart('calls', { folder, services, clock }),
      /calls was not restarted/,
    );
    const end = { isOver: false };
    void request.then(() => (end.isOver = true));
    while (!end.isOver) await clock.advance(100);
    assert.not.ok(existsSync(`${folder}/calls`));
  });

  it('is rejected for an unknown service, with the list of valid ones', async (t) => {
    const parts = { folder: makeFolder(t), services, clock: new FakeClock() };
    for (const service of ['keepalived', '../calls', '', undefined, 5])
      await assertRejects(requestRestart(service, parts), /service: specify a service .*: rtpengine, calls/);
  });
});
