/** How a change in call control reaches the pages: when, at what cost, and who sees it. */
import { RingSignal } from '#appliance/call-control/api/ring-signal.js';
import { CallEventEmitter } from '#appliance/call-control/calls/call-events.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { EventStream } from '#web-admin/http/event-stream.js';
import { followRings } from '#web-admin/site-state/follow-rings.js';
import { applyTopics } from '#web-admin/site-state/model/page-link.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { callOf, FAMILY_NUMBER, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';

spec('live updates', (it) => {
  it('shows a ringing call before the next poll, and waits for rings only while a workspace is open', async (t) => {
    const { live, clock, answers, parts } = await openPanel();
    const events = new CallEventEmitter(parts.log);
    const signal = new RingSignal(events, clock);
    let waits = 0;
    const wait = async ({ rings }: { readonly rings: number }) => {
      waits += 1;
      return { rings: await signal.wait(rings) };
    };
    live.start();
    t.defer(() => live.stop());
    followRings('a', { live, wait, clock, signal: new AbortController().signal });
    await clock.advance(7000);
    assert.is(waits, 0);

    let shown = 0;
    live.onChange(({ calls }) => (shown = calls.length));
    live.workspaces.notePoll('1001');
    await clock.advance(3050);
    answers.set('calls', [callOf('c', { ringingSeatIds: ['seat-8001'] })]);
    await clock.advance(1);
    assert.is(shown, 0);
    events.emit('stateChanged', {
      call: { ringing: { leg: { target: { kind: 'seat' } } } } as unknown as CallState,
    });
    await clock.advance(1);
    assert.is(shown, 1);
    await clock.advance(30_000);
    assert.is(waits, 2);
  });

  it('shares one list of calls only among accounts that may see the same', async () => {
    const panel = await openPanel();
    const { live, identity } = panel;
    for (const department of ['reception', 'reception', 'pharmacy'])
      await panel.logIn(['agent'], [department]);
    await panel.logIn(['dutyManager'], ['reception']);
    const { show } = await prepareScreenPop(panel);
    const callsOf = (index: number) =>
      live.snapshotOf(identity.options.cache.findByName(`someone-${index}`)!).calls;
    live.onChange(() => undefined);
    const own = callOf('own', talkingAt('8001'));
    await show([own]);
    assert.is(callsOf(3)[0]?.caller.number, FAMILY_NUMBER);
    const shared = callsOf(0);
    assert.is.not(shared[0]?.caller.number, FAMILY_NUMBER);
    await panel.clock.advance(1000);
    assert.is(callsOf(1), shared);

    await show([own, callOf('transferred', { departmentId: 'pharmacy', ...talkingAt('8002') })]);
    assert.equal(
      [1, 0, 2].map((index) => callsOf(index).map(({ callId }) => callId)),
      [['own', 'transferred'], ['own'], ['transferred']],
    );
  });

  it('sends nothing for a poll without a change, and only the changed rows otherwise', async (t) => {
    const panel = await openPanel();
    const { show } = await prepareScreenPop(panel);
    const written: string[] = [];
    let page: SiteSnapshot | undefined;
    let isFull = false;
    const write = (text: string): boolean => {
      written.push(text);
      page = applyTopics(page, JSON.parse(/^data: (.*)$/m.exec(text)![1]!) as SiteSnapshot);
      return !isFull;
    };
    const stream = new EventStream({ write }, true);
    const send = async (ids: readonly string[]): Promise<void> => {
      await show(ids.map((id) => callOf(id, {})));
      stream.send(panel.live.siteSnapshot());
    };
    await send(['x', 'y']);
    await send(['x', 'y']);
    assert.is(written.length, 1);
    await send(['y', 'z']);
    assert.match(written[1]!, '"calls":[1,{"callId":"z"');

    // The indexes must refer to what the page has, also when a congested connection has skipped snapshots.
    for (let round = 0; round < 20; round += 1) {
      isFull = t.rng.fraction() < 0.5;
      for (let step = 0; step < 3; step += 1)
        await send(['v', 'w', 'x', 'y', 'z'].filter(() => t.rng.fraction() < 0.6));
      stream.drained();
      assert.equal(page?.calls, panel.live.siteSnapshot().calls);
    }
  });
});
