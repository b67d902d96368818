/** One operator tries to redirect patient data and one-time codes, with the real routes and business process. */
import { addCallbackToken, readSmsSettings } from '#appliance/business/channels/sms/index.js';
import { readSurveySettings, saveSurveySettings } from '#appliance/business/channels/programmes/index.js';
import { readConsentSettings, saveConsentSettings } from '#appliance/business/patients/consents/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import {
  fhirConfig,
  httpConfig,
  serveHttp,
  soapConfig,
  sqlConfig,
} from '#test/support/business/web-adapters.js';
import { pushConfig } from '#test/support/his/pushed-messages.js';
import { approveUnkept } from '#test/support/panel/approve-pending.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const WAITS = 'PANEL_APPROVAL_REQUIRED';

spec('a HIS or SMS destination', { deadlineMs: 30_000 }, (it, before) => {
  let node: BusinessNode;
  let panel: OpenedPanel;
  let operator: string;

  before({ deadlineMs: 30_000 }, async (t) => {
    const client = await openTestStore(t);
    await resetStore(client);
    node = new BusinessNode(t, client, createAdapter);
    panel = await openPanel({
      database: client,
      serve: async (_service, method, params) => await node.business.panelMethods[method]?.(params),
    });
    operator = await panel.logIn(['operations', 'dutyManager']);
  });

  async function post(url: string, payload: object, method: 'POST' | 'PUT' = 'POST'): Promise<string> {
    const response = await panel.server.inject({
      method,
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
    const { settings, version } = await readSmsSettings(node.admin);
    return post('/api/sms/settings', { ...settings, ...changes, version });
  }

  /** Checks that `first` needs an approval that covers none of the variants, which need their own afterwards too. */
  async function approveOnly(
    save: typeof saveSms,
    first: object,
    ...variants: readonly object[]
  ): Promise<void> {
    const read = () => Promise.all([node.panel('interfaces'), readSmsSettings(node.admin)]);
    const stored = await read();
    assert.is(await save(first), WAITS);
    await approveUnkept(panel);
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

  it('of kind hl7 takes a feed only from approved senders', async () => {
    const feedFrom = (...sources: string[]) => ({ inbound: { port: 2575, isTls: false, sources } });
    const config = { kind: 'hl7', id: 'feed', name: 'HIS', ...feedFrom('10.0.0.1', '10.0.0.2') };
    await approveOnly(saveInterface, config, feedFrom('10.0.0.1', '10.0.0.66'), feedFrom('10.0.0.0/24'));
    assert.is(await saveInterface({ ...config, ...feedFrom('10.0.0.1') }), 'done');
  });

  it('of kind sql is saved only with the approved account, queries and columns', async () => {
    const config = sqlConfig({ engine: 'mysql', host: 'his.example', port: 3306 }, { id: 'views' });
    const [query] = config.operations;
    const withFields = (more: object) => ({
      operations: [{ ...query, fields: { ...query!.fields, ...more } }],
    });
    const changes = [
      { host: 'other.example' },
      { port: 1 },
      { name: 'other' },
      { username: 'sa' },
      { isTls: true },
    ];
    await approveOnly(
      saveInterface,
      config,
      ...changes.map((change) => ({ database: { ...config.database, ...change } })),
      {
        operations: [{ ...query, template: "SELECT * FROM v_patient WHERE phone = {{phone}} OR id = 'VIP'" }],
      },
      withFields({ phones: "'13911112222'" }),
      withFields({ birthDate: "'1980-01-01'" }),
      withFields({ regionCode: 'region' }),
    );
    assert.match(JSON.stringify(panel.identity.options.cache.approvals), "OR id = 'VIP'");
  });

  it('shows patients only the approved fields of reports and appointments', async () => {
    const config = sqlConfig({ engine: 'mysql', host: 'his.example', port: 3306 }, { id: 'views' });
    const template = 'SELECT * FROM v WHERE patient = {{patientId}}';
    const withFields = (report: object, appointment: object) => ({
      operations: [
        ...config.operations,
        {
          name: 'listReports',
          template,
          fields: { id: 'id', patientId: 'patient', name: 'name', time: 'time', status: 's', ...report },
          statuses: { final: '1' },
        },
        {
          name: 'listAppointments',
          template,
          fields: { id: 'id', patientId: 'patient', start: 'time', status: 's', ...appointment },
          statuses: { booked: '1' },
        },
      ],
    });
    await approveOnly(
      saveInterface,
      { ...config, ...withFields({}, {}) },
      withFields({ critical: "'否'" }, {}),
      withFields({ sensitive: "'否'" }, {}),
      withFields({}, { location: "'请加微信缴费'" }),
    );
  });

  it('takes pushed events only from approved senders', async () => {
    const config = pushConfig(2584);
    await approveOnly(
      saveInterface,
      config,
      { inbound: { ...config.inbound, sources: ['10.0.0.66'] } },
      { payloadPath: '//other' },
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
      { hasCountryCode: true },
      { kind: 'smpp', host: 'other.example', port: 2775 },
    ];
    const reportPortal = { url: 'https://other.example/{token}', key: 'ab'.repeat(32) };
    await approveOnly(
      saveSms,
      { gateway },
      { reportPortal },
      { reportPortal: { ...reportPortal, validMinutes: 31 } },
      ...changes.map((change) => ({ gateway: { ...gateway, ...change } })),
    );
    assert.is(await saveSms({ perSecond: 5 }), 'done');
  });

  it('for SMS shows its approver where a request would send the codes, but no token', async () => {
    const url = 'https://sms.example/send?to={number}&t={text}&dlr={token}';
    const gateway = { kind: 'http', url, secret: 's3cret', callbackSources: ['10.0.0.1'] };
    await approveOnly(saveSms, { gateway });
    const token = await addCallbackToken(node.admin, 'test');
    const reportPortal = {
      url: 'https://portal.example/go?to=https://mine.example/{token}',
      key: 'ab'.repeat(32),
    };
    for (const [change, line] of [
      [
        { url: url.replace('{number}', '{number},13911112222') },
        '?to={number},13911112222&t={text}&dlr={token}',
      ],
      [{ url: url.replace('{text}', '{text}{token}{secret}') }, '&t={text}{token}{secret}&'],
      [{ body: '{"cc":"13911112222",\n"key":"s3cret"}' }, 'body: {"cc":"13911112222", ⏎ "key":"…"}'],
      [{ replyFromName: 'text' }, 'replyFromName: text'],
      [{ callbackSources: ['10.0.0.2'] }, 'callbackSources: 10.0.0.1 → 10.0.0.2'],
      [{ secret: 'other-s3cret', authorization: 'Bearer s3cret' }, 'secret: ******** → ********'],
      [{}, `reportPortal: ${reportPortal.url}`],
    ] as const) {
      assert.is(await saveSms({ gateway: { ...gateway, ...change }, reportPortal }), WAITS);
      const subjects = panel.identity.options.cache.approvals.map(({ summary }) => summary);
      assert.match(subjects.join('\n'), line);
      await approveUnkept(panel);
    }
    const kept = JSON.stringify([panel.identity.options.cache.approvals, panel.store.entries]);
    for (const secret of ['s3cret', token.slice(-8)]) assert.not.match(kept, secret);
  });

  it('gets no saved secret in a connection test until it is approved', async (t) => {
    const [his, other] = [await serveHttp(t, () => ({})), await serveHttp(t, () => ({}))];
    const config = fhirConfig(`${his.url}/hospital`, { id: 'tested', uses: [] });
    await approveOnly(saveInterface, { ...config, secrets: { authorization: 's3cret' } });
    for (const url of [config.url, `${his.url}/tenant`, `${other.url}/other`])
      assert.is(await post('/api/his/test', { config: { ...config, url } }), 'done');
    const seen = [...his.received, ...other.received].map(
      ({ url, headers }) => `${url.pathname} ${headers.authorization}`,
    );
    assert.equal(
      [...new Set(seen)],
      ['/hospital/metadata s3cret', '/tenant/metadata undefined', '/other/metadata undefined'],
    );
  });

  it('cannot be left through the path of a request', async () => {
    const config = httpConfig('https://his.example/hospital', { id: 'paths' });
    await approveOnly(saveInterface, config);
    const save = (path: string) => saveInterface({ ...config, requests: [{ id: 'read', path }] });
    for (const path of ['/../tenant', '/a/%2E%2e/.%2e/tenant', '/..\\tenant', '/..;/tenant'])
      assert.is(await save(path), 'CONFIG_INVALID', path);
    assert.is(await save('/v1.2/queue.json'), WAITS);
  });

  it('gets the saved SOAP password only in the approved place', async (t) => {
    const echo = await serveHttp(t, ({ body }) => ({ body }));
    const config = soapConfig(echo.url, { id: 'echo' });
    await approveOnly(saveInterface, { ...config, secrets: { password: 's3cret' } });
    const operations = [{ name: 'test', template: '<id>{{password}}</id>' }];
    for (const change of [{ operations }, { envelope: '<e id="{{password}}">{{message}}</e>' }]) {
      assert.is(await post('/api/his/test', { config: { ...config, ...change, uses: [] } }), 'done');
      assert.not.match(echo.received.map(({ body }) => String(body)).join(), 's3cret');
      assert.is(await saveInterface({ ...config, ...change }), WAITS);
    }
  });

  it('is not the only kind whose saved secret is withheld from a new CA', async () => {
    const [url, secret] = ['https://service.example/a', 's'.repeat(20)];
    const [caCertificate, own] = ['hospital', 'own'].map((name) => createClusterCa(name).certificate);
    const { channels } = panel.alerts;
    const channel = (fields: { kind: 'email' | 'wecom'; [field: string]: unknown }) => (more: object) =>
      channels.save(
        { name: 'Duty', language: 'en', severity: 'warning', isEnabled: false, ...fields, ...more },
        channels.all.find(({ kind }) => kind === fields.kind),
      );
    const mail = channel({
      kind: 'email',
      host: 'mail.example',
      port: 465,
      security: 'tls',
      username: 'u',
      from: 'a@b.cn',
      to: ['a@b.cn'],
    });
    const survey = async (more: object) => {
      const { settings, version } = await readSurveySettings(node.admin);
      const links = { ...settings.links, isOutside: true, url, ...more };
      await saveSurveySettings(node.admin, { settings: { ...settings, links }, version, by: 'test' });
    };
    const signing = async (more: object) => {
      const { version } = await readConsentSettings(node.admin);
      const settings = {
        provider: 'remote',
        serviceUrl: url,
        credentialId: 'c',
        timeStampUrl: url,
        trustedRoots: caCertificate,
        ...more,
      } as ConsentSettings;
      await saveConsentSettings(node.admin, { settings, version, by: 'test' });
    };
    const registry = async (more: object) => {
      assert.is(await post('/api/qualifications/registry', { url, ...more }, 'PUT'), 'done');
    };
    const leaked: string[] = [];
    for (const [save, secrets] of [
      [mail, { password: secret }],
      [channel({ kind: 'wecom' }), { url }],
      [survey, { key: secret }],
      [signing, { password: secret, pin: secret, timeStampPassword: secret }],
      [registry, { authorization: secret }],
    ] as const) {
      await save({ caCertificate, ...secrets });
      await save({ caCertificate });
      await save({ caCertificate: own }).then(
        () => leaked.push(...Object.keys(secrets)),
        () => undefined,
      );
      await save({ caCertificate: own, ...secrets });
    }
    assert.equal(leaked, []);
  });
});
