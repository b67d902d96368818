/** Tests operator commands: each must reach the responsible node and be recorded in the audit log. */
import { panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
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

async function openWatching(): Promise<OpenedPanel> {
  const panel = await openPanel();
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
  it("send an address move to the address's current owner", async () => {
    const panel = await openWatching();
    const asked = { service: 'node', method: 'move', params: { homeNodeId: 'a' } };
    assert.equal(await sendCommand(panel, '/api/addresses/a/move'), [200, asked]);
    assert.equal(auditOf(panel), [['addressMoved', 'a', 'done']]);
    assert.equal(await sendCommand(panel, '/api/addresses/b/move'), [404], 'the address has no owner');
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
