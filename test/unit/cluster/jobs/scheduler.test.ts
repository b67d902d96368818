import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import { Scheduler } from '#cluster/jobs/scheduler.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const log = openLog({ name: 'test', level: 'silent' });
const HOUR_MS = 3_600_000;

/** Starts one job, and notes the monotonic time of each run. */
async function start(t: TestContext, job: Partial<Job>, run: (clock: FakeClock) => number = () => IDLE) {
  const clock = new FakeClock({ wallMs: 0 });
  const site = { clock, runs: [] as number[], isResponsible: false, change: (): void => undefined };
  const noteRun = async (): Promise<number> => {
    site.runs.push(clock.monotonicMs());
    return run(clock);
  };
  const scheduler = new Scheduler([{ name: 'test', ...job, run: noteRun }], {
    changes: { subscribe: (_topics, listener) => void (site.change = listener) },
    isResponsible: () => site.isResponsible,
    clock,
    log,
  });
  t.defer(() => scheduler.stop());
  await scheduler.start();
  return Object.assign(site, { scheduler });
}

spec('job runner', (it) => {
  it('never overlaps runs, and answers all requests during a run with one more', async () => {
    const clock = new FakeClock();
    const starts: number[] = [];
    const run = (): Promise<void> => {
      starts.push(clock.monotonicMs());
      return clock.sleep(100);
    };
    const runner = new JobRunner({ clock, log }, { name: 'slow', run });
    for (let count = 0; count < 3; count += 1) {
      void runner.run();
      await clock.advance(10);
    }
    await clock.advance(100);
    runner.trigger();
    await clock.advance(60_000);
    assert.equal(starts, [0, 100, 5200]);
  });

  it('is idle after a failure if its pause is endless', async () => {
    const clock = new FakeClock();
    const run = (): Promise<void> => Promise.reject(new Error('failed'));
    const runner = new JobRunner({ clock, log }, { name: 'once', pauseMs: Infinity, run });
    await runner.run();
    assert.equal([runner.isBusy, clock.pendingTimers], [false, 0]);
  });

  it('retries a failed cron job only if it sets a pause', async () => {
    for (const [more, expected] of [
      [{}, 1],
      [{ pauseMs: HOUR_MS }, 3],
    ] as const) {
      const clock = new FakeClock();
      let runs = 0;
      const run = (): Promise<void> => Promise.reject(new Error(`run ${(runs += 1)}`));
      await new JobRunner({ clock, log }, { name: 'nightly', cron: '0 3 * * *', run, ...more }).run();
      await clock.advance(2 * HOUR_MS);
      assert.is(runs, expected);
    }
  });
});

spec('scheduler', { deadlineMs: 20_000 }, (it) => {
  const topics = ['tickets'];

  it('runs a job at start-up and after changes, but not within its pause or after the stop', async (t) => {
    const { clock, runs, change, scheduler } = await start(t, { topics });
    change();
    change();
    await clock.advance(30_000);
    change();
    await clock.advance(1);
    change();
    await scheduler.stop();
    await clock.advance(30_000);
    assert.equal(runs, [0, 5000, 30_000]);
  });

  it('runs a job at its due time, also after a step of the clock', async (t) => {
    const { clock, runs } = await start(
      t,
      { topics },
      (now) => [20_000, HOUR_MS].find((due) => due > now.wallMs()) ?? IDLE,
    );
    await clock.advance(30_000);
    clock.jumpWall(HOUR_MS - 40_000);
    await clock.advance(30_000);
    assert.equal(runs, [0, 20_000, 31_000, 40_000]);
  });

  it('retries a failed job without a further change, and reports it meanwhile', async (t) => {
    const { clock, runs, scheduler } = await start(t, { topics }, (now) => {
      if (now.wallMs() < 10_000) throw new Error('no store');
      return IDLE;
    });
    await clock.advance(9000);
    assert.match(scheduler.findFailure(9000) ?? '', 'no store');
    assert.is(scheduler.findFailure(9001), undefined);
    await clock.advance(30_000);
    assert.equal([runs, scheduler.findFailure(0)], [[0, 5000, 10_000], undefined]);
  });

  it('runs a site job when its node becomes responsible', async (t) => {
    const site = await start(t, { topics, scope: 'site' });
    site.change();
    await site.clock.advance(10_000);
    site.isResponsible = true;
    await site.clock.advance(10_000);
    assert.equal(site.runs, [11_000]);
  });

  it('keeps running a cron job after a failure, and after the clock was set back', async (t) => {
    const RealDate = Date;
    t.defer(() => {
      globalThis.Date = RealDate;
    });
    const { clock, runs } = await start(t, { cron: '* * * * * *' }, () => {
      throw new Error('failed');
    });
    await waitFor('the job has run', () => runs.length > 0, { deadlineMs: 10_000 });
    const byMs = -8 * HOUR_MS;
    globalThis.Date = class extends RealDate {
      constructor(...words: [] | [number]) {
        super(...(words.length === 0 ? ([RealDate.now() + byMs] as const) : words));
      }

      static override now(): number {
        return RealDate.now() + byMs;
      }
    } as DateConstructor;
    clock.jumpWall(byMs);
    const before = runs.length;
    await clock.advance(1000);
    await waitFor('the job runs again', () => runs.length > before, { deadlineMs: 10_000 });
  });

  it('rejects an invalid cron expression', async (t) => {
    assert.instance(await start(t, { cron: 'now and then' }).catch((error: unknown) => error), Error);
  });
});
