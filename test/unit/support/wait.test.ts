/** Tests test/support/wait.ts, whose failure messages are what a developer debugs with. */
import { scaledMs } from '#test/support/slowness.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const QUICK = { deadlineMs: 60, intervalMs: 5 };

spec('waitFor', (it) => {
  it("returns the probe's result as soon as it is truthy", async () => {
    let polls = 0;
    const value = await waitFor('three looks', () => (++polls === 3 ? 'here' : undefined), QUICK);
    assert.is(value, 'here');
    assert.is(polls, 3);
  });

  it('reports the condition and the last value seen at the deadline', async () => {
    const work = waitFor('two nodes', () => notYet({ nodes: ['a'] }), QUICK);
    const within = `within ${String(scaledMs(QUICK.deadlineMs))} ms`;
    await assertRejects(
      work,
      new RegExp(`waited for: two nodes; .* ${within} .*last seen: \\{ nodes: \\[ 'a' \\] \\}`),
    );
  });

  it('reports a falsy last value', async () => {
    await assertRejects(
      waitFor('a leader', () => null, QUICK),
      /last seen: null/,
    );
  });

  it('treats a probe error as "not yet" and keeps the last one as the cause', async () => {
    const refused = new Error('connection refused');
    const work = waitFor(
      'an answer',
      () => {
        throw refused;
      },
      QUICK,
    );
    const error = await assertRejects(work, /last seen: the error "connection refused"/);
    assert.is((error as Error).cause, refused);
  });

  it('times out even if the probe never returns, and reports the previous value', async () => {
    let polls = 0;
    const probe = (): Promise<boolean> | boolean => (++polls === 1 ? false : new Promise(() => undefined));
    await assertRejects(
      waitFor('an answer', probe, QUICK),
      /last seen: false, and then the probe did not return/,
    );
  });

  it('ends early when its signal is aborted', async () => {
    const stop = new AbortController();
    const probe = (): boolean => {
      stop.abort();
      return false;
    };
    await assertRejects(
      waitFor('never', probe, { deadlineMs: 9_000, signal: stop.signal }),
      /was stopped \(1 look\)/,
    );
  });
});
