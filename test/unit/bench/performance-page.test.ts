import { readFileSync } from 'node:fs';
import { figureOf } from '#test/bench/figures.js';
import { renderOverview } from '#test/bench/performance/overview.js';
import { PAGE_PATH, renderPage, renderReport } from '#test/bench/performance/page.js';
import { readResults, recordRun, type RecordedFigure } from '#test/bench/performance/results.js';
import { SECTIONS, type Section, type Target } from '#test/bench/performance/targets.js';
import { jsonLine } from '#test/bench/report.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const RING = { source: 'calls', metric: 'ringMs', what: 'Ring', unit: 'ms' };

function rowOf(target: Target, figure: RecordedFigure | undefined): string | undefined {
  const results = { calls: figure ? { ringMs: figure } : {} };
  const page = renderReport([{ title: 'Calls', text: '', targets: [target] }], results);
  return page.split('\n').find((line) => line.startsWith('| Ring |'));
}

spec('the performance page', (it) => {
  it('is current', () => {
    const isCurrent = readFileSync(PAGE_PATH, 'utf8') === renderPage(SECTIONS, readResults(), renderOverview);
    assert.ok(isCurrent, 'docs/performance.md is out of date: run "npm run performance"');
  });
  it('names the missed targets, and gives no date of a run', () => {
    const targets = [
      { ...RING, atMost: { max: 1 } },
      { ...RING, what: 'Answer', atMost: { max: 9 } },
    ];
    const sections: Section[] = [
      { title: 'Calls', text: '', targets },
      { title: 'Peer', text: '', targets, isOnPage: true },
    ];
    const page = renderPage(
      sections,
      { calls: { ringMs: { date: '2027-01-02', quick: false, max: 5 } } },
      () => '',
    );
    assert.match(page, '- **Calls.** Ring.\n');
    assert.match(page, '| Answer | ≤ 9 ms | 5 ms | Met |\n');
    assert.not.match(page, '2027');
  });

  it('has targets only for metrics that their benchmarks declare', () => {
    const unknown = SECTIONS.flatMap(({ targets }) => targets).filter(({ source, metric }) => {
      if (source === 'tests') return false;
      const file = source.startsWith('soak-')
        ? `soak/${source.slice(5)}.soak.ts`
        : `bench/${source}.bench.ts`;
      return !readFileSync(`${projectRoot}/test/${file}`, 'utf8').includes(` ${metric}: `);
    });
    assert.equal(unknown, []);
  });

  it('judges a recorded result by every limit of its target', (t) => {
    const folder = makeFolder(t);
    const printed = jsonLine('calls', false, { ringMs: figureOf('ms', [10, 20, 1200]) });
    recordRun(`\n> npm run bench\n\n${printed}\n`, '2027-01-02', [RING], folder);
    const figure = readResults(folder)['calls']?.['ringMs'];
    assert.is(
      rowOf({ ...RING, atMost: { median: 20, max: 1000 } }, figure),
      '| Ring | median ≤ 20 ms, max ≤ 1,000 ms | median 20 ms, max 1,200 ms (n = 3) | **Missed** | 2027-01-02 |',
    );
    assert.match(rowOf({ ...RING, atMost: { max: 1200 } }, figure) ?? '', '| Met |');
    assert.match(rowOf({ ...RING, atLeast: { min: 11 } }, figure) ?? '', '**Missed**');
  });

  it('keeps the figures that a run lacks, and tells a soak test from the benchmark of the same name', (t) => {
    const folder = makeFolder(t);
    const lost = { ...RING, metric: 'lost' };
    const targets = [RING, lost, { ...RING, source: 'soak-calls', metric: 'leaks' }];
    const one = figureOf('', [1]);
    const record = (date: string, figures: Record<string, typeof one>) =>
      recordRun(jsonLine('calls', true, figures), date, targets, folder);
    assert.equal(record('2027-01-01', { ringMs: one, lost: one }), []);
    assert.equal(record('2027-01-02', { ringMs: one }), [lost]);
    record('2027-01-03', { leaks: one });
    const dated = (date: string) => ({ date, quick: true, ...one });
    assert.equal(readResults(folder), {
      calls: { ringMs: dated('2027-01-02'), lost: dated('2027-01-01') },
      'soak-calls': { leaks: dated('2027-01-03') },
    });
    assert.throws(() => record('2027-01-04', {}), /no figure of "calls" has a target/);
    assert.throws(() => recordRun('metric  n  min', '2027-01-04', targets, folder), /--json/);
  });

  it('shows a comparison as met only from five trials, and gives its range and the ratio with the idle load', () => {
    const target = {
      ...RING,
      unit: '',
      atMost: { median: 1.1 },
      isComparison: true,
      withIdle: 'all',
    } as const;
    const of = (...samples: number[]) => ({ date: '2027-01-02', quick: false, ...figureOf('', samples) });
    assert.match(rowOf(target, of(0.8, 0.8, 0.8, 0.8)) ?? '', '**Too few trials**');
    assert.match(rowOf(target, of(4)) ?? '', '**Missed**');
    const calls = { ringMs: of(1.3, 0.8, 1, 0.9, 1.2), all: of(2, 3, 4, 5, 6) };
    assert.match(
      renderReport([{ title: 'Calls', text: '', targets: [target] }], { calls }),
      '| 1 (0.8 to 1.3, n = 5); with the idle load 4 (2 to 6) | Met |',
    );
  });

  it('never shows a target as met without the figure that decides it', () => {
    const target = { ...RING, atMost: { p95: 100 } };
    assert.match(rowOf(target, undefined) ?? '', '**Not measured**');
    const fast = { date: '2027-01-02', quick: false, p95: 1 };
    assert.match(rowOf({ ...target, unmeasurable: 'no CPU' }, fast) ?? '', '**Not measurable here**: no CPU');
    assert.throws(
      () => rowOf(target, { date: '2027-01-02', quick: false, median: 1 }),
      /lacks the p95 of ringMs/,
    );
  });
});
