/** Generates the built-in prompts and the voice: `node dist/ops/tooling/prompts/make-prompts-main.js FOLDER`. */
import { mkdir, writeFile } from 'node:fs/promises';
import process from 'node:process';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { allPrompts } from '#cluster/rules/speech/model/prompt-catalogue.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { readChinese } from '../../prompts/dictionary.js';
import { speakEachInEnglish } from '../../prompts/english.js';
import { beep, holdMusic } from './melody.js';
import { prepareVoice } from './prepare-voice.js';
import { writeWav } from '../../prompts/wav.js';

const clock = new RealClock();

async function main(folder: string): Promise<void> {
  for (const name of ['zh-CN', 'en', 'music']) await mkdir(`${folder}/${name}`, { recursive: true });
  const prompts = Object.entries(allPrompts());
  const [{ index, samples }, english] = await Promise.all([
    prepareVoice(clock),
    speakEachInEnglish(
      prompts.map(([, { en }]) => en),
      clock,
    ),
  ]);
  await writeFile(`${folder}/voice.json`, JSON.stringify(index));
  await writeFile(`${folder}/voice.alaw`, samples);
  const voice = new Voice(index, samples);
  for (const [id, { zh, en }] of prompts) {
    await writeFile(`${folder}/zh-CN/${id}.wav`, voice.speak(await readChinese(zh)) ?? '');
    await writeFile(`${folder}/en/${id}.wav`, writeWav(english.get(en) ?? new Int16Array()));
  }
  await writeFile(`${folder}/music/hold.wav`, writeWav(holdMusic()));
  await writeFile(`${folder}/music/beep.wav`, writeWav(beep()));
}

main(process.argv[2] ?? '').catch((error: unknown) => {
  process.stderr.write(`${describeErrorChain(error)}\n`);
  process.exit(1);
});
