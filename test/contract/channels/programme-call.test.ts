/** A programme's automated call from the dialer to the store, with the real call control and two business processes. */
import { allPrompts } from '#cluster/rules/speech/model/prompt-catalogue.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { findCue } from '#ops/tooling/lab/demo-page/programme-cues.js';
import { ProgrammeScene, type Person } from '#test/support/business/programme-scene.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { CALL_QUESTIONS, PRESSURE_PAIR } from '#test/support/speech/call-questions.js';
import { CalledPatient } from '#test/support/speech/called-patient.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { openTicketPanel } from '#test/support/tickets/ticket-site.js';

const WANG: Person = { id: 'P1', name: '王建国', birth: '19650308', number: '13911110001' };
const { wound, medicine, pressure, care, remark } = CALL_QUESTIONS;

let store: StorePort;

const query = async (sql: string) =>
  (await store.query([sql], 'weak', 5000)).map((row) => Object.values(row).join(' '));
const readTickets = () => query("SELECT type || ' ' || priority FROM tickets");

async function call(t: TestContext, canListen = true) {
  const scene = await ProgrammeScene.open(t, store);
  await scene.approve({ questions: [wound, medicine, pressure, remark], channels: ['call'], days: [0] });
  await scene.sendAdt('A03', WANG);
  return { scene, patient: await CalledPatient.pickUp(scene, canListen) };
}

