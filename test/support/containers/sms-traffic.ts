/** An SMS gateway beside a site of containers, with a campaign that outlasts the test and a client that has an API key. */
import { spawn } from 'node:child_process';
import { inNamespace } from '#ops/tooling/lab/shell.js';
import { assert, type TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import type { ContainerSite } from './container-site.js';
import { PANEL_URL, SLOW, type Operator } from './operator.js';

/** At one SMS a second. */
const RECIPIENTS = 3000;
const GATEWAY = `require('node:http').createServer(({ url }, response) => {
  console.log(new URL(url, 'http://gateway').searchParams.get('to'));
  response.end('ok');
}).listen(8080, '10.77.0.254')`;

type Staff = Readonly<
  Record<'operator' | 'colleague' | 'dutyManager' | 'complianceOfficer' | 'securityAdministrator', Operator>
>;

/** Sends a request that needs a second person, has it approved, and sends it again. */
function withApproval<T>(approver: Operator, kind: string, send: () => Promise<T>): Promise<T> {
  return send().catch(async (error: unknown) => {
    const request = (await approver.call('GET /api/approvals')).find(
      (one) => one.kind === kind && one.state === 'pending',
    );
    if (request === undefined) throw error;
    await approver.call(
      'POST /api/approvals/:approvalId/decision',
      { decision: 'approve' },
      request.approvalId,
    );
    return send();
  });
}

async function enableSms({ operator, colleague }: Staff): Promise<void> {
  const { settings, version } = await operator.call('GET /api/sms/settings');
  const gateway = { kind: 'http', url: 'http://10.77.0.254:8080/?to={number}&text={text}' };
  const body = { ...settings, version, gateway, isEnabled: true, signature: '示范医院', perSecond: 1 };
  await withApproval(colleague, 'smsDestination', () => operator.call('POST /api/sms/settings', body));
}

async function startCampaign({ dutyManager, complianceOfficer }: Staff): Promise<string> {
  const numbers = Array.from({ length: RECIPIENTS }, (_, index) => 13_911_110_000 + index);
  const { id } = await dutyManager.call('POST /api/campaigns', {
    name: '复诊提醒',
    kind: 'list',
    channels: ['sms'],
    smsText: '请按时复诊。退订回TD',
    attemptsMax: 1,
    retryMinutes: 60,
    validHours: 24,
    csvBase64: Buffer.from(['number', ...numbers].join('\n')).toString('base64'),
  });
  const start = () => dutyManager.call('POST /api/campaigns/:id/control', { action: 'start' }, id);
  await waitFor(
    'the campaign has started',
    () => withApproval(complianceOfficer, 'campaign', start).catch(notYet),
    SLOW,
  );
  return id;
}

export async function startSmsTraffic(t: TestContext, site: ContainerSite, staff: Staff) {
  const [program, ...words] = inNamespace(site.router, [process.execPath, '-e', GATEWAY]);
  const gateway = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  t.defer(() => void gateway.kill());
  let output = '';
  gateway.stdout.on('data', (chunk) => (output += String(chunk)));
  const readNumbers = (): string[] => output.split('\n').slice(0, -1);

  const { dutyManager, securityAdministrator } = staff;
  const account = { name: 'his', displayName: 'HIS', roles: ['integration'], departments: [] };
  const { accountId } = await securityAdministrator.call('POST /api/accounts', account);
  const { key, checkCode } = await securityAdministrator.call(
    'POST /api/accounts/:accountId/key',
    {},
    accountId,
  );
  for (const founder of [staff.operator, staff.colleague])
    await founder.call('POST /api/accounts/:accountId/confirmation', { checkCode }, accountId);
  await enableSms(staff);
  const campaignId = await startCampaign(staff);
  let requests = 0;

  /** The API key's SMS arrives, the campaign reaches further recipients, and none has had a second SMS. */
  return async function assertSmsFlow(): Promise<void> {
    const before = readNumbers().length;
    requests += 1;
    const number = String(13_922_220_000 + requests);
    const body = JSON.stringify({ key: number, number, values: { text: '您的报告已出。' } });
    const headers = ['-H', 'X-Wardline: 1', '-H', `Authorization: Bearer ${key}`];
    const curl = ['curl', '-skS', ...headers, '--json', body, `${PANEL_URL}/api/sms/messages`];
    assert.match(await site.runInRouter(curl), /^\{"id"/);
    const haveArrived = () => {
      const latest = readNumbers().slice(before);
      return (latest.length > 3 && latest.includes(number)) || notYet(latest);
    };
    await waitFor('the gateway gets further SMS', haveArrived, SLOW);
    assert.is((await dutyManager.call('GET /api/campaigns/:id', undefined, campaignId)).state, 'running');
    assert.equal(readNumbers(), [...new Set(readNumbers())]);
  };
}
