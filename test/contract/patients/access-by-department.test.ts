/** What the staff of one department can learn of, send to and write about the patients of another. */
import { readFileSync } from 'node:fs';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { ConsentStore } from '#appliance/business/patients/consents/consent-store.js';
import { dayOf } from '#cluster/base/calendar.js';
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import type { StorePort } from '#cluster/store/store-port.js';
import {
  AccessScene,
  CARDIAC,
  CLINICS,
  PSYCHIATRIC,
  type User,
} from '#test/support/business/access-scene.js';
import { importFile, placesOf } from '#test/support/panel/import-file.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';
import type { PopView } from '#web-admin/features/patients/screen-pop/schemas.js';
import { exampleConsent } from '#test/support/business/example-consent.js';
import { connector } from '#test/support/loopback-connector.js';

const COMMON = {
  name: '提醒',
  kind: 'appointment',
  attemptsMax: 2,
  retryMinutes: 60,
  offsetHours: 24,
} as const;
const CALL_LIST = {
  ...COMMON,
  channels: ['agent'],
  callText: '{name} {department} {doctor}',
  asksAnswer: true,
} as const;
const STANDARD_SMS = {
  ...COMMON,
  channels: ['sms'],
  smsText: '您预约了{date} {time}的门诊，请提前15分钟到院。退订回TD',
};
const LINK_SMS = { ...STANDARD_SMS, smsText: '请点击 http://pay.example 缴费' };
const DONE = { done: true };

/** Returns the campaign's ID, or the code of the error. */
async function start(user: User, settings: object): Promise<string> {
  const created = await user<{ id: string } | string>('campaigns', settings);
  if (typeof created === 'string') return created;
  const started = await user(`campaigns/${created.id}/control`, { action: 'start' });
  return typeof started === 'string' ? started : created.id;
}

/** Returns the state of the pending request afterwards, or the code of the error. */
async function approveLatest(user: User): Promise<string> {
  const requests = await user<{ approvalId: string; state: string }[]>('approvals');
  const { approvalId } = requests.find(({ state }) => state === 'pending')!;
  const decided = await user<{ state: string } | string>(`approvals/${approvalId}/decision`, {
    decision: 'approve',
  });
  return typeof decided === 'string' ? decided : decided.state;
}

/** Takes the next patient of the one call list. */
async function take(user: User): Promise<TaskView> {
  return (await user<{ task: TaskView }>('tasks/take', { source: 'callList' })).task;
}

function listOf(header: string, rows: readonly string[]) {
  return { kind: 'list', csvBase64: Buffer.from([header, ...rows].join('\n')).toString('base64') };
}

