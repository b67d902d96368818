/**
 * Generates the demonstration prompts: `node dist/ops/prompts/make-prompts-main.js FOLDER`. Existing files keep their
 * audio, so a recording can replace a generated prompt; a rerun generates only missing files.
 */
import { mkdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import process from 'node:process';
import { RealClock } from '../../cluster/base/clock.js';
import { describeErrorChain } from '../../cluster/base/errors.js';
import { runCommand } from '../../cluster/base/run-command.js';
import { holdMusic } from './melody.js';
import { allPrompts, VOICES } from '../../firmware-config/speech/model/prompt-catalogue.js';
import { readWav, writeWav } from './wav.js';

const clock = new RealClock();
/** Slightly slower than espeak-ng's default of 175. */
const WORDS_PER_MINUTE = '150';
const FOLDERS = { zh: 'zh-CN', en: 'en' } as const;
const CONCURRENCY = 4;
const DEADLINE_MS = 20_000;

async function hasContent(path: string): Promise<boolean> {
  return stat(path).then(
    (file) => file.size > 0,
    () => false,
  );
}

/** Synthesises a prompt and resamples espeak-ng's 22 kHz to the telephone's 8 kHz. */
async function speak(language: keyof typeof VOICES, text: string, path: string): Promise<void> {
  const raw = `${path}.raw.wav`;
  await runCommand(['espeak-ng', '-v', VOICES[language], '-s', WORDS_PER_MINUTE, '-w', raw, text], {
    clock,
    deadlineMs: DEADLINE_MS,
  });
  const made = `${path}.new.wav`;
  const args = [
    'sox',
    '-q',
    raw,
    '-r',
    '8000',
    '-c',
    '1',
    '-b',
    '16',
    made,
    'norm',
    '-6',
    'pad',
    '0',
    '0.2',
  ] as const;
  await runCommand([...args], { clock, deadlineMs: DEADLINE_MS });
  await rename(made, path);
  await runCommand(['rm', '-f', raw], { clock });
}

/** Rewrites a generated or recorded file in the format that rtpengine opens fastest. */
async function convertForPlayback(path: string): Promise<void> {
  const file = await readFile(path);
  const played = writeWav(readWav(file));
  if (played.equals(file)) return;
  await writeFile(`${path}.new`, played);
  await rename(`${path}.new`, path);
}

async function main(folder: string): Promise<void> {
  const jobs: (() => Promise<void>)[] = [];
  for (const language of ['zh', 'en'] as const) {
    await mkdir(`${folder}/${FOLDERS[language]}`, { recursive: true });
    for (const [id, text] of Object.entries(allPrompts())) {
      const path = `${folder}/${FOLDERS[language]}/${id}.wav`;
      jobs.push(async () => {
        if (!(await hasContent(path))) await speak(language, text[language], path);
        await convertForPlayback(path);
      });
    }
  }
  await mkdir(`${folder}/music`, { recursive: true });
  const music = `${folder}/music/hold.wav`;
  if (!(await hasContent(music))) await writeFile(music, writeWav(holdMusic()));
  await convertForPlayback(music);
  const work = async (): Promise<void> => {
    for (let job = jobs.shift(); job !== undefined; job = jobs.shift()) await job();
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
}

main(process.argv[2] ?? '').catch((error: unknown) => {
  process.stderr.write(`${describeErrorChain(error)}\n`);
  process.exit(1);
});
