/** Runs child processes: set-up steps silently with a log, and finally the command itself in the foreground. */
import { spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname } from 'node:path';
import process from 'node:process';
import { exitCodeOf } from './signals.mjs';

/** @typedef {import('./signals.mjs').Signals} Signals */
/** @typedef {import('node:child_process').ChildProcess} ChildProcess */

/**
 * @typedef {object} RunOptions
 * @property {Readonly<Record<string, string>>} [env] added to the environment
 * @property {string} [logPath] file that the output is appended to
 * @property {boolean} [finishFirst] lets the program finish after the first signal; by default signals are forwarded at
 *   once
 * @property {boolean} [alsoWhenStopped] runs even after a signal, as part of the cleanup
 */

/**
 * Runs a program. Never rejects because of its exit status; a missing program yields 127.
 * @typedef {(command: string, args: readonly string[], options?: RunOptions) => Promise<{ code: number, output: string }>} Run
 */

/**
 * @param {object} setup
 * @param {Signals} setup.signals
 * @param {string} setup.folder
 * @param {NodeJS.ProcessEnv} setup.env
 * @param {() => number | undefined} setup.lockFd inherited by every child, so that no new set-up starts while the apt
 *   of a killed one is still running
 * @param {(line: string) => void} setup.report
 * @returns {Run} a runner that throws Stopped after a signal
 */
export function createRun({ signals, folder, env, lockFd, report }) {
  /** @type {Set<(signal: NodeJS.Signals) => void>} one for each program that is running */
  const stops = new Set();
  return async (command, args, options = {}) => {
    if (options.alsoWhenStopped !== true) signals.throwIfStopped();
    const printed =
      options.logPath === undefined
        ? openPipe()
        : openLogFile(options.logPath, `$ ${command} ${args.join(' ')}`);
    const child = spawn(command, args, {
      cwd: folder,
      detached: true,
      stdio: ['ignore', printed.target, printed.target, lockFd() ?? 'ignore'],
      env: { ...env, ...options.env },
    });
    printed.started(child);
    const stop = stopChild(child, signals, options, report);
    stops.add(stop);
    signals.onSignal = (signal) => {
      for (const one of stops) one(signal);
    };
    const code = await ended(child);
    stops.delete(stop);
    const output = printed.finish();
    if (options.alsoWhenStopped !== true) signals.throwIfStopped();
    return { code, output };
  };
}

/**
 * Waits for all steps, even after one has failed, so that none outlives the set-up.
 * @param {readonly Promise<unknown>[]} steps
 * @throws the error of the first failed step in the list
 */
export async function finishAll(steps) {
  await Promise.allSettled(steps);
  for (const one of steps) await one;
}

/**
 * Captures a program's output.
 * @typedef {object} Printed
 * @property {number | 'pipe'} target
 * @property {(child: ChildProcess) => void} started
 * @property {() => string} finish
 */

/** @returns {Printed} */
function openPipe() {
  let text = '';
  return {
    target: 'pipe',
    started: (child) => {
      for (const stream of [child.stdout, child.stderr]) {
        stream?.setEncoding('utf8').on('data', (/** @type {string} */ piece) => {
          text += piece;
        });
      }
    },
    finish: () => text,
  };
}

/**
 * Lets the program write directly to a log file. A pipe would break if the set-up were killed, and take apt down
 * halfway through a package.
 * @param {string} path
 * @param {string} heading
 * @returns {Printed}
 */
function openLogFile(path, heading) {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.appendFileSync(path, `${heading}\n`);
  const fd = fs.openSync(path, 'a');
  const from = fs.fstatSync(fd).size;
  return {
    target: fd,
    started: () => undefined,
    finish: () => {
      fs.closeSync(fd);
      return fs.readFileSync(path).subarray(from).toString('utf8');
    },
  };
}

/**
 * @param {ChildProcess} child
 * @param {Signals} signals
 * @param {RunOptions} options
 * @param {(line: string) => void} report
 * @returns {(signal: NodeJS.Signals) => void}
 */
function stopChild(child, signals, options, report) {
  let mustWait = options.finishFirst === true && signals.first === undefined;
  return (signal) => {
    if (mustWait) {
      mustWait = false;
      report('stopping as soon as the package installation that is under way has ended');
    } else {
      killGroup(child, signal);
    }
  };
}

/**
 * @param {ChildProcess} child
 * @param {NodeJS.Signals} signal
 */
function killGroup(child, signal) {
  if (child.pid === undefined) return;
  try {
    process.kill(-child.pid, signal);
  } catch {
    // The process group has already exited.
  }
}

/**
 * @param {ChildProcess} child
 * @returns {Promise<number>}
 */
export function ended(child) {
  return new Promise((resolve) => {
    child.on('error', () => {
      resolve(127);
    });
    child.on('close', (code, signal) => {
      resolve(exitCodeOf(code, signal));
    });
  });
}

/**
 * Runs a compiled program in the foreground until it exits. It gets its own session (signals.mjs), and the kernel sends
 * it SIGTERM if the set-up is killed before it can forward a signal.
 * @param {{ readonly signals: Signals, readonly folder: string, readonly main: string, readonly args: readonly string[], readonly user?: import('./sudo.mjs').SudoUser }} program
 * @returns {Promise<number>} the exit code
 */
export function runProgram({ signals, folder, main, args, user }) {
  const identity =
    user === undefined
      ? []
      : ['--reuid', user.uid, '--regid', user.gid, '--init-groups', 'env', `HOME=${user.home}`];
  const child = spawn(
    'setpriv',
    ['--pdeathsig', 'TERM', ...identity, process.execPath, '--enable-source-maps', main, ...args],
    { cwd: folder, detached: true, stdio: 'inherit' },
  );
  signals.onSignal = (signal) => child.kill(signal);
  return ended(child);
}
