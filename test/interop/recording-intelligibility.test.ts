/**
 * Compares what a speech recogniser understands of the same speech in G.711 and in Opus segments. `--clips FOLDER`
 * supplies recordings of people; without it, the voice of the prompts reads their texts. The figures are in ADR 50.
 * A minute of speech takes about a minute of CPU, so many clips also need `--timeout`.
 */
import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { batchesOf } from '#cluster/base/lists.js';
import { decodeALaw, decodeMuLaw, encodeALaw } from '#cluster/base/tone.js';
import { decodeOpus, encodeOpus, type OpusMode } from '#cluster/recording/opus.js';
import { PROMPTS } from '#cluster/rules/speech/model/prompt-catalogue.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { readChinese } from '#ops/prompts/dictionary.js';
import { readWav } from '#ops/prompts/wav.js';
import { errorRateOf, transcribe } from '#test/support/interop/whisper.js';
import { BUILT_IN_PROMPTS } from '#test/support/panel/open-prompt-store.js';
import { writePcmWav } from '#test/support/pcm-wav.js';
import { assert, spec } from '#test/support/spec.js';
import { readClips } from '#test/support/speech/clips.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const SEGMENT_SAMPLES = 16_000;
/** Whisper takes as long for a word as for 30 s, so it gets several clips at once. */
const PASSAGE_SAMPLES_MAX = 26 * 8000;
const SPOKEN_PROMPTS = 30;
const { WARDLINE_SPEECH_CLIPS: clipFolder } = process.env;

interface Speech {
  readonly set: string;
  readonly text: string;
  readonly samples: readonly number[];
}

async function readSpeech(): Promise<readonly Speech[]> {
  if (clipFolder !== undefined)
    return readClips(clipFolder).map(({ set, text, audio }) => ({
      set,
      text,
      samples: Array.from(audio, (byte) => decodeALaw(encodeALaw(decodeMuLaw(byte)))),
    }));
  const voice = await Voice.load(BUILT_IN_PROMPTS);
  const texts = Object.values(PROMPTS).flatMap(({ zh }) => (zh.length > 12 ? zh : []));
  return Promise.all(
    texts.slice(0, SPOKEN_PROMPTS).map(async (text) => ({
      set: 'prompts',
      text,
      samples: [...readWav(voice.speak(await readChinese(text))!)],
    })),
  );
}

/** Joins the clips of a set. Whisper may skip a repetition, so the clips of a passage begin differently. */
function joinClips(clips: readonly Speech[]): readonly Speech[] {
  const passages: { readonly set: string; text: string; samples: readonly number[] }[] = [];
  for (const clip of clips) {
    const passage = passages.find(
      ({ set, text, samples }) =>
        set === clip.set &&
        !text.includes(clip.text.slice(0, 2)) &&
        samples.length + clip.samples.length <= PASSAGE_SAMPLES_MAX,
    );
    if (passage === undefined) passages.push({ ...clip });
    else {
      passage.text += `。${clip.text}`;
      passage.samples = [...passage.samples, ...clip.samples];
    }
  }
  return passages;
}

/** Returns the caller's channel as it plays after the recorder has stored it. */
function throughOpus(samples: readonly number[], mode: OpusMode): readonly number[] {
  return [...batchesOf(samples, SEGMENT_SAMPLES)].flatMap((segment) => {
    const file = encodeOpus(Int16Array.from(segment.flatMap((sample) => [sample, 0])), mode);
    return [...decodeOpus(file, segment.length)].filter((_, at) => at % 2 === 0);
  });
}

spec('speech in Opus segments', { deadlineMs: 3_600_000 }, (it) => {
  it("raises Whisper's character errors by at most 2 points", async (t) => {
    const folder = makeFolder(t);
    const passages = joinClips(await readSpeech());
    const scores = transcribe(
      passages.flatMap(({ set, text, samples }, index) =>
        Object.entries({
          PCMA: samples,
          OPUS: throughOpus(samples, 'compact'),
          FAST: throughOpus(samples, 'fast'),
        }).map(([codec, audio]) => {
          const file = `${folder}/${codec}-${set}-${String(index)}.wav`;
          writeFileSync(file, writePcmWav(Int16Array.from(audio)));
          return { file, text };
        }),
      ),
    );
    const percentOf = (name: string): number => 100 * errorRateOf(scores, `/${name}`, 'characterErrors');
    for (const set of new Set(['', ...passages.map((passage) => passage.set)])) {
      const rates = ['PCMA', 'OPUS', 'FAST'].map(
        (codec) => `${codec} ${percentOf(`${codec}-${set}`).toFixed(1)} %`,
      );
      process.stdout.write(`Character errors in ${set || 'all sets'}: ${rates.join(', ')}\n`);
    }
    assert.ok(percentOf('PCMA') < 50, 'Whisper understands the original');
    for (const codec of ['OPUS', 'FAST']) assert.ok(percentOf(codec) - percentOf('PCMA') <= 2, codec);
  });
});
