/**
 * The learned layer of triage, which the business process forks with the path of model.json. It sends `ready`, answers
 * each text with an opinion, and ends with its parent. With `--check` before the path, it only tests the model.
 *
 * Invariant: no text reaches a file or the log.
 */
import { on } from 'node:events';
import { describeErrorChain } from '#cluster/base/errors.js';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { openTriageModel, proveTriageModel } from './open-model.js';

async function main(): Promise<void> {
  const model = await openTriageModel(process.argv[2] ?? '');
  process.send?.('ready');
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- the process is an EventEmitter
  for await (const [text] of on(process, 'message')) process.send?.(await model(String(text)));
}

/** The caller shows the last line of the output, so that must be the reason. */
async function check(settingFile = ''): Promise<void> {
  try {
    await proveTriageModel(await openTriageModel(settingFile));
  } catch (error) {
    exitOnError(new Error(describeErrorChain(error)));
  }
}

(process.argv[2] === '--check' ? check(process.argv[3]) : main()).catch(exitOnError);
