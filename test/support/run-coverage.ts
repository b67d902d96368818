/** Turns the counters that V8 has written for each test process into a coverage report of the product's sources. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER = 'artefacts/coverage';
/** The value of NODE_V8_COVERAGE, relative to the project. */
export const COUNTERS_FOLDER = `${FOLDER}/tmp`;
const PRODUCT = '{appliance,cluster,firmware-config,ops,web-admin}';

export function clearCoverage(root: string): void {
  rmSync(join(root, FOLDER), { recursive: true, force: true });
}

/** Writes the HTML and LCOV reports. A file that no test loads counts as not covered. @returns The summary. */
export function reportCoverage(root: string): string[] {
  const args = [
    'node_modules/c8/bin/c8.js',
    'report',
    '--all',
    '--merge-async',
    '--extension=.ts',
    '--extension=.js',
    `--include=${PRODUCT}/**/*.ts`,
    `--include=dist/${PRODUCT}/**/*.js`,
    '--exclude=**/ui/**',
    '--exclude=**/ops/tooling/**',
    '--exclude=**/*.d.ts',
    '--src=dist',
    `--temp-directory=${COUNTERS_FOLDER}`,
    `--reports-dir=${FOLDER}`,
    '--reporter=lcov',
    '--reporter=text-summary',
  ];
  const summary = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  rmSync(join(root, COUNTERS_FOLDER), { recursive: true, force: true });
  return [summary.trimEnd(), `Coverage by file: ${FOLDER}/lcov-report/index.html`];
}
