/** A thread of whisper-threads.ts. It posts an empty text when the model is loaded, and then one result for each utterance. */
import { on } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';
import type { Recogniser } from './recogniser.js';
import { loadWhisper, type WhisperOptions } from './whisper-model.js';

if (parentPort === null) throw new Error('this program runs only as a worker thread');
const recognise = await loadWhisper(workerData as WhisperOptions);
parentPort.postMessage({ text: '' });
for await (const [request] of on(parentPort, 'message'))
  parentPort.postMessage(await recognise(...(request as Parameters<Recogniser['recognise']>)));
