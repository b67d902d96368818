/** A patient asks node A for reports, and reads them on node B (docs/administrator/patient-reports.md). */
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { previewReportRelease, saveReportRelease } from '#appliance/business/patients/access/index.js';
import { writeLine } from '#appliance/business/patients/assistant/model/lines.js';
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import type { AssistantContract } from '#cluster/contracts/assistant.js';
import type { Report } from '#cluster/contracts/patient.js';
import type { REPORT_PAGE_CONTRACT } from '#cluster/contracts/report-page.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { clientOf } from '#test/support/business/business-node.js';
import { HisScene, INTERFACE, NUMBER, PATIENT } from '#test/support/business/his-scene.js';
import { BLOOD_COUNT, laboratoryRules, PENDING_CT } from '#test/support/business/released-reports.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const FINDING = '白细胞';
const SECRET: Report = { ...BLOOD_COUNT, id: 'L2', title: '梅毒抗体' };
const CRITICAL: Report = { ...BLOOD_COUNT, marks: { ...BLOOD_COUNT.marks, critical: 'yes' } };
const CONFIG = { ...INTERFACE, deadlineMs: 4000, inbound: { isTls: false, sources: ['127.0.0.1'] } };

let store: StorePort;

async function openSite(t: TestContext, source: 'feed' | 'query' = 'query') {
  const scene = await HisScene.open(t, store, true);
  const { a, b, his } = scene;
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());
  const gateway = {
    kind: 'smpp',
    host: '127.0.0.1',
    port: await centre.listen('127.0.0.1', 0),
    ...DEMO_SMS_LOGIN,
  } as const;
  const settings = { ...(await readSmsSettings(a.admin)).settings, isEnabled: true, gateway };
  await saveSmsSettings(a.admin, { settings, version: 0, by: 'test' });
  const reports = [BLOOD_COUNT, PENDING_CT, SECRET];
  if (source === 'query') his.reports = reports;
  // The panel offers the use only for an interface that can be asked for reports.
  const uses = source === 'query' ? ['patients', 'reports'] : ['patients'];
  await a.panel('putInterface', { config: { ...CONFIG, uses }, by: 'test' });
  await b.tick();
  await scene.verifyFully('call');
  if (source === 'feed')
    for (const report of reports) await scene.feed(1, { kind: 'report', patientId: 'P1', report });

  const readSms = (pattern: RegExp): Promise<string> =>
    waitFor(`an SMS with ${String(pattern)} arrives`, async () => {
      await b.tick();
      return pattern.exec(
        centre
          .smsReceived()
          .map(({ text }) => text)
          .join('\n'),
      )?.[0];
    });
  const ask = async (): Promise<string> => {
    const { lines } = await clientOf<AssistantContract>(a.business.callMethods)('assistantTurn', {
      callId: 'call',
      language: 'zh',
      input: { kind: 'choice', choice: 'report' },
      deadlineMs: 30_000,
    });
    return lines.map((one) => writeLine(one, 'zh')).join('\n');
  };
  const release = () => saveReportRelease(a.admin, { settings: laboratoryRules(), version: 0, by: 'test' });
  const getToken = (): Promise<string> =>
    release()
      .then(ask)
      .then(() => readSms(/(?<=example\/r\/)[\w-]+/));
  /** Returns a function that submits a form with the last session that it has been given. */
  const browse = (token: string) => {
    let session = '';
    return async (fields: Readonly<Record<string, string>> = {}): Promise<string> => {
      const body = new URLSearchParams({ session, ...fields }).toString();
      const client = clientOf<typeof REPORT_PAGE_CONTRACT>(b.business.publicMethods);
      const { html } = await client('reportPage', { token, body, language: 'en' });
      session = /name="session" value="([^"]+)"/.exec(html)?.[1] ?? session;
      return html;
    };
  };
  const readCode = () => readSms(/(?<=验证码是)\d{6}/);
  const signIn = async () => {
    const token = await getToken();
    const submit = browse(token);
    await submit({ birth: '1980年5月17日' });
    const list = await submit({ code: await readCode() });
    const report = /name="report" value="([^"]+)"/.exec(list)?.[1] ?? '';
    assert.match(await submit({ report }), FINDING);
    return { token, submit, list, report };
  };
  return { scene, ask, release, getToken, browse, readCode, readSms, signIn };
}

