/** Measures triage on the held-out sentences, with the model in a process of its own as on a node. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { scoreTriage } from '#cluster/rules/triage/model/score-triage.js';
import type { ModelOpinion } from '#cluster/rules/triage/model/triage-types.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { readSentences } from '#ops/triage/sentence-file.js';
import {
  HELD_OUT_FILE,
  MODEL_PROGRAM,
  obtainTriageModel,
  SHIPPED_POLICY,
} from '#test/support/triage/triage-model.js';
import { parseBenchArguments } from './bench-arguments.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'triage';
export const metrics: Metrics = {
  recall: { unit: 'share', help: 'emergencies that escalate or get the question' },
  rulesRecall: { unit: 'share', help: 'the same without the model' },
  hardFalseAlarms: { unit: 'share', help: 'routine sentences with alarming words that escalate' },
  plainFalseAlarms: { unit: 'share', help: 'other routine sentences that escalate' },
  routineUnsure: { unit: 'share', help: 'routine sentences that get the question' },
  rulesMs: { unit: 'ms', help: 'one sentence with the rules alone' },
  triageMs: { unit: 'ms', help: "one sentence with the rules and a request to the model's process" },
  triageRssMiB: { unit: 'MiB', help: "peak resident memory of the model's process" },
};
/** Passes over the sentences. */
export const trials = { full: 3, quick: 1 };

export async function run({ trials: passes, add, log, signal }: BenchContext): Promise<void> {
  const settingFile = await obtainTriageModel(parseBenchArguments(process.argv.slice(2)).model, log);
  const sentences = await readSentences(HELD_OUT_FILE);
  const child = fork(MODEL_PROGRAM, [settingFile]);
  try {
    await once(child, 'message', { signal });
    const byRules = [];
    const withModel = [];
    for (const sentence of Array.from({ length: passes }, () => sentences).flat()) {
      const startMs = performance.now();
      byRules.push({ ...sentence, verdict: triage(SHIPPED_POLICY, sentence.text).verdict });
      add('rulesMs', performance.now() - startMs);
      child.send(sentence.text);
      const [opinion] = (await once(child, 'message', { signal })) as [ModelOpinion];
      withModel.push({ ...sentence, verdict: triage(SHIPPED_POLICY, sentence.text, opinion).verdict });
      add('triageMs', performance.now() - startMs);
    }
    const score = scoreTriage(withModel);
    for (const metric of ['recall', 'hardFalseAlarms', 'plainFalseAlarms', 'routineUnsure'] as const)
      add(metric, score[metric]);
    add('rulesRecall', scoreTriage(byRules).recall);
    const status = readFileSync(`/proc/${String(child.pid)}/status`, 'utf8');
    add('triageRssMiB', Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]) / 1024);
  } finally {
    child.kill();
  }
}
