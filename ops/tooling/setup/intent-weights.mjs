/**
 * Keeps the trained intent classifier in `dist` current. The sources import it as `#intent-weights`, so the bundler puts it
 * into the programs, and a node has no separate file that could be missing or belong to other code.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { outputOf } from './build.mjs';
import { importsOf } from './test-selection.mjs';

const TRAINER = 'ops/tooling/assistant/train-intents-main.ts';
const WEIGHTS = 'dist/intent-weights.json';
const STAMP = 'dist/.intent-weights';

/**
 * @param {string} folder
 * @returns {string} A hash of the trainer, all that it imports, and the weights, so that damaged weights are replaced too.
 */
function stampOf(folder) {
  const hash = createHash('sha256');
  // The lock file stands for the packages that supply the readings and the simplified characters.
  const paths = new Set([TRAINER, WEIGHTS, 'package-lock.json']);
  for (const path of paths) {
    const text = fs.existsSync(join(folder, path)) ? fs.readFileSync(join(folder, path), 'utf8') : '';
    hash.update(text);
    if (path.endsWith('.ts')) for (const imported of importsOf(path, text)) paths.add(imported);
  }
  return hash.digest('hex');
}

/** @param {string} folder */
export function isTrainingDue(folder) {
  const path = join(folder, STAMP);
  return !fs.existsSync(path) || fs.readFileSync(path, 'utf8') !== stampOf(folder);
}

/**
 * Runs the transpiled trainer, which takes about two seconds.
 * @param {string} folder
 * @throws If the trainer fails. The training then stays due.
 */
export function trainIntents(folder) {
  const weights = execFileSync(process.execPath, [outputOf(TRAINER)], { cwd: folder, maxBuffer: Infinity });
  fs.writeFileSync(join(folder, WEIGHTS), weights);
  fs.writeFileSync(join(folder, STAMP), stampOf(folder));
}
