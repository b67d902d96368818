/** The static checks, and how their results are reported. */

/** @typedef {import('./runner.mjs').Run} Run */
/** @typedef {() => Promise<{ code: number, output: string }>} Check */

/**
 * @param {Run} run
 * @returns {Record<string, Check>}
 */
export function listChecks(run) {
  /** @type {(...args: string[]) => Check} */
  const script =
    (...args) =>
    () =>
      run('npm', ['run', '--silent', ...args]);
  return {
    format: script('format:check'),
    links: script('links'),
    types: script('tsc', '--', '-p', '.'),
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
