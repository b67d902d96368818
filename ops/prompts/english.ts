/** Synthesises English speech with espeak-ng. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { WAV_RATE } from './wav.js';

/** Slightly slower than espeak-ng's default of 175 words per minute. */
const ESPEAK = ['espeak-ng', '-v', 'en-gb', '-s', '150', '--stdin'] as const;
const DEADLINE_MS = 60_000;
const BREAK = '\n<break time="1500ms"/>\n';
/** Longer than the pause between two sentences, and shorter than `BREAK`. */
const BREAK_SAMPLES_MIN = WAV_RATE;
const TAIL_SAMPLES = WAV_RATE * 0.2;

/**
 * @returns Samples at 8 kHz with a peak of -6 dB.
 * @throws COMMAND_FAILED
 */
export async function speakEnglish(
  text: string,
  clock: Clock,
  flags: readonly string[] = [],
): Promise<Int16Array> {
  const folder = await mkdtemp(`${tmpdir()}/wardline-prompt-`);
  try {
    const [spoken, resampled] = [`${folder}/spoken.wav`, `${folder}/resampled.s16`];
    await runCommand([...ESPEAK, ...flags, '-w', spoken], { clock, input: text, deadlineMs: DEADLINE_MS });
    // Without dither (-D), silence stays exactly zero.
    const effects = ['gain', '-6', 'rate', '-m', String(WAV_RATE), 'norm', '-6'];
    await runCommand(['sox', '-q', '-D', spoken, resampled, ...effects], { clock, deadlineMs: DEADLINE_MS });
    return new Int16Array(new Uint8Array(await readFile(resampled)).buffer);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Speaks many texts in one run and cuts the result at the breaks, which is much faster than one run for each.
 * @param texts Plain texts without SSML markup.
 * @returns The samples of each text, ending with 200 ms of silence.
 */
export async function speakEachInEnglish(
  texts: readonly string[],
  clock: Clock,
): Promise<Map<string, Int16Array>> {
  const samples = await speakEnglish(`<speak>${texts.map((text) => text + BREAK).join('')}</speak>`, clock, [
    '-m',
  ]);
  const clips: Int16Array[] = [];
  let [start, last] = [-1, -1];
  for (let at = 0; at < samples.length; at += 1) {
    if (samples[at] !== 0) {
      last = at;
      if (start < 0) start = at;
    } else if (start >= 0 && at - last > BREAK_SAMPLES_MIN) {
      clips.push(samples.subarray(start, last + TAIL_SAMPLES));
      start = -1;
    }
  }
  if (clips.length !== texts.length)
    throw new RangeError(
      `espeak-ng produced ${String(clips.length)} clips for ${String(texts.length)} texts`,
    );
  return new Map(clips.map((clip, at) => [texts[at] ?? '', clip]));
}
