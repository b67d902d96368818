/** The result of one test file: the JSON document that spec.ts writes and run.ts reads. */

export type CaseStatus = 'passed' | 'failed' | 'skipped';

export interface CaseResult {
  readonly suite: string;
  readonly name: string;
  readonly status: CaseStatus;
  readonly durationMs: number;
  /** The failure details or the reason for a skip. Empty if the test passed. */
  readonly text: string;
}

export interface FileCost {
  /** Includes every process that the test has started. */
  readonly cpuMs: number;
  readonly wallMs: number;
}

export interface FileResult {
  readonly seed: string;
  readonly durationMs: number;
  readonly cases: readonly CaseResult[];
  /** Keyed by the path of each source file that the process has run, relative to the project. */
  readonly costs?: Readonly<Record<string, FileCost>>;
}

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export function countCases(cases: readonly CaseResult[]): Counts {
  const having = (status: CaseStatus): number => cases.filter((one) => one.status === status).length;
  return { passed: having('passed'), failed: having('failed'), skipped: having('skipped') };
}

export function countsText(counts: Counts): string {
  return `${String(counts.passed)} passed, ${String(counts.failed)} failed, ${String(counts.skipped)} skipped`;
}

/** Returns 1 if a test failed or there were no tests, otherwise 0. */
export function exitCodeOf(counts: Counts): 0 | 1 {
  return counts.failed > 0 || counts.passed + counts.skipped === 0 ? 1 : 0;
}

function isCase(value: unknown): value is CaseResult {
  const one = value as Partial<CaseResult> | null;
  return (
    typeof one?.suite === 'string' &&
    typeof one.name === 'string' &&
    typeof one.text === 'string' &&
    typeof one.durationMs === 'number' &&
    (one.status === 'passed' || one.status === 'failed' || one.status === 'skipped')
  );
}

/**
 * Parses a result file. Returns undefined if it is incomplete, for example because the process was killed while writing
 * it.
 */
export function parseFileResult(text: string): FileResult | undefined {
  let value: Partial<FileResult> | null;
  try {
    value = JSON.parse(text) as Partial<FileResult> | null;
  } catch {
    return undefined;
  }
  if (typeof value?.seed !== 'string' || typeof value.durationMs !== 'number') return undefined;
  if (!Array.isArray(value.cases) || !value.cases.every(isCase)) return undefined;
  return { seed: value.seed, durationMs: value.durationMs, cases: value.cases, costs: value.costs ?? {} };
}
