/** Runs the graphs of ops/speech/convert-whisper.ts with ONNX Runtime, which blocks its thread. */
import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { InferenceSession, Tensor } from 'onnxruntime-node';
import { HotwordBias } from '../model/hotword-bias.js';
import { logMel } from '../model/log-mel.js';
import {
  findPlausible,
  isMostlyReplies,
  isRecited,
  transcribe,
  type Decoder,
} from '../model/whisper-search.js';
import type { Recogniser } from './recogniser.js';

export interface WhisperOptions {
  readonly folder: string;
  readonly threads: number;
}

/** Whisper was trained on windows of 30 s. It needs 2 s of silence to notice that the speech has ended. */
const SILENT_FRAMES = 200;
/** These limits end a transcript that repeats itself. */
const TOKENS_PER_FRAME = 0.06;
const TOKENS_MAX = 64;
/**
 * Whisper copies words of its prompt for noise and music, so hotwords apply only to a sound that it takes for Mandarin with this
 * probability. Noise and music score up to 0.02, and most single words on a noisy line above 0.5.
 */
const MANDARIN_MIN = 0.2;
/** One real word in five is below that. So a question with at most this many replies takes one of them from any sound. */
const FEW_REPLIES = 24;
/** A prompt of 25 keywords found fewer spoken emergencies than one of five, and costs more time. */
const PROMPTED_KEYWORDS = 7;
const BIASES_MAX = 16;
const METADATA_BYTES = 1024;

/** The runtime does not expose a model's metadata. It ends the file: each key is followed by a tag, a length and the value. */
async function readMetadata(file: string): Promise<(key: string) => readonly number[]> {
  const { size } = await stat(file);
  const tail = await text(createReadStream(file, { start: Math.max(0, size - METADATA_BYTES) }));
  return (key) => {
    const value = new RegExp(`${key}\u0012.([\\d,]+)`, 's').exec(tail)?.[1];
    if (value === undefined) throw new Error(`${file} has no ${key}, so it is not a converted Whisper model`);
    return value.split(',').map(Number);
  };
}

/** Returns a function from the graph's inputs to its outputs, both in the order of their declaration. */
async function openGraph(
  file: string,
  threads: number,
): Promise<(inputs: readonly Tensor[]) => Promise<Tensor[]>> {
  const session = await InferenceSession.create(file, {
    intraOpNumThreads: threads,
    enableCpuMemArena: false,
    logSeverityLevel: 3,
    extra: { session: { intra_op: { allow_spinning: '0' } } },
  });
  return async (inputs) => {
    const outputs = await session.run(
      Object.fromEntries(inputs.map((one, at) => [session.inputNames[at] ?? '', one])),
    );
    return session.outputNames.flatMap((name) => outputs[name] ?? []);
  };
}

async function readTokenBytes(file: string): Promise<readonly string[]> {
  const lines = (await readFile(file, 'utf8')).trim().split('\n');
  return lines.map((line) => atob(line.split(' ')[0] ?? ''));
}

/** @param logits Those after the start token alone, where the model names the language or says that there is no speech. */
function isMandarin(logits: Float32Array, tokens: readonly string[]): boolean {
  const mandarin = logits[tokens.indexOf('<|zh|>')] ?? 0;
  // The graph lowers all of these by the same amount, which keeps their ratios.
  const rivals = logits.filter((_, id) => /^<\|(?!endoftext)/.test(tokens[id] ?? ''));
  return 1 / rivals.reduce((sum, logit) => sum + Math.exp(logit - mandarin), 0) >= MANDARIN_MIN;
}

export async function loadWhisper({ folder, threads }: WhisperOptions): Promise<Recogniser['recognise']> {
  const metadata = await readMetadata(`${folder}/encoder.onnx`);
  const [bands = 0, layers = 0, width = 0] = ['n_mels', 'n_text_layer', 'n_text_state'].flatMap(metadata);
  const start = ['sot_sequence', 'no_timestamps'].flatMap(metadata);
  const tokens = await readTokenBytes(`${folder}/tokens.txt`);
  const decode = await openGraph(`${folder}/decoder.onnx`, threads);
  const encode = await openGraph(`${folder}/encoder.onnx`, threads);
  const emptyCache = new Tensor(new Float32Array(layers * width), [layers, 1, 1, width]);
  const ids = new Map(tokens.map((token, id) => [token, id]));
  const neutral = new HotwordBias(ids, []);
  /** Keyed by the joined words. */
  const biases = new Map<string, HotwordBias>();
  const biasOf = (words: readonly string[], promptedMax?: number): HotwordBias => {
    const bias = biases.get(words.join()) ?? new HotwordBias(ids, words, promptedMax);
    if (biases.size >= BIASES_MAX) biases.clear();
    biases.set(words.join(), bias);
    return bias;
  };
  return async (samples, { keywords, expected }) => {
    const mel = logMel(samples, bands, SILENT_FRAMES);
    const frames = mel.length / bands;
    const audio = await encode([new Tensor(mel, [1, bands, frames])]);
    const decoder: Decoder<readonly Tensor[]> = {
      tokens,
      start,
      tokensMax: Math.min(TOKENS_MAX, frames * TOKENS_PER_FRAME),
      async run(added, offset = 0, caches = [emptyCache, emptyCache]) {
        const [output, ...cache] = await decode([
          new Tensor('int64', added, [1, added.length]),
          ...caches,
          ...audio,
          new Tensor('int64', [offset]),
        ]);
        const logits = output?.data as Float32Array;
        return { cache, logitsAt: (at) => logits.subarray(at * tokens.length, (at + 1) * tokens.length) };
      },
    };
    const plain = await transcribe(decoder, neutral);
    const { text } = plain;
    if (keywords.length + expected.length === 0) return { text };
    const isSpeech = isMandarin((await decoder.run(metadata('sot'))).logitsAt(0), tokens);
    const asKeyword =
      isSpeech && keywords.length > 0
        ? await findPlausible(decoder, biasOf(keywords, PROMPTED_KEYWORDS), plain)
        : undefined;
    // The prompt can only spoil a plain transcript that is a reply already.
    const isNeeded = expected.length > FEW_REPLIES ? isSpeech : !isMostlyReplies(text, expected);
    if (expected.length === 0 || !isNeeded) return { text, asKeyword };
    const { text: asExpected } = await transcribe(decoder, biasOf(expected), plain.ids, expected);
    if (isRecited(asExpected, expected)) return { text, asKeyword };
    const isHarmless =
      expected.includes(asExpected.replace(/[,。]$/, '')) &&
      !keywords.some((one) => asExpected.includes(one));
    return { text, asKeyword, asExpected: isSpeech || isHarmless ? asExpected : undefined };
  };
}
