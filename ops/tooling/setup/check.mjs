/**
 * `npm run check`: installs the npm packages if necessary, and runs the static checks. Unlike bootstrap.mjs, it needs
 * neither root nor the daemons. Exits with 1 if a check fails, and with 2 if the installation does.
 */
import { join, resolve } from 'node:path';
import process from 'node:process';
import { BUILD_TOOLS, findMissingPackages, installDebianPackages } from './debian-packages.mjs';
import { compileNpmPackages, findMissingNpmPackages, unpackNpmPackages } from './npm-packages.mjs';
import { SetupProblem } from './problem.mjs';
import { openServiceHost } from './quiet-services.mjs';
import { createRun } from './runner.mjs';
import { LOCK_PATH, SetupLock } from './setup-lock.mjs';
import { Signals, Stopped } from './signals.mjs';
import { listChecks, runChecks } from './static-checks.mjs';

const FOLDER = resolve(import.meta.dirname, '../../..');
const LOGS = join(FOLDER, 'artefacts/setup');

const nowMs = () => performance.now();
const signals = new Signals(nowMs);
const lock = new SetupLock(LOCK_PATH);
const run = createRun({
  signals,
  folder: FOLDER,
  env: process.env,
  lockFd: () => lock.fd,
  report: console.error,
});

async function ensureBuildTools() {
  const missing = await findMissingPackages(run, BUILD_TOOLS);
  if (missing.length === 0) return;
  if (process.getuid?.() !== 0) {
    throw new SetupProblem(
      `An npm package must be compiled: run "sudo apt-get install ${missing.join(' ')}" and start again.`,
    );
  }
  await lock.take(run, console.error);
  await installDebianPackages({
    run,
    missing,
    logPath: join(LOGS, 'debian.log'),
    services: openServiceHost(),
  });
  lock.release();
}

// The services of a later `npm test` run under their own users, and read what is installed and built here.
process.umask(0o022);
signals.listen(process);
try {
  const missing = findMissingNpmPackages(FOLDER);
  if (missing.length > 0) {
    console.log('installing the npm packages');
    await ensureBuildTools();
    const installation = { run, folder: FOLDER, missing, logPath: join(LOGS, 'npm.log') };
    await unpackNpmPackages(installation);
    await compileNpmPackages(installation);
  }
  process.exitCode = await runChecks(listChecks(run), { nowMs, print: console.log });
} catch (error) {
  if (error instanceof SetupProblem) console.error(error.message);
  else if (!(error instanceof Stopped)) throw error;
  process.exitCode = error.exitCode;
}
