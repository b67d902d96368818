/** Tests the panel's routes for HIS interfaces against prepared answers of the business process. */
import { configErrors } from '#cluster/schema/errors.js';
import { BusinessMonitor } from '#web-admin/features/patients/his/business-monitor.js';
import { configOf, initialValuesOf } from '#web-admin/features/patients/his/model/form-values.js';
import { maskMessage } from '#web-admin/features/patients/his/model/mask-message.js';
import { checkInterfaces } from '#web-admin/features/patients/his/upgrade-check.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import { fhirConfig } from '#test/support/business/web-adapters.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const REPORT =
  'MSH|^~\\&|LIS||||20270301||ORU^R01|7|P|2.5\rPID|1||P1^^^HIS||Wang^芳\rOBX|1|TX|||HIV=positive';

spec('HIS interface routes', (it, before) => {
  let panel: OpenedPanel;
  const send = async (role: string, url: string, payload?: object) => {
    const headers = panel.headers(await panel.logIn([role]));
    return panel.server.inject({ url, headers, ...(payload && { method: 'POST', payload }) });
  };
  const lastAudit = () =>
    panel.store.entries.map(({ action, subject, detail }) => ({ action, subject, detail })).at(-1);

  before(async () => {
    panel = await openPanel();
  });

  it('audits a change without its secrets, and passes on the invalid fields of a test', async () => {
    const config = fhirConfig('https://his/fhir?key=s3cret', { secrets: { authorization: 's3cret' } });
    panel.answers.set('checkInterface', { newDestination: null });
    panel.answers.set('putInterface', { version: 1, interfaces: [{ config, secretNames: [] }] });
    assert.is((await send('operations', '/api/his/interfaces', { config, version: 0 })).statusCode, 200);
    assert.equal(lastAudit(), {
      action: 'interfaceSaved',
      subject: 'his',
      detail: {
        interfaceKind: 'fhir',
        destination: 'https://his/fhir',
        interfaceUses: 'patients',
        state: 'enabled',
      },
    });
    const problems = [{ path: 'url', problem: 'is missing', fix: 'Enter a URL.' }];
    panel.answers.set('testInterface', () => {
      throw configErrors.CONFIG_INVALID({ config: 'interface', count: 1, list: '', problems });
    });
    const response = await send('operations', '/api/his/test', { config: {} });
    assert.equal(response.json<{ error: { fields: unknown } }>().error.fields, problems);
  });

  it('lets only a compliance officer open and resolve a held message, and audits the decision', async () => {
    panel.answers.set('resolveReview', { patientRefs: ['ref'] });
    const decision = { action: 'assign', reason: 'checked' };
    const resolve = (role: string, body: object) => send(role, '/api/his/reviews/7/resolve', body);
    assert.is((await send('operations', '/api/his/reviews/7/reveal', { reason: 'curious' })).statusCode, 403);
    assert.is((await resolve('operations', { ...decision, patientId: 'P1' })).statusCode, 403);
    assert.match((await resolve('complianceOfficer', decision)).body, '"path":"patientId"');
    assert.is((await resolve('complianceOfficer', { ...decision, patientId: 'P1' })).statusCode, 200);
    assert.equal(lastAudit(), {
      action: 'hisReviewAssigned',
      subject: '7',
      detail: { patient: 'ref', reason: 'checked' },
    });
  });

  it('shows the values of a message only to a compliance officer with a reason, and audits both views', async () => {
    panel.answers.set('messageContent', { request: REPORT });
    assert.not.match((await send('operations', '/api/his/messages/7')).body, /Wang|HIV/);
    assert.is(lastAudit()?.action, 'hisMessageOpened');
    const reveal = (role: string, reason: string) => send(role, '/api/his/messages/7/reveal', { reason });
    assert.is((await reveal('systemAdministrator', 'curious')).statusCode, 403);
    assert.is((await reveal('complianceOfficer', ' ')).statusCode, 400);
    assert.equal((await reveal('complianceOfficer', 'complaint 12')).json(), { request: REPORT });
    assert.equal(lastAudit(), {
      action: 'hisMessageRevealed',
      subject: '7',
      detail: { reason: 'complaint 12' },
    });
  });
});

