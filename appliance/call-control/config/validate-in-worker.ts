import { Worker } from 'node:worker_threads';
import { OperatingError, type OperatingErrorFields } from '#cluster/base/errors.js';
import type { ChangeToCheck } from '#firmware-config/changes/check-change.js';

export type CheckAnswer = { readonly json: string } | { readonly error: OperatingErrorFields };

/** Far more than any config needs. */
const HEAP_MB_MAX = 128;

/**
 * Validates a config in a worker thread.
 * @returns The text that `checkConfigChange` produces.
 * @throws CONFIG_INVALID if the config is invalid.
 */
export async function checkInWorker(question: ChangeToCheck): Promise<string> {
  const worker = new Worker(new URL('./validate-worker-main.js', import.meta.url), {
    workerData: question,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MB_MAX },
  });
  const answer = await new Promise<CheckAnswer>((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
    worker.once('exit', () => {
      reject(new Error(`the worker that validates the ${question.kind} config exited without a result`));
    });
  });
  if ('error' in answer) throw new OperatingError(answer.error);
  return answer.json;
}
