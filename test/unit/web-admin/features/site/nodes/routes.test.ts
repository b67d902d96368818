/** Tests operator commands: each must reach the responsible node and be recorded in the audit log. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { waitFor } from '#test/support/wait.js';
import {
  EMPTY_CONTROL,
  panelWith,
  type OpenedPanel,
  type PanelSetup,
} from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('addresses', 'calls', 'nodes');

async function sendCommand(panel: OpenedPanel, url: string, payload?: object): Promise<readonly unknown[]> {
  const headers = panel.headers(await panel.logIn(['operations']));
  const before = panel.commands.length;
  const { statusCode } = await panel.server.inject({
    method: 'POST',
    url,
    headers,
    ...(payload === undefined ? {} : { payload }),
  });
  return [statusCode, ...panel.commands.slice(before)];
}

async function openWatching(setup: PanelSetup = {}): Promise<OpenedPanel> {
  const panel = await openPanel(setup);
  panel.live.start();
  await panel.clock.advance(0);
  panel.live.stop();
  return panel;
}

const auditOf = ({ store }: OpenedPanel): readonly unknown[] =>
  store.entries.map(({ action, subject, outcome }) => [action, subject, outcome]);

spec('ending a callback request', (it) => {
  it('stops further callback attempts, and is audited unless the request had already ended', async () => {
    const panel = await openPanel();
    panel.answers.set('queue', [
      {
        callId: 'k-1',
        departmentId: 'reception',
        priority: 0,
        arrivedWallMs: 0,
        mediaNode: 'a',
        callback: { number: '139', trunkId: 'main', reason: 'lost' },
      },
    ]);
    panel.live.start();
    await panel.clock.advance(0);
    panel.live.stop();
    const headers = panel.headers(await panel.logIn(['supervisor'], ['reception']));
    for (const isEnded of [true, false]) {
      panel.answers.set('endCallback', { isEnded });
      const url = '/api/calls/k-1/callback/end';
      const answer = await panel.server.inject({ method: 'POST', url, headers });
      assert.equal(answer.json(), { isEnded });
    }
    assert.equal(panel.commands.at(-1), { service: 'calls', method: 'endCallback', params: { call: 'k-1' } });
    assert.equal(auditOf(panel), [['callbackEnded', 'k-1', 'done']]);
  });
});

spec('undoing an emergency', (it) => {
  it('is audited only if the call was still marked as an emergency', async () => {
    const panel = await openPanel();
    panel.answers.set('queue', [
      {
        callId: 'k-1',
        departmentId: 'reception',
        priority: 0,
        arrivedWallMs: 0,
        mediaNode: 'a',
        callback: { number: '139', trunkId: 'main', reason: 'lost' },
      },
    ]);
    panel.live.start();
    await panel.clock.advance(0);
    panel.live.stop();
    const headers = panel.headers(await panel.logIn(['supervisor'], ['reception']));
    for (const isUndone of [true, false]) {
      panel.answers.set('undoEmergency', { isUndone });
      const url = '/api/calls/k-1/emergency/undo';
      const answer = await panel.server.inject({ method: 'POST', url, headers });
      assert.equal(answer.json(), { isUndone });
    }
    assert.equal(auditOf(panel), [['emergencyUndone', 'k-1', 'done']]);
  });
});

spec('node commands', (it) => {
  it('send an address move to the partner of its destination', async () => {
    const panel = await openWatching();
    const asked = { service: 'node', method: 'move', params: { homeNodeId: 'a' } };
    assert.equal(await sendCommand(panel, '/api/addresses/a/move', { to: 'b' }), [200, asked]);
    assert.equal(auditOf(panel), [['addressMoved', 'a', 'done']]);
    for (const [home, to] of [
      ['a', 'd'],
      ['a', 'z'],
      ['d', 'a'],
    ])
      assert.equal(
        await sendCommand(panel, `/api/addresses/${home}/move`, { to }),
        [404],
        `${home} to ${to}`,
      );
    assert.equal(await sendCommand(panel, '/api/addresses/a/move', {}), [400]);
  });

  it('accept a repeated move without moving the address back, and report a move that is refused', async () => {
    const refusal = requestErrors.PANEL_CONFLICT({ what: 'the address' });
    const panel = await openWatching({
      serve: (_, method) =>
        method === 'move' ? Promise.reject(refusal) : Promise.resolve(EMPTY_CONTROL[method]),
    });
    const asked = { service: 'b node', method: 'move', params: { homeNodeId: 'a' } };
    assert.equal(await sendCommand(panel, '/api/addresses/a/move', { to: 'a' }), [200, asked]);
    const refused = sendCommand(panel, '/api/addresses/a/move', { to: 'b' });
    await waitFor(
      'the second move is sent',
      () => panel.commands.filter(({ method }) => method === 'move').length === 2,
    );
    await panel.clock.advance(5000);
    assert.is((await refused)[0], 409);
    assert.equal(auditOf(panel), []);
  });

  it("send drain and undrain to the target node's call control, local or remote", async () => {
    const panel = await openWatching();
    const asked = (service: string, isDraining: boolean) => ({
      service,
      method: 'drain',
      params: { isDraining },
    });
    const drain = (node: string, isDraining: boolean): Promise<readonly unknown[]> =>
      sendCommand(panel, `/api/nodes/${node}/drain`, { isDraining });
    assert.equal(await drain('a', true), [200, asked('calls', true)]);
    assert.equal(await drain('b', true), [200, asked('b calls', true)]);
    assert.equal(await drain('b', false), [200, asked('b calls', false)]);
    assert.equal(auditOf(panel), [
      ['nodeDrained', 'a', 'done'],
      ['nodeDrained', 'b', 'done'],
      ['nodeOpened', 'b', 'done'],
    ]);
    assert.equal(await drain('z', true), [404]);
  });
});
