/** Searches Whisper's decoder for a transcript, and for the expected reply that fits the audio best. It does no I/O of its own. */
import { bytesOf, indexOfMax, type HotwordBias } from './hotword-bias.js';

/** Whisper's decoder for one utterance. */
export interface Decoder<Cache> {
  /** UTF-8 bytes in Latin-1 strings, indexed by token ID. */
  readonly tokens: readonly string[];
  /** The first token opens the prompt. */
  readonly start: readonly number[];
  readonly tokensMax: number;
  /**
   * Appends tokens to the first `offset` tokens of a cache. After a cache it must be one token, because the graph's causal
   * mask is otherwise wrong.
   * @returns The logits that follow each of the added tokens.
   */
  run(
    added: readonly number[],
    offset?: number,
    cache?: Cache,
  ): Promise<{ readonly cache: Cache; logitsAt(at: number): Float32Array }>;
}

interface Transcript {
  readonly text: string;
  readonly ids: readonly number[];
}

/** A transcript so far. */
interface Path<Cache> {
  readonly written: string;
  readonly logProbability: number;
  readonly cache: Cache;
  /** The number of tokens, including the prompt. */
  readonly length: number;
  readonly logits: Float32Array;
}

const END = '<|endoftext|>';
const FULL_STOP = bytesOf('。');
/** An expected reply replaces the free transcript if its log probability is at most this much lower, in nats. */
const MARGIN = 2;
/**
 * How much less likely than the plain transcript, in nats and without the prompt, a biased one may be. Spoken emergencies were
 * within 7.4, and most words that the prompt had turned into one were beyond 9.
 */
const PLAUSIBLE_MARGIN = 9;
/** Bounds the time that scoring takes. */
const STEPS_MAX = 24;
/** A transcript that is longer than every reply by more than this is a sentence. */
const EXTRA_CHARACTERS_MAX = 2;
const RECITED_REPLIES_MIN = 3;

function lettersOf(text: string): string {
  return text.replaceAll(/\P{L}/gu, '');
}

/** Returns a function from a token's ID to its log probability. */
function normalise(logits: Float32Array): (id: number) => number {
  const most = logits[indexOfMax(logits)] ?? 0;
  const total = most + Math.log(logits.reduce((sum, logit) => sum + Math.exp(logit - most), 0));
  return (id) => (logits[id] ?? -Infinity) - total;
}

async function extend<Cache>(decoder: Decoder<Cache>, path: Path<Cache>, id: number): Promise<Path<Cache>> {
  const step = await decoder.run([id], path.length, path.cache);
  return { ...append(decoder, path, id), cache: step.cache, logits: step.logitsAt(0) };
}

function append<Cache>({ tokens }: Decoder<Cache>, path: Path<Cache>, id: number): Path<Cache> {
  return {
    ...path,
    written: path.written + (tokens[id] ?? ''),
    logProbability: path.logProbability + normalise(path.logits)(id),
    length: path.length + 1,
  };
}

/** Returns the log probability that the speech is this transcript and no more. */
function scoreWhole<Cache>({ tokens }: Decoder<Cache>, { logits, logProbability }: Path<Cache>): number {
  const of = normalise(logits);
  return (
    logProbability + Math.log(Math.exp(of(tokens.indexOf(END))) + Math.exp(of(tokens.indexOf(FULL_STOP))))
  );
}

