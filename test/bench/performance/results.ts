/** The latest figures of each benchmark, as one JSON file in test/bench/results. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { projectRoot } from '#test/support/project-files.js';
import type { Figure } from '../figures.js';
import type { Target } from './targets.js';

/** A run gives every statistic. A figure that is entered by hand needs only those that its target names. */
export interface RecordedFigure extends Partial<Figure> {
  /** `YYYY-MM-DD` */
  readonly date: string;
  readonly quick: boolean;
  /** Shown after the values, or instead of them together with `isMet`. */
  readonly note?: string;
  /** The verdict on a result that is not available as statistics. */
  readonly isMet?: boolean;
}

/** Keyed by a target's source, then by its metric. */
export type Results = Readonly<Record<string, Readonly<Record<string, RecordedFigure>>>>;

/** What a benchmark or soak test prints with `--json`. */
interface Run {
  readonly name: string;
  readonly quick: boolean;
  readonly figures: Readonly<Record<string, Figure>>;
}

const FOLDER = `${projectRoot}/test/bench/results`;

export function readResults(folder = FOLDER): Results {
  const files = readdirSync(folder).filter((file) => file.endsWith('.json'));
  return Object.fromEntries(
    files.map((file) => [file.replace(/\.json$/, ''), JSON.parse(readFileSync(`${folder}/${file}`, 'utf8'))]),
  );
}

/** The output of `npm run` has other lines around the result. */
function parseRun(output: string): Run {
  const line = output.split('\n').findLast((one) => one.startsWith('{"name":'));
  if (line === undefined) throw new RangeError('it contains no result: run the benchmark with --json');
  return JSON.parse(line) as Run;
}

/**
 * Saves the figures of a run over those of earlier runs.
 * @param output What the run has printed with `--json`.
 * @returns The targets of that benchmark for which the run has no figure.
 * @throws RangeError if the output has no figure that a target needs.
 */
export function recordRun(
  output: string,
  date: string,
  targets: readonly Target[],
  folder = FOLDER,
): readonly Target[] {
  const { name, quick, figures } = parseRun(output);
  // A benchmark and a soak test can share a name, and differ in their metrics.
  const source = targets.find(
    (one) => [name, `soak-${name}`].includes(one.source) && one.metric in figures,
  )?.source;
  if (source === undefined) throw new RangeError(`no figure of "${name}" has a target in targets.ts`);
  const measured = Object.entries(figures).map(
    ([metric, figure]) => [metric, { date, quick, ...figure }] as const,
  );
  const merged = { ...readResults(folder)[source], ...Object.fromEntries(measured) };
  // Each figure gets one line, so that a diff shows what has changed.
  const lines = Object.entries(merged).map(([metric, figure]) => `  "${metric}": ${JSON.stringify(figure)}`);
  writeFileSync(`${folder}/${source}.json`, `{\n${lines.join(',\n')}\n}\n`);
  return targets.filter((one) => one.source === source && !(one.metric in figures));
}
