/** Formats the output of the test runner as lines without line endings. Pure. */
import { selectTests, type Selection } from '#ops/tooling/setup/test-selection.mjs';
import type { FileVerdict } from './run-verdict.js';
import { countCases, countsText, type CaseResult, type Counts, type FileCost } from './test-result.js';

/** Relative to the project. A JSON array with the result of `listCosts` for the latest run. */
export const COSTS_FILE = 'artefacts/test-costs.json';
const COSTS_SHOWN = 10;
/** Lines of each failure to repeat in the summary, because CI may keep only the end of the output. */
const REASON_LINES = 16;
const REASON_WIDTH = 400;

function seconds(durationMs: number): string {
  return `${(durationMs / 1000).toFixed(2)} s`;
}

function indented(text: string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => `    | ${line}`)
    .join('\n');
}

/** Folder, relative to the project, that holds the output and the daemons' logs of a failed file. */
export function logFolderOf(name: string): string {
  const path = name.replaceAll(/^test\/|\.test\.ts$|\/$/g, '');
  return `artefacts/test-logs/${path.replaceAll('/', '.')}`;
}

/** Finished files, total files and elapsed time, such as `[ 12/310 1:05]`. */
export function progressText(done: number, total: number, elapsedMs: number): string {
  const elapsed = Math.floor(elapsedMs / 1000);
  const time = `${String(Math.floor(elapsed / 60))}:${String(elapsed % 60).padStart(2, '0')}`;
  return `[${String(done).padStart(String(total).length)}/${String(total)} ${time}]`;
}

/** One line per file. For a failed file, the reasons and the file's complete output follow. */
export function fileLines(verdict: FileVerdict): string[] {
  const counts = countCases(verdict.cases);
  const mark = counts.failed > 0 ? 'FAIL' : 'ok  ';
  const line = `${mark} ${seconds(verdict.durationMs).padStart(8)}  ${verdict.name}  (${countsText(counts)})`;
  if (counts.failed === 0) return [line];
  const fileProblems = verdict.cases.filter((one) => one.name === '(the file)');
  return [line, ...fileProblems.map((one) => `    ${one.text}`), indented(verdict.output)];
}

function reasonOf(one: CaseResult): string {
  if (one.status === 'skipped') return `: ${one.text}`;
  const lines = one.text.split('\n').slice(0, REASON_LINES);
  return lines.map((line) => `\n      ${line.slice(0, REASON_WIDTH)}`).join('');
}

function caseLines(
  heading: string,
  verdicts: readonly FileVerdict[],
  status: CaseResult['status'],
): string[] {
  const lines = verdicts.flatMap((verdict) =>
    verdict.cases
      .filter((one) => one.status === status)
      .map((one) => {
        const suite = one.suite === verdict.name ? '' : `${one.suite}: `;
        return `  ${verdict.name}: ${suite}${one.name}${reasonOf(one)}`;
      }),
  );
  return lines.length === 0 ? [] : ['', heading, ...lines];
}

/** Returns the cost of each source file, the largest CPU time first. */
export function listCosts(verdicts: readonly FileVerdict[]): (FileCost & { readonly file: string })[] {
  const files = new Map<string, FileCost>();
  // The program that runs a batch appears once for each batch.
  for (const [file, cost] of verdicts.flatMap(({ costs = {} }) => Object.entries(costs))) {
    const { cpuMs, wallMs } = files.get(file) ?? { cpuMs: 0, wallMs: 0 };
    files.set(file, { cpuMs: cpuMs + cost.cpuMs, wallMs: wallMs + cost.wallMs });
  }
  return [...files].map(([file, cost]) => ({ file, ...cost })).sort((one, other) => other.cpuMs - one.cpuMs);
}

function costLines(verdicts: readonly FileVerdict[]): string[] {
  const costs = listCosts(verdicts);
  if (costs.length <= 1) return [];
  const totalMs = costs.reduce((sum, { cpuMs }) => sum + cpuMs, 0);
  return [
    '',
    `largest CPU and wall times (${seconds(totalMs)} of CPU in all; every file is in ${COSTS_FILE}):`,
    ...costs
      .slice(0, COSTS_SHOWN)
      .map(
        ({ file, cpuMs, wallMs }) => `${seconds(cpuMs).padStart(10)}${seconds(wallMs).padStart(10)}  ${file}`,
      ),
  ];
}

function logLines(verdicts: readonly FileVerdict[]): string[] {
  const failed = verdicts.filter(({ cases }) => countCases(cases).failed > 0);
  return failed.length === 0 ? [] : ['', 'logs:', ...failed.map(({ name }) => `  ${logFolderOf(name)}`)];
}

export function totalCounts(verdicts: readonly FileVerdict[]): Counts {
  return countCases(verdicts.flatMap((verdict) => verdict.cases));
}

const SUITES = [
  ['main', 'npm test', 'unit tests, simulations, and a power cut on a lab site'],
  ['features', 'npm run test:features', 'simulations, contract tests, pages and the other stories'],
  ['long', 'npm run test:long', 'real failures, fuzzing and installations'],
  ['interop', 'npm run test:interop', 'third-party peers'],
] as const;

/** Names the other commands that have matching files, so that a green run is not taken for more than it is. */
export function scopeLines(tests: readonly string[], selection: Selection): string[] {
  const { words } = selection;
  const selected = new Set(selectTests(tests, selection));
  const left = tests.filter((test) => !selected.has(test));
  const lines = SUITES.flatMap(([suite, script, contents]) => {
    const { length } = selectTests(selectTests(left, { suite, words: [] }), { suite, words });
    const command = words.length === 0 ? script : `${script} -- ${words.join(' ')}`;
    return length === 0
      ? []
      : `  ${command}  (${String(length)} ${length === 1 ? 'file' : 'files'}: ${contents})`;
  });
  return lines.length === 0 ? [] : ['', 'not in this run:', ...lines];
}

/** The last line is exactly `N passed, N failed, N skipped`. */
export function summaryLines(verdicts: readonly FileVerdict[], scope: readonly string[] = []): string[] {
  return [
    ...caseLines('skipped:', verdicts, 'skipped'),
    ...costLines(verdicts),
    ...scope,
    ...caseLines('failed:', verdicts, 'failed'),
    ...logLines(verdicts),
    '',
    countsText(totalCounts(verdicts)),
  ];
}

/** Returns 0 only when nothing failed and something passed. */
export function runExitCode(verdicts: readonly FileVerdict[]): 0 | 1 {
  const { passed, failed } = totalCounts(verdicts);
  return failed === 0 && passed > 0 ? 0 : 1;
}
