/** The static checks, and how their results are reported. */

/** @typedef {import('./runner.mjs').Run} Run */
/** @typedef {() => Promise<{ code: number, output: string }>} Check */

/** The npm script of each check, with its arguments. */
const STATIC_CHECKS = {
  format: ['format:check'],
  links: ['links'],
  types: ['tsc', '--', '-p', '.'],
  'types of the pages': ['tsc', '--', '-p', 'web-admin/ui'],
  lint: ['lint'],
  'import rules': ['deps'],
  'unused code': ['unused'],
};

/** CI leaves out the types of the tests, which `npm run check` and the release check cover. It still lints them. */
export const CI_CHECKS = { ...STATIC_CHECKS, types: ['tsc', '--', '-p', 'tsconfig.source.json'] };

/**
 * @param {Run} run
 * @returns {Record<string, Check>}
 */
export function listChecks(run) {
  return Object.fromEntries(
    Object.entries(STATIC_CHECKS).map(([name, script]) => [
      name,
      () => run('npm', ['run', '--silent', ...script]),
    ]),
  );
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
