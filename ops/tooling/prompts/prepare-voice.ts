/**
 * Prepares the clips that `Voice` joins. The Mandarin syllables are the recordings by Edward Der-Hua Liu in Debian's
 * gcin-voice package (docs/adr/0064-joined-mandarin-speech.md).
 */
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { batchesOf } from '#cluster/base/lists.js';
import { runCommand } from '#cluster/base/run-command.js';
import { WAV_RATE } from '#cluster/rules/speech/a-law-wav.js';
import { ENGLISH_WORDS } from '#cluster/rules/speech/model/value-words.js';
import type { VoiceIndex } from '#cluster/rules/speech/voice.js';
import { listCharacters } from '../../prompts/dictionary.js';
import { speakEachInEnglish } from '../../prompts/english.js';
import { finish, liftFricative, shorten, trim } from './shape-clip.js';
import { pinyinOf } from './zhuyin.js';

const RECORDINGS = '/usr/share/gcin-voice/ogg';
/** The package's other speaker, `5.ogg`, is hard to understand when joined. */
const SPEAKER = '3.ogg';
const RECORDED_RATE = 44_100;
/** SoX opens all of its input files at once. */
const FILES_PER_RUN = 300;
/** The longest syllables, in samples: within a phrase, at its end, and in the neutral tone. */
const MEDIAL_LENGTH = 0.26 * WAV_RATE;
const FINAL_LENGTH = 0.36 * WAV_RATE;
const NEUTRAL_LENGTH = 0.18 * WAV_RATE;
const NEUTRAL_GAIN = 0.7;

/** Returns the number of samples in an Ogg Vorbis file: the granule position of its last page (RFC 3533 section 6). */
function lengthOf(ogg: Buffer): number {
  return ogg.readUInt32LE(ogg.lastIndexOf('OggS') + 6);
}

/** Decodes files in one run of SoX, because starting it 1,200 times would take most of the time. */
async function decode(files: readonly string[], clock: Clock): Promise<Float32Array[]> {
  const folder = await mkdtemp(`${tmpdir()}/wardline-voice-`);
  try {
    const path = `${folder}/joined.f32`;
    // The recordings have a hum below the speaker's pitch.
    const effects = ['rate', String(WAV_RATE), 'highpass', '120', 'highpass', '120'];
    await runCommand(['sox', '-q', ...files, path, 'gain', '-12', ...effects], { clock, deadlineMs: 60_000 });
    const joined = new Float32Array(new Uint8Array(await readFile(path)).buffer).map(
      (value) => value * 32_768,
    );
    const clips = [];
    let start = 0;
    for (const file of files) {
      const end = start + (lengthOf(await readFile(file)) * WAV_RATE) / RECORDED_RATE;
      clips.push(joined.subarray(Math.round(start), Math.round(end)));
      start = end;
    }
    return clips;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function readSyllables(clock: Clock): Promise<Map<string, Float32Array>> {
  const files = (await readdir(RECORDINGS, { recursive: true }))
    .filter((file) => file.endsWith(SPEAKER))
    .sort();
  const syllables = new Map<string, Float32Array>();
  for (const batch of batchesOf(files, FILES_PER_RUN)) {
    const clips = await decode(
      batch.map((file) => `${RECORDINGS}/${file}`),
      clock,
    );
    clips.forEach((clip, at) => syllables.set(pinyinOf(batch[at]?.split('/')[0] ?? ''), trim(clip)));
  }
  return syllables;
}

function* shapeSyllables(syllables: ReadonlyMap<string, Float32Array>): Generator<[string, Uint8Array]> {
  for (const [name, recorded] of syllables) {
    const samples = /^[cfhqsx]/.test(name) ? liftFricative(recorded) : recorded;
    yield [name, finish(shorten(samples, MEDIAL_LENGTH))];
    yield [`${name}.`, finish(shorten(samples, FINAL_LENGTH))];
    // Few neutral tones were recorded. A short, quiet falling tone comes closest.
    const neutral = name.replace('4', '5');
    if (syllables.has(neutral)) continue;
    const clip = finish(shorten(samples, NEUTRAL_LENGTH), NEUTRAL_GAIN);
    yield [neutral, clip];
    yield [`${neutral}.`, clip];
  }
}

/** @returns The contents of `voice.json` and `voice.alaw`. */
export async function prepareVoice(
  clock: Clock,
): Promise<{ readonly index: VoiceIndex; readonly samples: Buffer }> {
  const [syllables, english] = await Promise.all([
    readSyllables(clock),
    speakEachInEnglish(ENGLISH_WORDS, clock),
  ]);
  const all = new Map(shapeSyllables(syllables));
  for (const [word, samples] of english) all.set(`en:${word}`, finish(trim(Float32Array.from(samples))));
  const clips: Record<string, [number, number]> = {};
  let offset = 0;
  for (const [name, { length }] of all) {
    clips[name] = [offset, length];
    offset += length;
  }
  return { index: { clips, ...(await listCharacters()) }, samples: Buffer.concat([...all.values()]) };
}
