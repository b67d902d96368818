/** Runs an area's tests once to learn what each covers, and then runs against each mutant the tests that reach it. */
import { basename } from 'node:path';
import { compiledUrlOf, instrument, type Mutant } from './instrument.js';
import type { SafetyArea } from './list-areas.js';
import { Worker, type PassedTrial, type Trial } from './worker.js';

export type Verdict = 'killed' | 'timedOut' | 'survived' | 'uncovered';

export interface Outcome extends Mutant {
  readonly verdict: Verdict;
}

export interface MutationOptions {
  readonly workerCount: number;
  /** A trial may take this long, plus three times what its tests took without a mutant. */
  readonly graceMs: number;
  readonly onProgress: (done: number, total: number) => void;
}

interface Baseline extends PassedTrial {
  readonly fileUrl: string;
}

/** Evaluating a module again also evaluates its dependents, which can be most of a program. */
const RELOAD_MS = 20_000;

/** The source's own test file runs first, and otherwise the fastest tests, because the first failure ends the search. */
function planTrials(
  { id: mutantId, source }: Mutant,
  baselines: readonly Baseline[],
  graceMs: number,
): Trial[] {
  const limitOf = (tests: Baseline['tests']): number =>
    tests.reduce((sum, test) => sum + 3 * test.durationMs, graceMs);
  const switched = baselines.flatMap(({ fileUrl, tests }) => {
    const covering = tests
      .filter(({ mutantIds }) => mutantIds.has(mutantId))
      .sort((a, b) => a.durationMs - b.durationMs);
    const indexes = covering.map(({ index }) => index);
    return indexes.length === 0 ? [] : { fileUrl, mutantId, indexes, limitMs: limitOf(covering) };
  });
  const runsAtLoad = baselines.some(({ loadMutantIds }) => loadMutantIds.includes(mutantId));
  const reloaded = (runsAtLoad ? baselines : []).map(({ fileUrl, tests }) => ({
    fileUrl,
    mutantId,
    reloadUrl: compiledUrlOf(source),
    limitMs: limitOf(tests) + RELOAD_MS,
  }));
  const isOwn = ({ fileUrl }: Trial): boolean => basename(fileUrl, '.test.js') === basename(source, '.ts');
  // Switching on a mutant that the loaded constants were computed without could fail a test that the real change passes.
  return (runsAtLoad ? reloaded : switched).sort(
    (a, b) => Number(isOwn(b)) - Number(isOwn(a)) || a.limitMs - b.limitMs,
  );
}

/**
 * A failure counts only if the same test passes without the mutant, because an earlier mutant may have damaged the
 * process. If it does not, or the trial did not end, both runs are repeated in a new process.
 */
async function judge(worker: Worker, trial: Trial): Promise<Verdict> {
  const result = await worker.run(trial);
  if (result.status === 'passed') return 'survived';
  if (result.status === 'failed') {
    const control = await worker.run({ ...trial, indexes: result.indexes, mutantId: undefined });
    if (control.status === 'passed') return 'killed';
  }
  worker.stop();
  // The second run shows up a test that cannot be repeated, which would seem to kill every mutant.
  await worker.runOriginal(trial);
  await worker.runOriginal(trial);
  const { status } = await worker.run(trial);
  worker.stop();
  return ({ passed: 'survived', failed: 'killed', crashed: 'killed', timedOut: 'timedOut' } as const)[status];
}

async function testMutant(worker: Worker, trials: readonly Trial[]): Promise<Verdict> {
  for (const trial of trials) {
    const verdict = await judge(worker, trial);
    if (verdict !== 'survived') return verdict;
  }
  return trials.length === 0 ? 'uncovered' : 'survived';
}

/** @throws Error if a test fails without a mutant. */
export async function testMutants(
  { sources, tests }: SafetyArea,
  { workerCount, graceMs, onProgress }: MutationOptions,
): Promise<Outcome[]> {
  const { modules, mutants } = await instrument(sources);
  const workers = Array.from({ length: workerCount }, () => new Worker(modules));
  const share = async <Job>(
    jobs: readonly Job[],
    work: (worker: Worker, job: Job) => Promise<void>,
  ): Promise<void> => {
    const queue = jobs.values();
    await Promise.all(
      workers.map(async (worker) => {
        for (const job of queue) await work(worker, job);
      }),
    );
  };
  const baselines: Baseline[] = [];
  const outcomes: Outcome[] = [];
  try {
    await share(tests.map(compiledUrlOf), async (worker, fileUrl) => {
      baselines.push({ ...(await worker.runOriginal({ fileUrl })), fileUrl });
    });
    await share(mutants, async (worker, mutant) => {
      outcomes.push({ ...mutant, verdict: await testMutant(worker, planTrials(mutant, baselines, graceMs)) });
      onProgress(outcomes.length, mutants.length);
    });
  } finally {
    for (const worker of workers) worker.stop();
  }
  return outcomes.sort((a, b) => Number(a.id) - Number(b.id));
}

/** `mutationScore` is the share of all mutants that a test has detected, rounded down. */
export function summarise(
  outcomes: readonly Outcome[],
): Record<Verdict | 'mutants' | 'mutationScore', number> {
  const counts = { killed: 0, timedOut: 0, survived: 0, uncovered: 0 };
  for (const { verdict } of outcomes) counts[verdict] += 1;
  const mutants = outcomes.length;
  return {
    mutationScore: Math.floor((1000 * (counts.killed + counts.timedOut)) / mutants) / 1000,
    mutants,
    ...counts,
  };
}
