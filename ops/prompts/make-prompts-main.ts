/**
 * Makes the demonstration prompts: `node dist/ops/prompts/make-prompts-main.js FOLDER`. What is heard in a file that is there
 * already stays, so that a recording can be put in its place; one run more makes only what is missing.
 */
import { mkdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import process from 'node:process';
import { RealClock } from '../../cluster/base/clock.js';
import { describeErrorChain } from '../../cluster/base/errors.js';
import { runCommand } from '../../cluster/base/run-command.js';
import { holdMusic } from './melody.js';
import { allPrompts, VOICES } from './prompt-catalogue.js';
import { readWav, writeWav } from './wav.js';

const clock = new RealClock();
/** Slightly slower than espeak-ng's default of 175. */
const WORDS_PER_MINUTE = '150';
const FOLDERS = { zh: 'zh-CN', en: 'en' } as const;
const AT_A_TIME = 4;
const DEADLINE_MS = 20_000;

async function isThere(path: string): Promise<boolean> {
  return stat(path).then(
    (file) => file.size > 0,
    () => false,
  );
}

/** espeak-ng writes 22 kHz; the telephone has 8. */
async function speak(language: keyof typeof VOICES, text: string, path: string): Promise<void> {
  const raw = `${path}.raw.wav`;
  await runCommand(['espeak-ng', '-v', VOICES[language], '-s', WORDS_PER_MINUTE, '-w', raw, text], {
    clock,
    deadlineMs: DEADLINE_MS,
  });
  const made = `${path}.new.wav`;
  const words = [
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
  await runCommand([...words], { clock, deadlineMs: DEADLINE_MS });
  await rename(made, path);
  await runCommand(['rm', '-f', raw], { clock });
}

/** Whoever has made the file: as the relay opens it at once. */
async function writeAsPlayed(path: string): Promise<void> {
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
        if (!(await isThere(path))) await speak(language, text[language], path);
        await writeAsPlayed(path);
      });
    }
  }
  await mkdir(`${folder}/music`, { recursive: true });
  const music = `${folder}/music/hold.wav`;
  if (!(await isThere(music))) await writeFile(music, writeWav(holdMusic()));
  await writeAsPlayed(music);
  const work = async (): Promise<void> => {
    for (let job = jobs.shift(); job !== undefined; job = jobs.shift()) await job();
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, work));
}

main(process.argv[2] ?? '').catch((error: unknown) => {
  process.stderr.write(`${describeErrorChain(error)}\n`);
  process.exit(1);
});
