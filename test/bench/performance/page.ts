/** Renders docs/performance.md and the report of all targets from the recorded results. Pure. */
import { projectRoot } from '#test/support/project-files.js';
import type { Figures } from './overview.js';
import type { RecordedFigure, Results } from './results.js';
import type { Section, Statistic, Target } from './targets.js';

export const PAGE_PATH = `${projectRoot}/docs/performance.md`;
export const REPORT_PATH = `${projectRoot}/artefacts/performance-targets.md`;

type Verdict = 'Met' | 'Missed' | 'Too few trials' | 'Not measured' | 'Not measurable here';

const STATISTICS: readonly Statistic[] = ['min', 'median', 'p95', 'p99', 'max'];

const COMPARISON_TRIALS = 5;

const COLUMNS = ['Figure', 'Target', 'Result', 'Status', 'Date'];

const INTRODUCTION = `All figures are from the [lab](developer/lab.md), on one virtual machine with 2 cores and 24 GiB that the nodes share with the simulated phones, carrier and users.
Its speed varies by a factor of about two from day to day. **Nothing has been measured on dedicated servers or in a hospital yet.**`;

const REPORT_TEXT = `The median is the middle sample; 95% of the samples are within the p95, and 99% within the p99. A quick run has fewer samples, and gives rough figures.`;

const MISSED_TEXT = `\`npm run performance\` writes every target with its result to \`artefacts/performance-targets.md\`, and [Benchmarks](developer/benchmarks.md) explains how to
repeat a measurement. These targets are missed:`;

function quantityText(value: number, unit = ''): string {
  const digits = value.toLocaleString(
    'en-US',
    Math.abs(value) >= 100 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 3 },
  );
  return unit === '' || unit === '%' ? `${digits}${unit}` : `${digits} ${unit}`;
}

function rangeText({ min = NaN, max = NaN }: RecordedFigure): string {
  return `${quantityText(min)} to ${quantityText(max)}`;
}

function limitsOf({ atMost, atLeast }: Target): readonly (readonly [Statistic, number])[] {
  return STATISTICS.flatMap((name) => {
    const limit = (atMost ?? atLeast)?.[name];
    return limit === undefined ? [] : [[name, limit] as const];
  });
}

function targetText(target: Target): string {
  const limits = limitsOf(target);
  const sign = target.atMost === undefined ? '≥' : '≤';
  return limits
    .map(([name, limit]) => {
      const isWorstCase = limits.length === 1 && (name === 'min' || name === 'max');
      if (isWorstCase && limit === 0) return '0';
      return `${isWorstCase ? '' : `${name} `}${sign} ${quantityText(limit, target.unit)}`;
    })
    .join(', ');
}

/** @throws RangeError if a figure lacks a statistic that its target names. */
function decideVerdict(target: Target, figure: RecordedFigure | undefined): Verdict {
  if (target.unmeasurable !== undefined) return 'Not measurable here';
  if (figure === undefined) return 'Not measured';
  const isWithin = ([name, limit]: readonly [Statistic, number]): boolean => {
    const value = figure[name];
    if (value === undefined)
      throw new RangeError(`the result of ${target.source} lacks the ${name} of ${target.metric}`);
    return target.atMost === undefined ? value >= limit : value <= limit;
  };
  if (!(figure.isMet ?? limitsOf(target).map(isWithin).every(Boolean))) return 'Missed';
  return target.isComparison === true && (figure.n ?? 1) < COMPARISON_TRIALS ? 'Too few trials' : 'Met';
}

/** Shows the statistics that the target names, and the median if there is a spread. */
function resultText(target: Target, figure: RecordedFigure): string {
  const judged = limitsOf(target).map(([name]) => name);
  const hasSpread = judged.some((name) => figure[name] !== figure.median);
  const values = STATISTICS.flatMap((name) => {
    const value = figure[name];
    const isShown = judged.includes(name) || (name === 'median' && hasSpread);
    return value === undefined || !isShown ? [] : [[name, quantityText(value, target.unit)] as const];
  });
  const text = values.map(([name, value]) => (values.length === 1 ? value : `${name} ${value}`)).join(', ');
  const { n = 1, note = '' } = figure;
  const range = target.isComparison === true ? `${rangeText(figure)}, ` : '';
  const count = n > 1 ? ` (${range}n = ${quantityText(n)})` : '';
  // A note such as "of 3,000" continues the value.
  return [`${text}${count}`, note].filter(Boolean).join(/^(of|in|on) /.test(note) ? ' ' : '; ');
}

