import { FakeClock } from '#cluster/base/clock.js';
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
  const DAY_MS = 24 * 3_600_000;

  /** Runs the task once and returns its cutoffs for closing and for deleting CDRs, in days before now. */
  async function night(batches: number, turns = Infinity): Promise<readonly [number[], number[]]> {
    const clock = new FakeClock();
    const nowWallMs = clock.wallMs();
    const [closed, deleted]: [number[], number[]] = [[], []];
    const running = callRecordsTask({
      keepYears: 2,
      findExpiryWallMs: async () => nowWallMs,
      clock,
      isOurs: () => deleted.length < turns,
      records: {
        closeAbandoned: async (beforeWallMs) => void closed.push((nowWallMs - beforeWallMs) / DAY_MS),
        deleteOld: async (beforeWallMs) => deleted.push((nowWallMs - beforeWallMs) / DAY_MS) < batches,
      },
    }).run();
    await clock.advance(600_000);
    await running;
    return [closed, deleted];
  }

  it('closes CDRs older than the longest call and deletes those past the retention period', async () => {
    const [closed, deleted] = await night(3);
    assert.is(closed.length, 1);
    assert.ok((closed[0] ?? 0) > 1);
    assert.equal(deleted, [732, 732, 732]);
  });

  it('limits the batches per night and stops when the partner becomes responsible', async () => {
    assert.is((await night(Infinity))[1].length, 100);
    assert.is((await night(Infinity, 2))[1].length, 2);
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
