/** Runs the compiled test files named on the command line in one process, so that they load their libraries only once. */
import { pathToFileURL } from 'node:url';
import { chargeTo } from './file-costs.js';
import { countSpecs } from './spec.js';

for (const path of process.argv.slice(2)) {
  const before = countSpecs();
  chargeTo(path);
  await import(pathToFileURL(path).href);
  if (countSpecs() === before) throw new Error(`${path} defines no spec`);
}
