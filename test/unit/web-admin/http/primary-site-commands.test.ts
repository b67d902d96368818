/** The host name of the panel may lead to any node, the DR site among them (continuity rule 26). */
import type { NodeSnapshot } from '../../../../web-admin/site-state/node-snapshot.js';
import { EMPTY_CONTROL, FRESH, openPanel, type OpenedPanel } from '../../../support/panel/open-panel.js';
import { assert, spec } from '../../../support/spec.js';

const snapshot = async (nodeId: string): Promise<NodeSnapshot> => ({
  nodeId,
  atWallMs: 0,
  report: FRESH,
  approvals: [],
  revocations: [],
  control: EMPTY_CONTROL as unknown as NodeSnapshot['control'],
});

/** @param peer of the nodes that answer */
async function openAt(nodeId: string, peer?: typeof snapshot): Promise<OpenedPanel> {
  const panel = await openPanel({ nodeId, ...(peer === undefined ? {} : { peer }) });
  panel.live.start();
  await panel.clock.advance(0);
  panel.live.stop();
  return panel;
}

/** @returns who was ordered */
async function orderTest(panel: OpenedPanel): Promise<string | undefined> {
  const headers = panel.headers(await panel.logIn(['operations']));
  const payload = { number: '+861065129120', trunk: 'telecom' };
  await panel.server.inject({ method: 'POST', url: '/api/test-calls', headers, payload });
  return panel.orders.find(({ method }) => method === 'runTestCall')?.service;
}

spec('a page that is served by the DR site', (it) => {
  it('has calls and seats ordered at the house, as long as a node of it answers', async () => {
    assert.is(await orderTest(await openAt('d', snapshot)), 'a calls');
    assert.is(await orderTest(await openAt('d')), 'calls');
    assert.is(await orderTest(await openAt('b', snapshot)), 'calls');
  });
});

spec('a dry run', (it) => {
  it('that was begun at one node is read at another; of several the latest', async () => {
    const panel = await openAt('a', snapshot);
    const headers = panel.headers(await panel.logIn(['operations']));
    const read = async (): Promise<unknown> =>
      (await panel.server.inject({ url: '/api/routing/dry-run', headers })).json();
    panel.answers.set('b routingDryRun', null);
    panel.answers.set('d routingDryRun', null);
    assert.equal(await read(), { dryRun: null });
    panel.answers.set('b routingDryRun', { version: 2, startedWallMs: 2000 });
    assert.equal(await read(), { dryRun: { version: 2, startedWallMs: 2000 } });
    panel.answers.set('routingDryRun', { version: 3, startedWallMs: 3000 });
    assert.equal(await read(), { dryRun: { version: 3, startedWallMs: 3000 } });
  });
});
