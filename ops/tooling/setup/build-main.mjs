/**
 * Transpiles the changed sources of this checkout into `dist`, and trains the intent classifier if that is due. Exits with 1
 * after a syntax error, or if it cannot write.
 */
import { resolve } from 'node:path';
import process from 'node:process';
import { stripVTControlCharacters } from 'node:util';
import { transpile } from './build.mjs';
import { isTrainingDue, trainIntents } from './intent-weights.mjs';

const FOLDER = resolve(import.meta.dirname, '../../..');

async function build() {
  const errors = await transpile(FOLDER);
  if (errors.length === 0 && isTrainingDue(FOLDER)) trainIntents(FOLDER);
  return errors;
}

const problems = await build().catch((/** @type {unknown} */ error) => [String(error)]);
for (const problem of problems) console.error(stripVTControlCharacters(problem));
process.exitCode = problems.length === 0 ? 0 : 1;
