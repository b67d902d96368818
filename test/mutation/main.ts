/**
 * `npm run test:mutation [-- WORD...]` (docs/developer/safety-rules.md). A word is the name of an area, or else a part of
 * a source's path. Exits with 1 if the score is below the target, and with 2 if a word selects nothing.
 */
import { availableParallelism } from 'node:os';
import { listAreasWithCallers } from './list-areas.js';
import { SAFETY_RULES } from './safety-rules.js';
import { summarise, testMutants, type Outcome } from './test-mutants.js';

const TARGET_SCORE = 0.9;
const WORKERS_MAX = 8;
const GRACE_MS = 2000;
const PROGRESS_STEP = 100;

const print = (line: string): boolean => process.stdout.write(`${line}\n`);
const selects = (word: string, area: string, source: string): boolean =>
  word in SAFETY_RULES ? word === area : source.includes(word);

const words = process.argv.slice(2);
const areas = [...listAreasWithCallers()];
const unknown = words.find(
  (word) => !areas.some(([area, { sources }]) => sources.some((source) => selects(word, area, source))),
);
if (unknown !== undefined) {
  print(
    `"${unknown}" selects no source in test/mutation/safety-rules.ts. The areas are: ${Object.keys(SAFETY_RULES).join(', ')}.`,
  );
  process.exit(2);
}

const results = new Map<string, Outcome[]>();
for (const [area, { sources: all, tests }] of areas) {
  const sources = all.filter(
    (source) => words.length === 0 || words.some((word) => selects(word, area, source)),
  );
  if (sources.length === 0) continue;
  print(`${area}: mutating ${String(sources.length)} of ${String(all.length)} source files`);
  const outcomes = await testMutants(
    { sources, tests },
    {
      workerCount: Math.min(availableParallelism(), WORKERS_MAX),
      graceMs: GRACE_MS,
      onProgress(done, total) {
        if (done % PROGRESS_STEP === 0 || done === total)
          print(`${area}: ${String(done)}/${String(total)} mutants (${process.uptime().toFixed(0)} s)`);
      },
    },
  );
  results.set(area, outcomes);
  for (const { verdict, source, line, change } of outcomes)
    if (verdict !== 'killed') print(`  ${verdict} ${source}:${String(line)}  ${change}`);
  for (const source of sources) {
    const { mutationScore, mutants } = summarise(outcomes.filter((one) => one.source === source));
    print(`  ${mutationScore.toFixed(3)} of ${String(mutants).padStart(3)}  ${source}`);
  }
}

const total = summarise([...results.values()].flat());
print(
  JSON.stringify({
    ...total,
    areas: Object.fromEntries([...results].map(([area, outcomes]) => [area, summarise(outcomes)])),
  }),
);
process.exitCode = total.mutationScore >= TARGET_SCORE ? 0 : 1;
