/** A programme's automated call with a real recogniser, through a noisy G.711 line. `--model` selects the model. */
import process from 'node:process';
import { openRecogniser } from '#appliance/speech/engines/open-recogniser.js';
import { RealClock } from '#cluster/base/clock.js';
import { seededRng } from '#cluster/base/rng.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { CALL_QUESTIONS } from '#test/support/speech/call-questions.js';
import { CalledPatient, type Recognise } from '#test/support/speech/called-patient.js';
import { obtainModel } from '#test/support/speech/clips.js';
import { openSyntheticVoices } from '#test/support/speech/synthetic-voices.js';
import { hear } from '#test/support/speech/telephone-line.js';
import { openMemoryStore } from '#test/support/store/test-store.js';

const PERSON = { id: 'P1', name: '王建国', birth: '19650308', number: '13800138000' };
const { wound, care } = CALL_QUESTIONS;

spec('an automated call with a real model', { deadlineMs: 180_000 }, (it, before) => {
  let recognise: Recognise;

  before({ deadlineMs: 900_000 }, async () => {
    const print = (line: string): void => void process.stdout.write(`${line}\n`);
    const setting = await obtainModel(process.env['WARDLINE_SPEECH_MODEL'], print);
    const recogniser = await openRecogniser(setting, new RealClock());
    const speak = await openSyntheticVoices(print);
    recognise = async (words, expected) =>
      hear(recogniser, await speak('zf_xiaoxiao', words, seededRng(words)), expected);
  });

  async function call(t: TestContext) {
    const store = openMemoryStore(t);
    const scene = await ProgrammeScene.open(t, store);
    await scene.approve({ questions: [wound, care], channels: ['call'], days: [0] });
    await scene.sendAdt('A03', PERSON);
    const patient = await CalledPatient.pickUp(scene);
    const say = async (words: string): Promise<void> => {
      for (const heard of await recognise(words, [])) patient.line.startSpeaking()(heard);
      await patient.line.listen();
    };
    return { patient, say, query: (sql: string) => store.query([sql], 'weak', 5000) };
  }

  it('stores spoken answers, and gives the flagged one to a nurse', async (t) => {
    const { patient, query } = await call(t);
    const intended = [
      { question: wound, value: '3', words: '比以前更红' },
      { question: care, value: '5', words: '非常满意' },
    ];
    await patient.converse(PERSON, intended, recognise);
    assert.equal(await patient.readAnswers(), { wound: '3', care: '5' }, patient.heard.join('\n'));
    assert.not.match(patient.heard.filter((said) => /伤口|护士/.test(said)).join(), /<ivrNo|请用按键/);
    assert.equal(await query('SELECT type, priority FROM tickets'), [{ type: 'followUp', priority: 'high' }]);
  });

  it('asks a mailbox nothing', async (t) => {
    const { patient, say, query } = await call(t);
    await say('你尝试联系的用户无法接听，请在提示音后录制留言');
    assert.not.match(patient.heard.join(), PERSON.name);
    assert.equal(await query('SELECT problem FROM follow_up_contacts'), [{ problem: 'noAnswer' }]);
  });

  it('takes a spoken emergency to the emergency queue', async (t) => {
    const { patient, say } = await call(t);
    await say('我胸口疼得厉害');
    await patient.line.wait(15_000);
    assert.ok(patient.line.node.control.queue.waiting[0]?.emergency);
  });
});
