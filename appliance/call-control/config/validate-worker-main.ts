/**
 * Validates one changed config in a worker thread, because the validation library takes half a second of CPU to load
 * and the call-handling thread cannot spare it. Posts `{ json }` or `{ error }` and exits.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { isOperatingError } from '#cluster/base/errors.js';
import { checkConfigChange, type ChangeToCheck } from '#firmware-config/changes/check-change.js';
import type { CheckAnswer } from './validate-in-worker.js';

function answer(): CheckAnswer {
  try {
    return { json: checkConfigChange(workerData as ChangeToCheck) };
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    const { code, message, action, retryable, details } = error;
    return { error: { code, message, action, retryable, details } };
  }
}

parentPort?.postMessage(answer());
