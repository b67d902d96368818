/**
 * Synthetic patients answer a programme's automated call through a noisy G.711 line. The voice detector, the recogniser, call
 * control and the business process are real, and run in this process. SIP, RTP and the HIS are simulated.
 */
import process from 'node:process';
import { openRecogniser } from '#appliance/speech/engines/open-recogniser.js';
import { RealClock } from '#cluster/base/clock.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { chineseNumber } from '#cluster/rules/speech/model/spoken-numbers.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import type { TestContext } from '#test/support/spec.js';
import { CALL_QUESTIONS } from '#test/support/speech/call-questions.js';
import { CalledPatient, type Intended } from '#test/support/speech/called-patient.js';
import { obtainModel } from '#test/support/speech/clips.js';
import { openSyntheticVoices, VOICES } from '#test/support/speech/synthetic-voices.js';
import { hear } from '#test/support/speech/telephone-line.js';
import { openMemoryStore } from '#test/support/store/test-store.js';
import { parseBenchArguments } from '../bench-arguments.js';
import { withCleanUp, type BenchContext } from '../frame.js';

const TRIAL_MS_MAX = 45_000;
const { wound, medicine, pressure, care } = CALL_QUESTIONS;
const PROGRAMMES = [
  { purpose: 'clinical', questions: [wound, medicine, pressure] },
  {
    purpose: 'satisfaction',
    questions: [
      care,
      { id: 'wait', kind: 'rating', texts: { zh: '您对等候时间满意吗？' } },
      { id: 'clean', kind: 'rating', texts: { zh: '您对环境卫生满意吗？' } },
      { id: 'again', kind: 'yesNo', texts: { zh: '您会向亲友推荐本院吗？' } },
    ],
  },
] as const;

/** The ways to say each value: its label first, and then a patient's own words. */
const WORDINGS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  wound: {
    1: ['恢复良好', '恢复得挺好的'],
    2: ['有点发痒', '就是有一点痒'],
    3: ['比以前更红', '好像更红了'],
  },
  medicine: { 0: ['不是', '没有，有时候会忘'], 1: ['是的', '对，每天都吃'] },
  again: { 0: ['不会', '应该不会'], 1: ['会的', '是的'] },
  rating: {
    1: ['很不满意', '非常不满意'],
    2: ['不满意', '不太满意'],
    3: ['一般', '还行吧'],
    4: ['满意', '挺满意的'],
    5: ['非常满意', '很满意'],
  },
};

function intend(question: Question, rng: Rng): Intended {
  const pick = <T>(all: readonly T[]): T => all[Math.floor(rng.fraction() * all.length)]!;
  if (question.kind === 'number') {
    const value = pick([118, 125, 130, 142, 156, 165]);
    return { question, value: String(value), words: pick(['', '高压']) + chineseNumber(value) };
  }
  const [value, wordings] = pick(Object.entries(WORDINGS[question.id] ?? WORDINGS['rating']!));
  return { question, value, words: pick(wordings) };
}

/** Each trial is one call. Half are clinical, and need the date of birth. */
export async function measureCalls({ trials, add, log, signal, remainingMs }: BenchContext): Promise<void> {
  const { model } = parseBenchArguments(process.argv.slice(2));
  const recogniser = await openRecogniser(await obtainModel(model, log), new RealClock());
  const speak = await openSyntheticVoices(log);
  const count = { calls: 0, completed: 0, byVoice: 0, askedUrgency: 0, answers: 0, wrong: 0 };
  for (let at = 0; at < trials && !signal.aborted && remainingMs() > TRIAL_MS_MAX; at += 1)
    await withCleanUp(async (defer) => {
      const rng = seededRng(`patient ${String(at)}`);
      const voice = VOICES[Math.floor(at / PROGRAMMES.length) % VOICES.length]!;
      const programme = PROGRAMMES[at % PROGRAMMES.length]!;
      const birth = ['19650308', '19521124', '19780615'][at % 3]!;
      const person = { id: 'P1', name: '王建国', birth, number: '13800138000' };
      const intended = programme.questions.map((question) => intend(question, rng));
      const scene = await ProgrammeScene.open({ defer } as TestContext, openMemoryStore({ defer }));
      const plan = { ...programme, channels: ['call'], days: [0] } as const;
      await (programme.purpose === 'clinical' ? scene.approve(plan) : scene.start(plan));
      await scene.sendAdt('A03', person);
      const patient = await CalledPatient.pickUp(scene);
      await patient.converse(person, intended, async (words, expected) => {
        const heard = await hear(recogniser, await speak(voice, words, rng), expected);
        log([voice, words, JSON.stringify(heard)].join('\t'));
        return heard;
      });
      const answers = await patient.readAnswers();
      const given = intended.filter(({ question }) => (answers[question.id] ?? '') !== '');
      const wrong = given.filter(({ question, value }) => answers[question.id] !== value);
      const isCompleted = given.length === intended.length;
      count.calls += 1;
      count.completed += Number(isCompleted);
      count.byVoice += Number(isCompleted && !patient.hasPressedKey);
      count.askedUrgency += Number(patient.wasAskedUrgency);
      count.answers += given.length;
      count.wrong += wrong.length;
      log(`${JSON.stringify(count)} ${patient.heard.at(-1) ?? ''}`);
    });
  if (count.calls === 0)
    throw new Error('preparing the models used up the time; they are kept, so run it again');
  add('completedShare', count.completed / count.calls);
  add('voiceOnlyShare', count.byVoice / count.calls);
  add('wrongAnswerShare', count.wrong / count.answers);
  add('urgencyQuestionShare', count.askedUrgency / count.calls);
}