function withIdleText({ source, withIdle = '' }: Target, results: Results): string {
  const figure = results[source]?.[withIdle];
  return figure?.median === undefined
    ? ''
    : `; with the idle load ${quantityText(figure.median)} (${rangeText(figure)})`;
}

function commandOf(source: string): string {
  return source.startsWith('soak-')
    ? `npm run soak -- ${source.slice('soak-'.length)}`
    : `npm run bench -- ${source}`;
}

/** Returns the figure's name, its target, its result, its verdict and the date of its run. */
function cellsOf(target: Target, results: Results): string[] {
  const figure = results[target.source]?.[target.metric];
  const verdict = decideVerdict(target, figure);
  return [
    target.what,
    targetText(target),
    figure === undefined ? '' : resultText(target, figure) + withIdleText(target, results),
    [verdict === 'Met' ? verdict : `**${verdict}**`, target.unmeasurable].filter(Boolean).join(': '),
    figure === undefined ? '' : `${figure.date}${figure.quick ? ', quick' : ''}`,
  ];
}

/** @param columns The leading columns of `COLUMNS` that the table has. */
function renderSection(
  { title, text, targets }: Section,
  results: Results,
  columns: readonly string[],
): string {
  const sources = [...new Set(targets.map(({ source }) => source))].filter((source) => source !== 'tests');
  const rows = [columns, columns.map(() => '---'), ...targets.map((target) => cellsOf(target, results))];
  return [
    `## ${title}`,
    text,
    rows.map((cells) => `| ${cells.slice(0, columns.length).join(' | ')} |`).join('\n'),
    `Measured by ${sources.map((source) => `\`${commandOf(source)}\``).join(', ')}.`,
  ].join('\n\n');
}

function renderMissed(sections: readonly Section[], results: Results): string {
  return sections
    .flatMap(({ title, targets }) => {
      const missed = targets.filter(
        (target) => decideVerdict(target, results[target.source]?.[target.metric]) === 'Missed',
      );
      return missed.length === 0 ? [] : [`- **${title}.** ${missed.map(({ what }) => what).join('. ')}.`];
    })
    .join('\n');
}

function renderSummary(sections: readonly Section[], results: Results): string {
  const rows = sections.map(({ title, targets }) => {
    const verdicts = targets.map((one) => decideVerdict(one, results[one.source]?.[one.metric]));
    const met = verdicts.filter((verdict) => verdict === 'Met').length;
    const missed = verdicts.filter((verdict) => verdict === 'Missed').length;
    const counts = [met, missed, verdicts.length - met - missed].map((count) => count || '');
    const anchor = title
      .toLowerCase()
      .replaceAll(/[^a-z\d ]/g, '')
      .replaceAll(' ', '-');
    return `| [${title}](#${anchor}) | ${counts.join(' | ')} |`;
  });
  return ['| Area | Met | Missed | Not measured |', '| --- | --- | --- | --- |', ...rows].join('\n');
}

function figuresOf(results: Results): Figures {
  const get = (name: string, statistic: Statistic | 'n'): number => {
    const [source = '', metric = ''] = name.split('.');
    const value = results[source]?.[metric]?.[statistic];
    if (value === undefined) throw new RangeError(`the results lack the ${statistic} of ${name}`);
    return value;
  };
  return {
    number: (name, statistic) => quantityText(get(name, statistic)),
    seconds: (name, statistic, msPerUnit = 1) =>
      `${((get(name, statistic) * msPerUnit) / 1000).toLocaleString('en-US', { maximumSignificantDigits: 2 })} s`,
  };
}

export function renderPage(
  sections: readonly Section[],
  results: Results,
  renderOverview: (figures: Figures) => string,
): string {
  const parts = [
    '# Performance',
    '<!-- Generated by "npm run performance" from test/bench/performance and test/bench/results. Do not edit. -->',
    INTRODUCTION,
    renderOverview(figuresOf(results)),
    ...sections
      .filter(({ isOnPage }) => isOnPage)
      .map((section) => renderSection(section, results, COLUMNS.slice(0, COLUMNS.indexOf('Date')))),
    '## Missed targets',
    MISSED_TEXT,
    renderMissed(
      sections.filter(({ isOnPage }) => !isOnPage),
      results,
    ),
  ];
  return `${parts.join('\n\n')}\n`;
}

/** Returns every target with its latest result. The links of the sections are changed to lead from artefacts/. */
export function renderReport(sections: readonly Section[], results: Results): string {
  const parts = [
    '# Performance targets',
    REPORT_TEXT,
    renderSummary(sections, results),
    ...sections.map((section) => renderSection(section, results, COLUMNS)),
  ];
  return `${parts.join('\n\n').replaceAll(/\]\((?!#)/g, '](../docs/')}\n`;
}