async function count(from: string): Promise<number> {
  return (await store.query([`SELECT 1 FROM ${from}`], 'weak', 5000)).length;
}

const listing =
  (...reports: readonly Report[]) =>
  ({ his }: HisScene) =>
    Object.assign(his, { reports });
const queueing = (report: Report) => (scene: HisScene) =>
  scene.queue(2, { kind: 'report', patientId: 'P1', report });
const updating = (changes: object) => (scene: HisScene) =>
  scene.queue(Date.now() + 1000, { kind: 'patient', patient: { ...PATIENT, ...changes } });

/** What happens between two views, and what the page then says. */
const CHANGES: Readonly<Record<string, readonly ['feed' | 'query', (scene: HisScene) => unknown, string]>> = {
  'a withdrawal is acknowledged': ['feed', queueing({ ...BLOOD_COUNT, status: 'withdrawn' }), 'online now'],
  'a withdrawal awaits review': ['feed', (scene) => scene.hold('PID|||P9\rOBR|1||L1\rOBX|1|W'), 'online now'],
  'a result without an order awaits review': [
    'feed',
    (scene) => scene.hold('PID|||P1^^^H\rOBR|1'),
    'online now',
  ],
  'a critical flag is acknowledged': ['feed', queueing(CRITICAL), 'online now'],
  'reports are polled and cannot be queried': [
    'feed',
    ({ b }) => {
      const [link] = b.features.find((one) => one instanceof HisFeature)!.parts.links.all;
      Object.assign(link!.adapter, { pollReports: () => Promise.resolve([]) });
    },
    'online now',
  ],
  'the HIS flags it': ['query', listing(CRITICAL), 'online now'],
  'the HIS no longer lists it': ['query', listing(), 'online now'],
  'the HIS lists it twice': ['query', listing(BLOOD_COUNT, BLOOD_COUNT), 'online now'],
  'the HIS takes it back to an earlier draft': [
    'query',
    listing({ ...BLOOD_COUNT, status: 'preliminary', wallMs: BLOOD_COUNT.wallMs - 1 }),
    'online now',
  ],
  'the HIS is down': ['query', ({ his }) => Object.assign(his, { mode: 'down' }), 'at the moment'],
  'its kind is withheld': [
    'query',
    ({ a }) =>
      saveReportRelease(a.admin, {
        settings: laboratoryRules({ isReleased: false }),
        version: 1,
        by: 'test',
      }),
    'online now',
  ],
  'the patient has died': ['feed', updating({ isDeceased: true }), 'online now'],
  'the patient has another number': ['feed', updating({ phones: ['13900139000'] }), 'does not match'],
  'the link has expired': ['query', ({ b }) => (b.clock.shiftMs += 31 * 60_000), 'has expired'],
};

