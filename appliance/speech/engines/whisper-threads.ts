/** Runs Whisper in worker threads, so that the process keeps receiving audio. Each thread has its own copy of the model. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { Converter } from 'opencc-js/t2cn';
import { mapHeard, type Heard } from '#cluster/rules/speech/model/heard.js';
import { plainNumerals, removeRepetitions } from '../model/clean-text.js';
import type { Bias, Recogniser } from './recogniser.js';
import type { WhisperOptions } from './whisper-model.js';

/** Whisper sometimes writes its prompt (ops/speech/convert-whisper.ts) for a sound that it does not understand. */
const COPIED_PROMPT = /^(?:以下|这句话|这些)是普通话(?:的句子)?。?/;

/** An idle worker does not keep the process alive. */
async function receive(worker: Worker): Promise<Heard> {
  worker.ref();
  const [heard] = (await once(worker, 'message')) as [Heard];
  worker.unref();
  return heard;
}

class WhisperThread {
  /** The utterances that are waiting or in progress. */
  load = 0;
  readonly #options: WhisperOptions;
  #worker: Worker | undefined;
  #last: Promise<unknown> = Promise.resolve();

  constructor(options: WhisperOptions) {
    this.#options = options;
  }

  /** Any error ends the worker, and the next utterance starts another. */
  async start(): Promise<Worker> {
    const worker = new Worker(new URL('./whisper-worker-main.js', import.meta.url), {
      workerData: this.#options,
    });
    this.#worker = worker.on('error', () => {
      this.#worker = undefined;
    });
    await receive(worker);
    return worker;
  }

  recognise(samples: Float32Array, bias: Bias): Promise<Heard> {
    this.load += 1;
    const result = this.#last
      .then(async () => {
        const worker = this.#worker ?? (await this.start());
        worker.postMessage([samples, bias]);
        return receive(worker);
      })
      .finally(() => {
        this.load -= 1;
      });
    this.#last = result.catch(() => undefined);
    return result;
  }
}

/** @throws Error if the runtime refuses the model. */
export async function openWhisper(options: WhisperOptions): Promise<Recogniser> {
  // oxlint-disable-next-line no-restricted-properties -- the runtime contains a telemetry client, and this is its switch
  process.env['ORT_DISABLE_TELEMETRY'] = '1';
  // The second thread is the scheduler's slot for waiting callers.
  const [main, reserve] = [new WhisperThread(options), new WhisperThread({ ...options, threads: 1 })];
  await main.start();
  await reserve.start();
  // The package's types do not resolve under NodeNext.
  const simplify = (Converter as (locales: object) => (text: string) => string)({ from: 't', to: 'cn' });
  return {
    concurrency: 1,
    async recognise(samples, bias) {
      const heard = await (main.load > reserve.load ? reserve : main).recognise(samples, bias);
      return mapHeard(heard, (text) =>
        plainNumerals(simplify(removeRepetitions(text))).replace(COPIED_PROMPT, ''),
      );
    },
  };
}
