/**
 * Reduces Whisper's vocabulary to what a Mandarin transcript needs. Without traditional characters and digits the model
 * writes simplified Chinese, and without other languages each token is computed faster.
 */
import { readFileSync } from 'node:fs';

interface TokenizerFile {
  readonly added_tokens: readonly { readonly id: number; readonly content: string }[];
  readonly model: { readonly vocab: Readonly<Record<string, number>> };
}

interface Token {
  /** The token's row in the original embedding matrix. */
  readonly sourceId: number;
  readonly bytes: Buffer;
  /** Whether the decoder may write it. */
  readonly isOutput: boolean;
}

/** Tokens are numbered by frequency. The most frequent Latin ones can spell any word, such as "CT". */
const LATIN_TOKENS_MAX = 4000;

/** Maps the characters of GPT-2's byte-level BPE to the bytes for which they stand. */
function byteAlphabet(): ReadonlyMap<string, number> {
  const isPrintable = (byte: number): boolean => (byte > 32 && byte < 127) || (byte > 160 && byte !== 173);
  let next = 256;
  return new Map(
    Array.from({ length: 256 }, (_, byte) => [String.fromCharCode(isPrintable(byte) ? byte : next++), byte]),
  );
}

/** Returns the 6,763 characters of GB 2312, all of which are simplified. */
function simplifiedCharacters(): ReadonlySet<string> {
  const bytes: number[] = [];
  for (let row = 0xb0; row <= 0xf7; row += 1)
    for (let cell = 0xa1; cell <= 0xfe; cell += 1) bytes.push(row, cell);
  return new Set(new TextDecoder('gbk').decode(Uint8Array.from(bytes)));
}

export class WhisperVocabulary {
  /** The position in this list is the token's new ID. */
  readonly tokens: readonly Token[];

  /** @param file The model's tokenizer.json. */
  constructor(file: string) {
    const { model, added_tokens: added } = JSON.parse(readFileSync(file, 'utf8')) as TokenizerFile;
    const alphabet = byteAlphabet();
    const simplified = simplifiedCharacters();
    const encoded = Buffer.from([...simplified].join(''));
    const isWanted = (bytes: Buffer, id: number): boolean => {
      const text = bytes.toString();
      if (/^ ?[a-z]+$/i.test(text)) return id < LATIN_TOKENS_MAX;
      // Rare characters are spelled from parts of their UTF-8 encoding.
      if (text.includes('\ufffd')) return encoded.includes(bytes);
      return Array.from(text).every((one) => simplified.has(one) || ' ,.?!，。？！、'.includes(one));
    };
    const ordinary = Object.entries(model.vocab).flatMap(([spelling, sourceId]) => {
      const bytes = Buffer.from(Array.from(spelling, (one) => alphabet.get(one) ?? 0));
      return isWanted(bytes, sourceId) ? { sourceId, bytes, isOutput: true } : [];
    });
    const special = added
      .filter(({ content }) => /^<\|[a-z]+\|>$/.test(content))
      .map(({ id, content }) => ({
        sourceId: id,
        bytes: Buffer.from(content),
        isOutput: content === '<|endoftext|>',
      }));
    this.tokens = [...ordinary, ...special];
  }

  /**
   * Encodes text, including special tokens, by taking the longest token at each position.
   * @throws Error if the vocabulary cannot spell it.
   */
  encode(text: string): readonly number[] {
    const ids: number[] = [];
    for (let rest = Buffer.from(text); rest.length > 0;) {
      const [longest] = this.tokens
        .filter(({ bytes }) => rest.subarray(0, bytes.length).equals(bytes))
        .sort((one, other) => other.bytes.length - one.bytes.length);
      if (longest === undefined) throw new Error(`tokenizer.json cannot spell ${text}`);
      ids.push(this.tokens.indexOf(longest));
      rest = rest.subarray(longest.bytes.length);
    }
    return ids;
  }

  /** Returns the tokens.txt that sherpa-onnx reads. */
  format(): string {
    return this.tokens.map(({ bytes }, id) => `${bytes.toString('base64')} ${String(id)}\n`).join('');
  }
}
