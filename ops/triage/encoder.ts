/** Runs the sentence encoder with ONNX Runtime, on one thread. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { normalise } from '#cluster/rules/triage/model/read-tokens.js';
import { Tokeniser, type Pieces } from './tokeniser.js';

export const ENCODER_FILES = ['encoder.onnx', 'pieces.json'];

/** Returns an embedding of length 1. */
export type Encoder = (text: string) => Promise<Float32Array>;

/** The model reads only the start and the end of a longer text, which bounds its time. */
const CHARACTERS_MAX = 200;

export function shorten(text: string): string {
  return text.length <= CHARACTERS_MAX
    ? text
    : `${text.slice(0, CHARACTERS_MAX / 2)} ${text.slice(-CHARACTERS_MAX / 2)}`;
}

export async function openEncoder(folder: string): Promise<Encoder> {
  // oxlint-disable-next-line no-restricted-properties -- the runtime contains a telemetry client, and this is its switch
  process.env['ORT_DISABLE_TELEMETRY'] = '1';
  const { InferenceSession, Tensor } = await import('onnxruntime-node');
  const session = await InferenceSession.create(join(folder, 'encoder.onnx'), {
    intraOpNumThreads: 1,
    enableCpuMemArena: false,
    logSeverityLevel: 3,
  });
  const tokeniser = new Tokeniser(JSON.parse(await readFile(join(folder, 'pieces.json'), 'utf8')) as Pieces);
  return async (text) => {
    const ids = tokeniser.encode(normalise(shorten(text)));
    const outputs = await session.run({
      tokens: new Tensor(BigInt64Array.from(ids, BigInt), [1, ids.length]),
    });
    return Object.values(outputs)[0]?.data as Float32Array;
  };
}
