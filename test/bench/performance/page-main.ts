/** Entry point of `npm run performance -- [FILE...]`: records the `--json` output of runs, and writes docs/performance.md and the report of all targets. */
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import process from 'node:process';
import { describeErrorChain } from '#cluster/base/errors.js';
import { renderOverview } from './overview.js';
import { PAGE_PATH, renderPage, renderReport, REPORT_PATH } from './page.js';
import { readResults, recordRun } from './results.js';
import { SECTIONS } from './targets.js';

const targets = SECTIONS.flatMap((section) => section.targets);
for (const file of process.argv.slice(2)) {
  try {
    const date = statSync(file).mtime.toISOString().slice(0, 'YYYY-MM-DD'.length);
    for (const { metric } of recordRun(readFileSync(file, 'utf8'), date, targets))
      process.stdout.write(`${file} has no ${metric}; the earlier figure stays\n`);
  } catch (error) {
    process.stderr.write(`${file} was not recorded: ${describeErrorChain(error)}\n`);
    process.exitCode = 1;
  }
}
const results = readResults();
writeFileSync(PAGE_PATH, renderPage(SECTIONS, results, renderOverview));
mkdirSync(dirname(REPORT_PATH), { recursive: true });
writeFileSync(REPORT_PATH, renderReport(SECTIONS, results));
process.stdout.write(`wrote ${PAGE_PATH} and ${REPORT_PATH}\n`);
