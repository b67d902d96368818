import type { UsageSample } from '#cluster/contracts/host.js';
import { addSample, NO_HISTORY } from '#ops/host/usage-history.js';
import {
  decideFailback,
  NO_FAILBACK,
  type FailbackView,
} from '#web-admin/features/site/machines/model/decide-failback.js';
import { forecastUsage } from '#web-admin/features/site/machines/model/forecast.js';
import { assert, spec } from '#test/support/spec.js';

const [MINUTE_MS, DAY_MS] = [60_000, 86_400_000];

function sampleAt(wallMs: number, values: Partial<UsageSample>): UsageSample {
  const percents = {
    cpuPercent: 5,
    memoryPercent: 5,
    dataDiskPercent: 5,
    systemDiskPercent: 5,
    liveStatePercent: 5,
  };
  return { ...percents, wallMs, receivedKbps: 0, sentKbps: 0, calls: 0, ...values };
}

function forecastOf(resource: string, days: readonly Partial<UsageSample>[]): readonly unknown[] {
  const samples = days.map((values, day) => sampleAt(day * DAY_MS, values));
  const found = forecastUsage(samples, 100).find((one) => one.resource === resource);
  return [found?.trend, found?.daysLeft];
}

/** Plays one view a minute, and returns the minutes at which a failback is due. */
function dueMinutes(views: readonly Partial<FailbackView>[]): readonly number[] {
  let state = NO_FAILBACK;
  return views.flatMap((view, minute) => {
    const away = { isReady: true, isAddressHome: false, wasTakenOver: false, afterMinutes: 2 };
    const decided = decideFailback(state, { ...away, ...view, nowMs: minute * MINUTE_MS });
    state = decided.state;
    return decided.isDue ? minute : [];
  });
}

spec('the usage history', (it) => {
  it('averages the load, keeps the peak of calls, and forgets what is too old for each range', () => {
    const history = [
      sampleAt(0, { cpuPercent: 10, calls: 9 }),
      sampleAt(10_000, { cpuPercent: 30, calls: 1 }),
      sampleAt(2 * DAY_MS, {}),
    ].reduce(addSample, NO_HISTORY);
    assert.equal([history.hour.length, history.day.length], [1, 1]);
    assert.equal(history.month[0], sampleAt(0, { cpuPercent: 20, calls: 9 }));
  });
});

spec('the forecast', (it) => {
  const growing = Array.from({ length: 11 }, (_, day) => ({ dataDiskPercent: 40 + 2 * day, calls: 5 * day }));

  it('extends steady growth, once there are seven days of it', () => {
    assert.equal(forecastOf('dataDisk', growing), ['rising', 20]);
    assert.equal(forecastOf('calls', growing), ['rising', 10]);
    assert.equal(forecastOf('dataDisk', growing.slice(0, 6)), ['unknown', null]);
  });

  it('does not mistake a constant, a single step or a decline for growth', () => {
    assert.equal(forecastOf('memory', growing), ['steady', null]);
    const step = growing.map((_, day) => ({ memoryPercent: day < 5 ? 20 : 70 }));
    assert.equal(forecastOf('memory', step), ['steady', null]);
    assert.equal(forecastOf('dataDisk', growing.toReversed()), ['steady', null]);
  });
});

spec('automatic failback', (it) => {
  const [home, unready] = [{ isAddressHome: true }, { isReady: false }];
  const fault = [unready, unready];
  const times = (count: number, view: Partial<FailbackView>): readonly Partial<FailbackView>[] =>
    Array.from({ length: count }, () => view);

  it('waits for an unbroken healthy period, and for twice as long after a failed move', () => {
    assert.equal(dueMinutes([home, ...fault, {}, {}, ...fault, ...times(7, {})]), [9, 13]);
  });

  it('keeps waiting through a fault that passes at once, but does not move during it', () => {
    assert.equal(dueMinutes([{}, unready, {}]), [2]);
    assert.equal(dueMinutes([{}, {}, unready, {}]), [3]);
    assert.equal(dueMinutes([home, unready, ...times(5, {})]), [], "an operator's move stays");
  });

  it('backs off while the address is lost again within an hour, up to a wait of an hour', () => {
    const lost = (minutes: number): readonly Partial<FailbackView>[] =>
      times(minutes + 1, { wasTakenOver: true });
    const waits = [2, 4, 8, 16, 32, 60, 60];
    assert.equal(dueMinutes(waits.flatMap((wait) => [...lost(wait), home])), [2, 8, 18, 36, 70, 132, 194]);
    assert.equal(dueMinutes([...lost(2), ...times(60, home), ...lost(4)]), [2, 67]);
    assert.equal(dueMinutes([...lost(2), ...times(61, home), ...lost(4)]), [2, 66]);
    assert.equal(dueMinutes(times(181, { afterMinutes: 90 })), [90, 180]);
  });

  it("leaves an operator's move alone, but not a takeover that the node did not notice", () => {
    assert.equal(dueMinutes([home, {}, {}, {}, {}]), []);
    const taken = { wasTakenOver: true };
    assert.equal(dueMinutes([home, taken, taken, taken]), [3]);
  });

  it('does nothing while it is off', () => {
    const off = { afterMinutes: 0 };
    assert.equal(dueMinutes([off, off, off, off]), []);
  });
});
