/**
 * Keeps `dist` equal to the sources without their types. Each file is transpiled on its own, so an edit costs one file's work.
 * Types are checked by `npm run check` (docs/adr/0124).
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, relative } from 'node:path';
import process from 'node:process';
import { SetupProblem } from './problem.mjs';

const OUTPUT = 'dist';
/** One line for each source whose output is current, and for each of the settings. */
const RECORD = 'dist/.wardline-build';
/** A change to one of these files makes every output stale. */
const SETTINGS = ['tsconfig.json', 'package-lock.json'];

/**
 * @typedef {object} BuildPlan
 * @property {boolean} isDue
 * @property {ReadonlyMap<string, string>} stamps The path, size and time of each source and setting, keyed by path.
 * @property {readonly string[]} changed The sources to transpile.
 * @property {readonly string[]} orphans The outputs whose source is gone. They would otherwise still be imported and tested.
 */

/**
 * @param {string} folder
 * @param {string} prefix A subfolder, which need not exist.
 * @returns {string[]} The paths of all files below it, relative to `folder`.
 */
export function listFiles(folder, prefix) {
  if (!fs.existsSync(join(folder, prefix))) return [];
  return fs.readdirSync(join(folder, prefix), { withFileTypes: true }).flatMap((entry) => {
    const path = `${prefix}/${entry.name}`;
    return entry.isDirectory() ? listFiles(folder, path) : [path];
  });
}

/**
 * @param {string} folder
 * @returns {string[]} All files in the folders that tsconfig.json includes.
 */
export function listProjectFiles(folder) {
  /** @type {unknown} */
  const settings = JSON.parse(fs.readFileSync(join(folder, 'tsconfig.json'), 'utf8'));
  return /** @type {{ include: string[] }} */ (settings).include.flatMap((area) => listFiles(folder, area));
}

/** @param {string} source */
export function outputOf(source) {
  return `${OUTPUT}/${source.replace(/ts$/, 'js')}`;
}

/**
 * @param {string} folder
 * @returns {BuildPlan}
 */
export function planBuild(folder) {
  const sources = listProjectFiles(folder).filter((path) => /(?<!\.d)\.m?[jt]s$/.test(path));
  const stamps = new Map(
    [...SETTINGS, ...sources].map((path) => {
      const { size, mtimeMs } = fs.statSync(join(folder, path));
      return [path, `${path} ${String(size)} ${String(mtimeMs)}`];
    }),
  );
  const recordPath = join(folder, RECORD);
  const record = new Set(fs.existsSync(recordPath) ? fs.readFileSync(recordPath, 'utf8').split('\n') : []);
  /** @param {string} path */
  const isRecorded = (path) => record.has(stamps.get(path) ?? path);
  const outputs = new Set(listFiles(folder, OUTPUT).filter((path) => /\.m?js(\.map)?$/.test(path)));
  const changed = SETTINGS.every(isRecorded)
    ? sources.filter((path) => !isRecorded(path) || !outputs.has(outputOf(path)))
    : sources;
  const expected = new Set(sources.map(outputOf));
  const orphans = [...outputs].filter((path) => !expected.has(path.replace(/\.map$/, '')));
  return { isDue: changed.length + orphans.length > 0, stamps, changed, orphans };
}

/**
 * @param {BuildPlan} plan
 * @returns {string} A hash that changes with any source that the bundled programs may import.
 */
export function productFingerprint({ stamps }) {
  const lines = [...stamps.values()].filter((line) => !line.startsWith('test/'));
  return createHash('sha256').update(lines.sort().join('\n')).digest('hex');
}

/**
 * Brings `dist` up to date.
 * @param {string} folder
 * @returns {Promise<string[]>} The syntax errors. Their files stay due.
 */
export async function transpile(folder) {
  // The set-up loads this module before the npm packages are installed.
  const { transformSync } = await import('rolldown/utils');
  const { stamps, changed, orphans } = planBuild(folder);
  const pending = new Set(changed);
  const writeRecord = () => {
    const lines = [...stamps].filter(([path]) => !pending.has(path)).map(([, line]) => line);
    fs.writeFileSync(join(folder, RECORD), lines.join('\n'));
  };
  fs.mkdirSync(join(folder, OUTPUT), { recursive: true });
  // An interrupted build must not leave a half-written output on record.
  writeRecord();
  for (const path of orphans) fs.rmSync(join(folder, path));
  const problems = [];
  for (const source of changed) {
    const { code, map, errors } = transformSync(source, fs.readFileSync(join(folder, source), 'utf8'), {
      tsconfig: false,
      target: 'node26',
      typescript: { onlyRemoveTypeImports: true },
      sourcemap: true,
    });
    problems.push(...errors.map(({ message }) => message));
    if (errors.length > 0) continue;
    const output = join(folder, outputOf(source));
    const outputFolder = dirname(output);
    const sources = [relative(outputFolder, join(folder, source))];
    fs.mkdirSync(outputFolder, { recursive: true });
    fs.writeFileSync(`${output}.map`, JSON.stringify({ ...map, sources, sourcesContent: undefined }));
    fs.writeFileSync(output, `${code}//# sourceMappingURL=${relative(outputFolder, output)}.map\n`);
    pending.delete(source);
  }
  writeRecord();
  return problems;
}

/**
 * Transpiles in a child process, so that the set-up, which lives as long as the command, stays small.
 * @param {import('./runner.mjs').Run} run
 * @throws {SetupProblem} With the syntax errors.
 */
export async function runBuild(run) {
  const { code, output } = await run(process.execPath, ['ops/tooling/setup/build-main.mjs']);
  if (code !== 0) throw new SetupProblem(`${output}\nThe build has failed: fix the errors above.`, 1);
}
