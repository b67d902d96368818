/** Follow-up plans from the HL7 feed to the record in the HIS, on two business processes, a panel and a test store. */
import type { TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import { saveProgrammeSettings } from '#appliance/business/channels/programmes/index.js';
import type { OutcomeWeek, PlanView } from '#appliance/business/channels/programmes/schemas.js';
import {
  getMessageText,
  listMessages,
  readSmsSettings,
  saveSmsSettings,
} from '#appliance/business/channels/sms/index.js';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { ProgrammeTask } from '#cluster/contracts/programmes.js';
import type { QuestionnaireRecord } from '#cluster/contracts/patient.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { resetStore } from '#test/support/business/business-node.js';
import { ProgrammeScene, PLAN, type Person } from '#test/support/business/programme-scene.js';
import { stallIndexing } from '#test/support/business/stall-indexing.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { PRESSURE_PAIR } from '#test/support/speech/call-questions.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { setCalendar } from '#test/support/business/set-calendar.js';

const WANG: Person = { id: 'P1', name: '王珅', birth: '19500517', number: '13911110001' };
const LI: Person = { id: 'P2', name: '李弢', birth: '19610203', number: '13911110002' };
const YE: Person = { id: 'P3', name: '葉芳', birth: '19720809', number: '13911110003' };
/** Anything that hints at the plan, its diagnosis, a question or an answer. */
const CLINICAL = /心力衰竭|heart|I50|CARD|气短|breath|体重|weight|加重|discharge/i;

let store: StorePort;

async function open(
  t: TestContext,
  changes?: Parameters<ProgrammeScene['approve']>[0],
): Promise<ProgrammeScene> {
  const scene = await ProgrammeScene.open(t, store);
  if (changes !== undefined) await scene.approve(changes);
  return scene;
}

const query = (sql: string) => store.query([sql], 'weak', 5000);
const readTickets = () =>
  query('SELECT priority, department, response_due_wall_ms > created_wall_ms AS hasDeadline FROM tickets');
const readEmergencies = () =>
  query('SELECT state, callback FROM conversations WHERE emergency_wall_ms IS NOT NULL');

async function untilRecord(scene: ProgrammeScene, { id }: Person): Promise<QuestionnaireRecord> {
  const prefix = `questionnaire ${id} `;
  const { received } = scene.nodes.site.his;
  const request = await scene.until('the HIS has the answers', () =>
    received.find((one) => one.startsWith(prefix)),
  );
  return JSON.parse(request.slice(prefix.length)) as QuestionnaireRecord;
}

/** Has a new agent take the next patient. */
async function takeCall(scene: ProgrammeScene) {
  await scene.tick(3);
  const agent = await scene.user('agent');
  const { task } = JSON.parse((await agent('tasks/take', { source: 'followUp' })).body) as { task: TaskView };
  const { id } = task.parts[0]!;
  const read = async () => ({
    ...(JSON.parse((await agent('programme-calls')).body) as { task: ProgrammeTask }).task,
    listed: (JSON.parse((await agent('tasks')).body) as TaskList).tasks[0]!,
  });
  return {
    id,
    read,
    post: (action: string, body: object) =>
      agent(
        action === 'call' || action === 'result'
          ? `tasks/${task.id}/${action}`
          : `programme-calls/${id}/${action}`,
        body,
      ),
  };
}

spec('follow-up plans', { deadlineMs: 40_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
    await resetStore(store);
  });

  it('lead from a discharge to a ticket and one record in the HIS, although each node fails once', async (t) => {
    const scene = await open(t, {});
    const { a, b, his } = scene.nodes.site;
    await scene.sendAdt('A03', WANG);
    await scene.sendAdt('A03', WANG);
    await scene.sendAdt('A03', LI, { diagnosis: 'J18.9' });
    const submit = scene.browse(await scene.untilToken(WANG));
    assert.match(await submit({ birth: WANG.birth }, a), 'short of breath');
    assert.match(await submit({ value: '3' }, a), 'gained weight');
    assert.equal(await readTickets(), [{ priority: 'high', department: 'reception', hasDeadline: 1 }]);

    a.storeState = 'lost';
    assert.match(await submit({ value: '1' }, a), 'cannot save your answer');
    await submit({ value: '1' }, b);
    await submit({ value: '1' }, b);
    assert.match(await submit({ value: '1' }, b), 'anything else');
    assert.match(await submit({ value: '' }, b), 'A nurse will contact you');
    [a.storeState, b.storeState] = ['up', 'lost'];
    const { score, isComplete, version, items } = await untilRecord(scene, WANG);
    assert.equal([score, isComplete, version], [2, true, 1]);
    assert.equal(
      items.map(({ id, level }) => `${id} ${level}`),
      ['breath worrying', 'weight normal', 'swelling normal', 'medicine normal'],
    );

    b.storeState = 'up';
    assert.equal(await scene.readStatuses(), ['王珅 active']);
    const counts = [
      his.count('questionnaire'),
      (await readTickets()).length,
      scene.nodes.centre.smsReceived().length,
    ];
    assert.equal(counts, [1, 1, 1]);
    const [{ id } = { id: '' }] = await scene.listEnrolments();
    const { body } = await (await scene.user('clinician'))(`enrolments/${id}?language=en`);
    const [{ ticketId }] = JSON.parse(body) as [{ ticketId: string }];
    assert.match(body, '"writeState":"done"');
    assert.match((await (await scene.user('agent'))(`tickets/${ticketId}`)).body, '比出院时加重');
  });

  it('open a ticket for a high score, and file an abandoned questionnaire when it expires', async (t) => {
    const scene = await open(t, { channels: ['link'] });
    for (const person of [WANG, LI]) await scene.sendAdt('A03', person);
    const submit = scene.browse(await scene.untilToken(WANG));
    for (const fields of [{ birth: WANG.birth }, { value: '2' }, { value: '2' }]) await submit(fields);
    assert.match(await submit({ question: 'breath', value: '4' }), 'already answered');
    assert.equal(await readTickets(), []);
    await submit({ value: '2' });
    await store.execute(
      [['UPDATE tickets SET responded_wall_ms = created_wall_ms + ?', 20 * MINUTE_MS]],
      5000,
    );
    const day = dayOf(scene.nodes.nowWallMs, 'Asia/Shanghai');
    scene.nodes.skip(3 * DAY_MS);
    const { score, isComplete } = await untilRecord(scene, WANG);
    assert.equal([score, isComplete], [3, false]);

    const supervisor = await scene.user('supervisor');
    const [week] = JSON.parse(
      (await supervisor(`outcomes/follow-up?from=${day}&to=${day}`)).body,
    ) as OutcomeWeek[];
    const counts = { patients: 2, reached: 1, questionnaires: 2, completed: 0, tickets: 1, lateTickets: 0 };
    assert.equal(week, { week: week?.week, ...counts, responseMs: 20 * MINUTE_MS });
    assert.is((await supervisor('outcomes/follow-up?from=0001-01-01&to=9999-01-01')).status, 400);
  });

  for (const [kind, values] of [
    ['an option', ['4']],
    ['free text', ['1', '1', '1', '1', '他昏迷了，叫不醒']],
  ] as const)
    it(`take the emergency path for ${kind} by link`, async (t) => {
      const scene = await open(t, {});
      await scene.sendAdt('A03', WANG);
      const submit = scene.browse(await scene.untilToken(WANG));
      let page = await submit({ birth: WANG.birth });
      for (const value of values) page = await submit({ value });
      assert.match(page, 'Call 120 now');
      assert.equal(await readTickets(), [{ priority: 'urgent', department: 'reception', hasDeadline: 1 }]);
      assert.equal(await readEmergencies(), [{ state: 'queued', callback: 'requested' }]);
      await untilRecord(scene, WANG);
      await scene.tick(3);
      assert.not.match(
        scene.nodes.centre
          .smsReceived()
          .map(({ text }) => text.replace(/\/f\/\S+/, ''))
          .join(),
        CLINICAL,
      );
    });

  it('try the keypad and then an agent, a day apart and only within the contact hours', async (t) => {
    const scene = await open(t, {});
    await scene.sendAdt('A03', WANG);
    await scene.untilToken(WANG);
    assert.equal(await scene.nodes.claimCalls(), []);
    scene.nodes.skip(DAY_MS + 12 * HOUR_MS);
    await scene.tick(2);
    assert.equal(await scene.nodes.claimCalls(), []);
    scene.nodes.skipTo(9);
    const press = await scene.answerCall();
    assert.not.match(await press(), CLINICAL);
    assert.not.match(await press(LI.birth), CLINICAL);
    assert.match(await press(WANG.birth), /气短.*"emergencyKeys":"4"/);
    assert.match(await press('7'), /ivrInvalid.*气短/);
    assert.match(await press('1', scene.nodes.site.a), '体重');

    scene.nodes.skip(8 * HOUR_MS);
    const { read, post } = await takeCall(scene);
    await store.execute([scene.planAnsweredCall(WANG)], 5000);
    await post('verify', { digits: WANG.birth });
    assert.is((await read()).question?.id, 'weight');
    assert.is((await post('answer', { questionId: 'weight', value: '9' })).status, 400);
    for (const value of ['1', '1', '2', '2', ''])
      await post('answer', { questionId: (await read()).question?.id, value });
    assert.is((await read()).step, 'worrying');
    assert.is((await untilRecord(scene, WANG)).items.at(-1)?.answer, '药吃完了');
  });

  it('ask for an impossible blood pressure again, by link and with an agent', async (t) => {
    const scene = await open(t, {
      questions: PRESSURE_PAIR,
      channels: ['link'],
    });
    await scene.sendAdt('A03', WANG);
    const submit = scene.browse(await scene.untilToken(WANG));
    await submit({ birth: WANG.birth });
    await submit({ value: '92' });
    assert.match(await submit({ value: '98' }), /neither was saved.*Upper reading/s);
    await submit({ value: '142' });
    await submit({ value: '98' });
    assert.equal(
      (await untilRecord(scene, WANG)).items.map(({ answer }) => answer),
      ['142 mmHg', '98 mmHg'],
    );

    await scene.approve({
      questions: PRESSURE_PAIR,
      channels: ['agent'],
    });
    await scene.sendAdt('A03', LI);
    const { read, post } = await takeCall(scene);
    await store.execute([scene.planAnsweredCall(LI)], 5000);
    await post('verify', { digits: LI.birth });
    await post('answer', { questionId: 'systolic', value: '92' });
    assert.match((await post('answer', { questionId: 'diastolic', value: '98' })).body, 'Ask for both again');
    assert.is((await read()).question?.id, 'systolic');
  });

  it('take the emergency path by keypad and with an agent', async (t) => {
    const scene = await open(t, { channels: ['call', 'agent'] });
    await scene.sendAdt('A03', WANG);
    const press = await scene.answerCall();
    await press();
    await press(WANG.birth);
    assert.match(await press('4'), '"isEmergency":true');

    await scene.approve({ channels: ['agent'] });
    await scene.sendAdt('A03', LI);
    const { read, post } = await takeCall(scene);
    await store.execute([scene.planAnsweredCall(LI)], 5000);
    await post('verify', { digits: LI.birth });
    await post('answer', { questionId: 'breath', value: '4' });
    assert.is((await read()).step, 'emergency');
    assert.equal(
      (await readTickets()).map((ticket) => ticket['priority']),
      ['urgent', 'urgent'],
    );
    assert.is((await readEmergencies()).length, 2);
    assert.equal([(await untilRecord(scene, WANG)).version, (await untilRecord(scene, LI)).version], [1, 2]);
  });

  it('call no patient while a readmission waits to be indexed, but do not interrupt one who is answering', async (t) => {
    const scene = await open(t, { channels: ['call'] });
    await scene.sendAdt('A03', WANG);
    const press = await scene.answerCall();
    await scene.sendAdt('A03', LI);
    const listWaiting = () => query("SELECT 1 FROM outbound_calls WHERE state = 'waiting'");
    await scene.until('the call waits', async () => (await listWaiting())[0]);
    await scene.approve({ channels: ['agent'] });
    await scene.sendAdt('A03', YE);
    const { post } = await takeCall(scene);

    const resume = stallIndexing(scene.nodes.site.a, scene.nodes.site.b);
    await scene.sendAdt('A01', LI, { visit: 'V2', isIndexed: false });
    assert.equal(await scene.nodes.claimCalls(), []);
    assert.is((await post('call', {})).status, 503);
    await press();
    await press(WANG.birth);
    assert.match(await press('4'), '"isEmergency":true');
    resume();
    assert.equal([await scene.nodes.claimCalls(), await listWaiting()], [[], []]);
  });

  it('end on readmission, death, opt-out and refusal, and then contact none of these patients', async (t) => {
    const scene = await open(t, {});
    const zhao = { id: 'P4', name: '赵敏', birth: '19400101', number: '13911110004' };
    const zhou = { id: 'P5', name: '周伟', birth: '19450101', number: '13911110005' };
    const people = [WANG, LI, YE, zhao, zhou];
    for (const person of people) await scene.sendAdt('A03', person);
    for (const person of people) await scene.untilToken(person);
    await scene.sendAdt('A01', WANG, { visit: 'V2' });
    await scene.sendAdt('A08', LI, { patient: { 30: 'Y' } });
    await scene.nodes.centre.smsReply({ from: YE.number, text: 'TD' });
    const submit = scene.browse(await scene.untilToken(zhao));
    await submit({ birth: zhao.birth });
    assert.match(await submit({ question: '', decline: '' }), 'has been stopped');
    await scene.until('the opt-out is read', async () => (await query('SELECT 1 FROM sms_opt_outs'))[0]);
    assert.equal(await scene.readStatuses(), [
      '周伟 active',
      '李弢 deceased',
      '王珅 readmitted',
      '葉芳 optedOut',
      '赵敏 declined',
    ]);
    for (const person of [WANG, LI, YE])
      assert.match(
        await scene.browse(await scene.untilToken(person))({ birth: person.birth }),
        'no longer open',
      );

    scene.nodes.skip(7 * DAY_MS);
    await scene.until('the next link is sent', () => scene.tokensOf(zhou)[1]);
    await scene.tick(2);
    assert.equal(
      people.map((person) => scene.tokensOf(person).length),
      [1, 1, 1, 1, 2],
    );
    assert.equal(await scene.nodes.claimCalls(), []);

    await scene.sendAdt('A03', WANG, { visit: 'V2' });
    await scene.until('the second discharge starts the plan again', () => scene.tokensOf(WANG)[1]);
  });

  it('end on a readmission under the number of the earlier stay, and start again after it', async (t) => {
    const scene = await open(t, {});
    await scene.sendAdt('A03', WANG);
    await scene.untilToken(WANG);
    scene.nodes.skip(2 * DAY_MS);
    await scene.sendAdt('A01', WANG);
    assert.equal(await scene.readStatuses(), ['王珅 readmitted']);
    scene.nodes.skip(DAY_MS);
    await scene.sendAdt('A03', WANG);
    await scene.until('the second discharge starts the plan again', () => scene.tokensOf(WANG)[1]);
  });

  it('tell a patient whose answer was not saved, and accept a date of birth as people write it', async (t) => {
    const scene = await open(t, { channels: ['link'] });
    await scene.sendAdt('A03', WANG);
    const submit = scene.browse(await scene.untilToken(WANG));
    assert.not.match(await submit({ birth: '1950.5.17' }), /does not match|not saved/);
    scene.nodes.skip(HOUR_MS);
    assert.match(await submit({ value: '4' }), /not saved.*date of birth/s);
    assert.match(await submit({ birth: '1950年5月17日' }), 'short of breath');
    await scene.sendAdt('A13', WANG);
    assert.match(await submit({ value: '4' }), /not saved.*no longer open/s);
  });

  it('pass a complaint in free text to a nurse, even if triage finds no emergency', async (t) => {
    const scene = await open(t, {});
    const texts = new Map([
      [WANG, '伤口流脓，脚也肿了'],
      [LI, '没有了，都挺好的，谢谢！'],
    ]);
    for (const [person, value] of texts) {
      await scene.sendAdt('A03', person);
      const submit = scene.browse(await scene.untilToken(person));
      await submit({ birth: person.birth });
      for (const option of ['1', '1', '1', '1']) await submit({ value: option });
      assert.match(await submit({ value }), person === WANG ? 'A nurse will' : 'have been submitted');
    }
    assert.is((await readTickets()).length, 1);
  });

  it('drop a waiting call after a readmission, and continue if the HIS cancels the admission', async (t) => {
    const scene = await open(t, { channels: ['call'] });
    await scene.sendAdt('A03', WANG);
    await scene.until('the call waits', async () => (await query('SELECT 1 FROM outbound_calls'))[0]);
    await scene.tick();
    await scene.sendAdt('A01', WANG, { visit: 'V2' });
    assert.equal(await scene.nodes.claimCalls(), []);
    assert.equal(await query('SELECT problem FROM outbound_calls'), [{ problem: 'followUpEnded' }]);
    await scene.sendAdt('A11', WANG, { visit: 'V2' });
    await scene.answerCall();
  });

  it('end the link in a short code if the template asks for one, and keep that code from staff', async (t) => {
    const scene = await open(t, {});
    const { admin } = scene.nodes.site.a;
    const { settings, version } = await readSmsSettings(admin);
    const texts = {
      short: '{name}请打开 https://chat.example/f/{code} 填写',
      bare: '{name}请输入{code}',
      dated: '{date} {link}',
    };
    const templates = Object.entries(texts).map(([id, text]) => ({ id, name: id, text }));
    await saveSmsSettings(admin, { settings: { ...settings, templates }, version, by: 'test' });
    const manager = await scene.user('dutyManager');
    const choose = (templateId: string) =>
      manager('programme-settings', {
        publicUrl: 'https://chat.example',
        fromHour: 9,
        toHour: 20,
        templateId,
        version: 1,
      });
    for (const id of ['bare', 'dated', 'missing']) assert.match((await choose(id)).body, 'contains the link');
    assert.is((await choose('short')).status, 200);
    await scene.tick();
    await scene.sendAdt('A03', WANG);

    const code = await scene.untilToken(WANG);
    assert.match(code, /^[A-Za-z\d]{8}$/);
    assert.match(await scene.browse(code)({ birth: WANG.birth }), 'short of breath');
    assert.match(await scene.browse('AAAAAAAA')({ birth: WANG.birth }), 'not valid');
    assert.match(await getMessageText(admin, (await listMessages(admin))[0]!.id), '/f/*** ');
    assert.equal(await query(`SELECT 1 FROM follow_up_contacts WHERE token_hash = '${sha256Of(code)}'`), []);
  });

  it("reveal nothing to a relative on a shared phone, even one who knows another patient's date of birth", async (t) => {
    const scene = await open(t, {});
    const wife = { ...LI, number: WANG.number };
    for (const person of [WANG, wife]) await scene.sendAdt('A03', person);
    const [token, wifeToken] = [await scene.untilToken(WANG), await scene.untilToken(wife)];
    const entries = await listMessages(scene.nodes.site.a.admin);
    for (const { id } of entries) assert.match(await getMessageText(scene.nodes.site.a.admin, id), '/f/*** ');
    const [own, hers] = [scene.browse(token), scene.browse(wifeToken)];
    await own({ birth: WANG.birth });
    assert.match(await own({ value: '3' }), 'gained weight');
    const [, session = ''] = /name="session" value="([^"]+)"/.exec(await hers({ birth: wife.birth })) ?? [];

    const seen = [
      await scene.browse(token)({}),
      await scene.browse(token)({ session, question: 'weight', value: '3' }),
      await scene.browse(token)({ session: '', decline: '' }),
      await scene.browse(token)({ birth: wife.birth }),
      await scene.browse(token)({ birth: '' }),
      ...scene.nodes.centre.smsReceived().map(({ text }) => text.replace(/\/f\/\S+/, '')),
    ];
    for (const text of seen) assert.not.match(text.replace(/<style>.*<\/style>/s, ''), CLINICAL);
    assert.not.match(await scene.browse(token)({ birth: WANG.birth }), 'More than at discharge');
    await Promise.all(['1', '2', '3'].map((day) => scene.browse(token)({ birth: `1950010${day}` })));
    assert.match(await scene.browse(token)({ birth: WANG.birth }), 'the link is locked');
    assert.equal(await query('SELECT answer_count AS count FROM follow_up_contacts WHERE answer_count > 0'), [
      { count: 1 },
    ]);
  });

  it('leave twins on one number to an agent, who sees the plan only after the check', async (t) => {
    const scene = await open(t, {});
    await scene.sendAdt('A08', { ...WANG, id: 'P9', name: '王瑜' });
    await scene.sendAdt('A03', WANG);
    const { id, read, post } = await takeCall(scene);
    assert.equal([scene.nodes.centre.smsReceived(), await scene.nodes.claimCalls()], [[], []]);
    assert.match((await post('verify', { digits: LI.birth })).body, 'false');
    const task = await read();
    assert.equal([task.hasTwin, task.step, task.listed.number], [true, 'identify', '+86139****0001']);
    assert.not.match(JSON.stringify(task).replaceAll(id, ''), CLINICAL);
    assert.is((await post('answer', { questionId: 'breath', value: '1' })).status, 400);
    assert.is(
      (await (await scene.user('agent'))(`programme-calls/${id}/verify`, { digits: WANG.birth })).status,
      404,
    );

    await post('result', { result: 'release' });
    assert.match((await (await scene.user('agent', 'pharmacy'))('tasks/take', {})).body, 'null');
    const [enrolment] = await scene.listEnrolments();
    const outsider = await scene.user('supervisor', 'pharmacy');
    assert.is((await outsider(`enrolments/${enrolment!.id}?language=zh`)).status, 404);
    assert.is((await outsider('enrolments/search', {})).body, '[]');
  });

  for (const result of ['wrongNumber', 'declined', 'doNotContact', 'deceased'])
    it(`continue after "${result}" without an answered call, which goes to a supervisor as in every call list`, async (t) => {
      const scene = await open(t, { channels: ['agent'] });
      await scene.sendAdt('A03', WANG);
      assert.match((await (await takeCall(scene)).post('result', { result })).body, '"isAgentsWord":true');
      assert.equal(await query('SELECT 1 FROM follow_up_contacts WHERE agent_due_wall_ms IS NOT NULL'), []);
      assert.equal(await query('SELECT end_reason FROM follow_up_enrolments'), [{ end_reason: null }]);
      assert.match((await (await scene.user('dutyManager'))('tasks')).body, 'supervisor to check');
    });

  it('leave a number alone that an agent has found to be wrong, until the HIS has another', async (t) => {
    const scene = await open(t, { purpose: 'clinical', channels: ['agent', 'call'] });
    await scene.sendAdt('A03', WANG);
    const { id } = await takeCall(scene);
    const agent = (await query('SELECT agent FROM follow_up_contacts WHERE day = 0'))[0]!['agent'];
    const result = { agent, id, result: 'wrongNumber', callId: 'answered' };
    await scene.nodes.site.b.business.panelMethods['finishCallTask']!(result);
    scene.nodes.skip(DAY_MS);
    assert.equal([await scene.readStatuses(), await scene.nodes.claimCalls()], [['王珅 wrongNumber'], []]);
    assert.match((await (await scene.user('agent'))('tasks')).body, 'Number to check');
    await scene.sendAdt('A08', { ...WANG, number: '13911119999' });
    assert.is((await (await takeCall(scene)).read()).listed.number, '+86139****9999');
  });

  it('wait for room in the contact limit', async (t) => {
    const scene = await open(t, { channels: ['link'], days: [0, 1, 2] });
    await (
      await scene.user('dutyManager')
    )('contact-limit', { perDay: 1, perWeek: 1, version: 0 });
    await scene.sendAdt('A03', WANG);
    await scene.untilToken(WANG);
    scene.nodes.skip(DAY_MS + HOUR_MS);
    await scene.tick(3);
    assert.equal(await query('SELECT problem FROM follow_up_contacts WHERE day = 1'), [
      { problem: 'contactLimit' },
    ]);
    assert.is(scene.tokensOf(WANG).length, 1);
  });

  it('include a discharge that is being checked against the old version while a new one is approved', async (t) => {
    const scene = await open(t, { diagnoses: ['J18'] });
    await scene.sendAdt('A03', WANG);
    let approval: Promise<void> | undefined;
    for (const node of [scene.nodes.site.a, scene.nodes.site.b])
      node.beforeWrite = (statements) =>
        statements.some(([sql]) => sql.startsWith('DELETE FROM follow_up_checks'))
          ? (approval ??= scene.approve())
          : undefined;
    await scene.until('the plan is approved', () => approval?.then(() => true));
    assert.equal(await scene.readStatuses(), ['王珅 active']);
  });

  it('enrol no one until a clinician of the department approves, and then include the discharges of that day', async (t) => {
    const scene = await open(t);
    const [supervisor, clinician] = [await scene.user('supervisor'), await scene.user('clinician')];
    const path = 'programmes/example-heart-failure';
    const backward = PLAN.questions.toReversed();
    assert.match(
      (await supervisor(path, { ...PLAN, questions: backward, revision: 0 })).body,
      'questions.2.options.0.next',
    );
    assert.is((await supervisor(path, { ...PLAN, revision: 0 })).status, 200);
    await scene.sendAdt('A03', WANG);
    assert.equal(await scene.readStatuses(), []);

    assert.is((await supervisor(`${path}/approve`, { revision: 1 })).status, 403);
    assert.is(
      (await (await scene.user('clinician', 'pharmacy'))(`${path}/approve`, { revision: 1 })).status,
      404,
    );
    await supervisor(path, { ...PLAN, revision: 1 });
    await scene.mapClinics();
    assert.is((await clinician(`${path}/approve`, { revision: 1 })).status, 409);
    assert.is((await clinician(`${path}/approve`, { revision: 2 })).status, 200);
    assert.equal(await scene.readStatuses(), ['王珅 active']);

    await supervisor(`${path}/enrolling`, { isEnrolling: false });
    await scene.sendAdt('A03', LI);
    await supervisor(`enrolments/${(await scene.listEnrolments())[0]!.id}/stop`, {});
    assert.equal(await scene.readStatuses(), ['王珅 stopped']);
  });

  it('do not start while the HIS or a channel cannot be used, and say what is missing', async (t) => {
    const scene = await open(t);
    const { a } = scene.nodes.site;
    const manager = await scene.user('dutyManager');
    const read = async (): Promise<string> => {
      const [plan] = JSON.parse((await manager('programmes')).body) as PlanView[];
      return `${plan?.isEnrolling} ${plan?.obstacle}`;
    };
    const start = () => manager('programmes/heart/enrolling', { isEnrolling: true });
    const { config } = (await a.panel('interfaces')).interfaces[0]!;
    await a.panel('putInterface', { config: { ...config, isEnabled: false }, by: 'test' });
    await scene.approve({ channels: ['link'] });
    assert.match((await start()).body, 'polls or receives discharges');
    assert.is(await read(), 'false noEncounters');
    await a.panel('putInterface', { config, by: 'test' });
    await start();
    assert.is(await read(), 'true null');
    const { settings, version } = await readSmsSettings(a.admin);
    await saveSmsSettings(a.admin, { settings: { ...settings, isEnabled: false }, version, by: 'test' });
    assert.is(await read(), 'true noSms');
    await saveProgrammeSettings(a.admin, { settings: { fromHour: 9, toHour: 20 }, version: 1, by: 'test' });
    assert.is(await read(), 'true noLinkAddress');
    await scene.approve({ channels: ['link', 'call'] });
    assert.is(await read(), 'true noLinkAddress');
    await scene.approve({ channels: ['call'] });
    assert.is(await read(), 'true null');
  });

  it('invite a patient after the holiday that has closed the department', async (t) => {
    const scene = await open(t, {});
    const today = dayOf(scene.nodes.nowWallMs, 'Asia/Shanghai');
    await setCalendar(store, { kind: 'holiday', first: today, last: today, departmentIds: ['reception'] });
    await scene.sendAdt('A03', WANG);
    const decided = `SELECT state FROM follow_up_contacts WHERE day = 0 AND due_wall_ms > ${String(scene.nodes.nowWallMs + HOUR_MS)}`;
    assert.equal(await scene.until('the contact is handled', async () => (await query(decided))[0]), {
      state: 'scheduled',
    });
    scene.nodes.skip(DAY_MS);
    await scene.until('the link is sent', () => scene.tokensOf(WANG)[0]);
  });
});