spec('patient access by department', { deadlineMs: 40_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = await openTestStore(t);
  });

  it('imports the periods of a list, and says that its total is left out', async (t) => {
    const scene = await AccessScene.open(t, store);
    await scene.mapClinics();
    const user = await scene.user('supervisor', 'cardiology');
    const settings = { ...COMMON, kind: 'list', channels: ['agent'], callText: '{date} {time}' };
    const { preview, result } = await importFile<{ id: string }>(
      (body) => user('campaigns/import', { ...settings, ...body }),
      '手机号,日期,时间\n13911113001,2099/1/2,09:30-10:00\n13911113002,,2099-01-02 下午2:00～2:30\n合计：2人,,',
    );
    assert.equal([preview.problems, preview.totalLines], [[], [4]]);
    const sql = 'SELECT sealed FROM campaign_recipients WHERE campaign_id = ? ORDER BY rowid';
    assert.equal(
      (await store.query([sql, result!.id], 'weak', 5000)).map(({ sealed }): unknown =>
        JSON.parse(dataKey.decrypt('campaign_recipients.sealed', String(sealed))),
      ),
      [
        { number: '+8613911113001', values: { date: '2099-01-02', time: '09:30', endTime: '10:00' } },
        { number: '+8613911113002', values: { date: '2099-01-02', time: '14:00', endTime: '14:30' } },
      ],
    );
  });

  it('tells a script which lines of its file are left out', async (t) => {
    const scene = await AccessScene.open(t, store);
    await scene.mapClinics();
    const user = await scene.user('supervisor', 'cardiology');
    const list = listOf('手机号', ['13911113001', '小计：1人', '13911113002', '合计：2人']);
    const settings = { ...COMMON, channels: ['agent'], callText: '请复诊', ...list };
    assert.equal((await user<{ totalLines?: number[] }>('campaigns', settings)).totalLines, [3, 5]);
  });

  it('imports a list as the hospital keeps it, once, and not for another department', async (t) => {
    const scene = await AccessScene.open(t, store);
    await scene.mapClinics();
    const user = await scene.user('supervisor', 'cardiology');
    const settings = { ...COMMON, kind: 'list', channels: ['agent'], callText: '{name} {date} {time}' };
    const upload = (name: string, file: string | Buffer) =>
      importFile<{ id: string }>((body) => user('campaigns/import', { ...settings, name, ...body }), file);
    const files = {
      workbook: readFileSync(`${projectRoot}/test/support/tabular/recipients.xlsx`),
      headings: '手机号,姓名,日期,时间\n13911113001,测甲,2099/1/2,9:30',
      serial: '序号,手机号,姓名,日期,时间\n1,13911113001,测甲,2099年1月2日,9：30',
      oneColumn: '手机号,姓名,就诊日期\n13911113001.0,测甲,2099年1月2日9:30',
      iso: '手机号,姓名,就诊日期\n13911113001,测甲,2099-01-02T09:30:00',
      export: '患者姓名,联系电话,预约时间\n测甲,139 1111 3001,2099-01-02 09:30:00',
    };
    for (const [name, file] of Object.entries(files)) {
      const { id } = (await upload(name, file)).result!;
      const rows = await store.query(
        ['SELECT sealed FROM campaign_recipients WHERE campaign_id = ?', id],
        'weak',
        5000,
      );
      assert.equal(
        rows.map(({ sealed }): unknown =>
          JSON.parse(dataKey.decrypt('campaign_recipients.sealed', String(sealed))),
        ),
        [{ number: '+8613911113001', values: { name: '测甲', date: '2099-01-02', time: '09:30' } }],
        name,
      );
      assert.is((await upload(name, file)).preview.counts.unchanged, 1);
      await user(`campaigns/${id}/control`, { action: 'stop' });
    }
    assert.ok((await upload('serial', files.serial)).result, 'a stopped list can be imported again');
    assert.equal(placesOf(await upload('bad', `${files.headings}\n120,测乙,明天,9:30`)), [
      '3:number',
      '3:date',
    ]);
    assert.equal(await store.query(['SELECT COUNT(*) AS count FROM campaigns'], 'weak', 5000), [
      { count: 7 },
    ]);
    const stranger = await scene.user('supervisor', 'complaints');
    assert.is(
      await stranger('campaigns/import', { ...settings, departmentId: 'cardiology' }),
      'PANEL_BAD_REQUEST',
    );
  });

  it("keeps a supervisor of Complaints from making a call list of other clinics' patients", async (t) => {
    const scene = await AccessScene.open(t, store);
    const [complaints, cardiology] = [
      await scene.user('supervisor', 'complaints'),
      await scene.user('supervisor', 'cardiology'),
    ];
    assert.is(await start(complaints, CALL_LIST), 'PATIENT_CLINICS_NOT_MAPPED');
    await scene.mapClinics();
    for (const [user, more] of [
      [complaints, {}],
      [complaints, { departmentId: 'complaints' }],
      [cardiology, { hisDepartments: ['CARD', 'PSY'] }],
      [cardiology, { hisDepartments: ['精神科'] }],
    ] as const)
      assert.is(
        await start(user, { ...CALL_LIST, ...more }),
        'PATIENT_OTHER_DEPARTMENT',
        JSON.stringify(more),
      );
    assert.is(
      scene.listRefusals().join(),
      ['patientDenied clinicsNotMapped', ...Array<string>(4).fill('patientDenied otherClinic')].join(),
    );

    const id = await start(cardiology, CALL_LIST);
    await scene.nodes.until(id, { waiting: 1 });
    assert.is(await complaints('tasks/take', { id: `callList.${id}` }), 'TASK_GONE');
    assert.is((await take(cardiology)).script, '王珅 心内科 陈明');
    assert.equal(await scene.readReport(CARDIAC), ['callTaskTaken', 'campaignStarted']);
    assert.equal(await scene.readReport(PSYCHIATRIC), []);
  });

  it('keeps the campaigns of the whole hospital, and their patients, from other departments', async (t) => {
    const scene = await AccessScene.open(t, store);
    const [complaints, cardiology] = [
      await scene.user('supervisor', 'complaints'),
      await scene.user('supervisor', 'cardiology'),
    ];
    const manager = await scene.mapClinics();
    assert.is(await start(manager, CALL_LIST), 'PANEL_BAD_REQUEST', 'no department could work on it');
    const id = await start(manager, { ...CALL_LIST, hisDepartments: ['CARD'] });
    await scene.nodes.until(id, { waiting: 1 });
    assert.equal((await complaints<TaskList>('tasks')).tasks, []);
    assert.is(await complaints(`campaigns/${id}/recipients`, {}), 'PATIENT_OTHER_DEPARTMENT');
    assert.is(await complaints(`campaigns/${id}/report`), 'PATIENT_OTHER_DEPARTMENT');
    for (const user of [complaints, cardiology]) {
      assert.is(
        await user(`campaigns/${id}`, { ...CALL_LIST, departmentId: 'complaints' }),
        'PATIENT_OTHER_DEPARTMENT',
      );
      assert.is(await user(`campaigns/${id}/control`, { action: 'stop' }), 'PATIENT_OTHER_DEPARTMENT');
    }
    assert.is((await take(cardiology)).name, CARDIAC.name);
  });

  it('gives a campaign without an owner no unmapped clinic, says so, and follows every change of the map', async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'complaints');
    const id = await scene.nodes.start({ ...CALL_LIST, departmentId: 'complaints' });
    const manager = await scene.user('dutyManager');
    const needsDepartment = async () =>
      (await manager<{ needsDepartment: boolean }[]>('campaigns'))[0]?.needsDepartment;
    await scene.nodes.tick();
    assert.equal([await take(agent), await needsDepartment()], [null, true]);

    await scene.mapClinics({ CARD: ['complaints'], PSY: [] });
    scene.nodes.skip(120_000);
    await scene.nodes.until(id, { waiting: 1 });
    assert.is(await needsDepartment(), false);
    assert.is((await take(agent)).name, CARDIAC.name);
  });

  it("keeps a department's campaign within the clinics of the department that it is moved to", async (t) => {
    const scene = await AccessScene.open(t, store);
    const cardiology = await scene.user('supervisor', 'cardiology');
    const manager = await scene.mapClinics();
    const id = await start(cardiology, CALL_LIST);
    await scene.nodes.until(id, { waiting: 1 });
    await manager(`campaigns/${id}`, { ...CALL_LIST, departmentId: 'complaints' });
    scene.nodes.skip(120_000);
    await scene.nodes.tick();
    assert.is(await take(await scene.user('agent', 'complaints')), null);
    assert.equal(
      (await manager<{ needsDepartment: boolean }[]>('campaigns')).map((one) => one.needsDepartment),
      [true],
    );
    const unmapped = { ...CALL_LIST, hisDepartments: ['ORTH'] };
    assert.is(
      await start(manager, unmapped),
      'PANEL_BAD_REQUEST',
      'an unmapped clinic is open to no department',
    );
  });

  it("refuses a list's link to another clinic's appointment, and does not tell whose name is right", async (t) => {
    const scene = await AccessScene.open(t, store);
    const cardiology = await scene.user('supervisor', 'cardiology');
    await scene.mapClinics();
    const day = dayOf(scene.startWallMs + 86_400_000, 'Asia/Shanghai');
    const upload = (name: string, index: number) =>
      start(cardiology, {
        ...CALL_LIST,
        callText: '{name}',
        ...listOf('number,name,date,time,patientId,appointmentId', [
          `13700000001,${name},${day},09:00,P${index},A${index}`,
        ]),
      });
    assert.equal(
      [await upload('李弢', 2), await upload('张三', 2), await upload('张三', 9)],
      Array(3).fill('CAMPAIGN_BAD_CSV'),
    );
    assert.is(await upload('王珅', 1), 'PANEL_APPROVAL_REQUIRED');
  });

  it('sends a result to a supervisor, and not to the HIS, unless a call to the patient was answered', async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'reception');
    const manager = await scene.user('dutyManager');
    const id = await start(manager, { ...CALL_LIST, departmentId: 'reception' });
    await scene.nodes.until(id, { waiting: 2 });
    const numberOf = ({ name }: TaskView): string =>
      (name === CARDIAC.name ? CARDIAC : PSYCHIATRIC).phones[0];

    // A caller ID can be forged, so a call from the number is no proof either.
    const first = await take(agent);
    await scene.talk('c1', 'inbound', numberOf(first));
    const unproven = await agent(`tasks/${first.id}/result`, { result: 'declined' });
    const second = await take(agent);
    await scene.talk('c2', 'outbound', numberOf(second));
    const proven = await agent(`tasks/${second.id}/result`, { result: 'declined' });

    await scene.nodes.until(id, { 'delivered declined': 1, 'delivered declinedUnwritten': 1 });
    await scene.nodes.untilTrue('the HIS has a cancellation', () => scene.nodes.site.his.count('cancel') > 0);
    assert.is((await store.query(['SELECT 1 FROM his_outbox'], 'weak', 5000)).length, 1);
    assert.equal([unproven, proven], [{ isAgentsWord: true }, { isAgentsWord: false }]);
    const { tickets } = await manager<{ tickets: { subject: string; assignee: unknown }[] }>(
      'tickets/search',
      {},
    );
    assert.equal(
      tickets.map(({ subject, assignee }) => subject.includes('supervisor to check') && assignee !== null),
      [true],
    );
    const patient = second.name === CARDIAC.name ? CARDIAC : PSYCHIATRIC;
    assert.ok((await scene.readReport(patient)).includes('patientAnswerWritten cancel answeredCall'));
  });

  it('needs a second person for free text, also in a campaign that is running, and for a list', async (t) => {
    const scene = await AccessScene.open(t, store);
    const cardiology = await scene.user('supervisor', 'cardiology');
    const manager = await scene.mapClinics();
    for (const [user, settings] of [
      [cardiology, LINK_SMS],
      [manager, { ...LINK_SMS, kind: 'followUp' }],
      [cardiology, { ...COMMON, channels: ['call'], callText: '请回拨另一个号码' }],
      [cardiology, { ...LINK_SMS, ...listOf('number', ['13700000001']) }],
      [cardiology, { ...STANDARD_SMS, ...listOf('number,date,time', ['13700000001,2099-01-01,09:00']) }],
    ] as const)
      assert.is(
        await start(user, settings),
        'PANEL_APPROVAL_REQUIRED',
        JSON.stringify(settings).slice(0, 200),
      );
    const linkInCell = listOf('number,location', ['13700000001,pay.example.cn/x']);
    assert.is(
      await start(cardiology, { ...LINK_SMS, smsText: '请到{location}', ...linkInCell }),
      'CAMPAIGN_BAD_CSV',
    );

    const id = await start(cardiology, STANDARD_SMS);
    await scene.nodes.untilSms(CARDIAC.phones[0], /您预约了/);
    assert.is(await cardiology(`campaigns/${id}`, LINK_SMS), 'PANEL_APPROVAL_REQUIRED');
    await scene.approve(`(${id}, cardiology) “${LINK_SMS.smsText}”`);
    assert.is(
      await cardiology(`campaigns/${id}`, { ...LINK_SMS, smsText: 'http://other.example' }),
      'PANEL_APPROVAL_REQUIRED',
    );
    assert.equal(await cardiology(`campaigns/${id}`, LINK_SMS), DONE);
    assert.equal(scene.nodes.readSms(PSYCHIATRIC.phones[0]), []);
  });

  it('lets neither the creator nor an editor of a draft approve it', async (t) => {
    const scene = await AccessScene.open(t, store);
    const requester = await scene.mapClinics();
    const [creator, editor, late] = [
      await scene.user('dutyManager'),
      await scene.user('dutyManager'),
      await scene.user('dutyManager'),
    ];
    const { id } = await creator<{ id: string }>('campaigns', STANDARD_SMS);
    await editor(`campaigns/${id}`, LINK_SMS);
    const press = () => requester(`campaigns/${id}/control`, { action: 'start' });
    assert.is(await press(), 'PANEL_APPROVAL_REQUIRED');
    assert.equal(
      [await approveLatest(creator), await approveLatest(editor)],
      ['PANEL_APPROVAL_REFUSED', 'PANEL_APPROVAL_REFUSED'],
    );
    // This edit leaves the text of the pending request as it is.
    await late(`campaigns/${id}`, { ...LINK_SMS, offsetHours: 12 });
    assert.equal([await approveLatest(late), await press()], ['approved', 'PANEL_APPROVAL_REQUIRED']);
    await scene.approve(LINK_SMS.smsText);
    assert.equal(await press(), DONE);
  });

  it('does not let the creator of a broadcast approve the request of a colleague', async (t) => {
    const scene = await AccessScene.open(t, store);
    const requester = await scene.mapClinics();
    const creator = await scene.user('dutyManager');
    const { id } = await creator<{ id: string }>('campaigns', {
      ...LINK_SMS,
      kind: 'broadcast',
      regions: ['11'],
    });
    await store.execute([["UPDATE campaigns SET state = 'draft' WHERE id = ?", id]], 5000);
    await requester('approvals', { kind: 'broadcast', subject: id, reason: '停电', hours: 1 });
    assert.is(await approveLatest(creator), 'PANEL_APPROVAL_REFUSED');
  });

  it('starts only the text that was approved', async (t) => {
    const scene = await AccessScene.open(t, store);
    const cardiology = await scene.user('supervisor', 'cardiology');
    await scene.mapClinics();
    const harmless = { ...STANDARD_SMS, smsText: '请空腹到院' };
    const { id } = await cardiology<{ id: string }>('campaigns', harmless);
    const press = () => cardiology(`campaigns/${id}/control`, { action: 'start' });
    assert.is(await press(), 'PANEL_APPROVAL_REQUIRED');
    // The draft changes after the panel has checked the approval, and before the campaign starts.
    scene.nodes.site.a.beforeWrite = async (statements) => {
      if (statements.some(([sql]) => sql.includes('started_wall_ms')))
        await scene.nodes.site.b.panel('editCampaign', {
          id,
          settings: { ...LINK_SMS, channels: ['sms'], departmentId: 'cardiology', owner: 'department' },
        });
    };
    await scene.approve(harmless.smsText);
    assert.match(JSON.stringify(scene.panel.identity.options.cache.approvals), 'CAMPAIGN_WRONG_STATE');
    scene.nodes.site.a.beforeWrite = undefined;
    await cardiology(`campaigns/${id}`, harmless);
    assert.equal(await press(), DONE);
    await scene.nodes.untilSms(CARDIAC.phones[0], /请空腹到院/);
  });

  it("keeps a supervisor from seeing or cancelling another clinic's session", async (t) => {
    const scene = await AccessScene.open(t, store);
    const cardiology = await scene.user('supervisor', 'cardiology');
    await scene.mapClinics();
    const day = dayOf(scene.startWallMs, 'Asia/Shanghai');
    const sessionOf = (departmentCode: string) => ({ day, part: 'wholeDay', departmentCode, doctor: '陈明' });
    const options = { includesCancelled: true, waitMinutes: 30, callsAtNight: true };
    assert.is(
      await cardiology('clinic-cancellations', { ...sessionOf('PSY'), ...options }),
      'PATIENT_OTHER_DEPARTMENT',
    );
    assert.is(await cardiology('clinic-sessions/preview', sessionOf('PSY')), 'PATIENT_OTHER_DEPARTMENT');
    const { sessions } = await cardiology<{ sessions: { departmentCode: string }[] }>(
      `clinic-sessions?day=${day}`,
    );
    assert.equal(
      sessions.map(({ departmentCode }) => departmentCode),
      ['CARD'],
    );
    await cardiology('clinic-sessions/preview', sessionOf('CARD'));
    await cardiology('clinic-cancellations', { ...sessionOf('CARD'), ...options });
    await scene.nodes.untilSms(CARDIAC.phones[0], /停诊/);
    assert.equal(await scene.readReport(CARDIAC), ['clinicCancelled', 'clinicPreviewed']);
  });

  it("has a plan approved by a clinician who has not written it, and enrols only its department's patients", async (t) => {
    const scene = await AccessScene.open(t, store);
    const [author, helper, colleague] = [
      await scene.user('clinician', 'cardiology'),
      await scene.user('clinician', 'cardiology'),
      await scene.user('clinician', 'cardiology'),
    ];
    const plan = {
      ...EXAMPLE_PLANS.get('example-heart-failure')!,
      department: 'cardiology',
      hisDepartments: [],
      diagnoses: ['I50'],
      channels: ['agent'],
    };
    assert.equal(await author('programmes/p', { ...plan, revision: 0 }), DONE);
    await helper('programmes/p', { ...plan, name: '改名', revision: 1 });
    const approve = (user: User) => user('programmes/p/approve', { revision: 2 });
    assert.equal([await approve(author), await approve(helper)], Array(2).fill('FOLLOW_UP_OWN_PLAN'));
    assert.is(await approve(colleague), 'PATIENT_CLINICS_NOT_MAPPED');
    await scene.mapClinics();
    assert.equal(await approve(colleague), { version: 1 });

    const discharge = (patientId: string, department: { code: string; name: string }) =>
      ({
        kind: 'encounter',
        patientId,
        encounter: {
          id: `V${patientId}`,
          isInpatient: true,
          isLive: true,
          status: 'ended',
          endWallMs: scene.nodes.nowWallMs,
          departments: ['W3', department.code],
          diagnoses: ['I50.9'],
        },
      }) as const;
    await scene.nodes.feed(discharge('P2', CLINICS.PSY), discharge('P1', CLINICS.CARD));
    const enrolled = async () =>
      (await colleague<{ patientName: string }[]>('enrolments/search', {})).map(
        ({ patientName }) => patientName,
      );
    await scene.nodes.untilTrue('a patient is enrolled', async () => (await enrolled()).length > 0);
    assert.equal(await enrolled(), [CARDIAC.name]);
    assert.ok((await scene.readReport(CARDIAC)).includes('followUpPatientsListed'));

    await scene.mapClinics({ CARD: [], PSY: ['cardiology'] });
    const isFollowed = async () =>
      (await colleague<{ patientName: string; status: string }[]>('enrolments/search', {}))
        .map(({ patientName, status }) => `${patientName} ${status}`)
        .toSorted()
        .join() === '李弢 active,王珅 withdrawn';
    await scene.nodes.untilTrue('the plan follows the new map', isFollowed);
  });

  it('looks no patient up in an anonymous chat, except in an emergency', async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'complaints');
    await scene.chat('own', 'complaints');
    await scene.chat('urgent', 'complaints', { emergencyWallMs: 1 });
    const search = (id: string) =>
      agent<{ found: PopView }>(`calls/${id}/patient/search`, { identifier: PSYCHIATRIC.id });
    assert.is(await search('own'), 'PATIENT_ANONYMOUS_CHAT');
    assert.equal(scene.listRefusals(), ['patientDenied anonymousChat']);
    assert.is((await search('urgent')).found.card?.patient.name, PSYCHIATRIC.name);
    await agent('calls/urgent/desk/identity', { answer: PSYCHIATRIC.birthDate, isRelative: false });
    assert.is(await agent('calls/urgent/desk'), 'PATIENT_ANONYMOUS_CHAT');
  });

  it("opens no searched patient's record in an emergency chat without a second person", async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'complaints');
    const { ref } = (await scene.nodes.site.cards(PSYCHIATRIC.phones[0]))[0]!;
    await scene.chat('anonymous', 'complaints', { emergencyWallMs: 1 });
    await scene.chat('own-phone', 'complaints', { emergencyWallMs: 1, phone: '+8613700000009' });
    for (const id of ['anonymous', 'own-phone']) {
      const path = `calls/${id}/patients/${ref}`;
      await agent(`calls/${id}/patient/search`, { identifier: PSYCHIATRIC.id });
      await agent(`calls/${id}/desk/identity`, { answer: PSYCHIATRIC.birthDate, isRelative: false });
      assert.is(
        await agent(`${path}/access`, { purpose: 'urgentCare', breakGlass: true }),
        'PATIENT_ONLY_SEARCHED',
      );
      for (const part of ['record', 'reports/r1'])
        assert.is(await agent(`${path}/${part}`), 'PATIENT_NO_GRANT');
    }
    await agent(`calls/anonymous/patients/${ref}/access`, { purpose: 'urgentCare' });
    await scene.approve('anonymous');
    assert.equal(await agent(`calls/anonymous/patients/${ref}/record`), { medication: [] });
  });

  it('shows a searching agent no clinic that the map leaves out', async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'cardiology');
    const manager = await scene.user('dutyManager');
    await manager('clinic-map', { version: 0, allClinics: ['reception'], clinics: [] });
    await scene.talk('c1', 'inbound', '13700000009');
    await agent('calls/c1/patient/search', { identifier: PSYCHIATRIC.id });
    const { card } = await agent<PopView>('calls/c1/patient');
    assert.equal(
      card?.appointments.map(({ department }) => department),
      [''],
    );
  });

  it("shows an agent who has called in from an own phone nothing of another department's care", async (t) => {
    const scene = await AccessScene.open(t, store);
    const agent = await scene.user('agent', 'cardiology');
    await scene.mapClinics();
    const patientRef = (await scene.nodes.site.cards(PSYCHIATRIC.phones[0]))[0]!.ref;
    await scene.chat('earlier', 'psychiatry', { agent: '1002', patientRef });
    const read = async (callId: string) => ({
      clinics: (await agent<PopView>(`calls/${callId}/patient`)).card?.appointments.map(
        ({ department, doctor }) => department + doctor,
      ),
      earlier: (await agent<{ earlier: unknown[] }>(`calls/${callId}/contacts`)).earlier.length,
      transcript: await agent(`calls/${callId}/contacts/earlier`),
    });
    await scene.talk('c1', 'inbound', '13700000009');
    await agent('calls/c1/patient/search', { identifier: PSYCHIATRIC.id });
    assert.equal(await read('c1'), { clinics: [''], earlier: 0, transcript: 'PATIENT_OTHER_TRANSCRIPT' });
    const forms = new ConsentStore({
      ...scene.nodes.site.a.admin,
      nodeId: 'a',
      attempts: new Attempts(),
      isServing: () => true,
      connector,
    });
    await store.execute([forms.planAdd({ ...exampleConsent(scene.nodes.nowWallMs), patientRef })], 10_000);
    const countForms = async (callId: string): Promise<number> =>
      (await agent<unknown[]>(`calls/${callId}/patients/${patientRef}/consents`)).length;
    assert.is(await countForms('c1'), 0, "only the agent's own forms are listed");
    await scene.talk('c2', 'inbound', PSYCHIATRIC.phones[0]);
    assert.is(await countForms('c2'), 1);
    assert.is(
      await agent(`calls/c2/patients/${patientRef}/consents/f1/withdraw`, { reason: 'asked' }),
      'DESK_NOT_CONFIRMED',
    );
    assert.equal(await read('c2'), {
      clinics: ['精神科陈明'],
      earlier: 1,
      transcript: 'PATIENT_OTHER_TRANSCRIPT',
    });
  });
});
