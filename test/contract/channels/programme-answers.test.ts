/** What becomes of real answers: their limits, their results, their tasks, and who may see them. */
import { updateEnrolments } from '#appliance/business/channels/programmes/enrol.js';
import { ProgrammeFeature } from '#appliance/business/channels/programmes/feature.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import type {
  EnrolmentSummary,
  Plan,
  PlanView,
  Results,
} from '#appliance/business/channels/programmes/schemas.js';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import type { ImportResponse } from '#web-admin/http/run-import.js';
import { resetStore } from '#test/support/business/business-node.js';
import { readListedEmergencies } from '#test/support/business/listed-emergencies.js';
import {
  ProgrammeScene,
  HYPERTENSION,
  SATISFACTION,
  type Person,
} from '#test/support/business/programme-scene.js';
import { assert, spec } from '#test/support/spec.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { openTestStore } from '#test/support/store/test-store.js';

const person = (index: number): Person => ({
  id: `P${String(index)}`,
  name: '王珅',
  birth: '19500517',
  number: String(13_911_110_000 + index),
});
const people = (count: number, first = 1) => Array.from({ length: count }, (_, at) => person(first + at));
const WANG = person(1);
const TAKES: Question = { id: 'medicine', kind: 'yesNo', texts: { zh: '您每天按医嘱服药吗？' } };
const systolic = (limit: number, zh = '高压是多少？'): Question => ({
  id: 'systolic',
  kind: 'number',
  texts: { zh },
  min: 50,
  max: 300,
  ranges: [{ from: limit, to: 300, score: 0, level: 'emergency' }],
});
const asking = (...questions: Question[]): Partial<Plan> =>
  ({ ...HYPERTENSION, worryingScore: undefined, channels: ['link'], questions }) as unknown as Plan;

let store: StorePort;

const query = (sql: string) => store.query([sql], 'weak', 5000);
const json = async <T>(response: Promise<{ readonly body: string }>): Promise<T> =>
  JSON.parse((await response).body) as T;
const readTickets = async () =>
  (await query('SELECT * FROM tickets ORDER BY number')).map((row) => ({
    head: [
      row['type'],
      row['priority'],
      row['department'],
      row['patient_ref'] === null ? 'unnamed' : 'named',
    ].join(' '),
    text: dataKey.decrypt('tickets.description', String(row['description'])),
  }));

async function enrol(scene: ProgrammeScene, patients: readonly Person[], id = 'heart'): Promise<void> {
  const nurse = await scene.user('agent');
  for (const one of patients) {
    await scene.sendAdt('A08', one);
    assert.is(
      (await nurse(`programmes/${id}/patients`, { patientId: one.id, name: one.name })).body,
      '{"isNew":true}',
    );
  }
}

/** Opens a patient's link, gives the date of birth, and then the answers. */
async function respond(scene: ProgrammeScene, patient: Person, ...values: string[]) {
  const submit = scene.browse(await scene.untilToken(patient));
  let page = await submit({ birth: patient.birth });
  for (const value of values) page = await submit({ value });
  return { page, submit };
}

async function readResults(scene: ProgrammeScene, id: string, department = 'reception'): Promise<Results> {
  await scene.until(
    'the answers are counted',
    async () => (await query('SELECT 1 FROM programme_untallied')).length === 0 || undefined,
  );
  const today = dayOf(scene.nodes.nowWallMs, 'Asia/Shanghai');
  return json(
    (await scene.user('supervisor', department))(`programmes/${id}/results?from=${today}&to=${today}`),
  );
}

/** Gives the ward CARD to Pharmacy, which a satisfaction programme then rates. */
async function ratePharmacy(scene: ProgrammeScene, allClinics = ['reception']): Promise<void> {
  const manager = await scene.user('dutyManager');
  const { version } = await json<{ version: number }>(manager('clinic-map'));
  const clinics = [{ code: 'CARD', name: '', departments: ['pharmacy'] }];
  assert.is((await manager('clinic-map', { version, allClinics, clinics })).status, 200);
}

