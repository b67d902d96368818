/** Builds the panel's pages and the lab's demo page with Vite if they are missing or their sources have changed. */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { listTextFiles } from './page-texts.mjs';
import { SetupProblem } from './problem.mjs';

const OUTPUT = 'artefacts/panel';
const STAMP = `${OUTPUT}/.made`;
/** Inputs of the build. The pages import types from anywhere, but code only from these folders. */
const FOLDERS = [
  'web-admin/ui',
  'web-admin/features',
  'web-admin/auth/model',
  'web-admin/http/model',
  'web-admin/manual/model',
  'web-admin/navigation/model',
  'web-admin/site-state/model',
  'appliance/business',
  'firmware-config/schema',
  'cluster/base',
  'cluster/schema',
  'cluster/rules',
  'ops/tooling/lab/demo-page/ui',
];
const FILES = ['package-lock.json', 'vite.config.mjs', 'ops/tooling/lab/traffic/demo-script.ts'];
/** The Vite arguments of each build. The demo page has its own folder, which is not packaged. */
const BUILDS = [
  ['--config', 'vite.config.mjs'],
  ['ops/tooling/lab/demo-page/ui', '--outDir', '../../../../../artefacts/demo-page', '--emptyOutDir'],
];
/** The default quality of 11 takes 11 s instead of 0.3 s, for files that are 9% smaller. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } };

/** @typedef {import('./runner.mjs').Run} Run */

/**
 * @param {string} folder
 * @returns {string[]} paths of all files in the folder, recursively
 */
function filesBelow(folder) {
  return fs.readdirSync(folder, { withFileTypes: true, recursive: true }).flatMap((entry) => {
    return entry.isFile() ? [join(entry.parentPath, entry.name)] : [];
  });
}

/**
 * @param {string} folder root of the repository
 * @returns {string} a hash that changes with any source
 */
export function pagesFingerprint(folder) {
  const paths = [
    ...FOLDERS.flatMap((one) => filesBelow(join(folder, one))),
    ...[...FILES, ...listTextFiles(folder)].map((one) => join(folder, one)),
  ];
  return hashFiles(folder, paths);
}

/**
 * @param {string} folder root of the repository
 * @param {string[]} paths absolute
 * @returns {string} a hash of their names and contents, which is the same in a copy of the repository
 */
export function hashFiles(folder, paths) {
  const hash = createHash('sha256');
  for (const path of paths.sort()) {
    const content = fs.readFileSync(path);
    hash.update(`${path.slice(folder.length)} ${String(content.length)}\n`).update(content);
  }
  return hash.digest('hex');
}

/**
 * Compresses the assets at build time, so that a node handling calls need not do it per request. Compression cuts the
 * transfer to a tenth, which matters on slow links.
 * @param {readonly string[]} paths
 */
export function compress(paths) {
  for (const path of paths) {
    const content = fs.readFileSync(path);
    fs.writeFileSync(`${path}.br`, brotliCompressSync(content, BROTLI));
    fs.writeFileSync(`${path}.gz`, gzipSync(content));
  }
}

/**
 * @param {object} setup
 * @param {Run} setup.run
 * @param {string} setup.folder
 * @param {string} setup.logPath
 * @returns {Promise<boolean>} whether the pages were rebuilt
 * @throws {SetupProblem}
 */
export async function makePages({ run, folder, logPath }) {
  const stamp = pagesFingerprint(folder);
  const stampPath = join(folder, STAMP);
  if (fs.existsSync(stampPath) && fs.readFileSync(stampPath, 'utf8') === stamp) return false;
  for (const build of BUILDS) {
    const args = ['node_modules/vite/bin/vite.js', 'build', ...build];
    const { code } = await run(process.execPath, args, { logPath });
    if (code !== 0)
      throw new SetupProblem(
        `The panel pages could not be built: fix the error at the end of the log and start again (log: ${logPath}).`,
      );
  }
  compress(filesBelow(join(folder, OUTPUT, 'assets')));
  fs.writeFileSync(stampPath, stamp);
  return true;
}
