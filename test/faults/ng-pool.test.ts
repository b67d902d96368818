/** Orders for a real rtpengine that is busy, stands still or dies. */
import { DEADLINE_MS } from '../../appliance/call-control/media/ng-connection.js';
import { NgPool } from '../../appliance/call-control/media/ng-pool.js';
import { RtpengineMedia } from '../../appliance/call-control/media/rtpengine-media.js';
import { RealClock } from '../../cluster/base/clock.js';
import { isOperatingError } from '../../cluster/base/errors.js';
import { openLog } from '../../cluster/base/log.js';
import { probeDaemon, rtpengineProbe } from '../../cluster/health/daemon-probe.js';
import { findFreePort } from '../support/free-port.js';
import { assert, spec, type TestContext } from '../support/spec.js';
import { OwnRelay } from '../support/talks/own-relay.js';
import { notYet, waitFor } from '../support/wait.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

async function open(t: TestContext): Promise<{ readonly pool: NgPool; readonly relay: OwnRelay }> {
  const relay = await OwnRelay.start(t, await findFreePort());
  const pool = new NgPool({ url: relay.url, clock, log, onReachable: () => undefined });
  pool.open();
  t.defer(() => {
    pool.close();
  });
  const answers = async (): Promise<boolean> => (await outcomeOf(pool.send('ping', {}))) === 'answered';
  await waitFor('the relay answers', async () => (await answers()) || notYet(relay.lastWords), {
    deadlineMs: 20_000,
  });
  return { pool, relay };
}

/** @returns the code of the error, if there is one */
function outcomeOf(order: Promise<unknown>): Promise<string> {
  return order.then(
    () => 'answered',
    (error: unknown) => (isOperatingError(error) ? error.code : String(error)),
  );
}

spec('orders for the relay', { deadlineMs: 40_000 }, (it) => {
  it('are all answered when a hundred come at once, and that of an emergency before those that wait', async (t) => {
    const { pool } = await open(t);
    let answered = 0;
    const others = Array.from({ length: 100 }, () =>
      pool.send('ping', {}, 'silentTalk').then(() => (answered += 1)),
    );
    const before = await pool.send('ping', {}, 'emergency').then(() => answered);
    await Promise.all(others);
    assert.ok(before < 90, `${String(before)} were answered before it`);
  });

  it('are refused by name when it does not know the call', async (t) => {
    const { pool } = await open(t);
    assert.is(await outcomeOf(pool.send('query', { 'call-id': 'nobody' })), 'MEDIA_REFUSED');
  });

  it('wait no longer once it is known to hang, also those under way, and are taken again when it goes on', async (t) => {
    const { pool, relay } = await open(t);
    relay.standStill(true);
    const first = outcomeOf(pool.send('list', {}));
    // The time of the order is what is tested: its own deadline is a second after the verdict.
    await clock.sleep(DEADLINE_MS - 200);
    let late = 'waits';
    void outcomeOf(pool.send('list', {})).then((outcome) => (late = outcome));
    await waitFor('it counts as hung', () => pool.isHung);
    assert.equal([await first, late], ['MEDIA_NO_ANSWER', 'MEDIA_NO_ANSWER']);
    relay.standStill(false);
    await waitFor('it answers again', () => !pool.isHung);
    assert.is(await outcomeOf(pool.send('list', {})), 'answered');
  });

  it('that were given up, and questions after its health, do not keep it busy when it goes on', async (t) => {
    const { relay } = await open(t);
    const media = new RtpengineMedia({
      url: relay.url,
      loopback: 'lo',
      interfaceOf: () => 'lo',
      dtmfPort: 0,
      clock,
      log,
      readCopy: () => Promise.resolve(false),
      onEvent: () => undefined,
    });
    const probe = rtpengineProbe(Number(new URL(relay.url).port));
    const ask = async (): Promise<readonly string[]> =>
      Promise.all([outcomeOf(media.sessions()), probeDaemon(probe, clock).then(({ state }) => state)]);
    assert.equal(await ask(), ['answered', 'up']);
    relay.standStill(true);
    assert.equal(await ask(), ['MEDIA_UNREACHABLE', 'down']);
    relay.standStill(false);
    assert.equal(await ask(), ['answered', 'up']);
    const beforeMs = relay.cpuMs;
    // Idle it takes next to nothing of this second, and going round in circles all that it gets.
    await clock.sleep(1000);
    const tookMs = relay.cpuMs - beforeMs;
    assert.ok(tookMs < 100, `it has taken ${String(tookMs)} ms of the processor`);
  });

  it('are answered by the relay that follows one that was killed', async (t) => {
    // The package keeps the timer of each order whose connection broke.
    t.defer(() => clock.sleep(DEADLINE_MS));
    const { pool, relay } = await open(t);
    await relay.restart();
    await waitFor('one is answered', async () => (await outcomeOf(pool.send('list', {}))) === 'answered');
  });
});
