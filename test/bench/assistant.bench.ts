/** Measures the assistant's understanding on the labelled requests. It also uses the encoder if the checkout has one. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { understand } from '#cluster/rules/assistant/model/understand.js';
import { readReadings } from '#firmware-config/load/read-readings.js';
import { BUSINESS_FLAGS } from '#firmware-config/services/plan-business.js';
import { readRequests, SAMPLE_TODAY } from '#ops/assistant/request-file.js';
import { checkRequest } from '#ops/assistant/check-request.js';
import { MEASURES, shareOf } from '#ops/assistant/measures.js';
import { checkoutSettingFile, openTriageModel } from '#ops/triage/open-model.js';
import { playChatFile, playChats } from '#test/support/assistant/play-chats.js';
import { playDialogues } from '#test/support/assistant/play-dialogues.js';
import { REQUESTS_FILE } from '#test/support/assistant/request-files.js';
import { projectRoot } from '#test/support/project-files.js';
import { parseBenchArguments } from './bench-arguments.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'assistant';
export const metrics: Metrics = {
  intentAccuracy: { unit: 'share', help: 'requests with the right intent, by the rules alone' },
  departmentAccuracy: { unit: 'share', help: 'requests whose first specialty is right' },
  departmentTop3: { unit: 'share', help: 'requests with the right specialty among the first three' },
  dayAccuracy: { unit: 'share', help: 'requests with the right day' },
  wrongAnswers: { unit: 'share', help: 'requests other than questions that a sample article would answer' },
  dialoguesCompleted: { unit: 'share', help: 'scripted dialogues that reach their goal' },
  dialoguesSmooth: { unit: 'share', help: 'scripted dialogues that reach it without a stumble' },
  dialoguesWithWrongWrite: { unit: 'share', help: 'scripted dialogues with a write that was not wanted' },
  understandMs: { unit: 'ms', help: 'one utterance by the rules alone, with 500 known doctors' },
  firstUtteranceMs: { unit: 'ms', help: 'the first utterance of a process' },
  assistantRssMiB: {
    unit: 'MiB',
    help: 'growth of a process by the rules, the specialties and the sample articles',
  },
};
/** Passes over the requests. */
export const trials = { full: 3, quick: 1 };

const MEMORY_PROGRAM = fileURLToPath(new URL('assistant-memory-main.js', import.meta.url));
const DOCTORS = Array.from('王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高').flatMap((surname) =>
  Array.from('建志晓文海').flatMap((middle) => Array.from('华军明红平', (last) => surname + middle + last)),
);

export async function run({ trials: passes, add, log }: BenchContext): Promise<void> {
  const requests = await readRequests(REQUESTS_FILE);
  const policy = { readings: await readReadings(projectRoot) };
  const time = (metric: string, text: string): void => {
    const startMs = performance.now();
    understand(text, { today: SAMPLE_TODAY, doctors: DOCTORS }, policy);
    add(metric, performance.now() - startMs);
  };
  time('firstUtteranceMs', '挂号');
  for (let pass = 0; pass < passes; pass += 1) {
    for (const { text } of requests) time('understandMs', text);
    add(
      'assistantRssMiB',
      Number(execFileSync(process.execPath, [...BUSINESS_FLAGS, MEMORY_PROGRAM], { encoding: 'utf8' })),
    );
  }
  const checks = requests.flatMap((request) => checkRequest(request, SAMPLE_TODAY, policy));
  for (const measure of MEASURES) add(measure, shareOf(checks, measure) ?? Number.NaN);
  const { input } = parseBenchArguments(process.argv.slice(2));
  const scores =
    input !== undefined
      ? await playChatFile(input)
      : [
          ...(await playDialogues('dev')),
          ...(await playDialogues('held')),
          ...(await playChats('open')),
          ...(await playChats('held')),
        ];
  for (const { id, transcript } of scores.filter(({ isSmooth }) => input !== undefined && !isSmooth))
    log([id, ...transcript].join('\n  '));
  add('dialoguesCompleted', scores.filter(({ isCompleted }) => isCompleted).length / scores.length);
  add('dialoguesSmooth', scores.filter(({ isSmooth }) => isSmooth).length / scores.length);
  add('dialoguesWithWrongWrite', scores.filter(({ wrongWrites }) => wrongWrites > 0).length / scores.length);

  const settingFile = checkoutSettingFile(projectRoot);
  if (!existsSync(settingFile)) return;
  const model = await openTriageModel(settingFile);
  const withEncoder = [];
  for (const request of requests)
    withEncoder.push(...checkRequest(request, SAMPLE_TODAY, policy, (await model(request.text)).intents));
  log(`intentAccuracy with the encoder: ${String(shareOf(withEncoder, 'intentAccuracy'))}`);
}
