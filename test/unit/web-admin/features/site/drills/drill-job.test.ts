import { FakeClock } from '#cluster/base/clock.js';
import type { OperationRequest } from '#ops/runner/runner.js';
import { DrillJob } from '#web-admin/features/site/drills/drill-job.js';
import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { assert, spec } from '#test/support/spec.js';

const DAY_MS = 86_400_000;

/** Two panels on one store, in which the node failover is scheduled daily. The health check has its default. */
function openPanels() {
  const clock = new FakeClock({ wallMs: Date.parse('2027-01-01T03:00:05+08:00') });
  const started: (OperationRequest & { startedWallMs: number; state: string })[] = [];
  const row = { schedule: '{"every":"day","day":1,"time":"03:00"}', since_wall_ms: clock.wallMs() - 60_000 };
  const listeners: (() => void)[] = [];
  const open = (isTaskRunner: boolean): DrillJob =>
    new DrillJob({
      seals: { read: async () => [{ ...row, kind: 'nodeFailover' }], add: async () => undefined },
      operations: {
        onFinished: (listener: () => void) => listeners.push(listener),
        list: async ({ kind }: { kind: string }) => started.filter((one) => one.kind === kind),
        start: async (request: OperationRequest) =>
          started.unshift({ ...request, startedWallMs: clock.wallMs(), state: 'passed' }),
      },
      live: { siteSnapshot: () => exampleSnapshot(0) },
      settings: { zone: 'Asia/Shanghai' },
      isTaskRunner: () => isTaskRunner,
      clock,
    } as unknown as ConstructorParameters<typeof DrillJob>[0]);
  return { clock, started, listeners, runner: open(true), other: open(false) };
}

spec('the drill job', (it) => {
  it('starts a due drill once, on the task runner, and takes the nodes in turn', async () => {
    const { clock, started, runner, other } = openPanels();
    await other.run();
    assert.equal(started, []);
    await runner.run();
    await runner.run();
    await clock.advance(DAY_MS);
    await runner.run();
    assert.equal(
      started.map(({ params }) => params),
      [{ node: 'b' }, { node: 'a' }],
    );
    assert.equal(runner.alarms(), []);
  });

  it('raises the alarm for a failed drill without waiting for its next run', async () => {
    const { clock, started, listeners, runner } = openPanels();
    await runner.run();
    for (const drill of started) Object.assign(drill, { state: 'failed', endedWallMs: clock.wallMs() });
    for (const listener of listeners) listener();
    await clock.advance(0);
    assert.equal(
      runner.alarms().map(({ code }) => code),
      ['drillFailed'],
    );
  });

  it('raises an alarm on any node for a missed drill, but not for a default that has just begun', async () => {
    const { clock, other } = openPanels();
    await clock.advance(DAY_MS / 2);
    await other.run();
    assert.equal(
      other.alarms().map(({ code, params }) => [code, params]),
      [['drillOverdue', { drill: 'nodeFailover' }]],
    );
  });
});