spec('the business monitor', (it) => {
  it('raises the alarms of the process, and keeps them while it restarts', async () => {
    let isUp = true;
    const alarms = [{ code: 'hisInterfaceDown', detail: 'his' }] as const;
    const monitor = new BusinessMonitor('a', async () => {
      if (!isUp) throw new Error('down');
      return { nodeId: 'a', interfaces: [], patientCount: 0, alarms };
    });
    const poll = async (times: number) => {
      for (let count = 0; count < times; count++) await monitor.poll();
      return monitor.alarms();
    };
    const raised = [
      { code: 'business.hisInterfaceDown', severity: 'warning', params: { node: 'a', detail: 'his' } },
    ];
    assert.equal(await poll(1), raised);
    isUp = false;
    assert.equal([await poll(3), await poll(1)], [raised, []]);
  });

  it('names no node for withheld notices and stopped sessions, so that a pair lists each once', async () => {
    const alarms = ['campaignNoticesWithheld', 'clinicSessionStopped'].map((code) => ({ code, detail: 'x' }));
    const monitor = new BusinessMonitor('a', async () => ({
      nodeId: 'a',
      interfaces: [],
      patientCount: 0,
      alarms,
    }));
    await monitor.poll();
    assert.equal(
      monitor.alarms().map(({ params }) => params),
      [{ detail: 'x' }, { detail: 'x' }],
    );
  });
});

spec('the interface check of an upgrade', (it) => {
  it('fails only for an interface that worked before and does not recover', async () => {
    const { live, clock } = await openPanel();
    let working = ['his'];
    const commands = commandsOver(async () => ({
      tests: ['his', 'lab'].map((id) => ({ id, isOk: working.includes(id), detail: '' })),
    }));
    const check = checkInterfaces({
      live,
      clock,
      commands,
      settings: { node: 'a' },
    } as unknown as RouteParts);
    const context = { operationId: 'a-1', params: {}, findings: {}, signal: new AbortController().signal };
    const before = await check.before(context);
    assert.equal([before['interfacesWorking'], before['interfacesFailing']], ['his@a', 'lab@a']);
    const after = async (recovered: string[]): Promise<unknown> => {
      working = [];
      const result = check.after(context, before).catch((error: unknown) => (error as Error).message);
      await clock.advance(60_000);
      working = recovered;
      await clock.advance(90_000);
      return result;
    };
    assert.equal(await after(['his']), before);
    assert.match(String(await after(['lab'])), /fail now: his@a$/);
  });
});

spec('message masking', (it) => {
  it('keeps the structure and no value', () => {
    const cases = [
      [REPORT, 'MSH|^~\\&|LIS||||20270301||ORU^R01|7|P|2.5\nPID|*||*^^^*||*^*\nOBX|*|*|||*'],
      [
        'GET https://his/fhir/Patient/p1?phone=138&_count=100\n\n',
        'GET https://his/*/Patient/*?phone=*&_count=*',
      ],
      [
        'HTTP 200\n\n{"status":"final","a":["Wang \\": x",138],"b":"cut off: Wang',
        'HTTP 200\n\n{"status":"final","a":[*,*],"b":*',
      ],
      ['<a b="Wang">&lt;c d=&quot;138&quot;&gt;HIV=yes 芳</a>', '<a b="*">&lt;c d=&quot;*&quot;&gt;* *</a>'],
      ['HTTP 502\n\nWang 138', 'HTTP 502\n\n*'],
      ['MSH|^~\\&\rOBX|1|Tests:\rHIV|positive', 'MSH|^~\\&\nOBX|*|*\n*|*'],
    ] as const;
    for (const [request, masked] of cases) assert.is(maskMessage({ request }).request, masked);
    assert.is(maskMessage({ request: '', problem: 'PID-7 is "Wang" 19741225 芳' }).problem, 'PID-7 is * * *');
  });
});

spec('interface form values', (it) => {
  it('keep an empty secret, remove a ticked one, and leave out empty fields', () => {
    const values = {
      ...initialValuesOf('fhir', { url: ' https://his ', patientIdSystem: '', deadlineMs: null }),
      secrets: { clientSecret: '', authorization: ' x ' },
      removed: { privateKey: true, clientSecret: false },
    };
    assert.equal(configOf('fhir', values), {
      kind: 'fhir',
      url: 'https://his',
      secrets: { authorization: ' x ', privateKey: '' },
    });
  });
});