spec("a patient's reports", { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('are told apart on the same day, without a finding or a sensitive name, and none is released by default', async (t) => {
    const { ask, scene } = await openSite(t);
    const said = await ask();
    for (const text of ['的血常规报告已出。', '的胸部CT报告尚未完成。', '的检验报告已出。'])
      assert.match(said, text);
    assert.not.match(said, /梅毒|白细胞|链接/);
    assert.is(await count('report_links'), 0);
    assert.not.match(JSON.stringify(await scene.cards()), 'marks');
    const preview = await previewReportRelease(scene.a.admin);
    assert.equal(preview.map(({ verdict }) => verdict).toSorted(), ['kindWithheld', 'sensitive']);
  });

  it('open after the identity check, also when a node is lost, and each view is recorded', async (t) => {
    const { scene, signIn } = await openSite(t);
    const { submit, list, report } = await signIn();
    assert.not.match(list, /梅毒|白细胞/);
    const [card] = await scene.cards();
    scene.a.storeState = 'lost';
    assert.match(await submit({ report }), 'CRP: &#60;5');
    assert.not.match(
      await submit({ report: card!.reports.find(({ title }) => title === SECRET.title)!.ref }),
      FINDING,
    );
    assert.is(await count(`audit_inbox WHERE detail LIKE '%${card!.ref}%reportOpened%'`), 2);
  });

  it('stay closed to another holder of the link, who knows the date of birth and the used code', async (t) => {
    const { browse, signIn, readCode } = await openSite(t);
    const { token, report } = await signIn();
    const submit = browse(token);
    const code = await readCode();
    for (const fields of [
      {},
      { code },
      { birth: '19800518' },
      {},
      { birth: '19800517' },
      {},
      { code },
      { code: '1' },
      {},
    ])
      assert.not.match(await submit({ report, ...fields }), /王珅|血常规|白细胞/);
    assert.match(await submit({ code: '2' }), 'no longer valid');
    assert.match(await browse('invented')(), 'has expired');
  });

  it('stay closed to a relative who shares the number and gives their own date of birth', async (t) => {
    const { scene, browse, getToken, readCode } = await openSite(t);
    const submit = browse(await getToken());
    scene.his.patients = [
      PATIENT,
      { id: 'P2', name: '王一', birthDate: '2001-02-03', phones: ['13800138000'] },
    ];
    await submit({ birth: '20010203' });
    assert.match(await submit({ code: await readCode() }), 'does not match');
  });

  for (const [name, [source, change, shown]] of Object.entries(CHANGES))
    it(`close at the next view when ${name}`, async (t) => {
      const { scene, signIn } = await openSite(t, source);
      const { submit, report } = await signIn();
      await change(scene);
      const html = await submit({ report });
      assert.not.match(html, FINDING);
      assert.match(html, shown);
    });

  it("stay open while another patient's result awaits review", async (t) => {
    const { scene, signIn } = await openSite(t, 'feed');
    await scene.hold('PID|||P10\rOBR|1||L10');
    await signIn();
  });

  it('have the Observations that a FHIR server holds at each view', async (t) => {
    const { scene, signIn } = await openSite(t);
    const result = {
      resourceType: 'Observation',
      id: 'o',
      status: 'final',
      code: { text: FINDING },
      valueInteger: 6,
      interpretation: [{ text: 'N' }],
    };
    const resource = {
      resourceType: 'DiagnosticReport',
      id: 'r',
      meta: { security: [{ code: 'N' }] },
      status: 'final',
      category: [{ text: '检验' }],
      subject: { reference: 'Patient/P1' },
      result: [{ reference: 'Observation/o' }],
    };
    const bodies: Readonly<Record<string, object>> = {
      '/Patient/P1': { resourceType: 'Patient', id: 'P1' },
      '/Observation/o': result,
    };
    const { url } = await serveHttp(t, ({ url: { pathname } }) => ({
      body: bodies[pathname] ?? { resourceType: 'Bundle', entry: [{ resource }] },
    }));
    for (const config of [CONFIG, { kind: 'fhir', id: 'lis', name: 'LIS', url, uses: ['reports'] }])
      await scene.a.panel('putInterface', { config, by: 'test' });
    const { submit, report } = await signIn();
    result.interpretation = [{ text: 'HH' }];
    assert.match(await submit({ report }), 'online now');
  });

  it('are linked from the keypad menu without a portal', async (t) => {
    const { scene, release, readSms } = await openSite(t);
    const send = () =>
      scene.a.call('sendReportLink', { callId: 'call', requestKey: 'key', callerNumber: NUMBER });
    assert.is((await send()).outcome, 'refused');
    await release();
    assert.is((await send()).outcome, 'done');
    await readSms(/30分钟.*example\/r\//);
  });
});
