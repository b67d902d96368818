/**
 * Checks one changed document in a thread of its own: the checking library takes half a second of a core to load, and
 * the thread of the calls has none to spare. Posts `{ json }` or `{ error }` and ends.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { isOperatingError } from '../../../cluster/base/errors.js';
import { checkQuestion, type CheckQuestion } from '../../../firmware-config/validate/check-change.js';
import type { CheckAnswer } from './validate-in-worker.js';

function answer(): CheckAnswer {
  try {
    return { json: checkQuestion(workerData as CheckQuestion) };
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    const { code, message, action, retryable, details } = error;
    return { error: { code, message, action, retryable, details } };
  }
}

parentPort?.postMessage(answer());
