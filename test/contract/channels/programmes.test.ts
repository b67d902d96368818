/** Satisfaction programmes, lists and the ends of an automatic call, on two business processes, a panel and a test store. */
import { finishCall } from '#appliance/business/channels/programmes/call-outcomes.js';
import { ProgrammeFeature } from '#appliance/business/channels/programmes/feature.js';
import type { CallOutcome } from '#appliance/business/channels/programmes/model/after-call.js';
import type { EnrolmentSummary, Results } from '#appliance/business/channels/programmes/schemas.js';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { AgentResult } from '#cluster/schema/campaign-states.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { ImportResponse } from '#web-admin/http/run-import.js';
import { resetStore } from '#test/support/business/business-node.js';
import {
  ProgrammeScene,
  HYPERTENSION,
  SATISFACTION,
  type Person,
} from '#test/support/business/programme-scene.js';
import { planServedCall, sendSurveyLinks } from '#test/support/business/served-calls.js';
import { INTERFACE } from '#test/support/business/his-scene.js';
import { assert, spec } from '#test/support/spec.js';
import { openMemoryStore, openTestStore } from '#test/support/store/test-store.js';

const person = (index: number, name = '王珅'): Person => ({
  id: `P${String(index)}`,
  name,
  birth: '19500517',
  number: String(13_911_110_000 + index),
});
const [WANG, LI, YE] = [person(1), person(2, '李弢'), person(3, '葉芳')];

let store: StorePort;

const query = (sql: string) => store.query([sql], 'weak', 5000);
const readTasks = async (scene: ProgrammeScene): Promise<string> =>
  (await (await scene.user('agent'))('tasks')).body;

async function readResults(
  scene: ProgrammeScene,
  id: string,
  question?: string,
  role = 'supervisor',
  department?: string,
): Promise<Results> {
  await scene.until(
    'the answers are counted',
    async () => (await query('SELECT 1 FROM programme_untallied')).length === 0 || undefined,
  );
  const [from, to] = [-200, 0].map((days) => dayOf(scene.nodes.nowWallMs + days * DAY_MS, 'Asia/Shanghai'));
  const path = `programmes/${id}/results?from=${from}&to=${to}${question === undefined ? '' : `&question=${question}`}`;
  return JSON.parse((await (await scene.user(role, department))(path)).body) as Results;
}

/** Ends the next automatic call, twice as after a lost response. */
async function endCall(scene: ProgrammeScene, outcome: CallOutcome): Promise<void> {
  const call = await scene.until('the patient is called', async () => (await scene.nodes.claimCalls())[0]);
  for (const node of [scene.nodes.site.a, scene.nodes.site.b]) {
    const { parts } = node.features.find((one) => one instanceof ProgrammeFeature)!;
    await finishCall(parts, (await parts.contacts.find('delivery_id = ?', call.id))!, outcome, '备注');
  }
  await scene.nodes.endCalls([call], 'hungUp');
}

/** Has an agent take the next patient of a list, and record a result after an answered call. */
async function recordResult(scene: ProgrammeScene, list: string, result: AgentResult): Promise<void> {
  const { b } = scene.nodes.site;
  const take = async () => (await b.panel('takeCallTask', { id: list, agent: 'li' })).task ?? undefined;
  const { id } = await scene.until('an agent has a patient', take);
  await b.panel('finishCallTask', { id, agent: 'li', result, callId: 'answered' });
}

async function withdrawReport(scene: ProgrammeScene): Promise<void> {
  const [{ id }] = (await scene.listEnrolments()) as [EnrolmentSummary];
  const resume = async (department: string) =>
    (await (await scene.user('supervisor', department))(`enrolments/${id}/resume`, {})).status;
  assert.is(await resume('pharmacy'), 404);
  await resume('reception');
}

