import { existsSync, rmSync } from 'node:fs';
import { orderRestart } from '../../../../cluster/health/restart-command.js';
import { FakeClock } from '../../../../cluster/base/clock.js';
import { assert, assertRejects, spec } from '../../../support/spec.js';
import { makeFolder } from '../../../support/store/make-folder.js';

const services = ['rtpengine', 'calls'];

spec('an order to restart a service', (it) => {
  it('is done when somebody has taken it', async (t) => {
    const [folder, clock] = [makeFolder(t), new FakeClock()];
    const file = `${folder}/rtpengine`;
    let isDone = false;
    const order = orderRestart('rtpengine', { folder, services, clock }).then(() => (isDone = true));
    while (!existsSync(file)) await clock.advance(1);
    await clock.advance(1000);
    assert.not.ok(isDone);
    rmSync(file);
    await clock.advance(100);
    await order;
    assert.ok(isDone);
  });

  it('that nobody takes is taken back', async (t) => {
    const [folder, clock] = [makeFolder(t), new FakeClock()];
    const order = assertRejects(
      orderRestart('calls', { folder, services, clock }),
      /calls was not restarted/,
    );
    const end = { isOver: false };
    void order.then(() => (end.isOver = true));
    while (!end.isOver) await clock.advance(100);
    assert.not.ok(existsSync(`${folder}/calls`));
  });

  it('for anything else is refused, and says what there is', async (t) => {
    const parts = { folder: makeFolder(t), services, clock: new FakeClock() };
    for (const service of ['keepalived', '../calls', '', undefined, 5])
      await assertRejects(orderRestart(service, parts), /service: give a service .*: rtpengine, calls/);
  });
});
