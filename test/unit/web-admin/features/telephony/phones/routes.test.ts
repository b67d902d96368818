import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

async function open(t: TestContext) {
  const panel = await openPanel();
  t.defer(() => panel.server.close());
  panel.answers.set('changeDevices', { version: 2, phones: [] });
  const post = async (role: string, path: string, payload: object): Promise<number> => {
    const headers = panel.headers(await panel.logIn([role]));
    const url = `/api/devices/${path}`;
    return (await panel.server.inject({ method: 'POST', url, headers, payload })).statusCode;
  };
  const changes = () =>
    panel.commands.flatMap(({ method, params }) =>
      method === 'changeDevices' ? (params as { change: object }).change : [],
    );
  return { panel, post, changes };
}

spec('admitting blocked audio', (it) => {
  it('adds only what an operator has seen, and what a node reports', async (t) => {
    const { panel, post, changes } = await open(t);
    panel.answers.set('blockedAudio', [
      { setting: 'phoneNetworks', address: '10.9.0.7', party: '8001' },
      { setting: 'phoneNetworks', address: '203.0.113.66', party: '8002' },
    ]);
    const admit = (role: string, ...networks: string[]) => post(role, 'blocked-audio/admit', { networks });
    assert.is(await admit('supervisor', '10.9.0.7'), 403);
    assert.is(await admit('operations', '10.9.0.7', '10.0.0.0/8'), 409);
    assert.equal(changes(), []);

    assert.is(await admit('operations', '10.9.0.7'), 200);
    assert.equal(changes(), [
      {
        kind: 'admitMedia',
        admissions: [{ setting: 'phoneNetworks', network: '10.9.0.7', parties: ['8001'] }],
      },
    ]);
  });
});
