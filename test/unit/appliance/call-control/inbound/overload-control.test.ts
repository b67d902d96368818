import { OverloadControl } from '#appliance/call-control/inbound/overload-control.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

const POLL_INTERVAL_MS = 50;

/**
 * Simulates a single-threaded process that finishes the work of each tick before the next. A call costs 20 ms on
 * arrival and 20 ms a second later when it is answered; a rejected call costs 1 ms.
 */
function serve(watch: OverloadControl, callsPerSecond: number, seconds: number, isTakenElsewhere = true) {
  let [nowMs, passedMs, come, taken, refused, worstMs] = [0, POLL_INTERVAL_MS, 0, 0, 0, 0];
  const answersAtMs: number[] = [];
  while (nowMs < seconds * 1000) {
    let workMs = 0;
    for (; come < (nowMs * callsPerSecond) / 1000; come += 1) {
      const isTaken = watch.takeCall(nowMs - (come * 1000) / callsPerSecond, isTakenElsewhere);
      workMs += isTaken ? 20 : 1;
      if (isTaken) answersAtMs.push(nowMs + 1000);
      if (isTaken) taken += 1;
      else refused += 1;
    }
    for (; (answersAtMs[0] ?? Infinity) <= nowMs; answersAtMs.shift()) workMs += 20;
    passedMs = Math.max(POLL_INTERVAL_MS, workMs);
    nowMs += passedMs;
    worstMs = Math.max(worstMs, passedMs);
    watch.note(passedMs - POLL_INTERVAL_MS);
  }
  return { taken, refused, worstMs };
}

spec('overload control', (it) => {
  const after = (...lateMs: readonly number[]): OverloadControl => {
    const watch = new OverloadControl(new FakeClock(), () => 0);
    for (const one of lateMs) watch.note(one);
    return watch;
  };

  it('detects sustained timer lag but ignores a single pause', () => {
    assert.not.ok(after(400, ...Array.from({ length: 100 }, () => 0)).isOverloaded);
    assert.not.ok(after(...Array.from({ length: 100 }, () => 90)).isOverloaded);
    assert.ok(after(...Array.from({ length: 20 }, () => 300)).isOverloaded);
  });

  it('rejects no calls while all can be served', () => {
    assert.is(serve(new OverloadControl(new FakeClock(), () => 0), 20, 60).refused, 0);
  });

  it('serves most of its capacity without delay at three times the load', () => {
    const watch = new OverloadControl(new FakeClock(), () => 0);
    serve(watch, 75, 20);
    const { taken, worstMs } = serve(watch, 75, 60);
    // Capacity is 25 calls per second at 40 ms each, less 1 ms per rejected call.
    assert.ok(taken > 60 * 15, `taken: ${String(taken)}`);
    assert.ok(worstMs < 500, `lag: ${String(worstMs)} ms`);
  });

  it('limits the rate even when no other node takes calls, so that emergencies are not delayed', () => {
    const watch = new OverloadControl(new FakeClock(), () => 0);
    serve(watch, 75, 20, false);
    const { taken, worstMs } = serve(watch, 75, 60, false);
    assert.ok(taken > 60 * 15, `taken: ${String(taken)}`);
    assert.ok(worstMs < 500, `lag: ${String(worstMs)} ms`);
  });

  it('recovers most of its previous rate soon after a flood', () => {
    const watch = new OverloadControl(new FakeClock(), () => 0);
    /** @returns How many calls were accepted at 40 per second. */
    const serveLate = (seconds: number, lateMs: number): number => {
      let taken = 0;
      for (let poll = 0; poll < seconds * 20; poll += 1) {
        watch.note(0, lateMs);
        for (let call = 0; call < 2; call += 1) if (watch.takeCall(lateMs, true)) taken += 1;
      }
      return taken;
    };
    serveLate(5, 0);
    serveLate(3, 400);
    const takenAtFirst = serveLate(1, 400);
    serveLate(3, 0);
    const taken = serveLate(1, 0);
    assert.ok(takenAtFirst < 10 && taken > 20, `taken: ${String(takenAtFirst)}, then ${String(taken)}`);
  });

  it('detects a slow rtpengine, which every call waits for', async () => {
    const clock = new FakeClock();
    const watch = new OverloadControl(clock, () => 400);
    watch.start();
    await clock.advance(2000);
    assert.ok(watch.isOverloaded);
    watch.stop();
  });

  it("uses the calls' own delay when many arrive in one event-loop turn", () => {
    const watch = new OverloadControl(new FakeClock(), () => 0);
    const taken = Array.from({ length: 20 }, (_, index) => watch.takeCall(300 + index * 100, true));
    assert.ok(taken[0] && !taken[19], JSON.stringify(taken));
  });

  it('rejects no call that waited through a single pause', () => {
    const pauses = { restart: after(), 'timer first': after(3000), 'calls first': after() };
    for (const [name, watch] of Object.entries(pauses)) {
      assert.ok(watch.takeCall(3000, true), `${name}: a single late call is accepted`);
      for (const waitedMs of [2500, 2000, 1500]) assert.ok(watch.takeCall(waitedMs, false), name);
      if (name === 'calls first') watch.note(3000);
      for (let poll = 0; poll < 40; poll += 1) {
        if (poll % 8 === 0) assert.ok(watch.takeCall(0, true), `${name}: later calls are accepted`);
        watch.note(0);
      }
    }
  });

  it('tolerates the lag of a new process for its first calls, but not a collapse', () => {
    /** @returns How many of 100 calls at 20 per second were rejected. */
    const countRejected = (watch: OverloadControl, lateMs: number): number =>
      Array.from({ length: 100 }, () => {
        watch.note(0, lateMs);
        return watch.takeCall(lateMs, true);
      }).filter((isTaken) => !isTaken).length;
    const watch = new OverloadControl(new FakeClock(), () => 0, 100);
    assert.is(countRejected(watch, 450), 0);
    assert.ok(countRejected(watch, 450) > 30, 'the same lag is overload after the warm-up');
    assert.ok(countRejected(new OverloadControl(new FakeClock(), () => 0, 100), 700) > 30);
  });

  it('lifts the limit after a period without rejections', () => {
    const watch = new OverloadControl(new FakeClock(), () => 0);
    serve(watch, 75, 20);
    assert.ok(watch.isOverloaded);
    serve(watch, 3, 20);
    assert.not.ok(watch.isOverloaded);
  });

  it("still accepts a hospital's normal call rate while the whole process is slow", () => {
    const watch = after(...Array.from({ length: 40 }, () => 1000));
    assert.ok(watch.isOverloaded);
    let taken = 0;
    for (let second = 0; second < 10; second += 1) {
      for (let poll = 0; poll < 20; poll += 1) watch.note(200);
      for (let call = 0; call < 4; call += 1) if (watch.takeCall(0, true)) taken += 1;
    }
    assert.is(taken, 40);
  });

  it('reports no overload when timers are never late', async () => {
    const clock = new FakeClock();
    const watch = new OverloadControl(clock, () => 0);
    watch.start();
    await clock.advance(10_000);
    assert.not.ok(watch.isOverloaded);
    watch.stop();
  });
});
