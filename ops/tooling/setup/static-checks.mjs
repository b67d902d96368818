/** The static checks, and how their results are reported. */
import { planBuild, runBuild } from './build.mjs';
import { SetupProblem } from './problem.mjs';

/** @typedef {import('./runner.mjs').Run} Run */
/** @typedef {() => Promise<{ code: number, output: string }>} Check */

/**
 * Checks the types of everything but the pages by building it, so that a following `npm test` has nothing to compile.
 * @param {Run} run
 * @param {string} folder
 */
async function build(run, folder) {
  const plan = planBuild(folder);
  const logPath = `${folder}/artefacts/setup/build.log`;
  let output = '';
  try {
    if (plan.isDue) await runBuild({ run, folder, plan, logPath, show: (text) => (output = text) });
    return { code: 0, output };
  } catch (error) {
    if (error instanceof SetupProblem) return { code: 1, output };
    throw error;
  }
}

/**
 * @param {Run} run
 * @param {string} folder root of the repository
 * @returns {Record<string, Check>}
 */
export function listChecks(run, folder) {
  /** @type {(...args: string[]) => Check} */
  const script =
    (...args) =>
    () =>
      run('npm', ['run', '--silent', ...args]);
  return {
    format: script('format:check'),
    links: script('links'),
    types: () => build(run, folder),
    'types of the pages': script('tsc', '--', '-p', 'web-admin/ui'),
    lint: script('lint'),
    'import rules': script('deps'),
    'unused code': script('unused'),
  };
}

/**
 * Runs every check, also after a failure, and prints the output of those that fail.
 * @param {Readonly<Record<string, Check>>} checks
 * @param {{ nowMs: () => number, print: (line: string) => void }} terminal
 * @returns {Promise<number>} exit code
 */
export async function runChecks(checks, { nowMs, print }) {
  /** @param {number} sinceMs */
  const elapsed = (sinceMs) => `${((nowMs() - sinceMs) / 1000).toFixed(1).padStart(6)} s`;
  const firstMs = nowMs();
  const failed = [];
  for (const [name, check] of Object.entries(checks)) {
    const startMs = nowMs();
    const { code, output } = await check();
    print(`${elapsed(startMs)}  ${name}: ${code === 0 ? 'clean' : `FAILED\n${output}`}`);
    if (code !== 0) failed.push(name);
  }
  print(
    `${elapsed(firstMs)}  static checks ${failed.length === 0 ? 'passed' : `failed: ${failed.join(', ')}`}`,
  );
  return failed.length === 0 ? 0 : 1;
}
