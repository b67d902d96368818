/** Runs a model on this node's CPU. */
import { availableParallelism } from 'node:os';
import { hashFile } from '#cluster/base/sha256.js';
import type { LocalSetting } from '#firmware-config/load/recogniser-setting.js';
import { RECOGNISER_RATE } from '../model/signal.js';
import type { Recogniser } from './recogniser.js';
import { openWhisper } from './whisper-threads.js';

/** With the slot for waiting callers, this fills libuv's pool of four threads. */
const CORES_MAX = 3;

/** sherpa-onnx takes no hotwords for this model. */
async function openSenseVoice(folder: string, concurrency: number): Promise<Recogniser> {
  const { default: sherpa } = await import('sherpa-onnx-node');
  const senseVoice = { model: `${folder}/model.int8.onnx`, language: 'zh', useInverseTextNormalization: 1 };
  const recognizer = await sherpa.OfflineRecognizer.createAsync({
    modelConfig: { senseVoice, tokens: `${folder}/tokens.txt`, numThreads: 1 },
  });
  return {
    concurrency,
    async recognise(samples) {
      const stream = recognizer.createStream();
      stream.acceptWaveform({ sampleRate: RECOGNISER_RATE, samples });
      return { text: (await recognizer.decodeAsync(stream)).text };
    },
  };
}

/** @throws Error if a file is damaged or the runtime refuses it. Some wrong models end the process instead. */
export async function openLocalModel({ kind, folder, checksums }: LocalSetting): Promise<Recogniser> {
  for (const [name, checksum] of Object.entries(checksums))
    if ((await hashFile(`${folder}/${name}`)) !== checksum)
      throw new Error(`${folder}/${name} has changed since it was installed`);
  // Half of the cores stay free for the calls.
  const cores = Math.min(CORES_MAX, Math.ceil(availableParallelism() / 2));
  return kind === 'whisper' ? openWhisper({ folder, threads: cores }) : openSenseVoice(folder, cores);
}
