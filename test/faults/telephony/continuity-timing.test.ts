/** How long the SIP engine waits for a stalled Redis, measured in real time with the production timeouts. */
import type { ContinuityPort } from '#appliance/sip-engine/continuity/continuity-port.js';
import { RedisContinuity } from '#cluster/live-state/redis-continuity.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import {
  clock,
  log,
  queuePositionsOf,
  openSlowLine,
  openRedis,
  whenState,
  whenPartnerReads,
} from '#test/support/continuity-pair.js';

/** Extra time allowed for a wait on a shared machine. It is far below WAIT's own 130 ms timeout. */
const SLACK_MS = 60;
/** Time limit, on a shared machine, for a call that does not wait. */
const UNASKED_MS_MAX = 25;

async function measureWait(port: ContinuityPort): Promise<{ outcome: string; tookMs: number }> {
  const startMs = clock.monotonicMs();
  const outcome = await port.whenHeld(30);
  return { outcome, tookMs: clock.monotonicMs() - startMs };
}

spec('continuity: hung partner', { deadlineMs: 30_000 }, (it) => {
  it('waits 30 ms twice, then stops waiting until the partner resumes', async (t) => {
    const { a, b, replicaOfA } = await openRedis(t);
    await whenState(a, 'paired');
    const states: string[] = [];
    a.onState((state) => states.push(state));
    replicaOfA.hang();
    const waits = [];
    for (let count = 0; count < 6; count += 1) {
      a.put('a1', `dialog-${String(count)}`, 'kept');
      waits.push(await measureWait(a));
    }
    assert.equal([...new Set(waits.map(({ outcome }) => outcome))], ['alone']);
    for (const { tookMs } of waits.slice(0, 2)) {
      assert.ok(tookMs >= 29 && tookMs < 30 + SLACK_MS, `waited ${String(tookMs)} ms`);
    }
    for (const { tookMs } of waits.slice(2))
      assert.ok(tookMs < UNASKED_MS_MAX, `waited ${String(tookMs)} ms`);
    assert.is(a.state(), 'alone');
    assert.equal([a.counters().misses, a.counters().unasked], [2, 4]);
    await waitFor('the local Redis has all records', async () => {
      const own = await a.readOwn('a1');
      return own.length === 6 || notYet(own.length);
    });
    replicaOfA.goOn();
    await whenState(a, 'paired');
    assert.equal(states, ['alone', 'paired']);
    a.put('a1', 'dialog-6', 'kept');
    assert.is(await a.whenHeld(5_000), 'ack');
    assert.is((await b.readPartner('a1')).length, 7);
  });

  it('releases all concurrent waiters at their own deadlines or at the second miss', async (t) => {
    const { a, replicaOfA } = await openRedis(t);
    await whenState(a, 'paired');
    replicaOfA.hang();
    const startMs = clock.monotonicMs();
    const outcomes = await Promise.all(
      Array.from({ length: 200 }, async (_, index) => {
        if (index >= 100) await clock.sleep(10);
        a.put('a1', `dialog-${String(index)}`, 'kept');
        return a.whenHeld(index % 2 === 0 ? 30 : 150);
      }),
    );
    const tookMs = clock.monotonicMs() - startMs;
    assert.is(outcomes.filter((outcome) => outcome === 'alone').length, 200);
    assert.ok(tookMs < 41 + SLACK_MS, `the last waiter was released after ${String(tookMs)} ms`);
    assert.is(a.counters().misses, 2);
  });
});

spec('continuity: hung local Redis', { deadlineMs: 30_000 }, (it) => {
  it('delays at most two calls by 30 ms, and loses no record', async (t) => {
    const { a, b, ownOfA } = await openRedis(t);
    await whenState(a, 'paired');
    let resets = 0;
    a.onReset(() => {
      resets += 1;
    });
    ownOfA.hang();
    const waits = [];
    for (let count = 0; count < 40; count += 1) {
      const startMs = clock.monotonicMs();
      a.put('a1', 'dialog-1', `revision ${String(count)}`);
      a.put('a1', `dialog-${String(count)}-gone`, 'kept');
      a.remove('a1', `dialog-${String(count)}-gone`);
      assert.ok(clock.monotonicMs() - startMs < UNASKED_MS_MAX);
      waits.push((await measureWait(a)).tookMs);
      await clock.sleep(20);
    }
    for (const tookMs of waits.slice(0, 2)) assert.ok(tookMs < 30 + SLACK_MS, `waited ${String(tookMs)} ms`);
    for (const tookMs of waits.slice(2)) assert.ok(tookMs < UNASKED_MS_MAX, `waited ${String(tookMs)} ms`);
    await whenState(a, 'unavailable');
    ownOfA.goOn();
    await whenState(a, 'paired');
    await whenPartnerReads(b, { 'dialog-1': 'revision 39' });
    assert.is(resets, 0);
  });

  it('keeps the newest records over those sent on an abandoned connection', async (t) => {
    const { a: direct, b, ownOfA, replicaOfA } = await openRedis(t);
    await whenState(direct, 'paired');
    const line = await openSlowLine(t, ownOfA.port);
    const ports = queuePositionsOf(line.port, replicaOfA.port);
    const a = new RedisContinuity({ ...ports, clock, log });
    t.defer(() => a.close());
    await a.open();
    await whenState(a, 'paired');
    line.hold();
    a.put('a1', 'dialog-1', 'old');
    // The connection is recreated after three timeouts of 500 ms.
    await whenState(a, 'unavailable');
    a.put('a1', 'dialog-1', 'new');
    await whenPartnerReads(b, { 'dialog-1': 'new' });
    await line.release();
    a.put('a1', 'dialog-2', 'after');
    await whenPartnerReads(b, { 'dialog-1': 'new', 'dialog-2': 'after' });
  });

  it('drops an overflowing buffer and requests all records again', async (t) => {
    const { a, b, ownOfA } = await openRedis(t, { continuity: { unsentSizeMax: 2_000 } });
    await whenState(a, 'paired');
    a.onReset(() => {
      a.put('a1', 'dialog-1', 'again');
    });
    a.put('a1', 'dialog-1', 'once');
    a.put('a1', 'ends meanwhile', 'once');
    assert.is(await a.whenHeld(5_000), 'ack');
    ownOfA.hang();
    a.put('a1', 'dialog-1', 'twice');
    await whenState(a, 'unavailable');
    a.remove('a1', 'ends meanwhile');
    a.put('a1', 'dialog-2', 'x'.repeat(3_000));
    a.put('a1', 'dialog-3', 'ignored');
    assert.equal([a.counters().drops, a.counters().ignored], [1, 1]);
    ownOfA.goOn();
    await whenPartnerReads(b, { 'dialog-1': 'again' });
    assert.is(a.counters().resets, 1);
  });
});
