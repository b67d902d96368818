/** Benchmark of programmes. It needs no lab site. */
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';
import { measureTasksAfterMap } from './outreach/clinic-map.js';
import { measureResults } from './outreach/results.js';
import { measureCalls } from './outreach/voice.js';

export const name = 'outreach';

export const metrics: Metrics = {
  resultsMs: { unit: 'ms', help: "a request for a year's results of a programme with 100,000 enrolments" },
  tasksAfterMapMs: {
    unit: 'ms',
    help: 'a request for the task list just after a change of the clinic map, with 50,000 enrolments',
  },
  completedShare: {
    unit: 'share',
    help: 'synthetic patients who answer every question, with a key when asked for one',
  },
  voiceOnlyShare: { unit: 'share', help: 'synthetic patients who do so without being asked for a key' },
  wrongAnswerShare: { unit: 'share', help: 'stored answers that the patient did not mean' },
  urgencyQuestionShare: {
    unit: 'share',
    help: 'synthetic patients who are asked whether it is an emergency',
  },
};
/** Each trial is one automated call. */
export const trials = { full: 40, quick: 4 };

export async function run(context: BenchContext): Promise<void> {
  await measureResults(context);
  await measureTasksAfterMap(context);
  await measureCalls(context);
}