/** Always extends the likeliest beginning of a reply, so replies share their prefixes and unlikely ones cost nothing. */
async function findReply<Cache>(
  decoder: Decoder<Cache>,
  bias: HotwordBias,
  root: Path<Cache>,
  { replies, floor }: { readonly replies: readonly string[]; readonly floor: number },
): Promise<string | undefined> {
  const open: { readonly from: Path<Cache>; readonly id: number; readonly score: number }[] = [];
  let best: { readonly reply?: string; readonly score: number } = { score: floor };
  for (let [path, steps] = [root, 0]; ; steps += 1) {
    const { written, logits, logProbability } = path;
    const reply = replies.find((one) => bytesOf(one) === written);
    if (reply !== undefined && scoreWhole(decoder, path) > best.score)
      best = { reply, score: scoreWhole(decoder, path) };
    const of = normalise(logits);
    for (const id of bias.listNext(written)) open.push({ from: path, id, score: logProbability + of(id) });
    const next = open.sort((a, b) => a.score - b.score).pop();
    if (next === undefined || next.score <= best.score || steps === STEPS_MAX) return best.reply;
    path = await extend(decoder, next.from, next.id);
  }
}

/**
 * @param draft The tokens of an earlier transcript. One run of the decoder checks them all, so only a difference costs time.
 * @param replies Those of the bias's words that may be the whole utterance.
 */
export async function transcribe<Cache>(
  decoder: Decoder<Cache>,
  bias: HotwordBias,
  draft: readonly number[] = [],
  replies: readonly string[] = [],
): Promise<Transcript> {
  const { tokens, start, tokensMax } = decoder;
  const opening = start.toSpliced(1, 0, ...bias.prompt);
  const first = await decoder.run([...opening, ...draft]);
  const { length } = opening;
  const root = {
    written: '',
    logProbability: 0,
    cache: first.cache,
    length,
    logits: first.logitsAt(length - 1),
  };
  const ids: number[] = [];
  let path: Path<Cache> = root;
  // A bonus must not add words after the end of the speech.
  while (ids.length < tokensMax && tokens[indexOfMax(path.logits)] !== END) {
    const id = bias.choose(path.logits, path.written);
    ids.push(id);
    path = ids.every((one, at) => one === draft[at])
      ? { ...append(decoder, path, id), logits: first.logitsAt(path.length) }
      : await extend(decoder, path, id);
  }
  const text = Buffer.from(path.written, 'latin1').toString();
  const letters = lettersOf(text).length;
  const isScored =
    !replies.some((one) => text.includes(one)) &&
    replies.some((one) => letters <= one.length + EXTRA_CHARACTERS_MAX);
  const floor = scoreWhole(decoder, path) - MARGIN;
  return {
    text: (isScored ? await findReply(decoder, bias, root, { replies, floor }) : undefined) ?? text,
    ids,
  };
}

async function scoreUnbiased<Cache>(decoder: Decoder<Cache>, { ids }: Transcript): Promise<number> {
  const { start, tokens } = decoder;
  const whole = await decoder.run([...start, ...ids]);
  return [...ids, tokens.indexOf(END)].reduce(
    (sum, id, at) => sum + normalise(whole.logitsAt(start.length - 1 + at))(id),
    0,
  );
}

/** Returns the transcript with a bias, unless it is the plain one or the audio gives it no support. */
export async function findPlausible<Cache>(
  decoder: Decoder<Cache>,
  bias: HotwordBias,
  plain: Transcript,
): Promise<string | undefined> {
  const biased = await transcribe(decoder, bias, plain.ids);
  if (lettersOf(biased.text) === lettersOf(plain.text)) return undefined;
  const gap = (await scoreUnbiased(decoder, plain)) - (await scoreUnbiased(decoder, biased));
  return gap <= PLAUSIBLE_MARGIN ? biased.text : undefined;
}

export function isMostlyReplies(text: string, replies: readonly string[]): boolean {
  const rest = replies.reduce((left, reply) => left.replaceAll(reply, ''), text);
  return 2 * lettersOf(rest).length < lettersOf(text).length;
}

/** Whether a transcript recites the prompt, as in 周六,周三,周四. A caller does not list three expected replies and nothing else. */
export function isRecited(text: string, replies: readonly string[]): boolean {
  const parts = new Set(text.split(/[,，。]/).filter((part) => part !== ''));
  return parts.size >= RECITED_REPLIES_MIN && [...parts].every((part) => replies.includes(part));
}