spec("a programme's automated call", (it, before) => {
  before(async (t) => {
    store = await openTestStore(t);
  });

  it('stores spoken answers, and asks none twice after a takeover with an older state', async (t) => {
    const { scene, patient } = await call(t);
    await patient.reply('方便', '是我', '一九六五年三月八号', '比以前更红');
    assert.equal([await patient.readAnswers(), await readTickets()], [{}, []]);
    const stale = patient.line.published.at(-1);
    await patient.reply('没错');
    await patient.line.takeOver(patient.businessOf(scene.nodes.site.b), stale);
    await patient.reply('是的', '一百三十五', '对', '没有了');

    assert.equal(await patient.readAnswers(), {
      wound: '3',
      medicine: '1',
      pressure: '135',
      remark: '没有了',
    });
    assert.is(patient.heard.filter((said) => said.includes(wound.texts.zh)).length, 1);
    assert.equal(
      [await readTickets(), patient.line.node.records.get('a1')],
      [['followUp high'], 'completed'],
    );
    assert.not.match(patient.line.published.join(), /wound|伤口|王建国|1965/);
  });

  for (const [title, replies, answers, tickets] of [
    [
      'stores both readings of one reply',
      ['高压一百四十五，低压八十八', '对', '对'],
      { systolic: '145', diastolic: '88' },
      [],
    ],
    [
      'raises an emergency for a reading that follows a skip',
      ['早上没测，刚才量的一百九', '对'],
      { systolic: '190' },
      ['followUp urgent'],
    ],
    [
      'asks for both readings again if the lower is the greater',
      ['92#', '98#', '一百五十二，九十八', '对', '对'],
      { systolic: '152', diastolic: '98' },
      [],
    ],
    [
      'leaves a blood pressure that is impossible twice to a nurse',
      ['92#', '98#', '92#', '98#'],
      {},
      ['request normal'],
    ],
  ] as const)
    it(title, async (t) => {
      const scene = await ProgrammeScene.open(t, store);
      await scene.approve({
        questions: [...PRESSURE_PAIR, medicine],
        channels: ['call'],
        days: [0],
      });
      await scene.sendAdt('A03', WANG);
      const patient = await CalledPatient.pickUp(scene);
      await patient.reply('1', '1', WANG.birth, ...replies);
      assert.equal([await patient.readAnswers(), await readTickets()], [answers, tickets]);
    });

  it("asks the demo's visitor what the demo page expects, and can do so twice in a day", async (t) => {
    const panel = await openTicketPanel(t, store);
    const scene = await ProgrammeScene.open(t, store, panel);
    await scene.mapClinics();
    await scene.sendAdt('A03', { id: 'P0000000', name: '王珅', birth: '19800517', number: '13800138000' });
    for (const tickets of [1, 2]) {
      await seedPanel(panel, 'visitorCall');
      const patient = await CalledPatient.pickUp(scene, false);
      await patient.reply('1', '1', '19800517', '1', '165#', '1');
      // The scene gives a prompt by its ID.
      const cues = patient.heard.map((said) =>
        findCue(said.replace('<ivrEnterBirthDate>', allPrompts()['ivrEnterBirthDate']!.zh)),
      );
      assert.is(cues.slice(0, 7).join(), 'convenient,who,birthDate,symptoms,pressure,readBack,done');
      assert.is((await readTickets()).length, tickets);
    }
  });

  it('works by keys alone, and skips an unknown number and the comment', async (t) => {
    const { patient } = await call(t, false);
    await patient.reply('1', '1', WANG.birth, '1', '1', '#');
    assert.equal(await patient.readAnswers(), { wound: '1', medicine: '1', pressure: '', remark: '' });
    assert.equal(
      [await readTickets(), await query('SELECT state FROM follow_up_contacts')],
      [[], ['answered']],
    );
  });

  it('asks again for a number whose first digit was pressed during the apology for a wrong one', async (t) => {
    const { patient } = await call(t, false);
    await patient.reply('1', '1', WANG.birth, '1', '1');
    await patient.line.press('5#1');
    await patient.line.listen();
    await patient.reply('95#');
    assert.is((await patient.readAnswers())['pressure'], undefined);
    await patient.reply('195#', '1');
    assert.is((await patient.readAnswers())['pressure'], '195');
  });

  it('asks for satisfaction without a name, a date of birth or the name of the programme', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.start({ questions: [care], channels: ['call'] });
    await scene.sendAdt('A03', WANG);
    const patient = await CalledPatient.pickUp(scene);
    await patient.reply('可以', '非常满意');
    assert.equal(await patient.readAnswers(), { care: '5' });
    assert.not.match(patient.heard.join(), /王|BirthDate|住院|出院/);
  });

  it('gives a nurse the flagged answer of a patient who hangs up at its read-back', async (t) => {
    const { patient } = await call(t);
    await patient.reply('1', '1', WANG.birth, '比以前更红');
    patient.line.hangUp();
    await patient.line.wait(6000);
    assert.equal([await patient.readAnswers(), await readTickets()], [{}, ['request high']]);
  });

  // A full-site drill closes the primary site's store for a minute or more.
  for (const [title, stored, lost, tickets] of [
    ['a patient who has only picked up', [], '1', []],
    ['a harmless answer', ['1', '1', WANG.birth], '1', []],
    ['a flagged key', ['1', '1', WANG.birth], '3', ['request high']],
    ['flagged words', ['1', '1', WANG.birth], '比以前更红', ['request high']],
    ['the confirmation of a flagged answer', ['1', '1', WANG.birth, '3'], '1', ['request high']],
  ] as const)
    for (const hangsUp of [false, true])
      it(`hands over ${title} after an outage of the store, if ${hangsUp ? 'the patient' : 'the call'} gives up`, async (t) => {
        const { scene, patient } = await call(t);
        const { a } = scene.nodes.site;
        await patient.reply(...stored);
        a.storeState = 'lost';
        await (lost.length === 1 ? patient.line.press(lost) : patient.line.say(lost));
        if (hangsUp) patient.line.hangUp();
        await patient.line.wait(90_000);
        a.storeState = 'up';
        await patient.line.wait(3000);
        assert.equal(
          [
            await query('SELECT channel FROM follow_up_contacts WHERE agent_due_wall_ms > 0'),
            await readTickets(),
          ],
          [['agent'], tickets],
        );
      });

  for (const [title, replies, reports] of [
    ['records a confirmed death', ['他已经去世了', '是的'], ['died']],
    ['only tells a nurse of one that is not confirmed', ['他已经去世了', '啊', '啊', '啊'], []],
    ['records a confirmed wrong number', ['打错了', '1'], ['wrongNumber']],
  ] as const)
    it(title, async (t) => {
      const { patient } = await call(t);
      await patient.reply(...replies);
      assert.equal(
        [await query('SELECT kind FROM callee_reports'), await readTickets()],
        [reports, ['request normal']],
      );
    });

  it('opens one ticket for what the callee of a reminder says, although the result is reported twice', async (t) => {
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ channels: ['call'] });
    await scene.sendAdt('A03', WANG);
    const { id, claim } = await scene.untilCall();
    const results = [{ id, claim, outcome: 'answered', remark: 'died' }] as const;
    await scene.nodes.dialer('reportOutboundCalls', { results });
    await scene.nodes.dialer('reportOutboundCalls', { results });
    assert.equal(
      await query("SELECT department || ' ' || priority || ' ' || (patient_ref IS NOT NULL) FROM tickets"),
      ['reception high 1'],
    );
  });
});