/** Compares a ranking with plain SQL on the table `given`. */
async function assertRanking(
  plain: StorePort,
  { rankings }: Results,
  by: string,
  question: number,
): Promise<void> {
  const sql = `SELECT ${by} AS id, answers, iif(answers >= 5, average, NULL) AS average,
      iif(is_ranked, RANK() OVER (PARTITION BY is_ranked ORDER BY average DESC), NULL) AS rank
    FROM (SELECT ${by}, COUNT(*) AS answers, AVG(value) AS average, COUNT(*) >= 5 AND ${by} <> '' AS is_ranked
      FROM given WHERE question = ? GROUP BY 1) ORDER BY rank NULLS LAST, answers DESC, id`;
  const { rows } = rankings.find((one) => one.by === by)!;
  assert.ok(rows.filter(({ rank }) => rank !== null).length > 1);
  assert.equal(
    rows.map(({ id, answers, average, rank }) => ({ id, answers, average, rank })),
    (await plain.query([sql, question], 'weak', 5000)).map((row) => ({ ...row })),
  );
}

/** Lets the days pass, and returns the numbers that were called. */
async function listCalls(scene: ProgrammeScene, days: number): Promise<readonly string[]> {
  const numbers: string[] = [];
  for (let day = 0; day < days; day += 1) {
    scene.nodes.skip(DAY_MS);
    await scene.tick(3);
    numbers.push(...(await scene.nodes.claimCalls()).map(({ number }) => number));
  }
  return numbers;
}

