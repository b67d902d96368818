/** Reads a list of any length. A long one takes seconds, so a thread reads it while this one answers for calls. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { HisError, TooLargeError, type HisFailure } from '../his-adapter.js';
import type { Item } from './transport.js';
import { readXmlResponse, type XmlResponse } from './xml-response.js';

export interface CopiedItem {
  /** Keyed by path. */
  readonly texts: ReadonlyMap<string, readonly string[] | undefined>;
  readonly paths: readonly string[];
}

export type ListAnswer =
  | { readonly items: readonly CopiedItem[] }
  | { readonly failure: HisFailure; readonly message: string; readonly isTooLarge: boolean };

/** An escaped message has few tags until it is unwrapped, which is already slow. */
const SHORT_LENGTH_MAX = 500_000;
const HEAP_MB_MAX = 384;
/** One thread at a time bounds the memory. */
const inTurn = createSerialQueue();

async function askWorker(response: XmlResponse, signal: AbortSignal): Promise<ListAnswer> {
  signal.throwIfAborted();
  const worker = new Worker(new URL('./xml-worker-main.js', import.meta.url), {
    workerData: response,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
  }).on('error', () => undefined);
  try {
    return ((await once(worker, 'message', { signal })) as [ListAnswer])[0];
  } catch (error) {
    if (signal.aborted || (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY')
      throw new TooLargeError('unknown', 'the response takes too much time or memory to read');
    throw error;
  } finally {
    await worker.terminate();
  }
}

/** @throws HisError */
export async function readXmlList(response: XmlResponse, signal: AbortSignal): Promise<readonly Item[]> {
  try {
    if (response.text.length <= SHORT_LENGTH_MAX) return readXmlResponse(response);
  } catch (error) {
    if (!(error instanceof TooLargeError)) throw error;
  }
  const answer = await inTurn(() => askWorker(response, signal));
  if ('failure' in answer)
    throw new (answer.isTooLarge ? TooLargeError : HisError)(answer.failure, answer.message);
  return answer.items.map(({ texts, paths }) => ({ texts: (path) => texts.get(path), paths: () => paths }));
}
