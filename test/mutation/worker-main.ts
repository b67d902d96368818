/** A process that keeps test files loaded, and runs their tests with one mutant switched on. worker.ts controls it. */
import { HOUR_MS } from '#cluster/base/durations.js';
import { failureText } from '#test/support/failure-text.js';
import { runCase, SpecCase } from '#test/support/spec-case.js';
import { collected, type CollectedTest } from './collect-tests.js';
import type { Modules } from './instrument.js';
import { serveModules } from './module-hooks.js';
import type { Trial, TrialResult } from './worker.js';

/** Execution counts by mutant ID. */
type Hits = Record<string, number>;

/** The global object that Stryker's switches read and write. */
const stryker = {
  activeMutant: undefined as string | undefined,
  currentTestId: undefined as 'running' | undefined,
  mutantCoverage: { static: {} as Hits, perTest: { running: {} as Hits } },
};
Object.assign(globalThis, { __stryker__: stryker });

const loaded = new Map<string, readonly CollectedTest[]>();
let running: SpecCase | undefined;

async function loadTests({ fileUrl, reloadUrl, mutantId }: Trial): Promise<readonly CollectedTest[]> {
  const url = new URL(fileUrl);
  if (reloadUrl !== undefined)
    url.search = String(new URLSearchParams({ reload: reloadUrl, mutant: mutantId ?? '' }));
  const known = loaded.get(url.href);
  if (known !== undefined) return known;
  collected.length = 0;
  await import(url.href);
  const tests = [...collected];
  loaded.set(url.href, tests);
  return tests;
}

async function runTrial(trial: Trial): Promise<TrialResult> {
  const coverage = stryker.mutantCoverage;
  stryker.activeMutant = trial.mutantId;
  stryker.currentTestId = undefined;
  coverage.static = {};
  const tests = await loadTests(trial);
  stryker.currentTestId = 'running';
  const passed = [];
  for (const index of trial.indexes ?? tests.keys()) {
    const test = tests[index];
    if (test === undefined) continue;
    coverage.perTest.running = {};
    running = new SpecCase({ ...test, seed: 'mutation', deadlineMs: HOUR_MS, cleanUpDeadlineMs: HOUR_MS });
    const { status, text, durationMs } = await runCase(running, test.body);
    if (status === 'failed') return { status, indexes: [index], text: `${running.label}: ${text}` };
    passed.push({ index, durationMs, mutantIds: new Set(Object.keys(coverage.perTest.running)) });
  }
  return { status: 'passed', tests: passed, loadMutantIds: Object.keys(coverage.static) };
}

process.on('uncaughtException', (error) => running?.interrupt(error));
process.on('disconnect', () => process.exit());
process.on('message', (message: Trial | { readonly modules: Modules }) => {
  if ('modules' in message) serveModules(message.modules);
  else
    void runTrial(message)
      .catch((error: unknown): TrialResult => ({ status: 'failed', indexes: [], text: failureText(error) }))
      .then((result) => process.send?.(result));
});
