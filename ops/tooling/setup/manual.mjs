/** Builds the manual with Eleventy if it is missing or its sources have changed. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { listFiles } from './build.mjs';
import { compress, hashFiles } from './pages.mjs';
import { SetupProblem } from './problem.mjs';

const OUTPUT = 'artefacts/manual';
const FOLDERS = ['docs', 'ops/monitoring', 'web-admin/manual', 'web-admin/ui/manual'];
const FILES = ['eleventy.config.mjs', 'ops/tooling/setup/browser-support.mjs', 'package-lock.json'];

/**
 * @param {object} setup
 * @param {import('./runner.mjs').Run} setup.run
 * @param {string} setup.folder
 * @param {string} setup.logPath
 * @returns {Promise<boolean>} whether the manual was rebuilt
 * @throws {SetupProblem}
 */
export async function makeManual({ run, folder, logPath }) {
  const sources = [...FOLDERS.flatMap((one) => listFiles(folder, one)), ...FILES];
  const stamp = hashFiles(
    folder,
    sources.map((path) => join(folder, path)),
  );
  const stampPath = join(folder, OUTPUT, '.made');
  if (fs.existsSync(stampPath) && fs.readFileSync(stampPath, 'utf8') === stamp) return false;
  // Eleventy would keep the page of a deleted guide.
  fs.rmSync(join(folder, OUTPUT), { recursive: true, force: true });
  const { code } = await run(process.execPath, ['node_modules/@11ty/eleventy/cmd.cjs', '--quiet'], {
    logPath,
  });
  if (code !== 0)
    throw new SetupProblem(
      `The manual could not be built: fix the error at the end of the log and start again (log: ${logPath}).`,
    );
  compress(['en', 'zh'].map((language) => join(folder, OUTPUT, `search-${language}.json`)));
  fs.writeFileSync(stampPath, stamp);
  return true;
}
