import { seededRng } from '#cluster/base/rng.js';
import { LiveLines } from '#ops/tooling/lab/traffic/live-lines.js';
import { planEmergency, planOrdinaryCall } from '#ops/tooling/lab/traffic/plan-traffic.js';
import { renderTraffic } from '#ops/tooling/lab/traffic/traffic-report.js';
import { assert, spec } from '#test/support/spec.js';

const settings = { callsPerMinute: 12, talkMsMean: 10_000, nodes: ['a', 'b'] };

spec('hospital traffic', (it) => {
  it('arrives randomly at the configured rate on both nodes', () => {
    const rng = seededRng('traffic');
    const calls = Array.from({ length: 2000 }, (_, made) => planOrdinaryCall(settings, rng, made));
    const meanMs = calls.reduce((sum, { afterMs }) => sum + afterMs, 0) / calls.length;
    assert.ok(Math.abs(meanMs - 5000) < 400, String(meanMs));
    assert.is(new Set(calls.map(({ number }) => number)).size, calls.length, 'caller numbers are unique');
    assert.equal(new Set(calls.map(({ node }) => node)), new Set(['a', 'b']));
    assert.not.ok(calls.some(({ isEmergency }) => isEmergency));
  });

  it('includes one emergency call per minute', () => {
    const { afterMs, dialled } = planEmergency(settings, seededRng('x'), 1);
    assert.equal([afterMs, dialled], [60_000, '01065129120']);
  });

  it('is reported in lines that fit a terminal', () => {
    const seats = Array.from({ length: 6 }, (_, index) => ({
      node: 'a',
      extension: `800${String(index)}`,
      state: 'notReady',
      isReachable: index > 0,
    }));
    const lines = renderTraffic({
      waiting: 10,
      talking: 12,
      ended: 12_000,
      gaveUp: 1000,
      failed: 1000,
      transferred: 1000,
      seats,
      waitsMs: [1000, 2000, 9000],
      emergencyWaitsMs: [],
    });
    assert.match(lines.join('\n'), /3: median wait 2\.0 s, longest 9\.0 s/);
    assert.match(lines.join('\n'), /8000 no phone[^]*8005 not ready/);
    assert.ok(
      lines.every((line) => line.length <= 80),
      lines.join('\n'),
    );
  });

  it('is redrawn below printed output, and is not shown when the output is a file', () => {
    let text = '';
    const live = new LiveLines(
      (piece) => (text += piece),
      true,
      () => 80,
    );
    live.show(['one', 'two']);
    live.print('news');
    assert.is(text, 'one\ntwo\n\u001b[2A\u001b[0Jnews\none\ntwo\n');
    text = '';
    const file = new LiveLines(
      (piece) => (text += piece),
      false,
      () => 0,
    );
    file.show(['one']);
    file.print('news');
    assert.is(text, 'news\n');
  });

  it('is redrawn correctly when lines wrap, also after the terminal is narrowed', () => {
    let [text, columns] = ['', 10];
    const live = new LiveLines(
      (piece) => (text += piece),
      true,
      () => columns,
    );
    live.show(['', 'x'.repeat(10), 'x'.repeat(11)]);
    text = '';
    live.show(['x'.repeat(10)]);
    assert.ok(text.startsWith('\u001b[4A'), JSON.stringify(text));
    columns = 4;
    text = '';
    live.show([]);
    assert.ok(text.startsWith('\u001b[3A'), JSON.stringify(text));
  });
});
