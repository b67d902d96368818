import { FakeClock } from '#cluster/base/clock.js';
import { clusterErrors } from '#cluster/errors.js';
import type { Operation } from '#ops/runner/plan.js';
import { BackupJob } from '#web-admin/features/site/backups/backup-job.js';
import { assert, spec } from '#test/support/spec.js';

const HOUR_MS = 3_600_000;
const MIDNIGHT = Date.parse('2026-03-20T00:00:00Z');
const SCHEDULE = { every: 'day', time: '01:30', keepDays: 7, keepMonths: 3 };

function openScheduler() {
  const clock = new FakeClock({ wallMs: MIDNIGHT });
  const site = { isStoreUp: true, isRunner: true, outcome: 'passed', own: [] as Partial<Operation>[] };
  let row: object = { schedule: JSON.stringify(SCHEDULE), since_wall_ms: MIDNIGHT };
  const query = async (): Promise<object[]> => {
    if (!site.isStoreUp) throw clusterErrors.STORE_NO_LEADER({ host: 'a', port: 1 });
    return [row];
  };
  const listeners: (() => void)[] = [];
  const onFinished = (listener: () => void) => listeners.push(listener);
  const start = async (): Promise<void> => {
    const [state, wallMs] = [site.outcome as Operation['state'], clock.wallMs()];
    site.own.unshift({ kind: 'backup', state, startedWallMs: wallMs, endedWallMs: wallMs });
    for (const listener of listeners) listener();
  };
  const parts = {
    store: { readReplica: query },
    seals: { read: query, put: async (_: string, saved: object) => void (row = saved) },
    operations: { own: site.own, list: async () => [], start, onFinished },
    settings: { zone: 'UTC', node: 'a' },
    isTaskRunner: () => site.isRunner,
    clock,
  };
  const keyring = { findOwnState: async () => undefined };
  const copies = { known: [], problem: null, list: async () => [] };
  const job = new BackupJob(parts as never, keyring as never, copies as never);
  /** Returns the number of backups started so far, and the alarms. */
  const after = async (hours: number): Promise<readonly unknown[]> => {
    await clock.advance(hours * HOUR_MS);
    await job.run();
    await job.run();
    return [site.own.length, ...job.alarms().map(({ code }) => code)];
  };
  return { site, after, start, job };
}

spec('the backup schedule', (it) => {
  it('starts one backup a day', async () => {
    const { after } = openScheduler();
    assert.equal([await after(1), await after(0.6), await after(12), await after(12)], [[0], [1], [1], [2]]);
  });

  it('raises the alarm for a failed manual backup without waiting for its next run', async () => {
    const { site, after, start, job } = openScheduler();
    await after(1);
    site.outcome = 'failed';
    await start();
    assert.equal(
      job.alarms().map(({ code }) => code),
      ['backupFailed'],
    );
  });

  it('attempts the backup while the store is down, and raises an alarm until one passes', async () => {
    const { site, after } = openScheduler();
    await after(1);
    Object.assign(site, { isStoreUp: false, outcome: 'failed' });
    assert.equal(await after(0.6), [1, 'backupFailed']);
    Object.assign(site, { isStoreUp: true, outcome: 'passed' });
    assert.equal(await after(24), [2]);
  });

  it('cannot be put off by moving its time into the past each day', async () => {
    const { after, job } = openScheduler();
    await job.save({ ...SCHEDULE, every: 'day', time: '23:50' });
    assert.equal(await after(12), [0]);
    await job.save({ ...SCHEDULE, every: 'day', time: '10:00' });
    assert.equal(await after(0), [1]);
  });

  it('raises an alarm while it is switched off', async () => {
    const { after, job } = openScheduler();
    await job.save({ ...SCHEDULE, every: 'never' });
    assert.equal(await after(48), [0, 'backupsOff']);
  });

  it('raises an alarm if no node has made the backup, and makes up for it', async () => {
    const { site, after } = openScheduler();
    site.isRunner = false;
    assert.equal(await after(3), [0, 'backupOverdue']);
    site.isRunner = true;
    assert.equal(await after(5), [1]);
  });
});
