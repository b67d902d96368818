/** Transpiles the changed sources of this checkout into `dist`. Exits with 1 after a syntax error, or if it cannot write. */
import { resolve } from 'node:path';
import process from 'node:process';
import { stripVTControlCharacters } from 'node:util';
import { transpile } from './build.mjs';

const problems = await transpile(resolve(import.meta.dirname, '../../..')).catch(
  (/** @type {unknown} */ error) => [String(error)],
);
for (const problem of problems) console.error(stripVTControlCharacters(problem));
process.exitCode = problems.length === 0 ? 0 : 1;
