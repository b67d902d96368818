/** A panel that is short of CPU must do less work, not more. */
import { InboxMonitor } from '#appliance/business/channels/inbox/index.js';
import { serviceContextOf } from '#web-admin/http/service-context.js';
import { PollTimeout } from '#web-admin/site-state/poll-timeout.js';
import { EMPTY_CONTROL, FRESH, openPanel } from '#test/support/panel/open-panel.js';
import { prepareScreenPop } from '#test/support/panel/screen-pop-site.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

spec('a busy panel', (it) => {
  it('reads the conversations once for all the requests that wait for them', async () => {
    let reads = 0;
    const { parts, live } = await openPanel({
      database: {
        execute: () => Promise.resolve(),
        query: ([sql]) => {
          if (sql.includes('FROM conversations')) reads += 1;
          return Promise.resolve([]);
        },
      },
    });
    const monitor = new InboxMonitor(serviceContextOf(parts, 'UTC'), live.workspaces);
    await Promise.all(Array.from({ length: 65 }, () => monitor.ensureLoaded()));
    assert.is(reads, 1);
    await Promise.all(Array.from({ length: 20 }, () => monitor.write([])));
    assert.is(reads, 2);
    await monitor.write([]);
    assert.is(reads, 3);
  });

  it('keeps an agent present during a long poll, until the page closes it', async (t) => {
    const panel = await openPanel();
    const { server, live, clock, answers } = panel;
    const headers = panel.headers(await panel.logIn(['agent'], ['reception']));
    await prepareScreenPop(panel);
    answers.set('waitForConversations', () => new Promise(() => undefined));
    const { version } = (await server.inject({ url: '/api/inbox', headers })).json<{ version: string }>();
    await clock.advance(7000);
    let isClosed = false;
    server.server.on('request', (_, response) => response.on('close', () => (isClosed = true)));
    const origin = await server.listen({ host: '127.0.0.1', port: 0 });
    t.defer(() => server.close());
    const page = new AbortController();
    fetch(`${origin}/api/inbox?version=${version}`, { headers, signal: page.signal }).catch(() => undefined);
    await waitFor('the poll has arrived', () => live.workspaces.local.length === 1);
    await clock.advance(8000);
    assert.is(live.workspaces.local.length, 1);
    page.abort();
    await waitFor('the poll is closed', () => isClosed);
    await clock.advance(6000);
    assert.equal(live.workspaces.local, []);
  });

  it('polls less often while polls are slow, and recovers', async (t) => {
    let [polls, pollMs] = [0, 0];
    const read = async (): Promise<typeof FRESH> => {
      polls += 1;
      if (pollMs > 0) await clock.sleep(pollMs);
      return FRESH;
    };
    const { live, clock } = await openPanel({ status: { read } });
    live.onChange(() => undefined);
    live.start();
    t.defer(() => live.stop());
    const countPolls = async (ms: number): Promise<number> => {
      pollMs = ms;
      await clock.advance(6000);
      polls = 0;
      await clock.advance(6600);
      return polls;
    };
    assert.equal([await countPolls(200), await countPolls(0)], [3, 22]);
  });

  it('announces a change of the directory, so that pages need not poll it', async () => {
    const { live, answers } = await openPanel();
    const revisionWith = async (reasons: readonly object[]): Promise<unknown> => {
      answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), reasons });
      await live.refreshDirectory();
      return live.siteSnapshot().directoryRevision;
    };
    const first = await revisionWith([]);
    assert.is(await revisionWith([]), first);
    assert.is.not(await revisionWith([{ id: 'lunch' }]), first);
  });

  it('gives a slow peer more time, but not a quick one that fails', () => {
    const timeout = new PollTimeout();
    timeout.noteAnswer(30);
    timeout.noteMiss();
    assert.is(timeout.ms, 1000);
    timeout.noteMiss();
    assert.is(timeout.ms, 5000);
    timeout.noteAnswer(500);
    assert.is(timeout.ms, 3000);
    for (let poll = 0; poll < 5; poll += 1) timeout.noteAnswer(30);
    assert.is(timeout.ms, 1000);
  });
});
