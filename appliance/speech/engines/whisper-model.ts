/** Runs the graphs of ops/speech/convert-whisper.ts with ONNX Runtime, which blocks its thread. */
import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { InferenceSession, Tensor } from 'onnxruntime-node';
import { HotwordBias, indexOfMax } from '../model/hotword-bias.js';
import { logMel } from '../model/log-mel.js';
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
  /** Returns a function that appends tokens to a new transcript, and returns the logits of the next token. */
  const openTranscript = (audio: readonly Tensor[]): ((ids: readonly number[]) => Promise<Float32Array>) => {
    let caches: readonly Tensor[] = [emptyCache, emptyCache];
    let offset = 0;
    return async (ids) => {
      const [output, ...extended] = await decode([
        new Tensor('int64', ids, [1, ids.length]),
        ...caches,
        ...audio,
        new Tensor('int64', [offset]),
      ]);
      caches = extended;
      offset += ids.length;
      const logits = output?.data as Float32Array;
      return logits.subarray(-tokens.length);
    };
  };
  const neutral = new HotwordBias(tokens, []);
  let favoured = { key: '', bias: neutral };
  return async (samples, hotwords) => {
    const key = hotwords.join();
    if (key !== '' && key !== favoured.key) favoured = { key, bias: new HotwordBias(tokens, hotwords) };
    const mel = logMel(samples, bands, SILENT_FRAMES);
    const frames = mel.length / bands;
    const audio = await encode([new Tensor(mel, [1, bands, frames])]);
    const isFavoured = key !== '' && isMandarin(await openTranscript(audio)(metadata('sot')), tokens);
    const bias = isFavoured ? favoured.bias : neutral;
    const append = openTranscript(audio);
    // The first token opens the prompt.
    let next = start.toSpliced(1, 0, ...bias.prompt);
    let written = '';
    for (let count = 0; count < Math.min(TOKENS_MAX, frames * TOKENS_PER_FRAME); count += 1) {
      const logits = await append(next);
      // A bonus must not add words after the end of the speech.
      if (tokens[indexOfMax(logits)] === '<|endoftext|>') break;
      const id = bias.choose(logits, written);
      written += tokens[id] ?? '';
      next = [id];
    }
    return Buffer.from(written, 'latin1').toString();
  };
}
