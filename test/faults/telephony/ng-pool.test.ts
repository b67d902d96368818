/** Sends commands to a real rtpengine that is busy, stalled or killed. */
import { DEADLINE_MS } from '#appliance/call-control/media/ng-connection.js';
import { NgPool } from '#appliance/call-control/media/ng-pool.js';
import { RtpengineMedia } from '#appliance/call-control/media/rtpengine-media.js';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { openLog } from '#cluster/base/log.js';
import { probeDaemon, rtpengineProbe } from '#cluster/health/daemon-probe.js';
import { findFreePort } from '#test/support/free-port.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { LocalRtpengine } from '#test/support/media-lab/local-rtpengine.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

async function open(t: TestContext): Promise<{ readonly pool: NgPool; readonly relay: LocalRtpengine }> {
  const relay = await LocalRtpengine.start(t, await findFreePort());
  const pool = new NgPool({ url: relay.url, clock, log, onReachable: () => undefined });
  pool.open();
  t.defer(() => {
    pool.close();
  });
  const answers = async (): Promise<boolean> => (await outcomeOf(pool.send('ping', {}))) === 'answered';
  await waitFor('rtpengine responds', async () => (await answers()) || notYet(relay.outputTail), {
    deadlineMs: 20_000,
  });
  return { pool, relay };
}

/** @returns The error code, or 'answered' on success. */
function outcomeOf(request: Promise<unknown>): Promise<string> {
  return request.then(
    () => 'answered',
    (error: unknown) => (isOperatingError(error) ? error.code : String(error)),
  );
}

spec('rtpengine commands', { deadlineMs: 40_000 }, (it) => {
  it('all complete in a burst of a hundred, with an emergency command ahead of the queued ones', async (t) => {
    const { pool } = await open(t);
    let answered = 0;
    const others = Array.from({ length: 100 }, () =>
      pool.send('ping', {}, 'silentCall').then(() => (answered += 1)),
    );
    const before = await pool.send('ping', {}, 'emergency').then(() => answered);
    await Promise.all(others);
    assert.ok(before < 90, `${String(before)} commands completed before the emergency command`);
  });

  it('fail with MEDIA_REFUSED for an unknown call', async (t) => {
    const { pool } = await open(t);
    assert.is(await outcomeOf(pool.send('query', { 'call-id': 'nobody' })), 'MEDIA_REFUSED');
  });

  it('fail at once when rtpengine is known to hang, even in flight, and succeed after it resumes', async (t) => {
    const { pool, relay } = await open(t);
    relay.setStalled(true);
    const first = outcomeOf(pool.send('list', {}));
    // Send the second command late, so that its own deadline falls a second after the hang is detected.
    await clock.sleep(DEADLINE_MS - 200);
    let late = 'waits';
    void outcomeOf(pool.send('list', {})).then((outcome) => (late = outcome));
    await waitFor('rtpengine counts as hung', () => pool.isHung);
    assert.equal([await first, late], ['MEDIA_TIMEOUT', 'MEDIA_TIMEOUT']);
    relay.setStalled(false);
    await waitFor('rtpengine responds again', () => !pool.isHung);
    assert.is(await outcomeOf(pool.send('list', {})), 'answered');
  });

  it('and health probes that were abandoned do not keep rtpengine busy after it resumes', async (t) => {
    const { relay } = await open(t);
    const media = new RtpengineMedia({
      url: relay.url,
      loopback: 'lo',
      loopbackOf: () => 'lo',
      interfaceOf: () => 'lo',
      dtmfPort: 0,
      isPinned: () => true,
      clock,
      log,
      readReplica: () => Promise.resolve(false),
      onEvent: () => undefined,
    });
    const probe = rtpengineProbe(Number(new URL(relay.url).port));
    const ask = async (): Promise<readonly string[]> =>
      Promise.all([outcomeOf(media.sessions()), probeDaemon(probe, clock).then(({ state }) => state)]);
    assert.equal(await ask(), ['answered', 'up']);
    relay.setStalled(true);
    assert.equal(await ask(), ['MEDIA_UNREACHABLE', 'down']);
    relay.setStalled(false);
    assert.equal(await ask(), ['answered', 'up']);
    const beforeMs = relay.cpuMs;
    // An idle rtpengine uses almost no CPU in this second, while a spinning one uses all it can get.
    await clock.sleep(1000);
    const tookMs = relay.cpuMs - beforeMs;
    assert.ok(tookMs < 100, `rtpengine used ${String(tookMs)} ms of CPU`);
  });

  it('succeed again after rtpengine is killed and restarted', async (t) => {
    // The package keeps the timer of every command whose connection broke.
    t.defer(() => clock.sleep(DEADLINE_MS));
    const { pool, relay } = await open(t);
    await relay.restart();
    await waitFor('a command succeeds', async () => (await outcomeOf(pool.send('list', {}))) === 'answered');
  });
});
