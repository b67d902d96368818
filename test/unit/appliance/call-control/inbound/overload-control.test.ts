import { LoadWatch } from '../../../../../appliance/call-control/inbound/overload-control.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { assert, spec } from '../../../../support/spec.js';

const LOOK_MS = 50;

/**
 * A process that does one thing after the other: what came during one look is done before the next. A call costs 20 ms
 * when it comes and 20 ms a second later, when it is answered; one that is sent elsewhere 1 ms.
 */
function serve(watch: LoadWatch, callsPerSecond: number, seconds: number, isTakenElsewhere = true) {
  let [nowMs, passedMs, come, taken, refused, worstMs] = [0, LOOK_MS, 0, 0, 0, 0];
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
    passedMs = Math.max(LOOK_MS, workMs);
    nowMs += passedMs;
    worstMs = Math.max(worstMs, passedMs);
    watch.note(passedMs - LOOK_MS);
  }
  return { taken, refused, worstMs };
}

spec('the load of call control', (it) => {
  const after = (...lateMs: readonly number[]): LoadWatch => {
    const watch = new LoadWatch(new FakeClock(), () => 0);
    for (const one of lateMs) watch.note(one);
    return watch;
  };

  it('is too much when timers are late again and again, not for one pause', () => {
    assert.not.ok(after(400, ...Array.from({ length: 100 }, () => 0)).isOverloaded);
    assert.not.ok(after(...Array.from({ length: 100 }, () => 90)).isOverloaded);
    assert.ok(after(...Array.from({ length: 20 }, () => 300)).isOverloaded);
  });

  it('costs nobody his call as long as all can be served', () => {
    assert.is(serve(new LoadWatch(new FakeClock(), () => 0), 20, 60).refused, 0);
  });

  it('of three times what can be served leaves most of what can, in time', () => {
    const watch = new LoadWatch(new FakeClock(), () => 0);
    serve(watch, 75, 20);
    const { taken, worstMs } = serve(watch, 75, 60);
    // 40 ms a call: 25 a second, and a millisecond for each that is sent elsewhere.
    assert.ok(taken > 60 * 15, `taken: ${String(taken)}`);
    assert.ok(worstMs < 500, `late: ${String(worstMs)} ms`);
  });

  it('is kept as low when nobody else takes calls: emergencies would wait as long as all others', () => {
    const watch = new LoadWatch(new FakeClock(), () => 0);
    serve(watch, 75, 20, false);
    const { taken, worstMs } = serve(watch, 75, 60, false);
    assert.ok(taken > 60 * 15, `taken: ${String(taken)}`);
    assert.ok(worstMs < 500, `late: ${String(worstMs)} ms`);
  });

  it('takes most of what it bore before soon after a flood has been served', () => {
    const watch = new LoadWatch(new FakeClock(), () => 0);
    /** @returns how many of 40 a second were taken */
    const serveLate = (seconds: number, lateMs: number): number => {
      let taken = 0;
      for (let look = 0; look < seconds * 20; look += 1) {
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

  it('is too much when the media relay is late, whose orders each call waits for', async () => {
    const clock = new FakeClock();
    const watch = new LoadWatch(clock, () => 400);
    watch.start();
    await clock.advance(2000);
    assert.ok(watch.isOverloaded);
    watch.stop();
  });

  it('is told by the calls themselves when many have come in one turn', () => {
    const watch = new LoadWatch(new FakeClock(), () => 0);
    const taken = Array.from({ length: 20 }, (_, index) => watch.takeCall(300 + index * 100, true));
    assert.ok(taken[0] && !taken[19], JSON.stringify(taken));
  });

  it('costs nobody his call who has waited for the end of one pause', () => {
    const pauses = { restart: after(), 'timer first': after(3000), 'calls first': after() };
    for (const [name, watch] of Object.entries(pauses)) {
      assert.ok(watch.takeCall(3000, true), `${name}: alone he is served here at once`);
      for (const waitedMs of [2500, 2000, 1500]) assert.ok(watch.takeCall(waitedMs, false), name);
      if (name === 'calls first') watch.note(3000);
      for (let look = 0; look < 40; look += 1) {
        if (look % 8 === 0) assert.ok(watch.takeCall(0, true), `${name}: who comes after it`);
        watch.note(0);
      }
    }
  });

  it('is forgotten when nobody had to be sent elsewhere for a while', () => {
    const watch = new LoadWatch(new FakeClock(), () => 0);
    serve(watch, 75, 20);
    assert.ok(watch.isOverloaded);
    serve(watch, 3, 20);
    assert.not.ok(watch.isOverloaded);
  });

  it('leaves a hospital as many calls as it has in a pause of the whole process', () => {
    const watch = after(...Array.from({ length: 40 }, () => 1000));
    assert.ok(watch.isOverloaded);
    let taken = 0;
    for (let second = 0; second < 10; second += 1) {
      for (let look = 0; look < 20; look += 1) watch.note(200);
      for (let call = 0; call < 4; call += 1) if (watch.takeCall(0, true)) taken += 1;
    }
    assert.is(taken, 40);
  });

  it('is none on a clock that is never late', async () => {
    const clock = new FakeClock();
    const watch = new LoadWatch(clock, () => 0);
    watch.start();
    await clock.advance(10_000);
    assert.not.ok(watch.isOverloaded);
    watch.stop();
  });
});
