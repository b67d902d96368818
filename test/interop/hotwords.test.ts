/** A real recogniser with the emergency phrases and a hospital's clinics favoured. `--model` selects the model. */
import process from 'node:process';
import { listOpeningWords } from '#appliance/business/patients/assistant/model/expected-replies.js';
import { openRecogniser } from '#appliance/speech/engines/open-recogniser.js';
import type { Recogniser } from '#appliance/speech/engines/recogniser.js';
import { upsample } from '#appliance/speech/model/signal.js';
import { RealClock } from '#cluster/base/clock.js';
import { seededRng } from '#cluster/base/rng.js';
import { decodeMuLaw, encodeMuLaw } from '#cluster/base/tone.js';
import { listBiased, type Heard } from '#cluster/rules/speech/model/heard.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { holdMusic } from '#ops/tooling/prompts/melody.js';
import { assert, spec } from '#test/support/spec.js';
import { obtainModel, speakMandarin } from '#test/support/speech/clips.js';
import { babble, dtmfTones, silence, sound } from '#test/support/speech/sounds.js';
import { CLINICS } from '#test/support/speech/clinics.js';
import { hear, KEYWORDS, overTelephone } from '#test/support/speech/telephone-line.js';
import { SHIPPED_POLICY } from '#test/support/triage/triage-model.js';

const OPENING = listOpeningWords(CLINICS);
const rng = seededRng('noise');
const hiss = (): number => rng.fraction() - 0.5;
const note = (cycles: number): number =>
  [1, 2, 3, 4, 5].reduce(
    (sum, harmonic) => sum + (0.15 * Math.sin(2 * Math.PI * harmonic * cycles)) / harmonic,
    0,
  );
const melodyHz = (seconds: number): number => [262, 330, 392, 440, 294][Math.floor(seconds * 3) % 5] ?? 0;

const SOUNDS: Readonly<Record<string, Uint8Array>> = {
  silence: silence(1500),
  'faint noise': sound(1000, () => 0.005 * hiss()),
  'loud noise': sound(2000, () => 0.6 * hiss()),
  gusts: sound(2500, (seconds) => hiss() * Math.sin(4 * seconds) ** 4),
  knocks: sound(1500, (seconds) => hiss() * Math.exp(-25 * (seconds % 0.3))),
  'mains hum': sound(1500, (seconds) => note(100 * seconds)),
  'a siren': sound(2500, (seconds) => note(600 * seconds + 30 * Math.sin(6 * seconds))),
  'DTMF tones': dtmfTones('13800138'),
  babble: babble(1500),
  'hold music': Uint8Array.from(holdMusic().subarray(0, 32_000), encodeMuLaw),
  'a melody with drums': sound(
    3000,
    (seconds) =>
      note(melodyHz(seconds) * seconds + 0.2 * Math.sin(35 * seconds)) +
      hiss() * Math.exp(-30 * (seconds % 0.5)),
  ),
};

spec('hotwords with a real model', { deadlineMs: 120_000 }, (it, before) => {
  let recogniser: Recogniser;
  let isWhisper = false;
  const say = async (text: string, expected = OPENING): Promise<readonly Heard[]> =>
    hear(recogniser, overTelephone(await speakMandarin(text), 'ul', seededRng(text)), expected);

  before({ deadlineMs: 900_000 }, async () => {
    const setting = await obtainModel(process.env['WARDLINE_SPEECH_MODEL'], (line) =>
      process.stdout.write(`${line}\n`),
    );
    isWhisper = setting.engine === 'local' && setting.kind === 'whisper';
    recogniser = await openRecogniser(setting, new RealClock());
  });

  for (const [name, audio] of Object.entries(SOUNDS))
    it(`raises no keyword for ${name}, even if the voice detector lets it through`, async () => {
      const samples = Float32Array.from(audio, (byte) => decodeMuLaw(byte) / 32_768);
      const heard = await recogniser.recognise(upsample(samples), { keywords: KEYWORDS, expected: OPENING });
      const text = [heard.text, ...listBiased(heard)].join();
      const { verdict, hits } = triage(SHIPPED_POLICY, text);
      assert.equal(
        [verdict, hits, [...KEYWORDS, ...OPENING].filter((word) => text.includes(word))],
        ['routine', [], []],
        text,
      );
    });

  it('tells an emergency from a clinic whose name begins alike, with several callers at once', async () => {
    const heard = await Promise.all(
      ['我现在胸痛', '我爸呼吸困难', '我想预约胸外科', '我想预约呼吸内科'].map((text) => say(text)),
    );
    const isEmergency = (text: string): boolean => triage(SHIPPED_POLICY, text).isEmergency;
    assert.equal(
      [
        ...heard
          .slice(0, 2)
          .map((parts) => parts.some(({ text, asKeyword = text }) => isEmergency(asKeyword))),
        ...heard.slice(2).map((parts) => parts.some(({ text }) => isEmergency(text))),
      ],
      [true, true, false, false],
      JSON.stringify(heard),
    );
  });

  it("writes more doctors' names correctly if it expects them", async (t) => {
    if (!isWhisper) t.skip('this model takes no hotwords');
    const names = ['李晓梅', '孙立军', '郑宏伟'];
    const heard = await Promise.all(names.map((name) => say(`我找${name}医生`, names)));
    const count = (read: (one: Heard) => string): number =>
      names.filter((name, at) => heard[at]?.map(read).join('').includes(name)).length;
    assert.ok(count(({ text, asExpected = text }) => asExpected) > count(({ text }) => text));
  });
});
