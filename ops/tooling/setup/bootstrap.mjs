#!/usr/bin/env node
/**
 * The two commands: installs what is missing (Debian packages, npm packages), builds what has changed, and then runs
 * the command itself. Refuses in one sentence what it cannot put right: exit code 2.
 *
 *     node ops/tooling/setup/bootstrap.mjs start|test|test:long|test:faults|test:interop|lab|bench|soak [arguments]
 */
import { dirname, join, resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import process from 'node:process';
import { clearInterval, setInterval } from 'node:timers';
import { fileURLToPath } from 'node:url';
import { planBuild, productFingerprint, runBuild } from './build.mjs';
import { planCommand } from './command-plan.mjs';
import { findMissingPackages, installDebianPackages, wantedPackages } from './debian-packages.mjs';
import {
  completePath,
  findHostProblem,
  findResourceProblem,
  hasNamespaces,
  readHostFacts,
  readResources,
} from './host.mjs';
import { compileNpmPackages, findMissingNpmPackages, unpackNpmPackages } from './npm-packages.mjs';
import { findNpmWatch } from './npm-parent.mjs';
import { listNames, SetupProblem } from './problem.mjs';
import { finishKilledInstall, openServiceHost } from './quiet-services.mjs';
import { makePrograms } from './programs.mjs';
import { makePrompts } from './prompts.mjs';
import { createRun, finishAll, runProgram } from './runner.mjs';
import { makePages } from './pages.mjs';
import { LOCK_PATH, SetupLock } from './setup-lock.mjs';
import { Signals, Stopped } from './signals.mjs';
import { findSudoUser, returnFiles, runThroughSudo, stopWithSudoCaller } from './sudo.mjs';

const FOLDER = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');
const NPM_CHECK_MS = 500;
/** Precedes the command when root runs this script as the user who called sudo, to install npm packages and build. */
const CHECKOUT_ONLY = '--checkout-only';
const DISK_FULL = 'The disk is full: free some space and start again.';

/** @typedef {import('./command-plan.mjs').CommandPlan} CommandPlan */
/** @typedef {import('./runner.mjs').Run} Run */

/** @param {string} line */
function report(line) {
  process.stderr.write(`${line}\n`);
}

/**
 * Runs a step and prints its duration.
 * @param {CommandPlan} command
 * @param {() => Promise<{ line: string, hasWorked: boolean }>} action
 */
async function step(command, action) {
  const startMs = performance.now();
  const { line, hasWorked } = await action();
  const seconds = ((performance.now() - startMs) / 1000).toFixed(1).padStart(6);
  // Other commands write machine-readable output, so their steps go to standard error.
  if (command.printsAllSteps) process.stdout.write(`${seconds} s  ${line}\n`);
  else if (hasWorked) report(`${seconds} s  ${line}`);
}

/**
 * @param {string} what
 * @returns {string}
 */
function logFile(what) {
  return join(FOLDER, 'artefacts', 'setup', `${what}.log`);
}

/**
 * @param {Run} run
 * @param {CommandPlan} command
 * @returns {Promise<readonly string[]>} the missing Debian packages
 * @throws {SetupProblem} if the machine has too little memory or disk space
 */
async function inspectHost(run, command) {
  await finishKilledInstall({ run, services: openServiceHost(), logPath: logFile('debian') });
  const debian = await findMissingPackages(run, wantedPackages(command));
  const npm = findMissingNpmPackages(FOLDER);
  const isFirstInstall = debian.length + npm.length > 0;
  if (command.startsBox || isFirstInstall) {
    const problem = findResourceProblem({ ...readResources(['/', '/var/tmp', FOLDER]), isFirstInstall });
    if (problem !== undefined) throw new SetupProblem(problem);
  }
  return debian;
}

/**
 * @param {Run} run
 * @param {CommandPlan} command
 * @param {readonly string[]} debian the missing packages
 */
async function prepareHost(run, command, debian) {
  const services = openServiceHost();
  await step(command, async () => {
    if (debian.length === 0) return { line: 'Debian packages: all present', hasWorked: false };
    await installDebianPackages({ run, missing: debian, logPath: logFile('debian'), services });
    return {
      line: `Debian packages: ${String(debian.length)} installed (${listNames(debian)})`,
      hasWorked: true,
    };
  });
  if (!command.startsBox || (await hasNamespaces(run))) return;
  if (!['start', 'test'].includes(command.name)) {
    throw new SetupProblem(
      `"npm run ${command.name}" needs network namespaces, which are not available here: use a machine, a VM or a container with --privileged.`,
    );
  }
  process.env['WARDLINE_SINGLE'] = '1';
}

/**
 * Starts each step as soon as it can run, which shortens the first run on a fresh machine.
 * @param {Run} run
 * @param {CommandPlan} command
 * @param {Promise<void>} [host] resolves once the C compiler and the speech synthesisers are installed
 */
async function prepareCheckout(run, command, host = Promise.resolve()) {
  const installation = {
    run,
    folder: FOLDER,
    missing: findMissingNpmPackages(FOLDER),
    logPath: logFile('npm'),
  };
  const isDue = installation.missing.length > 0;
  await step(command, async () => {
    if (!isDue) return { line: 'npm packages: all present', hasWorked: false };
    await unpackNpmPackages(installation);
    return { line: 'npm packages: installed from package-lock.json', hasWorked: true };
  });
  const built = ensureBuilt(run, command);
  const ready = finishAll([host, built]);
  await finishAll([
    isDue ? host.then(() => compileNpmPackages(installation)) : host,
    built.then(() => ensurePages(run, command)),
    ready.then(() => ensurePrograms(run, command)),
    ready.then(() => ensurePrompts(run, command)),
  ]);
}

/**
 * @param {Run} run
 * @param {CommandPlan} command
 */
async function ensureBuilt(run, command) {
  await step(command, async () => {
    const plan = planBuild(FOLDER);
    if (!plan.isDue) return { line: 'build: up to date', hasWorked: false };
    await runBuild(run);
    return { line: `build: ${String(plan.changed.length)} sources`, hasWorked: true };
  });
}

/**
 * @param {Run} run
 * @param {CommandPlan} command
 */
async function ensurePrograms(run, command) {
  await step(command, async () => {
    const built = productFingerprint(planBuild(FOLDER));
    const made = await makePrograms({ run, folder: FOLDER, built, logPath: logFile('programs') });
    return {
      line: made ? 'programs of the nodes: made' : 'programs of the nodes: up to date',
      hasWorked: made,
    };
  });
}

/**
 * Generates the prompts and music on hold, which are synthesised rather than stored in the repository.
 * @param {Run} run
 * @param {CommandPlan} command
 */
async function ensurePrompts(run, command) {
  await step(command, async () => {
    const made = await makePrompts({ run, folder: FOLDER, logPath: logFile('prompts') });
    return { line: made ? 'prompts: made' : 'prompts: all present', hasWorked: made };
  });
}

/**
 * @param {Run} run
 * @param {CommandPlan} command
 */
async function ensurePages(run, command) {
  await step(command, async () => {
    const made = await makePages({ run, folder: FOLDER, logPath: logFile('pages') });
    return { line: made ? 'pages of the panel: made' : 'pages of the panel: up to date', hasWorked: made };
  });
}

/** @param {Signals} signals */
function stopWithNpm(signals) {
  const isNpmGone = findNpmWatch();
  if (isNpmGone === undefined) return;
  const timer = setInterval(() => {
    if (!isNpmGone()) return;
    clearInterval(timer);
    signals.receive('SIGTERM');
  }, NPM_CHECK_MS);
  timer.unref();
}

/** @returns {Promise<number>} exit code */
async function main() {
  // Services run under their own users and must be able to read what is installed and built here.
  process.umask(0o022);
  process.env['PATH'] = completePath(process.env['PATH'] ?? '', process.execPath);
  const argv = process.argv.slice(2);
  const isCheckoutOnly = argv[0] === CHECKOUT_ONLY;
  const command = planCommand(argv.slice(isCheckoutOnly ? 1 : 0));
  const problem = findHostProblem(readHostFacts(process));
  if (problem !== undefined) throw new SetupProblem(problem);
  const signals = new Signals(() => performance.now());
  signals.listen(process);
  // The reader is gone ("npm start | head"): treat that like a closed terminal instead of printing an EPIPE stack
  // trace.
  process.stdout.on('error', () => {
    signals.receive('SIGHUP');
  });
  stopWithNpm(signals);
  const lock = new SetupLock(LOCK_PATH);
  const run = createRun({ signals, folder: FOLDER, env: process.env, lockFd: () => lock.fd, report });
  if (isCheckoutOnly) return prepareCheckout(run, command).then(() => 0);
  if (process.getuid?.() !== 0) return runThroughSudo(signals, report);
  stopWithSudoCaller(signals);
  const user = findSudoUser(FOLDER);
  try {
    await lock.take(run, report);
    const host = prepareHost(run, command, await inspectHost(run, command));
    if (user === undefined) await finishAll([host, prepareCheckout(run, command, host)]);
    else {
      await host;
      returnFiles(FOLDER, user);
      const args = [CHECKOUT_ONLY, ...argv];
      const code = await runProgram({
        signals,
        folder: FOLDER,
        main: fileURLToPath(import.meta.url),
        args,
        user,
      });
      if (code !== 0) return code;
    }
    lock.release();
    signals.throwIfStopped();
    return await runProgram({ signals, folder: FOLDER, main: command.main, args: command.args });
  } finally {
    if (user !== undefined) returnFiles(FOLDER, user);
  }
}

main().then(
  (code) => {
    process.exitCode = code;
  },
  (/** @type {unknown} */ thrown) => {
    const error = String(thrown).includes('ENOSPC') ? new SetupProblem(DISK_FULL) : thrown;
    const isExpected = error instanceof SetupProblem || error instanceof Stopped;
    if (!(error instanceof Stopped))
      report(isExpected ? error.message : String(error instanceof Error ? error.stack : error));
    process.exitCode = isExpected ? error.exitCode : 1;
  },
);
