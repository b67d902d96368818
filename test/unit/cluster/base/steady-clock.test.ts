import { FakeClock } from '#cluster/base/clock.js';
import { SteadyClock } from '#cluster/base/steady-clock.js';
import { assert, spec } from '#test/support/spec.js';

const HOUR_MS = 3_600_000;

spec('SteadyClock', (it) => {
  it('ignores a step of the system clock until follow is called', async () => {
    const machine = new FakeClock();
    const clock = new SteadyClock(machine);
    const startMs = machine.wallMs();
    machine.jumpWall(-HOUR_MS);
    await machine.advance(5000);
    assert.is(clock.wallMs(), startMs + 5000);
    assert.is(clock.follow(), -HOUR_MS);
    assert.is(clock.wallMs(), machine.wallMs());
    assert.is(clock.follow(), 0);
  });

  it('follows small corrections of the system clock immediately', () => {
    const machine = new FakeClock();
    const clock = new SteadyClock(machine);
    for (let times = 0; times < 5; times += 1) {
      machine.jumpWall(500);
      assert.is(clock.wallMs(), machine.wallMs());
    }
    assert.is(clock.follow(), 0);
  });
});
