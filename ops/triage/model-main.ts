/**
 * The learned layer of triage, which the business process forks with the path of model.json. It sends `ready`, answers
 * each text with an opinion, and ends with its parent.
 *
 * Invariant: no text reaches a file or the log.
 */
import { on } from 'node:events';
import { exitOnError } from '#cluster/base/exit-on-error.js';
import { openTriageModel } from './open-model.js';

async function main(): Promise<void> {
  const model = await openTriageModel(process.argv[2] ?? '');
  process.send?.('ready');
  for await (const [text] of on(process, 'message')) process.send?.(await model(String(text)));
}

main().catch(exitOnError);
