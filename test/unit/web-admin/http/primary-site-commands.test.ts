/** The panel's host name may resolve to any node, including the DR site (continuity rule 26). */
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import {
  EMPTY_CONTROL,
  FRESH,
  IDLE_PANEL,
  panelWith,
  type OpenedPanel,
} from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('routing', 'test-calls');

const snapshot = async (nodeId: string): Promise<NodeSnapshot> => ({
  nodeId,
  atWallMs: 0,
  report: FRESH,
  ...IDLE_PANEL,
  control: EMPTY_CONTROL as unknown as NodeSnapshot['control'],
});

/**
 * Opens a panel on the given node and polls its peers once.
 * @param peer Returns the snapshots of the other nodes; without it they are unreachable.
 */
async function openAt(nodeId: string, peer?: typeof snapshot): Promise<OpenedPanel> {
  const panel = await openPanel({ nodeId, ...(peer === undefined ? {} : { peer }) });
  panel.live.start();
  await panel.clock.advance(0);
  panel.live.stop();
  return panel;
}

/**
 * Requests a test call.
 * @returns The node and service that received the command.
 */
async function requestTestCall(panel: OpenedPanel): Promise<string | undefined> {
  const headers = panel.headers(await panel.logIn(['operations']));
  const payload = { number: '+861065129120', trunk: 'telecom' };
  await panel.server.inject({ method: 'POST', url: '/api/test-calls', headers, payload });
  return panel.commands.find(({ method }) => method === 'runTestCall')?.service;
}

spec('panel served by the DR site', (it) => {
  it('forwards call and seat commands to the primary site while one of its nodes responds', async () => {
    assert.is(await requestTestCall(await openAt('d', snapshot)), 'a calls');
    assert.is(await requestTestCall(await openAt('d')), 'calls');
    assert.is(await requestTestCall(await openAt('b', snapshot)), 'calls');
  });
});

spec('routing dry run', (it) => {
  it('can be read on any node, which returns the latest one', async () => {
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
