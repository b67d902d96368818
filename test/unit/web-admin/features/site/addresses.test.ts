/** The routes and the operation that change addresses, against a fake host service. */
import { addressErrors } from '#ops/addresses/errors.js';
import type { Operation } from '#ops/runner/plan.js';
import type { ApiResponse } from '#web-admin/http/contract.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { answerAddresses } from '#test/support/panel/example-addresses.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const REQUEST = { location: 'site', hosts: [{ hostId: 'a', address: '10.77.0.3' }], mayInterrupt: true };

async function open(t: TestContext) {
  const panel = await openPanel();
  t.defer(() => panel.server.close());
  answerAddresses(panel);
  const headers = panel.headers(await panel.logIn(['operations']));
  const get = async <T>(url: string) => (await panel.server.inject({ url, headers })).json<T>();
  const post = async (path: string, payload: object = {}) => {
    const response = await panel.server.inject({
      method: 'POST',
      url: `/api/addresses/${path}`,
      headers,
      payload,
    });
    return response.json<{ error?: { code: string } }>().error?.code ?? 'started';
  };
  const readLatest = async () => {
    const { latest } = await get<ApiResponse<'GET /api/addresses'>>('/api/addresses');
    const { steps } = await get<Operation>(`/api/operations/${latest?.operationId ?? ''}`);
    return { state: latest?.state, steps };
  };
  /** Returns the state of the change, and the code of its failure. */
  const run = async () => {
    await post('changes', REQUEST);
    await approvePending(panel);
    assert.is(await post('changes', REQUEST), 'started');
    const probe = async () => {
      const { state, steps } = await readLatest();
      if (state !== 'running') return [state, steps.find(({ failure }) => failure)?.failure?.code];
      await panel.clock.advance(5000);
      return notYet(steps);
    };
    return waitFor('the change has ended', probe, { deadlineMs: 30_000, intervalMs: 20 });
  };
  const asked = (name: string) =>
    panel.commands.filter(({ method }) => method === name).map(({ params }) => params['hostId']);
  return { panel, post, run, asked, readLatest };
}

spec('a change of addresses in the panel', { deadlineMs: 60_000 }, (it) => {
  it('needs an approval of exactly these addresses, and is audited', async (t) => {
    const { panel, post } = await open(t);
    assert.is(await post('changes', REQUEST), 'PANEL_APPROVAL_REQUIRED');
    await approvePending(panel);
    assert.is(await post('changes', { ...REQUEST, gateway: '10.77.0.66' }), 'PANEL_APPROVAL_REQUIRED');
    assert.is(await post('changes', REQUEST), 'started');
    const entries = panel.store.entries.filter(({ action }) => action === 'operationStarted');
    assert.match(JSON.stringify(entries), 'A: 10.77.0.1 → 10.77.0.3');
  });

  it("refuses a trunk's address", async (t) => {
    const { panel, post } = await open(t);
    const trunks = [{ id: 'main', host: '10.77.0.3', callsMax: 30 }];
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, trunks });
    await panel.live.refreshDirectory();
    const hosts = [{ hostId: 'b', serviceAddress: '10.77.0.3' }];
    assert.is(await post('check', { location: 'site', hosts }), 'CONFIG_INVALID');
    assert.is(await post('changes', REQUEST), 'CONFIG_INVALID');
  });

  it('is refused while a machine of another location cannot take part', async (t) => {
    const { panel, post } = await open(t);
    panel.answers.set('checkAddresses', ({ hostId }: { hostId: string }) =>
      hostId === 'd' ? Promise.reject(addressErrors.ADDRESSES_OUTDATED()) : { needsOwnSetup: false },
    );
    assert.is(await post('changes', REQUEST), 'ADDRESS_HOST_NOT_READY');
  });

  for (const [method, kind, code] of [
    ['tryAddresses', 'inUse', 'ADDRESS_IN_USE'],
    ['probeAddresses', 'unreachable', 'ADDRESS_UNREACHABLE'],
  ] as const)
    it(`ends every trial and changes nothing after ${code}`, async (t) => {
      const { panel, post, run, asked } = await open(t);
      panel.answers.set(method, { fault: { kind, subject: '10.77.0.3' } });
      assert.equal(await run(), ['unchanged', code]);
      assert.equal([asked('endAddressTrial'), asked('commitAddresses')], [['a', 'b', 'd'], []]);
      assert.is(await post('finish'), 'ADDRESSES_NOT_UNFINISHED');
    });

  it('can be finished after a machine has failed to move in time', async (t) => {
    const { panel, post, run, readLatest } = await open(t);
    panel.answers.set('syncHost', ({ hostId }: { hostId: string }) => ({ isCurrent: hostId !== 'b' }));
    assert.is((await run())[0], 'unfinished');
    const finish = async () => (await post('finish')) === 'started';
    await waitFor('the change is being finished', finish, { deadlineMs: 10_000 });
    assert.is((await readLatest()).steps[0]?.id, 'configureHost:a');
  });
});
