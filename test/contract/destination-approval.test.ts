/** One operator tries to redirect patient data and one-time codes, with the real routes and business process. */
import { createAdapter } from '../../appliance/business/his/adapters.js';
import type { ErrorBody } from '../../web-admin/http/endpoint.js';
import { BusinessNode, resetStore } from '../support/business/business-node.js';
import { fhirConfig, httpConfig, serveHttp, soapConfig } from '../support/business/web-adapters.js';
import { approvePending } from '../support/panel/approve-pending.js';
import { openPanel, type OpenedPanel } from '../support/panel/open-panel.js';
import { assert, spec } from '../support/spec.js';
import { startRqlited } from '../support/store/rqlited-group.js';

const WAITS = 'PANEL_APPROVAL_REQUIRED';

spec('a HIS or SMS destination', { deadlineMs: 30_000 }, (it, before) => {
  let node: BusinessNode;
  let panel: OpenedPanel;
  let operator: string;

  before({ deadlineMs: 30_000 }, async (t) => {
    const { client } = await startRqlited(t);
    await resetStore(client);
    node = new BusinessNode(t, client, createAdapter);
    panel = await openPanel({
      serve: async (_service, method, params) => await node.business.panelMethods[method]?.(params),
    });
    operator = await panel.logIn(['operations']);
  });

  async function post(url: string, payload: object): Promise<string> {
    const response = await panel.server.inject({
      method: 'POST',
      url,
      headers: panel.headers(operator),
      payload,
    });
    return response.json<{ error?: ErrorBody }>().error?.code ?? 'done';
  }

  const saveInterface = async (config: object) =>
    post('/api/his/interfaces', {
      config: { ...config, uses: [] },
      version: (await node.panel('interfaces')).version,
    });

  async function saveSms(changes: object): Promise<string> {
    const { settings, version } = await node.panel('smsSettings');
    return post('/api/sms/settings', { ...settings, ...changes, version });
  }

  /** Checks that `first` needs an approval that covers none of the variants, which need their own afterwards too. */
  async function approveOnly(
    save: typeof saveSms,
    first: object,
    ...variants: readonly object[]
  ): Promise<void> {
    const read = () => Promise.all([node.panel('interfaces'), node.panel('smsSettings')]);
    const stored = await read();
    assert.is(await save(first), WAITS);
    await approvePending(panel);
    for (const variant of variants)
      assert.is(await save({ ...first, ...variant }), WAITS, JSON.stringify(variant));
    assert.equal(await read(), stored);
    assert.is(await save(first), 'done');
    for (const variant of variants)
      assert.is(await save({ ...first, ...variant }), WAITS, JSON.stringify(variant));
    for (const isEnabled of [false, true]) assert.is(await save({ ...first, isEnabled }), 'done');
    assert.not.match(JSON.stringify([panel.identity.options.cache.approvals, panel.store.entries]), 's3cret');
  }

  for (const create of [fhirConfig, soapConfig, httpConfig]) {
    const config = create('https://his.example/a?key=s3cret');
    it(`of kind ${config.kind} is saved only as approved`, () =>
      approveOnly(
        saveInterface,
        { ...config, id: config.kind },
        { url: 'https://other.example/a?key=s3cret', isEnabled: false },
        { url: 'https://his.example/b?key=s3cret' },
        { url: 'https://his.example/a?key=mine' },
        ...(config.kind === 'fhir' ? [{ oauth: { tokenUrl: 'https://other.example', clientId: 'id' } }] : []),
      ));
  }

  it('of kind hl7 is saved only as approved, and invalid input files no request', async () => {
    const outbound = { host: 'his.example' };
    const config = { kind: 'hl7', id: 'hl7', name: 'HIS', outbound };
    assert.is(await saveInterface({ ...config, name: '' }), 'CONFIG_INVALID');
    const changes = [{ host: 'other.example' }, { port: 1 }, { isTls: false }];
    await approveOnly(
      saveInterface,
      config,
      ...changes.map((change) => ({ outbound: { ...outbound, ...change } })),
    );
  });

  it('for SMS is saved only as approved, and keeps its secret without a new approval', async () => {
    const gateway = {
      kind: 'http',
      url: 'https://sms.example/s3cret?to={number}&t={text}',
      secret: 's3cret',
    };
    const changes = [
      { url: 'https://other.example/?to={number}&t={text}' },
      { body: 'copyTo=13911112222' },
      { account: 'mine' },
      { secret: 'mine' },
      { kind: 'smpp', host: 'other.example', port: 2775 },
    ];
    const reportPortal = { url: 'https://other.example/{token}', key: 'ab'.repeat(32) };
    await approveOnly(
      saveSms,
      { gateway },
      { reportPortal },
      ...changes.map((change) => ({ gateway: { ...gateway, ...change } })),
    );
    assert.is(await saveSms({ perSecond: 5 }), 'done');
  });

  it('gets no saved secret in a connection test until it is approved', async (t) => {
    const [his, other] = [await serveHttp(t, () => ({})), await serveHttp(t, () => ({}))];
    const config = httpConfig(`${his.url}/hospital`, { id: 'tested' });
    await approveOnly(saveInterface, { ...config, secrets: { authorization: 's3cret' } });
    for (const url of [config.url, `${his.url}/tenant`, `${other.url}/other`])
      assert.is(await post('/api/his/test', { config: { ...config, url } }), 'done');
    const seen = [...his.received, ...other.received].map(
      ({ url, headers }) => `${url.pathname} ${headers.authorization}`,
    );
    assert.equal([...new Set(seen)], ['/hospital s3cret', '/tenant undefined', '/other undefined']);
  });
});