async function startAtPharmacy(scene: ProgrammeScene, changes: Partial<Plan>, revision = 0): Promise<string> {
  const supervisor = await scene.user('supervisor', 'pharmacy');
  const saved = await supervisor('programmes/stay', {
    ...SATISFACTION,
    department: 'pharmacy',
    channels: ['link'],
    ...changes,
    revision,
  });
  return saved.status === 200
    ? (await supervisor('programmes/stay/start', { revision: revision + 1 })).body
    : saved.body;
}

spec('the answers of a programme', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  it('are judged by a corrected limit, whether the patient was enrolled, was asked or had answered before', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve(asking(systolic(280), TAKES));
    const [enrolled, asked, answered] = people(3) as [Person, Person, Person];
    await enrol(scene, [enrolled, asked, answered]);
    await scene.untilToken(enrolled);
    const sessions = [await respond(scene, asked), await respond(scene, answered, '220')];
    assert.equal(await readTickets(), []);

    await scene.approve(asking(systolic(180, '收缩压是多少？'), TAKES));
    const late = await respond(scene, enrolled);
    assert.match(late.page, '收缩压是多少？');
    assert.match(await sessions[0]!.submit({ question: '' }), '高压是多少？');
    for (const { submit } of [late, sessions[0]!])
      assert.match(await submit({ value: '220' }), 'Call 120 now');
    assert.match(await sessions[1]!.submit({ value: '1' }), 'Call 120 now');
    assert.equal(
      (await readTickets()).map(({ head, text }) => `${head} ${/‼.*/.exec(text)?.[0] ?? ''}`),
      ['收缩压', '高压', '高压'].map((name) => `followUp urgent reception named ‼ ${name}是多少？ 220`),
    );
  });

  it('leave an emergency on its list when a nurse closes its ticket', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve(asking(systolic(180)));
    await enrol(scene, [WANG]);
    await respond(scene, WANG, '220');
    const nurse = await scene.user('agent');
    const [ticket] = await query('SELECT ticket_id, revision FROM tickets');
    const change = { revision: ticket!['revision'], change: { status: 'closed' } };
    assert.is((await nurse(`tickets/${String(ticket!['ticket_id'])}`, change, 'PATCH')).status, 200);
    await scene.nodes.tick();
    assert.equal(
      (await readListedEmergencies(store)).map(({ state }) => state),
      ['emergency'],
    );
  });

  it('are asked on the days of a new version, and go to its department, also for a patient who was enrolled before', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const plan = {
      channels: ['link'],
      questions: [systolic(180)],
      worryingScore: undefined,
    } as unknown as Plan;
    await scene.approve({ ...plan, days: [2, 14] });
    await scene.sendAdt('A03', WANG);
    const untilContacts = (wanted: string) =>
      scene.until(wanted, async () => {
        const rows = await query("SELECT day || ' ' || state AS text FROM follow_up_contacts ORDER BY day");
        return rows.map(({ text }) => text).join() === wanted || undefined;
      });
    await untilContacts('2 scheduled,14 scheduled');
    scene.movePanel(0);
    await scene.approve({ ...plan, days: [1, 30] });
    await untilContacts('1 scheduled,2 cancelled,14 cancelled,30 scheduled');

    const manager = await scene.user('dutyManager');
    await manager('clinic-map', { version: 1, allClinics: ['reception', 'pharmacy'], clinics: [] });
    const [{ draft, revision }] = await json<[PlanView]>(manager('programmes'));
    await manager('programmes/heart', { ...draft, department: 'pharmacy', days: [1, 14], revision });
    const clinician = await scene.user('clinician', 'reception', 'pharmacy');
    assert.is((await clinician('programmes/heart/approve', { revision: revision + 1 })).status, 200);
    await untilContacts('1 scheduled,2 cancelled,14 scheduled,30 cancelled');
    scene.nodes.skip(DAY_MS);
    await respond(scene, WANG, '200');
    assert.is((await readTickets())[0]!.head, 'followUp urgent pharmacy named');
    const nurse = await scene.user('agent', 'pharmacy');
    assert.is((await json<EnrolmentSummary[]>(nurse('enrolments/search', {}))).length, 1);
  });

  it('to a choice without scores are counted, and have no average', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const options = ['早上', '晚上'].map((zh) => ({ texts: { zh }, score: 0, level: 'normal' as const }));
    await scene.approve(asking({ id: 'time', kind: 'choice', texts: { zh: '您何时服药？' }, options }));
    await enrol(scene, people(5));
    for (const one of people(5)) await respond(scene, one, '2');
    const { average, counts } = (await readResults(scene, 'heart')).questions[0]!;
    assert.equal([average, counts], [null, [{ value: 2, count: 5 }]]);
  });

  it('are not asked of a listed patient who is in hospital, and the nurse is told so', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve(asking(TAKES));
    await scene.sendAdt('A01', WANG);
    const nurse = await scene.user('agent');
    const add = async () =>
      (await nurse('programmes/heart/patients', { patientId: WANG.id, name: WANG.name })).body;
    assert.match(await add(), 'Is in hospital');
    await scene.sendAdt('A03', WANG);
    assert.is(await add(), '{"isNew":true}');
  });

  it('stay under the question as it was asked, unless the approver has seen the edit as a spelling correction', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve(asking({ ...TAKES, texts: { zh: '您每天按医嘱服要吗？' } }));
    await enrol(scene, people(5));
    for (const one of people(5)) await respond(scene, one, '1');
    const manager = await scene.user('dutyManager');
    await manager('programmes/heart', { ...asking(TAKES), corrections: ['medicine'], revision: 2 });
    const clinician = await scene.user('clinician');
    const [plan] = await json<PlanView[]>(clinician('programmes'));
    assert.equal(
      [plan!.draft.corrections, plan!.approved!.questions[0]!.texts.zh],
      [['medicine'], '您每天按医嘱服要吗？'],
    );
    await clinician('programmes/heart/approve', { revision: 3 });
    await scene.approve(asking({ ...TAKES, texts: { zh: '您最近一周漏服过药吗？' } }));
    const today = dayOf(scene.nodes.nowWallMs, 'Asia/Shanghai');
    assert.equal(
      (await readResults(scene, 'heart')).questions.map(({ question, counts, asked }) => [
        question.texts.zh,
        counts,
        asked,
      ]),
      [
        ['您最近一周漏服过药吗？', [], null],
        ['您每天按医嘱服药吗？', [{ value: 1, count: 5 }], { from: today, to: today }],
      ],
    );
  });

  it('never come from an English text that still asks the former question', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const en = 'Do you take your medicine every day?';
    await scene.approve(asking({ ...TAKES, texts: { ...TAKES.texts, en } }));
    const manager = await scene.user('dutyManager');
    const save = (texts: typeof TAKES.texts, corrections: string[] = []) =>
      manager('programmes/heart', { ...asking({ ...TAKES, texts }), corrections, revision: 2 });
    assert.match((await save({ zh: '您最近一周漏服过药吗？', en })).body, /questions\.0\.texts\.en/);
    assert.is((await save({ zh: '您每天都按医嘱服药吗？', en }, ['medicine'])).status, 200);
  });

  it('are reported under the text that each patient saw, and judged by the limit in force, in any order of edits', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const draw = (count: number): number => t.rng.bytes(1)[0]! % count;
    let limit = 200;
    await scene.approve(asking(systolic(limit, '读数0')));
    const waiting = people(16);
    const [enrolled, reading] = [[] as Person[], [] as Awaited<ReturnType<typeof respond>>[]];
    const seen: string[] = [];
    while (seen.length < 16) {
      const step = draw(7);
      if (step === 0) {
        limit = 150 + 25 * draw(5);
        await scene.approve(asking(systolic(limit, `读数${String(draw(3))}`)));
      } else if (step <= 2 && waiting.length > 0) {
        enrolled.push(waiting.pop()!);
        await enrol(scene, enrolled.slice(-1));
      } else if (step <= 4 && enrolled.length > 0)
        reading.push(await respond(scene, enrolled.splice(draw(enrolled.length), 1)[0]!));
      else if (reading.length > 0) {
        const { page, submit } = reading.splice(draw(reading.length), 1)[0]!;
        const value = 140 + 10 * draw(13);
        const isEmergency = (await submit({ value: String(value) })).includes('Call 120 now');
        assert.is(isEmergency, value >= limit, `${String(value)} against ${String(limit)}`);
        seen.push(/读数\d/.exec(page)![0]);
      }
    }
    assert.ok(new Set(seen).size > 1);
    const { questions } = await readResults(scene, 'heart');
    const reported = questions.flatMap(({ question, answers }) =>
      Array<string>(answers).fill(question.texts.zh),
    );
    assert.equal(reported.toSorted(), seen.toSorted());
  });

  it('show on the same day to the department that runs a satisfaction programme', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await ratePharmacy(scene);
    const options = ['网上', '窗口'].map((zh) => ({ texts: { zh }, score: 0, level: 'normal' }) as const);
    const questions = [SATISFACTION.questions[0]!, { id: 'booked', texts: { zh: '您怎样挂号？' }, options }];
    await scene.start({ channels: ['link'], questions });
    for (const one of people(7)) await scene.sendAdt('A03', one);
    for (const one of people(7)) await respond(scene, one, '4', '1');
    const results = await readResults(scene, 'stay');
    assert.equal(
      [
        results.waiting,
        ...results.questions.map(({ answers, average, counts }) => [answers, average, counts.length]),
      ],
      [null, [7, 4, 1], [7, null, 1]],
    );
  });

  it('wait for the end of the month for a rated department, which is told how many and until when', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await ratePharmacy(scene);
    assert.match(await startAtPharmacy(scene, {}), 'version');
    for (const one of people(7)) await scene.sendAdt('A03', one);
    for (const one of people(7)) await respond(scene, one, '4');
    const { waiting, questions, rankings } = await readResults(scene, 'stay', 'pharmacy');
    assert.equal([waiting!.answers, questions[0]!.answers, rankings[0]!.rows], [7, 0, []]);

    const days =
      (Date.parse(waiting!.until) - Date.parse(dayOf(scene.nodes.nowWallMs, 'Asia/Shanghai'))) / DAY_MS;
    for (const [moved, answers] of [
      [days - 1, 0],
      [days, 7],
    ] as const) {
      scene.movePanel(moved);
      assert.is((await readResults(scene, 'stay', 'pharmacy')).questions[0]!.answers, answers);
    }
  });

  it('cannot be sent to a rated department by any setting, nor by a later change of the clinic map', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await ratePharmacy(scene);
    const all = {
      ...SATISFACTION.questions[0]!,
      ranges: [{ from: 1, to: 5, score: 0, level: 'worrying' } as const],
    };
    assert.match(
      await startAtPharmacy(scene, { lowScoreDepartment: 'pharmacy' }),
      /lowScoreDepartment.*is rated/,
    );
    assert.match(await startAtPharmacy(scene, { questions: [all] }), 'Flag only ratings up to 3');
    assert.match(await startAtPharmacy(scene, { channels: ['agent'] }), 'its staff cannot ask');
    assert.match(await startAtPharmacy(scene, {}), 'version');

    for (const one of people(2)) await scene.sendAdt('A03', one);
    await respond(scene, person(2), '1', '4', '4', '4', '我现在胸痛，喘不上气');
    const manager = await scene.user('dutyManager');
    const clinics = [{ code: 'CARD', name: '', departments: ['pharmacy', 'reception'] }];
    await manager('clinic-map', { version: 1, allClinics: [], clinics });
    await respond(scene, WANG, '1', '2');
    const tickets = await readTickets();
    assert.equal(
      tickets.map(({ head, text }) => `${head} ${String(text.includes('不满意'))}`),
      [
        'complaint normal reception named true',
        'followUp urgent pharmacy named false',
        'complaint normal pharmacy unnamed false',
      ],
    );
  });

  it('open tickets that no member of a rated department sees, whatever the role', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await ratePharmacy(scene);
    assert.match(await startAtPharmacy(scene, {}), 'version');
    await scene.sendAdt('A03', person(1));
    await respond(scene, person(1), '1', '2');
    const seenBy = async (...account: Parameters<ProgrammeScene['user']>) => {
      const user = await scene.user(...account);
      const lists = [await user('tickets/search', {}), await user('tasks')];
      return lists.map(({ body }) => body.includes('Low survey score'));
    };
    assert.equal(await seenBy('dutyManager', 'complaints'), [true, true]);
    assert.equal(await seenBy('dutyManager', 'pharmacy'), [false, false]);
    assert.equal(await seenBy('supervisor', 'complaints', 'pharmacy'), [false, false]);

    // The preview of an import must not confirm a guessed number.
    const rated = await scene.user('dutyManager', 'pharmacy');
    const [numbered] = await query('SELECT number FROM tickets');
    const guess = async (phone: string) => {
      const file = `工单编号,主题,type,department,phone\n${String(numbered!['number'])},满意度低分 Low survey score,complaint,reception,${phone}`;
      const fileBase64 = Buffer.from(file).toString('base64');
      const { preview } = await json<ImportResponse<object>>(rated('tickets/import', { fileBase64 }));
      return [preview.problems.map(({ field }) => field), preview.rows.map(({ action }) => action)];
    };
    assert.equal(await guess(person(1).number), await guess(person(2).number));

    // There the ticket would be on no task list.
    const manager = await scene.user('dutyManager', 'complaints');
    const [ticket] = await query('SELECT ticket_id, revision FROM tickets');
    const [path, revision] = [`tickets/${String(ticket!['ticket_id'])}`, ticket!['revision']];
    const refusals = [
      await manager(`${path}/steps`, { revision, step: 'dispatch', department: 'pharmacy', text: '' }),
      await manager(path, { revision, change: { department: 'pharmacy' } }, 'PATCH'),
      await manager(path, { revision, change: { owner: 'pharmacy' } }, 'PATCH'),
    ];
    for (const { body } of refusals) assert.match(body, 'is rated by this ticket');
  });

  it('name no patient in a complaint if the complaints office is a rated department', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await ratePharmacy(scene);
    assert.match(await startAtPharmacy(scene, {}), 'version');
    const manager = await scene.user('dutyManager');
    const clinics = [{ code: 'CARD', name: '', departments: ['pharmacy', 'complaints'] }];
    await manager('clinic-map', { version: 1, allClinics: ['reception'], clinics });
    await scene.sendAdt('A03', person(1));
    await respond(scene, person(1), '1', '2');
    assert.equal(
      (await readTickets()).map(({ head }) => head),
      ['complaint normal reception unnamed'],
    );
  });

  it('become a complaint for any low rating, and for a remark that announces one', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({ channels: ['link'], lowScoreDepartment: 'complaints' });
    for (const one of people(3)) await scene.sendAdt('A03', one);
    await respond(scene, person(1), '3', '1', '1', '1', '医生态度很差我要投诉');
    await respond(scene, person(2), '4', '4', '4', '4', '收费有问题，我要投诉');
    await respond(scene, person(3), '5', '5', '5', '5', '医生态度很好');
    assert.equal(
      (await readTickets()).map(({ head, text }) => `${head} ${text.slice(-4)}`),
      Array<string>(2).fill('complaint normal complaints named 我要投诉'),
    );
  });

  it('are all in the task of a nurse, who also sees, ends and restarts the enrolment', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ ...HYPERTENSION, channels: ['link'] });
    await enrol(scene, [WANG]);
    await respond(scene, WANG, '1', '165', '95', '1');
    const [ticket, ...others] = await readTickets();
    assert.match(ticket!.text, /⚠.*165 mmHg\n.*95 mmHg\n.*服药吗？ 是$/);
    assert.equal(others, []);

    const [nurse, outsider] = [await scene.user('agent'), await scene.user('agent', 'pharmacy')];
    const [{ id }] = await json<[EnrolmentSummary]>(nurse('enrolments/search', {}));
    assert.match((await nurse(`enrolments/${id}?language=zh`)).body, '95 mmHg');
    for (const action of ['stop', 'restart'])
      assert.is((await outsider(`enrolments/${id}/${action}`, {})).status, 404);
    for (const [path, body] of [
      [`enrolments/${id}/restart`, {}],
      ['programmes/heart/patients', { patientId: WANG.id, name: WANG.name }],
    ] as const) {
      await nurse(`enrolments/${id}/stop`, {});
      assert.equal(await scene.readStatuses(), ['王珅 stopped']);
      assert.is((await nurse(path, body)).status, 200);
      assert.equal(await scene.readStatuses(), ['王珅 active']);
    }
  });

  it('open an urgent ticket if a flagged pressure is asked again, and is then an emergency', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ ...HYPERTENSION, channels: ['link'] });
    await enrol(scene, [WANG]);
    await respond(scene, WANG, '1', '85', '90', '190');
    assert.equal(
      (await readTickets()).map(({ head }) => head),
      ['followUp high reception named', 'followUp urgent reception named'],
    );
  });

  it('are given on a page that names the hospital', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const settings = withChecksum('settings', { hospital: { zh: '示范医院', en: "St John's" } });
    await scene.nodes.site.a.admin.store.configVersions.addFirst('settings', settings, 'test');
    assert.match(await scene.browse('unknown')({}), '<h1>St John&#39;s · Questionnaire</h1>');
  });

  it('are refused from a nurse who has had no answered call to the patient', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await store.execute([scene.planAnsweredCall(person(2))], 5000);
    await scene.start({ channels: ['agent'] });
    await scene.sendAdt('A03', WANG);
    await scene.tick(3);
    const nurse = await scene.user('agent');
    await nurse('tasks/take', { source: 'followUp' });
    const { task } = await json<{ task: { id: string } }>(nurse('programme-calls'));
    const save = () => nurse(`programme-calls/${task.id}/answer`, { questionId: 'overall', value: '5' });
    assert.match((await save()).body, 'only after an answered call');
    assert.equal(await query('SELECT 1 FROM follow_up_contacts WHERE answer_count > 0'), []);
    await store.execute([scene.planAnsweredCall(WANG)], 5000);
    assert.is((await save()).status, 200);
  });

  it('come from every row of a list unless a sample is asked for, and the preview says why a row is left out', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({
      ...EXAMPLE_PLANS.get('example-outpatient')!,
      department: 'reception',
      trigger: 'list',
      channels: ['link'],
    });
    const listed = people(12);
    for (const one of listed) await scene.sendAdt('A08', one);
    await enrol(scene, [person(11)], 'stay');
    await scene.nodes.centre.smsReply({ from: person(12).number, text: 'TD' });
    await scene.until('the opt-out is read', async () => (await query('SELECT 1 FROM sms_opt_outs'))[0]);
    const supervisor = await scene.user('supervisor');
    const fileBase64 = Buffer.from(
      ['患者编号,姓名', ...listed.map(({ id, name }) => `${id},${name}`)].join('\n'),
    ).toString('base64');
    const send = (search: string, accept?: string) =>
      json<ImportResponse<object>>(supervisor(`programmes/stay/import${search}`, { fileBase64, accept }));
    const sampled = (await send('?rows=sample')).preview.rows.slice(0, 10);
    assert.ok(sampled.some(({ reason }) => reason === 'Not in the sample'));
    const { rows, digest } = (await send('')).preview;
    assert.equal(
      rows.map(({ action, reason }) => reason ?? action),
      [...Array<string>(10).fill('add'), 'Already enrolled', 'Has opted out'],
    );
    assert.equal((await send('', digest)).result, { count: 10 });
    await scene.tick(2);
    assert.is((await query('SELECT 1 FROM follow_up_enrolments WHERE end_reason IS NULL')).length, 11);
  });

  it("wait for no other patient's check, and the task list leaves the queue of checks to the job", async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve(asking(TAKES));
    await enrol(scene, people(3));
    const { submit } = await respond(scene, WANG);
    await ratePharmacy(scene);
    const countQueued = async () => (await query('SELECT DISTINCT key FROM follow_up_checks')).length;
    await (
      await scene.user('agent')
    )('tasks');
    assert.is(await countQueued(), 3);

    await scene.sendAdt('A08', WANG, { patient: { 30: 'Y' } });
    assert.match(await submit({ value: '1' }), 'no longer open');
    assert.is(await countQueued(), 2);
    await updateEnrolments(scene.nodes.site.a.features.find((one) => one instanceof ProgrammeFeature)!.parts);
    assert.is(await countQueued(), 0);
  });
});
