import { openLog } from '#cluster/base/log.js';
import type { CallControlContract, ScheduledTest } from '#cluster/contracts/call-control.js';
import { createClient } from '#cluster/base/contract.js';
import type { Job } from '#cluster/jobs/job.js';
import { callRecordsTask } from '#web-admin/jobs/cdr-upkeep.js';
import { testCallsTask } from '#web-admin/jobs/test-calls.js';
import { findTaskRunner } from '#web-admin/jobs/choose-runner.js';
import { assert, spec } from '#test/support/spec.js';

const log = openLog({ name: 'test', level: 'silent' });

spec('node that runs singleton tasks', (it) => {
  it('is the holder of the first service address that has one', () => {
    const cases: readonly (readonly [Readonly<Record<string, string | null>>, string | undefined])[] = [
      [{ a: 'a', b: 'b', d: 'd' }, 'a'],
      [{ b: 'b', a: 'b', d: 'd' }, 'b'],
      [{ a: 'a', b: 'a' }, 'a'],
      [{ a: null, b: 'b' }, 'b'],
      [{ a: null, b: null, d: 'd' }, 'd'],
      [{ a: null, b: null }, undefined],
      [{}, undefined],
    ];
    for (const [held, runs] of cases) {
      const addresses = Object.entries(held).map(([homeNodeId, holder]) => ({ homeNodeId, holder }));
      assert.is(findTaskRunner(addresses), runs, JSON.stringify(held));
    }
  });
});

spec('CDR maintenance task', (it) => {
  it('closes CDRs older than the longest call, unless the clock is not trusted', async () => {
    const closedHoursAgo: number[] = [];
    for (const nowWallMs of [1e12, undefined])
      await callRecordsTask({
        findExpiryWallMs: async () => nowWallMs,
        records: {
          closeAbandoned: async (before, now) => void closedHoursAgo.push((now - before) / 3_600_000),
        },
      }).run();
    assert.equal(closedHoursAgo, [25]);
  });
});

spec('test call task', (it) => {
  const asked: string[] = [];
  const task = (tests: readonly ScheduledTest[], isOn = true, isOurs = true): Job => {
    asked.length = 0;
    return testCallsTask({
      isOurs: () => isOurs,
      wallMs: () => 1_000_000,
      log,
      ask: createClient<CallControlContract>((method, params) => {
        if (method === 'testCalls') return Promise.resolve({ isOn, tests });
        asked.push(`${String(params['number'])} ${String(params['trunk'])}`);
        return params['trunk'] === 'ill' ? Promise.reject(new Error('ill')) : Promise.resolve({});
      }),
    });
  };
  const due = (trunkId: string, dueWallMs: number): ScheduledTest => ({
    number: '+1',
    trunkId,
    dueWallMs,
    failuresInARow: 0,
  });

  it('places the due calls and continues when one fails', async () => {
    await task([due('ill', 0), due('main', 1_029_000), due('later', 1_031_000)]).run();
    assert.equal(asked, ['+1 ill', '+1 main']);
  });

  it('places no calls when they are disabled or the partner has become responsible', async () => {
    await task([due('main', 0)], false).run();
    assert.equal(asked, []);
    await task([due('main', 0)], true, false).run();
    assert.equal(asked, []);
  });
});
