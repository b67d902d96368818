/** A year of generated recordings returns from the backup target to a bare site. WARDLINE_CALLS_PER_DAY sets the scale. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { createIdSource } from '#cluster/base/ids.js';
import { findProgress } from '#ops/backup/target/target-status.js';
import { mountShare } from '#test/support/backup/mount-share.js';
import { TargetSite } from '#test/support/backup/target-site.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { WARDLINE_CALLS_PER_DAY = '20' } = process.env;
const [DAYS, PER_DAY] = [365, Number(WARDLINE_CALLS_PER_DAY)];
const CALLS = DAYS * PER_DAY + 1;
/** A call's ID alone would take more. */
const BYTES_PER_CALL_MAX = 100;
const HEAP_NOISE_BYTES = 2 * 2 ** 20;

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

spec('a rebuild with a year of recordings', { deadlineMs: 200 * CALLS }, (it) => {
  it('brings every one to both nodes, in memory that does not grow with their number', async (t) => {
    const share = mountShare(t);
    const lost = await TargetSite.open(t, share);
    const playable = await lost.record();
    const clock = new FakeClock({ wallMs: Date.now() - DAYS * DAY_MS });
    const nextId = createIdSource({ node: 'a', clock, rng: t.rng });
    const recorder = lost.archives.node('a');
    const samples = [];
    for (let day = 0; day < DAYS; day += 1) {
      const parts = Array.from({ length: PER_DAY }, () =>
        recorder.record({ callId: nextId(), partId: nextId() }).append(3).end(),
      );
      for (const part of parts) await recorder.waitForPart(part);
      if (day % 30 === 0) samples.push(parts[0]!);
      clock.jumpWall(DAY_MS);
    }
    const backupId = await lost.backUp();
    await lost.syncAll();
    for (const node of lost.archives.nodes) await node.stop();

    const bare = await TargetSite.open(t, share, lost);
    const heaps: { readonly restored: number; readonly bytes: number }[] = [];
    const measure = async () => {
      const restored = (await findProgress(bare.services.tables, 'history'))?.restored ?? 0;
      collect();
      const { heapUsed, external } = process.memoryUsage();
      heaps.push({ restored, bytes: heapUsed + external });
    };
    const timer = setInterval(() => void measure(), 3000);
    const startMs = performance.now();
    const { restored, unreadable, problem } = await bare
      .rebuild(lost, backupId)
      .finally(() => clearInterval(timer));
    const seconds = (performance.now() - startMs) / 1000;
    assert.equal([restored, unreadable, problem], [CALLS, 0, null]);

    const countCopies = async () => {
      const sql = "SELECT COUNT(*) AS copies FROM recording_copies WHERE holder = 'b'";
      const { backlog } = await bare.archives.node('a').ask('status');
      const [row] = await bare.services.store.query([sql], 'weak', 10_000);
      return (
        (backlog.every(({ parts }) => parts === 0) && row?.['copies'] === CALLS) || notYet([backlog, row])
      );
    };
    await waitFor('the partner has every recording', countCopies, {
      deadlineMs: 50 * CALLS,
      intervalMs: 1000,
    });
    await bare.assertPlays(playable);
    for (const part of samples)
      assert.equal(await bare.archives.node('b').read(part), Buffer.concat(part.segments));

    const leastIn = (from: number, to: number) =>
      Math.min(
        ...heaps
          .filter((one) => one.restored > from * CALLS && one.restored <= to * CALLS)
          .map(({ bytes }) => bytes),
      );
    const [early, late] = [leastIn(0.15, 0.4), leastIn(0.75, 1)];
    process.stdout.write(`${CALLS} calls in ${seconds.toFixed(0)} s; heap ${early} and ${late} bytes\n`);
    assert.ok(
      Number.isFinite(early) && late - early < HEAP_NOISE_BYTES + BYTES_PER_CALL_MAX * CALLS,
      `${early} ${late}`,
    );
  });
});
