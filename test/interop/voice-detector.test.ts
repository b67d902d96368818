/** Silero VAD, as its makers publish it, on telephone audio. */
import { writeFileSync } from 'node:fs';
import { openVoiceModel } from '#appliance/speech/engines/voice-models.js';
import { TELEPHONE_RATE } from '#appliance/speech/model/signal.js';
import { VoiceDetector } from '#appliance/speech/model/voice-detector.js';
import { sum } from '#cluster/base/lists.js';
import { seededRng } from '#cluster/base/rng.js';
import { encodeMuLaw } from '#cluster/base/tone.js';
import { holdMusic } from '#ops/tooling/prompts/melody.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { obtainVoiceModel, speakMandarin } from '#test/support/speech/clips.js';
import { dtmfTones, silence, sound } from '#test/support/speech/sounds.js';
import { overTelephone } from '#test/support/speech/telephone-line.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const rng = seededRng('detector');
const hiss = (): number => rng.fraction() - 0.5;
const sine = (hz: number, seconds: number): number => 0.3 * Math.sin(2 * Math.PI * hz * seconds);

const NO_SPEECH: Readonly<Record<string, Uint8Array>> = {
  'DTMF tones': dtmfTones('13800138'),
  'a busy tone': sound(3000, (seconds) => (seconds % 0.7 < 0.35 ? sine(450, seconds) : 0)),
  'loud noise': sound(2000, () => 0.6 * hiss()),
  gusts: sound(2500, (seconds) => hiss() * Math.sin(4 * seconds) ** 4),
  knocks: sound(1500, (seconds) => hiss() * Math.exp(-25 * (seconds % 0.3))),
};

/** Returns the length of each utterance in seconds. */
async function detect(audio: Uint8Array, signalToNoiseDb?: number): Promise<readonly number[]> {
  const detector = new VoiceDetector(await obtainVoiceModel());
  const events = await detector.push(overTelephone(audio, 'ul', seededRng('line'), signalToNoiseDb));
  return events.flatMap((event) => (event.kind === 'ended' ? event.samples.length / TELEPHONE_RATE : []));
}

spec('the voice detector of the speech pack', { deadlineMs: 300_000 }, (it) => {
  for (const [name, audio] of Object.entries(NO_SPEECH))
    it(`finds no speech in ${name}`, async () => {
      assert.equal(await detect(audio), []);
    });

  it('takes at most the first notes of hold music for speech', async () => {
    const seconds = await detect(Uint8Array.from(holdMusic().subarray(0, 80_000), encodeMuLaw));
    assert.ok(sum(seconds) < 2, seconds.join());
  });

  for (const word of ['好', '对', '不是', '可以', '二', '救命'])
    it(`finds the word ${word} at 10 dB above the noise`, async () => {
      assert.is((await detect(await speakMandarin(word), 10)).length, 1);
    });

  it('keeps parties apart who speak at the same time, and ends an utterance at a pause', async () => {
    const sentence = await speakMandarin('我想预约明天上午');
    const sounds = [Buffer.concat([sentence, silence(900), sentence]), dtmfTones('1380013800'), sentence];
    const together = await Promise.all(sounds.map((audio) => detect(audio)));
    assert.equal(
      together.map(({ length }) => length),
      [2, 0, 1],
    );
    assert.equal(together[2], await detect(sentence));
  });

  it("works beside SenseVoice's own copy of the runtime", async () => {
    await obtainVoiceModel();
    await import('sherpa-onnx-node');
    assert.is((await detect(await speakMandarin('你好'))).length, 1);
  });

  it('refuses a file that has changed', async (t) => {
    const folder = makeFolder(t);
    writeFileSync(`${folder}/detector.onnx`, 'other');
    const checksums = { 'detector.onnx': '0'.repeat(64) };
    const setting = { engine: 'local', kind: 'whisper', name: '', folder, checksums } as const;
    await assertRejects(() => openVoiceModel(setting), /has changed since it was installed/);
  });
});