spec('programmes', { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  it('rank departments, wards and doctors as plain SQL does on the same answers, and show no patient', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({ channels: ['link'] });
    const doctors = ['D1^张^伟', 'D2^张^伟', 'D3^陈^明', 'D1^张^伟', 'D2^张^伟', 'D3^陈^明', 'D4^刘^洋', ''];
    const stays = Array.from({ length: 26 }, (_, at) => ({
      patient: person(at + 10),
      department: at < 18 ? 'CARD^心内科' : 'NEUR^神经内科',
      ward: ['W1', 'W2', 'W3'][Math.floor(at / 9)]!,
      doctor: doctors[at % doctors.length]!,
      values: [0, 1].map(() => 1 + (t.rng.bytes(1)[0]! % 5)),
    }));
    for (const { patient, department, ward, doctor } of stays)
      await scene.sendAdt('A03', patient, { stay: { 3: ward, 7: doctor, 10: department } });
    const [silent, ...answering] = stays;
    await scene.untilToken(silent!.patient);
    const plain = openMemoryStore(t);
    await plain.execute([['CREATE TABLE given (department, ward, doctor, question, value)']], 5000);
    for (const { patient, department, ward, doctor, values } of answering) {
      const submit = scene.browse(await scene.untilToken(patient));
      assert.not.match(await submit({}), /W\d|张伟|心内科|birth|Inpatient/);
      for (const [at, value] of values.entries()) {
        await submit({ value: String(value) });
        await plain.execute(
          [
            [
              'INSERT INTO given VALUES (?, ?, ?, ?, ?)',
              department.slice(0, 4),
              ward,
              doctor.slice(0, 2),
              at,
              value,
            ],
          ],
          5000,
        );
      }
    }

    const { reach, questions } = await readResults(scene, 'stay');
    assert.equal(reach, [{ channel: 'link', due: 26, answered: 25, completed: 0 }]);
    for (const at of [0, 1]) {
      const results = await readResults(scene, 'stay', questions[at]!.key);
      for (const by of ['department', 'ward', 'doctor']) await assertRanking(plain, results, by, at);
      const counts = await plain.query(
        ['SELECT value, COUNT(*) AS count FROM given WHERE question = ? GROUP BY 1', at],
        'weak',
        5000,
      );
      assert.equal(
        questions[at]!.counts,
        counts.map((row) => ({ ...row })),
      );
    }

    const low = answering.filter(({ values }) => values.some((value) => value <= 2)).length;
    assert.equal(await query('SELECT DISTINCT type FROM tickets'), low > 0 ? [{ type: 'complaint' }] : []);
    assert.is((await readTasks(scene)).split('Low survey score').length - 1, low);
    assert.equal(await scene.listEnrolments(), []);
    const [enrolment] = await query(
      'SELECT enrolment_id AS id FROM follow_up_contacts WHERE answer_count > 0',
    );
    const clinician = await scene.user('clinician');
    assert.is((await clinician(`enrolments/${String(enrolment!['id'])}?language=zh`)).body, '[]');
    assert.is(
      (
        await (
          await scene.user('supervisor', 'pharmacy')
        )('programmes/stay/results?from=2027-01-01&to=2027-01-01')
      ).status,
      404,
    );
    scene.nodes.skip(6 * DAY_MS);
    await scene.tick(4);
    assert.is(scene.nodes.site.his.count('questionnaire'), 0);
  });

  it('rank the departments and agents of a survey after calls as plain SQL does on the same answers', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await sendSurveyLinks(scene);
    const calls = Array.from({ length: 20 }, (_, at) => ({
      number: person(at).number,
      department: at % 5 < 3 ? 'reception' : 'pharmacy',
      agent: at < 3 ? '1004' : String(1001 + (at % 3)),
      value: 1 + (t.rng.bytes(1)[0]! % 5),
    }));
    await store.execute(
      calls.map((call) => planServedCall(scene, call)),
      5000,
    );
    const plain = openMemoryStore(t);
    await plain.execute([['CREATE TABLE given (department, agent, question, value)']], 5000);
    // The first caller does not answer.
    for (const { number, department, agent, value } of calls.slice(1)) {
      const path = await scene.until(
        'the caller has a link',
        () => /\/s\/[\w-]+/.exec(scene.nodes.readSms(number).join())?.[0],
      );
      const form = { method: 'POST', path, body: `q0=${String(value)}`, acceptLanguage: 'en' };
      await scene.nodes.site.b.business.publicMethods['surveyPage']!(form);
      await plain.execute([['INSERT INTO given VALUES (?, ?, 0, ?)', department, agent, value]], 5000);
    }
    const results = await readResults(scene, 'survey.standard', undefined, 'dutyManager', '');
    for (const by of ['department', 'agent']) await assertRanking(plain, results, by, 0);
  });

  it('refuse clinical content without a clinician, a dead branch, and a channel that cannot be used', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.mapClinics();
    const supervisor = await scene.user('supervisor');
    const save = async (changes: object, revision = 0) =>
      (await supervisor('programmes/p', { ...SATISFACTION, ...changes, revision })).body;
    const [first, ...others] = SATISFACTION.questions;
    const skipping = { ...first, ranges: [{ from: 1, to: 5, score: 0, level: 'normal', next: 'remark' }] };
    assert.match(
      await save({ questions: [skipping, ...others] }),
      /questions\.1\.texts\.zh.*No answer leads/,
    );
    assert.match(await save({ diagnoses: ['I50'] }), /diagnoses.*are clinical/);
    assert.match(await save({ questions: HYPERTENSION.questions }), /questions\.0\.kind.*are clinical/);
    assert.match(
      await save({ questions: [{ ...first, texts: { zh: '请打开 http://evil.example' } }] }),
      'Remove the link',
    );
    await save(HYPERTENSION);
    assert.match((await supervisor('programmes/p/start', { revision: 1 })).body, 'Have a clinician approve');

    assert.match(
      await save({ channels: ['call'], questions: others.slice(-1) }, 1),
      /channels.*keys can answer/,
    );
    assert.match(await save({ lowScoreDepartment: undefined }, 1), /lowScoreDepartment.*handles low scores/);
    const manager = await scene.user('dutyManager');
    for (const [id, changes, expected] of [
      ['own', { questions: [{ ...first, texts: { zh: '化疗后按时服药吗？' } }] }, 'Have a clinician approve'],
      ['other', { department: 'pharmacy' }, 'has been given these clinics'],
    ] as const) {
      await manager(`programmes/${id}`, { ...SATISFACTION, ...changes, revision: 0 });
      assert.match((await manager(`programmes/${id}/start`, { revision: 1 })).body, expected);
    }

    await save({}, 1);
    const settings = { fromHour: 9, toHour: 20, version: 1 };
    await manager('programme-settings', settings);
    assert.match((await supervisor('programmes/p/start', { revision: 2 })).body, /"channels".*address/);
    assert.equal(await query('SELECT 1 FROM follow_up_versions'), []);
    await save({ channels: ['call'] }, 2);
    assert.is((await supervisor('programmes/p/start', { revision: 3 })).status, 200);
    assert.match(await save(HYPERTENSION, 4), 'cannot change');
  });

  it('show the bad rows of a list first, and then ask each quarter until the patient dies or the programme is ended', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ ...HYPERTENSION, channels: ['link'] });
    for (const one of [WANG, LI]) await scene.sendAdt('A08', one);
    await scene.sendAdt('A08', YE, { patient: { 30: 'Y' } });
    const supervisor = await scene.user('supervisor');
    const send = async (rows: string, accept?: string) => {
      const fileBase64 = Buffer.from(`患者编号,姓名\n${rows}`).toString('base64');
      return JSON.parse(
        (await supervisor('programmes/heart/import', { fileBase64, accept })).body,
      ) as ImportResponse<object>;
    };
    const bad = 'P1,王珅\nP2,李四\nP3,葉芳\nP9,王珅\nP1,王珅\nP2,';
    const { preview } = await send(bad);
    assert.equal(
      preview.problems
        .map(({ line, field, fix }) => `${String(line)} ${field} ${fix.slice(0, 20)}`)
        .slice(0, 4),
      [
        '3 patientId No patient of the de',
        '4 patientId This patient has die',
        '5 patientId No patient of the de',
        '6 patientId An earlier row has t',
      ],
    );
    assert.is((await send(bad, preview.digest)).result, undefined);
    assert.equal((await send('P1,王珅', (await send('P1,王珅')).preview.digest)).result, { count: 1 });
    const enrol = async (user: typeof supervisor) =>
      (await user('programmes/heart/patients', { patientId: LI.id, name: LI.name })).body;
    assert.match(await enrol(await scene.user('agent', 'pharmacy')), 'PANEL_NOT_FOUND');
    const users = [await scene.user('agent'), await scene.user('clinician')];
    assert.equal((await Promise.all(users.map(enrol))).toSorted(), ['{"isNew":false}', '{"isNew":true}']);

    const submit = scene.browse(await scene.untilToken(WANG));
    await submit({ birth: WANG.birth });
    await submit({ value: '1' });
    assert.match(await submit({ value: '1800' }), /could not be read.*upper reading/s);
    assert.match(await submit({ value: '172' }), 'lower reading');
    const [ticket] = await query("SELECT ticket_id AS id FROM tickets WHERE priority = 'high'");
    assert.match(
      (await supervisor(`tickets/${String(ticket!['id'])}`)).body,
      '⚠ 最近一次测的高压是多少？ 172 mmHg',
    );
    await scene.untilToken(LI);
    scene.nodes.skip(8 * DAY_MS);
    await scene.tick(3);
    assert.is((await readTasks(scene)).split('Not reached').length - 1, 1);

    for (const [days, counts] of [
      [81, '1,1'],
      [1, '2,2'],
      [90, '3,2'],
      [90, '4,2'],
    ] as const) {
      scene.nodes.skip(days * DAY_MS);
      await scene.tick(4);
      await scene.until(
        `the links are ${counts}`,
        () => [WANG, LI].map((one) => scene.tokensOf(one).length).join() === counts || undefined,
      );
      if (counts === '2,2') await scene.sendAdt('A08', LI, { patient: { 30: 'Y' } });
    }
    assert.equal(await scene.readStatuses(), ['李弢 deceased', '王珅 active']);

    await supervisor('programmes/heart/end', {});
    scene.nodes.skip(90 * DAY_MS);
    await scene.tick(4);
    assert.equal(await query("SELECT 1 FROM follow_up_contacts WHERE state IN ('scheduled', 'open')"), []);
    assert.is(scene.tokensOf(WANG).length, 4);
  });

  it('ask a patient once for overlapping programmes, and send a low score with its remark to the chosen department', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    for (const id of ['stay', 'again'])
      await scene.start({ channels: ['link'], lowScoreDepartment: 'pharmacy' }, id);
    await scene.sendAdt('A03', WANG);
    const submit = scene.browse(await scene.untilToken(WANG));
    await submit({});
    for (const value of ['1', '4', '4', '4', '陈明态度差']) await submit({ value });
    await scene.tick(3);
    assert.is((await query('SELECT 1 FROM follow_up_contacts')).length, 1);
    const [ticket, ...others] = await query('SELECT ticket_id AS id FROM tickets');
    const read = async (department: string) =>
      (await scene.user('agent', department))(`tickets/${String(ticket!['id'])}`);
    assert.match((await read('pharmacy')).body, '陈明态度差');
    assert.equal([(await read('reception')).status, others], [404, []]);
  });

  it('ask a clinical questionnaire once for two programmes, and show that in the second', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const plan = { ...HYPERTENSION, trigger: 'discharge', diagnoses: ['I50'], channels: ['link'] } as const;
    await scene.approve(plan);
    await scene.approve({ ...plan, channels: ['link', 'call'] }, 'again');
    for (const one of [WANG, LI]) await scene.sendAdt('A03', one);
    const submit = scene.browse(await scene.untilToken(WANG));
    await submit({ birth: WANG.birth });
    for (const { kind } of HYPERTENSION.questions)
      await submit({ value: kind === 'number' || kind === 'comment' ? '' : '1' });
    // The patient who ignores the link gets the call that only the second programme has.
    assert.equal(await listCalls(scene, 3), [`+86${LI.number}`]);
    assert.equal([scene.tokensOf(WANG).length, scene.tokensOf(LI).length], [1, 1]);
    scene.nodes.skip(5 * DAY_MS);
    const rounds = (await scene.listEnrolments()).map(
      ({ patientName, contacts }) => `${patientName} ${contacts.map(({ state }) => state).join()}`,
    );
    assert.equal(rounds.toSorted(), [
      '李弢 missed,scheduled',
      '李弢 missed,scheduled',
      '王珅 answered,scheduled',
      '王珅 duplicate,scheduled',
    ]);
    assert.is((await readTasks(scene)).split('Not reached').length - 1, 1);
  });

  it('give the nurses a task for a patient without a number', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ days: [0], reportsUnreached: true });
    await scene.sendAdt('A03', { ...WANG, number: '' });
    await scene.tick(3);
    await listCalls(scene, 4);
    assert.match(await readTasks(scene), /Not reached.*"mayCall":false|"mayCall":false.*Not reached/);
  });

  it('ask a HIS without a feed for the patients of a list, and again before each invitation', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const { a, his } = scene.nodes.site;
    const manager = await scene.user('dutyManager');
    const connect = async (uses: readonly string[]) => {
      await a.panel('putInterface', { config: { ...INTERFACE, uses }, by: 'test' });
      await scene.tick();
    };
    const stated = ({ id, name, number }: Person) => ({
      id,
      name,
      phones: [number],
      birthDate: '1950-05-17',
    });
    Object.assign(his, { findsById: true, patients: [WANG, LI, YE].map(stated) });
    await connect(['slots']);
    await scene.approve({ ...HYPERTENSION, channels: ['link'] });
    const start = () => manager('programmes/heart/enrolling', { isEnrolling: true });
    assert.match((await start()).body, 'finds them by patient ID');
    await connect(['patients']);
    assert.is((await start()).status, 200);
    const enrol = async ({ id, name }: Person) =>
      (await manager('programmes/heart/patients', { patientId: id, name })).body;
    assert.match(await enrol({ ...WANG, name: '王四' }), 'has this ID and name');
    for (const one of [WANG, LI]) assert.is(await enrol(one), '{"isNew":true}');
    for (const one of [WANG, LI]) await scene.untilToken(one);

    his.mode = 'refusing';
    assert.match(await enrol(YE), 'The HIS has not answered');
    scene.nodes.skip(90 * DAY_MS);
    await scene.tick(4);
    assert.equal(await query('SELECT DISTINCT problem FROM follow_up_contacts WHERE day = 90'), [
      { problem: 'hisSilent' },
    ]);
    const moved = { ...WANG, number: '13911119999' };
    Object.assign(his, { mode: 'up', patients: [stated(moved), { ...stated(LI), isDeceased: true }] });
    scene.nodes.skip(3 * HOUR_MS);
    await scene.untilToken(moved);
    assert.equal(await scene.readStatuses(), ['李弢 deceased', '王珅 active']);
    assert.equal([scene.tokensOf(WANG).length, scene.tokensOf(LI).length], [1, 1]);
  });

  it('treat an option that triage reads as an emergency as one', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    const [symptoms] = HYPERTENSION.questions;
    const options = symptoms!.options!.map((one) => ({ ...one, level: 'normal' }) as const);
    await scene.start({ channels: ['link'], questions: [{ ...symptoms!, options }] });
    await scene.sendAdt('A03', WANG);
    const submit = scene.browse(await scene.untilToken(WANG));
    await submit({});
    assert.match(await submit({ value: '3' }), 'This may be an emergency');
    assert.equal(await query('SELECT priority FROM tickets'), [{ priority: 'urgent' }]);
  });

  it('send a waiting invitation as soon as the contact hours are widened', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({ channels: ['link'] });
    scene.nodes.skipTo(7);
    await scene.sendAdt('A03', WANG);
    await scene.tick(3);
    assert.equal(scene.tokensOf(WANG), []);
    scene.movePanel(0);
    const settings = { publicUrl: 'https://chat.example', fromHour: 6, toHour: 20, version: 1 };
    await (
      await scene.user('dutyManager')
    )('programme-settings', settings);
    await scene.untilToken(WANG);
  });

  it('try the channels in the order of the programme', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({ channels: ['call', 'link'] });
    await scene.sendAdt('A03', WANG);
    await endCall(scene, 'noAnswer');
    await scene.tick(2);
    assert.equal([scene.tokensOf(WANG), await listCalls(scene, 1)], [[], []]);
    await scene.untilToken(WANG);
  });

  it('call again when asked to call later, but not at night and not for ever', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({ channels: ['call'] });
    await scene.sendAdt('A03', WANG);
    await endCall(scene, 'later');
    scene.nodes.skipTo(18);
    await endCall(scene, 'later');
    scene.nodes.skip(4 * HOUR_MS);
    await scene.tick(3);
    assert.equal(await scene.nodes.claimCalls(), []);
    scene.nodes.skipTo(9);
    await endCall(scene, 'later');
    assert.equal(await listCalls(scene, 2), []);
  });

  it('stop all messages after a reported death, until staff withdraw the report', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ channels: ['call'], days: [0, 1, 3] });
    await scene.sendAdt('A03', WANG);
    await endCall(scene, 'died');
    assert.equal([await scene.readStatuses(), await listCalls(scene, 2)], [['王珅 reportedDead'], []]);
    assert.is((await readTasks(scene)).split('Record to check').length - 1, 1);
    await scene.nodes.book(1, scene.nodes.nowWallMs + 5 * HOUR_MS);
    await scene.nodes.until(await scene.nodes.start({}), { 'cancelled deceased': 1 });
    await (
      await scene.user('supervisor')
    )(`enrolments/${(await scene.listEnrolments())[0]!.id}/resume`, {});
    assert.equal(await listCalls(scene, 1), [`+86${WANG.number}`]);
  });

  it('stop them also after a death that an agent records, each time that it is recorded', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ channels: ['agent'], days: [0] });
    await scene.approve({ ...HYPERTENSION, trigger: 'discharge', diagnoses: ['I50'], days: [2] }, 'other');
    await scene.sendAdt('A03', WANG);
    const stopped = ['王珅 reportedDead', '王珅 reportedDead'];
    await recordResult(scene, 'due', 'deceased');
    assert.equal(await scene.readStatuses(), stopped);
    assert.is((await readTasks(scene)).split('Record to check').length - 1, 1);
    await scene.nodes.book(1, scene.nodes.nowWallMs + 5 * HOUR_MS);
    await scene.nodes.until(await scene.nodes.start({}), { 'cancelled deceased': 1 });
    await withdrawReport(scene);
    assert.equal(await scene.readStatuses(), ['王珅 active', '王珅 active']);
    await recordResult(scene, 'due', 'deceased');
    assert.equal(await scene.readStatuses(), stopped);
    assert.is((await query('SELECT 1 FROM tickets')).length, 2);
  });

  for (const kind of ['appointment', 'list'] as const)
    it(`stop them after a death on a call list of the kind "${kind}", which staff can withdraw without an enrolment`, async (t) => {
      const scene = await ProgrammeScene.open(t, store);
      const { nodes } = scene;
      await scene.mapClinics();
      await nodes.book(1, nodes.nowWallMs + 5 * HOUR_MS);
      await scene.sendAdt('A08', { ...LI, number: WANG.number });
      const settings = { kind, channels: ['agent'], departmentId: 'reception', callText: '请复诊' } as const;
      const id = await nodes.start(settings, kind === 'list' ? [`${WANG.number},${WANG.name}`] : []);
      await recordResult(scene, id, 'deceased');
      // Release 1.3 knows this state and this result.
      await nodes.until(id, { 'cancelled deceased': 1 });
      assert.equal(await scene.readStatuses(), ['王珅 reportedDead']);
      assert.match(await readTasks(scene), 'Record to check');
      await nodes.until(await nodes.start({}), { 'cancelled deceased': 1 });
      await withdrawReport(scene);
      assert.equal(await scene.readStatuses(), []);
      await nodes.start({});
      await nodes.untilSms(WANG.number, /王珅/);
    });

  it('do not guess who has died if a list names no patient of the HIS, and say so in the ticket', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.sendAdt('A08', WANG);
    const settings = {
      kind: 'list',
      channels: ['agent'],
      departmentId: 'reception',
      callText: '请复诊',
    } as const;
    await recordResult(scene, await scene.nodes.start(settings, [`${WANG.number},${LI.name}`]), 'deceased');
    assert.equal(await query('SELECT 1 FROM callee_reports'), []);
    const [ticket] = await query('SELECT ticket_id AS id FROM tickets');
    assert.match(
      (await (await scene.user('agent'))(`tickets/${String(ticket!['id'])}`)).body,
      'has not stopped',
    );
  });

  it('end the programme and list the number if an agent is asked not to call again', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ purpose: 'clinical', channels: ['agent', 'call'] });
    await scene.sendAdt('A03', WANG);
    await recordResult(scene, 'due', 'doNotContact');
    assert.equal([await scene.readStatuses(), await listCalls(scene, 2)], [['王珅 declined'], []]);
    await scene.nodes.book(1, scene.nodes.nowWallMs + 5 * HOUR_MS);
    await scene.nodes.until(await scene.nodes.start({}), { 'cancelled doNotContact': 1 });
  });

  it('leave a wrong number alone until the HIS has another, and a refusal for good', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ channels: ['call'], days: [0, 1, 2] });
    await scene.sendAdt('A03', LI);
    await endCall(scene, 'doNotCall');
    await scene.sendAdt('A03', WANG);
    await endCall(scene, 'wrongNumber');
    assert.equal(
      [await scene.readStatuses(), await listCalls(scene, 1)],
      [['李弢 declined', '王珅 wrongNumber'], []],
    );
    assert.equal(await query('SELECT is_opted_out FROM sms_opt_outs'), [{ is_opted_out: 1 }]);
    await scene.sendAdt('A08', { ...WANG, number: '13911119999' });
    assert.equal(await listCalls(scene, 1), ['+8613911119999']);
  });
});
