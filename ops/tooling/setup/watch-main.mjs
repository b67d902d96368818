/**
 * `npm test -- --watch`: runs the selected tests after every change. Without a word, it runs the tests that import the changed
 * files. Each run goes through the set-up, which builds what that run needs.
 */
import { spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { clearTimeout, setTimeout } from 'node:timers';
import { listProjectFiles } from './build.mjs';
import { ended } from './runner.mjs';
import { findDirectTests, parseTestArguments } from './test-selection.mjs';

const FOLDER = resolve(import.meta.dirname, '../../..');
/** An editor or git writes several files in a row. */
const SETTLE_MS = 150;

const args = process.argv.slice(2).filter((arg) => arg !== '--watch');
const hasWords = parseTestArguments(args).words.length > 0;
/** @type {Set<string>} */
const changed = new Set();
/** @type {fs.FSWatcher[]} */
let watchers = [];
/** @type {import('node:child_process').ChildProcess | undefined} */
let child;
/** @type {NodeJS.Timeout | undefined} */
let timer;

/** Watches each folder on its own, because the recursive watcher lost a file that an editor had replaced (measured on Node 20). */
function watchFolders() {
  const earlier = watchers;
  watchers = [...new Set(listProjectFiles(FOLDER).map(dirname))].map((folder) =>
    fs.watch(join(FOLDER, folder), (_event, name) => {
      // Editors keep their swap and backup files next to the source.
      if (name === null || /^[.#]|~$/.test(name)) return;
      changed.add(`${folder}/${name}`);
      clearTimeout(timer);
      timer = setTimeout(() => void runTests(), SETTLE_MS);
    }),
  );
  for (const watcher of earlier) watcher.close();
}

async function runTests() {
  if (child !== undefined) return;
  do {
    clearTimeout(timer);
    watchFolders();
    const paths = [...changed];
    changed.clear();
    const tests = hasWords ? [] : findDirectTests(FOLDER, paths);
    if (hasWords || tests.length > 0) {
      const command = [join(import.meta.dirname, 'bootstrap.mjs'), 'test', ...args, ...tests];
      child = spawn(process.execPath, command, { stdio: 'inherit' });
      await ended(child);
      child = undefined;
    } else if (paths.length > 0) {
      console.log(
        `No test imports ${paths.join(', ')} directly. To choose the tests: npm run test:watch -- WORD`,
      );
    }
  } while (changed.size > 0);
  console.log('Waiting for a change. Press Ctrl-C to stop.');
}

for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
  process.on(signal, () => {
    if (child === undefined) process.exit(0);
    child.once('exit', () => process.exit(0)).kill(signal);
  });
}
await runTests();
