/** The panel's part in syslog and SNMP, and the end of support. */
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { createServer } from 'node:tls';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import type { SupportedPart } from '#web-admin/features/site/end-of-support/schemas.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

async function open(t: TestContext) {
  const dataFolder = await mkdtemp(`${tmpdir()}/wardline-syslog-`);
  t.defer(() => rm(dataFolder, { recursive: true }));
  const files = makeLoopbackCertificate(dataFolder);
  const cert = await readFile(files.certificate, 'utf8');
  const received = { text: '' };
  const server = createServer({ cert, key: await readFile(files.key) }, (socket) => {
    socket.on('error', () => undefined);
    socket.setEncoding('utf8').on('data', (chunk: string) => (received.text += chunk));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => server.close());
  const syslog = { host: '127.0.0.1', port: (server.address() as AddressInfo).port, caCertificate: cert };
  const panel = await openPanel({ dataFolder });
  await panel.server.ready();
  /** Returns what has arrived during one run. */
  const forward = async (port = syslog.port) => {
    received.text = '';
    panel.answers.set('monitoringStatus', { syslog: { ...syslog, port }, journalProblem: null });
    await panel.tasks.find(({ name }) => name === 'syslog')!.run();
    return received.text;
  };
  return { panel, syslog, forward };
}

spec('syslog and SNMP in the panel', (it) => {
  it('tests a server once a second person has approved it, and keeps passwords out of the records', async (t) => {
    const { panel, syslog } = await open(t);
    const [first, second] = [await panel.logIn(['operations']), await panel.logIn(['operations'])];
    const send = (name: string, payload?: object) =>
      panel.server.inject({
        method: payload ? 'PUT' : 'DELETE',
        url: `/api/monitoring/${name}`,
        headers: panel.headers(first),
        ...(payload && { payload }),
      });
    const fieldOf = async (fault: object) =>
      (await send('syslog', { ...syslog, ...fault })).json<{ error: ErrorBody }>().error.fields?.[0]?.path;
    assert.is(await fieldOf({ caCertificate: 'nonsense' }), 'caCertificate');
    const faults = [{ caCertificate: '' }, { host: 'localhost' }, { port: 1 }];

    panel.answers.set('monitoringStatus', { isSnmpInstalled: true });
    const user = {
      user: 'nms',
      authProtocol: 'SHA',
      authPassword: 'hush-hush',
      privacyPassword: 'hush-hush',
    };
    const requests = [() => send('syslog', syslog), () => send('snmp', user), () => send('syslog')];
    for (const request of [
      ...requests,
      ...faults.map((fault) => () => send('syslog', { ...syslog, ...fault })),
    ])
      assert.match((await request()).body, /PANEL_APPROVAL_REQUIRED/);
    const headers = panel.headers(second);
    const approvals = (await panel.server.inject({ url: '/api/approvals', headers })).json<ApprovalView[]>();
    for (const { approvalId } of approvals)
      await panel.server.inject({
        method: 'POST',
        url: `/api/approvals/${approvalId}/decision`,
        headers,
        payload: { decision: 'approve' },
      });
    const fields = [];
    for (const fault of faults) fields.push(await fieldOf(fault));
    assert.equal(fields, ['caCertificate', 'host', 'host']);
    const otherCas = { ...syslog, caCertificate: syslog.caCertificate.repeat(2) };
    assert.match((await send('syslog', otherCas)).body, /PANEL_APPROVAL_REQUIRED/);
    for (const request of requests) assert.is((await request()).statusCode, 200);
    assert.is(panel.commands.filter(({ method }) => method === 'changeSetting').length, 3);
    assert.not.match(JSON.stringify([approvals, panel.store.entries]), 'hush-hush');
  });

  it('raises an alarm in an outage, and then sends each audit event once, without its patient', async (t) => {
    const { panel, forward } = await open(t);
    const hasAlarm = async () =>
      (await panel.live.snapshot()).alarms.some(({ code }) => code === 'syslogFailing');
    await panel.logIn(['operations']);
    const { accountId, name } = panel.identity.options.cache.accounts[0]!;
    // An outage counts from the first event that cannot be sent.
    panel.identity.audit(accountId, 'login', name, 'done', {});
    await forward(1);
    assert.is(await hasAlarm(), false);
    for (let count = 0; count < 1500; count += 1)
      panel.identity.audit(accountId, 'recordingAccessed', 'Zhang', 'done', {
        patient: 'Zhang',
        kind: 'Zhang',
      });
    panel.identity.audit('Zhang', 'approvalUsed', 'Zhang', 'refused', { kind: 'Zhang' });
    await panel.clock.advance(300_000);
    await forward(1);
    assert.is(await hasAlarm(), true);

    const text = await forward();
    assert.is(text.split(`"action":"recordingAccessed","outcome":"done","user":"${name}"}`).length - 1, 1500);
    assert.not.match(text, 'Zhang');
    assert.equal([await hasAlarm(), await forward()], [false, '']);
  });

  it('sends the start and the end of an alarm, with only the listed values', async (t) => {
    const { panel, forward } = await open(t);
    const alert = {
      alertId: 'a-1',
      code: 'testCallFails',
      severity: 'critical' as const,
      params: { number: '13800138000' },
      raisedBy: 'a',
      raisedWallMs: 0,
      clearedWallMs: null,
      acknowledgement: null,
      deliveries: [],
    };
    panel.alerts.history.merge([alert]);
    const text = await forward();
    assert.match(
      text,
      /\d+ <130>1 1970-01-01T00:00:00.000Z wardline-a wardline - alarm - \{.*"state":"critical".*\*/,
    );
    assert.not.match(text, '13800138000');
    panel.alerts.history.merge([{ ...alert, clearedWallMs: 1000 }]);
    assert.equal((await forward()).match(/"state":"\w+"/g), ['"state":"cleared"']);
  });
});

spec('the end of support', (it) => {
  it('dates each version in use, and names a machine that reports none', async () => {
    const panel = await openPanel();
    const versions = { debian: '12.13', node: 'v24.16.0', wardline: '1.3.0' };
    panel.answers.set('inspectHost', { versions, store: { version: 'v8.43.4' } });
    panel.answers.set('b inspectHost', {
      versions: { ...versions, debian: '13.2' },
      store: { problem: 'down' },
    });
    panel.clock.jumpWall(Date.parse('2028-06-30T12:00Z') - panel.clock.wallMs());
    const headers = panel.headers(await panel.logIn(['operations']));
    const { parts, silent } = (await panel.server.inject({ url: '/api/end-of-support', headers })).json<{
      parts: SupportedPart[];
      silent: string[];
    }>();
    assert.equal(
      parts.map(({ version, hostIds, lastDay, state }) => [version, hostIds.join(''), lastDay, state]),
      [
        ['12.13', 'a', '2028-06-30', 'ending'],
        ['13.2', 'b', '2030-06-30', 'supported'],
        ['v24.16.0', 'ab', '2028-04-30', 'ended'],
        ['v8.43.4', 'a', null, 'undated'],
        ['1.3.0', 'ab', null, 'undated'],
      ],
    );
    assert.equal(silent, ['d']);
  });
});
