/** A system administrator, who may see no patient, tries to read the HIS through a mapping. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { httpConfig, serveHttp, soapConfig, sqlConfig } from '#test/support/business/web-adapters.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const WAITS = 'PANEL_APPROVAL_REQUIRED';
const PHONE = '13911110007';
const ANSWER = `<R><Code>AA</Code><Row><ID>A1</ID><BR>P7</BR><KS>精神科</KS><SJ>${PHONE}</SJ><T>2027-01-02 08:00</T></Row></R>`;
const SPELLED = "concat('x', translate(../Row[KS='精神科'][1]/SJ, '0123456789', ' ,./:~+()-'), 'x')";
const TEST = { name: 'test', template: '<ping/>' };
const LIST = {
  name: 'pollAppointments',
  template: '<list day="{{from}}"/>',
  itemsPath: '//Row',
  fields: { id: 'ID', patientId: 'BR', start: 'T', status: "'1'" },
  statuses: { booked: '1' },
};
const FIND = {
  name: 'findPatients',
  template: '<q>{{phone}}</q>',
  itemsPath: '//Row',
  fields: { id: 'BR', phones: 'SJ' },
};

spec("an operator's own expression", { deadlineMs: 60_000 }, (it, before) => {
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
    operator = await panel.logIn(['systemAdministrator']);
  });

  async function post(path: string, payload: object): Promise<string> {
    const headers = panel.headers(operator);
    return (await panel.server.inject({ method: 'POST', url: `/api/his/${path}`, headers, payload })).body;
  }

  const save = async (config: object) =>
    post('interfaces', { config, version: (await node.panel('interfaces')).version });
  const lastRequest = () =>
    panel.identity.options.cache.approvals
      .filter(({ state }) => state === 'pending')
      .map(({ summary }) => summary)
      .join();

  /** The interface is disabled, so that only samples and tests reach the HIS. */
  async function open(t: TestContext, id: string, secrets: object = { password: 's3cret' }) {
    const his = await serveHttp(t, () => ({ body: ANSWER }));
    const { payloadPath, ...base } = soapConfig(his.url, { id, uses: [], isEnabled: false, username: 'u' });
    const config = { ...base, resultPath: '/R/Code', operations: [TEST, LIST, FIND] };
    await node.panel('putInterface', { config: { ...config, secrets }, by: 'test' });
    const withList = (changes: object) => ({ ...config, operations: [TEST, { ...LIST, ...changes }, FIND] });
    return { his, config, withList };
  }

  for (const [id, secrets] of [
    ['saved', { password: 's3cret' }],
    ['open', {}],
  ] as const)
    it(`does not run in a sample of the interface "${id}", wherever it stands`, async (t) => {
      const { his, config, withList } = await open(t, id, secrets);
      for (const draft of [
        withList({ fields: { ...LIST.fields, id: SPELLED } }),
        withList({ itemsPath: "//Row[starts-with(SJ, '139')]" }),
        withList({ statuses: { booked: '2' } }),
        withList({ translations: { period: 'AM=08:00-12:00' } }),
        withList({ template: '<list day="{{from}}" clinic="精神科"/>' }),
        { ...config, resultPath: 'substring(//SJ, 1, 5)' },
        { ...withList({ itemsPath: '//Row[1]' }), id: 'copy', secrets: { password: 's3cret' } },
      ]) {
        assert.match(await post('sample', { config: draft, index: 1 }), WAITS);
        assert.match(await save(draft), WAITS);
      }
      assert.is(his.received.length, 0);
      assert.match(await post('sample', { config, index: 1 }), '"count":1');
    });

  it('does not spell a value in the result code of a connection test', async (t) => {
    const { his, config, withList } = await open(t, 'tested');
    for (const changes of [
      { resultPath: 'substring(//SJ, 7, 5)' },
      { operations: [{ ...TEST, template: '<cancel id="A1"/>' }] },
    ])
      assert.match(await post('test', { config: { ...config, ...changes } }), 'no request is sent');
    assert.is(his.received.length, 0);
    assert.match(await post('test', { config: withList({ itemsPath: '//Other' }) }), 'was accepted');
    assert.equal(
      his.received.map(({ headers }) => headers.authorization),
      [`Basic ${btoa('u:s3cret')}`],
    );
  });

  it('runs once after a second person has seen it, and the same holds for a question about a person', async (t) => {
    const { his, config, withList } = await open(t, 'approved');
    const draft = { config: withList({ fields: { ...LIST.fields, id: 'KS' } }), index: 1 };
    const question = { config, index: 2, input: PHONE };
    for (const [body, shown] of [
      [draft, 'operations.pollAppointments.fields.id: ID → KS'],
      [question, 'phone: …0007'],
    ] as const) {
      assert.match(await post('sample', body), WAITS);
      assert.match(lastRequest(), shown);
      await approvePending(panel);
      assert.match(await post('sample', { ...body, input: '13900000007' }), WAITS);
      assert.match(await post('sample', body), '"count":1');
      assert.match(await post('sample', body), WAITS);
    }
    assert.match(await save(draft.config), WAITS);
    assert.is(his.received.length, 2);
    assert.not.match(JSON.stringify([panel.identity.options.cache.approvals, panel.store.entries]), PHONE);
  });

  it('runs freely on a pasted answer', async (t) => {
    const { his, withList } = await open(t, 'pasted');
    const operations = [{ ...FIND, template: undefined, path: '?q={{phone}}', itemsPath: '$[*]' }];
    const views = sqlConfig({ engine: 'mysql', host: 'his.example', port: 3306 });
    for (const [config, index, answer] of [
      [withList({ itemsPath: '/R/Row' }), 1, ANSWER],
      [{ ...httpConfig(his.url), operations }, 0, JSON.stringify([{ BR: 'P7', SJ: PHONE }])],
      [views, 0, `ID\tPHONE\r\nP7\t${PHONE}\r\n`],
    ] as const)
      assert.match(await post('sample', { config, index, answer }), /"count":1.*"text":"x#".*"problem":null/);
    assert.is(his.received.length, 0);
  });

  it('cannot switch off the identity check of a request', async () => {
    const request = { id: 'bill', path: '/bill', needsIdentity: true };
    const config = {
      ...httpConfig('https://his.example', { id: 'flows', isEnabled: false }),
      requests: [request],
    };
    await node.panel('putInterface', { config, by: 'test' });
    assert.match(await save({ ...config, requests: [{ ...request, needsIdentity: false }] }), WAITS);
    assert.match(lastRequest(), 'requests.bill.needsIdentity: true → false');
  });
});
