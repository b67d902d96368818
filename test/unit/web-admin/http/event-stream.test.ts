/**
 * Tests the snapshot event stream over real connections, including clients that come from another node or stop reading.
 */
import { get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { streamsMaxOf } from '#web-admin/http/event-stream.js';
import { applyTopics } from '#web-admin/site-state/model/page-link.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const openPanel = panelWith('stream');

const MORE_THAN_KERNELS_KEEP = 20_000_000;

interface Reader {
  readonly response: IncomingMessage;
  readonly text: () => string;
  readonly isClosed: () => boolean;
}

async function listen(t: TestContext, panel: OpenedPanel): Promise<number> {
  await panel.server.listen({ host: '127.0.0.1', port: 0 });
  t.defer(() => panel.server.close());
  return (panel.server.server.address() as AddressInfo).port;
}

function countConnections({ server }: OpenedPanel): Promise<number> {
  return new Promise((resolve, reject) => {
    server.server.getConnections((error, count) => {
      if (error === null) resolve(count);
      else reject(error);
    });
  });
}

async function read(
  panel: OpenedPanel,
  port: number,
  cookie: string,
  last?: string,
  query = '',
): Promise<Reader> {
  const headers = { ...panel.headers(cookie), ...(last === undefined ? {} : { 'last-event-id': last }) };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ host: '127.0.0.1', port, path: `/api/stream${query}`, headers, agent: false }, resolve).on(
      'error',
      reject,
    );
  });
  let [text, isClosed] = ['', false];
  response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
  response.on('error', () => undefined).on('close', () => (isClosed = true));
  return { response, text: () => text, isClosed: () => isClosed };
}

spec('snapshot stream route', (it) => {
  it('sends the full snapshot to a client from another node, ignoring its Last-Event-ID', async (t) => {
    const panel = await openPanel();
    const port = await listen(t, panel);
    const reader = await read(panel, port, await panel.logIn(['operations']), '4711');
    const snapshot = await waitFor('the snapshot', () => /^data: (\{.*\})$/m.exec(reader.text())?.[1]);
    const { node, nodes } = JSON.parse(snapshot) as { node: string; nodes: readonly object[] };
    assert.equal([node, nodes.length], ['a', 3]);
    reader.response.destroy();
  });

  it("sends an agent's workspace only its own seat and calls, and nothing for the calls of others", async (t) => {
    const panel = await openPanel();
    const port = await listen(t, panel);
    const cookie = await panel.logIn(['agent'], ['reception']);
    const { show } = await prepareScreenPop(panel);
    const reader = await read(panel, port, cookie, undefined, '?format=compact&view=seat');
    t.defer(() => void reader.response.destroy());
    const events = () =>
      [...reader.text().matchAll(/^data: (\{.*\})$/gm)].map(
        ([, json = '']) => JSON.parse(json) as SiteSnapshot,
      );
    const until = (expected: string): Promise<unknown> =>
      waitFor(expected, () => {
        const page = events().reduce<SiteSnapshot | undefined>(applyTopics, undefined);
        const shown = `${String(page?.seats.map((one) => one.extension))} / ${String(page?.calls.map((one) => one.callId))}`;
        return shown === expected || notYet(shown);
      });
    const [own, busy] = [seatOf('8001'), seatOf('8002', { state: 'talking' })];
    const theirs = callOf('theirs', talkingAt('8002'));
    await until('8001 / ');

    const before = events().length;
    await show([theirs], [own, busy]);
    await show([theirs, callOf('ringing', { ringingSeatIds: ['seat-8001'] })], [own, busy]);
    await until('8001 / ringing');
    assert.is(events().length, before + 1);

    const colleague = { kind: 'seat', seatId: 'seat-8002' };
    await show([callOf('consultation', { ...talkingAt('8001'), caller: colleague })], [own, busy]);
    await until('8001,8002 / consultation');
    await show([theirs], [seatOf('8001', { state: 'wrapUp', callId: 'theirs' }), busy]);
    await until('8001,8002 / theirs');
    // A phone must be chosen for the next login.
    await show([theirs], [seatOf('8001', { state: 'loggedOut', agentId: undefined }), busy, seatOf('8003')]);
    await until('8001,8002,8003 / ');
  });

  it('does not start for a client that disconnected during authentication', async (t) => {
    const panel = await openPanel();
    const port = await listen(t, panel);
    const cookie = await panel.logIn(['operations']);
    const { identity, live } = panel;
    let listening = 0;
    const onChange = live.onChange.bind(live);
    live.onChange = (listener) => {
      listening += 1;
      const stop = onChange(listener);
      return () => {
        listening -= 1;
        stop();
      };
    };
    const findSession = identity.findSession.bind(identity);
    const resumers: (() => void)[] = [];
    identity.findSession = (token) =>
      new Promise((resolve) => {
        resumers.push(() => {
          resolve(findSession(token));
        });
      });
    const request = get({
      host: '127.0.0.1',
      port,
      path: '/api/stream',
      agent: false,
      headers: panel.headers(cookie),
    }).on('error', () => undefined);
    await waitFor('the session check has started', () => resumers.length === 1);
    request.destroy();
    await waitFor('the connection is closed', async () => (await countConnections(panel)) === 0);
    identity.findSession = findSession;
    resumers[0]?.();
    const reader = await read(panel, port, cookie);
    await waitFor('the snapshot', () => reader.text().includes('event: snapshot'));
    assert.is(listening, 1, 'only the second client is subscribed');
    reader.response.destroy();
    await waitFor('no client is subscribed', () => listening === 0);
  });

  it('allows two streams per seat for the whole site on one node', () => {
    assert.ok(streamsMaxOf(212) >= 2 * 212);
    assert.ok(streamsMaxOf(0) > 0, 'streams are allowed before any seats are known');
  });

  it('ends a HEAD request immediately', async () => {
    const panel = await openPanel();
    const headers = panel.headers(await panel.logIn(['operations']));
    const answer = await panel.server.inject({ method: 'HEAD', url: '/api/stream', headers });
    assert.equal([answer.statusCode, answer.body], [200, '']);
    assert.match(String(answer.headers['content-type']), /^text\/event-stream/);
  });

  it('closes the connection of a client that stops reading', async (t) => {
    const panel = await openPanel();
    const port = await listen(t, panel);
    const reader = await read(panel, port, await panel.logIn(['operations']));
    await waitFor('the snapshot', () => reader.text().includes('event: snapshot'));
    reader.response.pause();
    const call = {
      callId: 'x',
      name: 'waiting',
      direction: 'inbound',
      openedWallMs: 0,
      caller: { kind: 'trunk' },
    };
    panel.answers.set('calls', [{ ...call, dialled: '1'.repeat(MORE_THAN_KERNELS_KEEP) }]);
    panel.live.start();
    await panel.clock.advance(0);
    panel.live.stop();
    await panel.clock.advance(30_000);
    reader.response.resume();
    await waitFor('the connection is closed', () => reader.isClosed() || notYet(reader.text().length));
  });
});
