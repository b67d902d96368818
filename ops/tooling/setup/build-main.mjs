/** Transpiles the changed sources of this checkout into `dist`. Exits with 1 after a syntax error. */
import { resolve } from 'node:path';
import process from 'node:process';
import { transpile } from './build.mjs';

const problems = await transpile(resolve(import.meta.dirname, '../../..'));
for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
