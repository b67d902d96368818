import { FakeClock } from '../../../../cluster/base/clock.js';
import { openLog } from '../../../../cluster/base/log.js';
import { callRecordsTask } from '../../../../ops/schedule/cdr-task.js';
import { startSchedule, type Task } from '../../../../ops/schedule/schedule.js';
import { testCallsTask, type DueTest } from '../../../../ops/schedule/test-calls-task.js';
import { whoRuns } from '../../../../ops/schedule/choose-runner.js';
import { assert, spec } from '../../../support/spec.js';
import { waitFor } from '../../../support/wait.js';

const log = openLog({ name: 'test', level: 'silent' });

spec('who does what is done once', (it) => {
  it('is the holder of the first address, or of the next one when nobody holds that', () => {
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
      const addresses = Object.entries(held).map(([home, holder]) => ({ home, holder }));
      assert.is(whoRuns(addresses), runs, JSON.stringify(held));
    }
  });
});

spec('a schedule', { deadlineMs: 20_000 }, (it) => {
  it('does what is due where it is its turn, goes on after a failure, and stops', async (t) => {
    const done: string[] = [];
    const task = (name: string, isOurs: boolean, fails = false): Task => ({
      name,
      expression: '* * * * * *',
      isOurs: () => isOurs,
      run: () => {
        done.push(name);
        return fails ? Promise.reject(new Error('ill')) : Promise.resolve();
      },
    });
    const running = startSchedule(
      [task('ours', true), task('theirs', false), task('ill', true, true)],
      new FakeClock(),
      log,
    );
    t.defer(() => {
      running.stop();
    });
    const count = (name: string): number => done.filter((one) => one === name).length;
    await waitFor('both have run twice', () => count('ours') >= 2 && count('ill') >= 2, {
      deadlineMs: 10_000,
    });
    assert.is(count('theirs'), 0);
  });

  it('goes on when the clock on the wall is set back', async (t) => {
    const [RealDate, clock] = [Date, new FakeClock()];
    t.defer(() => {
      globalThis.Date = RealDate;
    });
    let runs = 0;
    const task: Task = {
      name: 'each second',
      expression: '* * * * * *',
      isOurs: () => true,
      run: async () => void (runs += 1),
    };
    const running = startSchedule([task], clock, log);
    t.defer(() => {
      running.stop();
    });
    await waitFor('it has run', () => runs > 0, { deadlineMs: 10_000 });
    const byMs = -8 * 3_600_000;
    globalThis.Date = class extends RealDate {
      constructor(...words: [] | [number]) {
        super(...(words.length === 0 ? ([RealDate.now() + byMs] as const) : words));
      }

      static override now(): number {
        return RealDate.now() + byMs;
      }
    } as DateConstructor;
    clock.jumpWall(byMs);
    const before = runs;
    await clock.advance(10_000);
    await waitFor('it runs again', () => runs > before, { deadlineMs: 10_000 });
  });

  it('refuses a time that is none', () => {
    const wrong = {
      name: 'wrong',
      expression: 'now and then',
      isOurs: () => true,
      run: () => Promise.resolve(),
    };
    assert.throws(() => startSchedule([wrong], new FakeClock(), log));
  });
});

spec('the task of the call records', (it) => {
  const DAY_MS = 24 * 3_600_000;

  /** @returns how long before now the calls began that were closed, and those that were deleted, in days */
  async function night(batches: number, turns = Infinity): Promise<readonly [number[], number[]]> {
    const clock = new FakeClock();
    const nowWallMs = clock.wallMs();
    const [closed, deleted]: [number[], number[]] = [[], []];
    const running = callRecordsTask({
      keepYears: 2,
      clock,
      isOurs: () => deleted.length < turns,
      records: {
        closeForgotten: async (beforeWallMs) => void closed.push((nowWallMs - beforeWallMs) / DAY_MS),
        forgetRevocations: () => Promise.resolve(),
        deleteOld: async (beforeWallMs) => deleted.push((nowWallMs - beforeWallMs) / DAY_MS) < batches,
      },
    }).run();
    await clock.advance(600_000);
    await running;
    return [closed, deleted];
  }

  it('ends what no call can last for, and deletes what is older than the site keeps it', async () => {
    const [closed, deleted] = await night(3);
    assert.is(closed.length, 1);
    assert.ok((closed[0] ?? 0) > 1);
    assert.equal(deleted, [732, 732, 732]);
  });

  it('deletes so much in a night and no more, and nothing when the turn has gone to the partner', async () => {
    assert.is((await night(Infinity))[1].length, 100);
    assert.is((await night(Infinity, 2))[1].length, 2);
  });
});

spec('the task of the test calls', (it) => {
  const asked: string[] = [];
  const task = (tests: readonly DueTest[], isOn = true, isOurs = true): Task => {
    asked.length = 0;
    return testCallsTask({
      isOurs: () => isOurs,
      wallMs: () => 1_000_000,
      log,
      ask: (method, params) => {
        if (method === 'testCalls') return Promise.resolve({ isOn, tests });
        asked.push(`${String(params?.['number'])} ${String(params?.['trunk'])}`);
        return params?.['trunk'] === 'ill' ? Promise.reject(new Error('ill')) : Promise.resolve({});
      },
    });
  };
  const due = (trunkId: string, dueWallMs: number): DueTest => ({ number: '+1', trunkId, dueWallMs });

  it('makes those that are due, and goes on when one cannot be made', async () => {
    await task([due('ill', 0), due('main', 1_029_000), due('later', 1_031_000)]).run();
    assert.equal(asked, ['+1 ill', '+1 main']);
  });

  it('makes none when they are switched off, or when the turn has gone to the partner meanwhile', async () => {
    await task([due('main', 0)], false).run();
    assert.equal(asked, []);
    await task([due('main', 0)], true, false).run();
    assert.equal(asked, []);
  });
});
