/** Kills real recorders at random moments, and compares what is missing with the bounds in docs/developer/recording.md. */
import { RealClock } from '#cluster/base/clock.js';
import { RecorderSite } from '#test/support/recording/recorder-site.js';
import { findMissingStretches } from '#test/support/recording/stamped-audio.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const WAVE = { calls: 10, callsPerSecond: 7, talkMs: 45_000, isStamped: true };
/** The most audio from before a kill that may be lost. */
const BEFORE_MS_MAX = { pair: 400, alone: 2500 };
/** A restarted recorder resumes with call control's next list, which comes every second. */
const AFTER_READY_MS_MAX = 1200;
/** The recorder corrects a sender that seems to drift by 1 ms a second. */
const SLIP_MS = 1;
/** Time for a tail to be encrypted before the partner fails, and for the mirror to refill after it has returned. */
const BETWEEN_NODES_MS = 3000;
/** The last kill comes at least this long before the calls end. */
const LAST_ROUND_MS = 15_000;
const clock = new RealClock();

async function killAtRandom(t: TestContext, layout: keyof typeof BEFORE_MS_MAX): Promise<void> {
  const site = await RecorderSite.open(t);
  let b = layout === 'pair' ? await site.start('b') : undefined;
  let a = await site.start('a');
  const placing = site.place([WAVE]);
  await waitFor('a segment is stored', () => site.listCalls('a'), { deadlineMs: 20_000 });
  const endMs = clock.monotonicMs() + WAVE.talkMs - LAST_ROUND_MS;
  const outages: { readonly fromWallMs: number; toWallMs: number }[] = [];
  for (let round = 0; ; round += 1) {
    if (b !== undefined && round === 2) {
      await clock.sleep(BETWEEN_NODES_MS);
      b.child.kill('SIGKILL');
      await b.ended();
      b = await site.start('b');
      await clock.sleep(BETWEEN_NODES_MS);
    }
    await clock.sleep(t.rng.integer(500, 5000));
    a.child.kill('SIGKILL');
    const outage = { fromWallMs: clock.wallMs() - BEFORE_MS_MAX[layout], toWallMs: Infinity };
    outages.push(outage);
    await a.ended();
    const isLast = clock.monotonicMs() > endMs;
    // A pair finally loses node a for good, so everything must be on node b.
    if (isLast && b !== undefined) break;
    a = await site.start('a');
    outage.toWallMs = clock.wallMs() + AFTER_READY_MS_MAX;
    if (isLast) break;
  }

  for (const { callId, startWallMs } of (await placing).flat()) {
    await waitFor(
      'the recording lacks only audio from around the kills',
      async () => {
        const segments = await site.play(b === undefined ? 'a' : 'b', callId);
        const unexplained = findMissingStretches(segments, startWallMs, WAVE.talkMs).filter(
          ({ fromWallMs, toWallMs }) => {
            let explainedWallMs = fromWallMs;
            for (const outage of outages)
              if (outage.fromWallMs <= explainedWallMs)
                explainedWallMs = Math.max(explainedWallMs, outage.toWallMs);
            return toWallMs - explainedWallMs > SLIP_MS;
          },
        );
        return unexplained.length === 0 || notYet({ unexplained, outages });
      },
      { deadlineMs: 10_000, intervalMs: 1000 },
    );
  }
  assert.ok(outages.length >= 3, `only ${String(outages.length)} kills`);
}

spec('a recorder that is killed at random moments', { deadlineMs: 120_000 }, (it) => {
  it('loses at most 400 ms from before each kill if it has a partner', (t) => killAtRandom(t, 'pair'));

  it('loses at most its open segment without a partner', (t) => killAtRandom(t, 'alone'));
});
