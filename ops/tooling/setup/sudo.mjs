/** Runs a command of an ordinary user again through sudo, and keeps that user's checkout free of root's files. */
import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import process from 'node:process';
import { SetupProblem } from './problem.mjs';
import { ended } from './runner.mjs';

/** @typedef {import('./signals.mjs').Signals} Signals */
/** @typedef {{ readonly uid: string, readonly gid: string, readonly home: string }} SudoUser */

const REASON = 'Wardline needs root to install Debian packages and to run its services under their own users';
/** The variables that sudo must keep. npm's cache is not among them, so that root never writes to the user's. */
const KEPT =
  /^(WARDLINE_\w+|RQLITED|HF_ENDPOINT|CI|NODE_EXTRA_CA_CERTS|\w+_proxy|npm_config_(?!cache$)\w+)$/i;

/**
 * An ordinary user cannot send signals to root's processes. The command therefore connects to this process, and stops
 * when the connection ends: after a signal, or when this process is killed.
 * @param {Signals} signals
 * @param {(line: string) => void} report
 * @returns {Promise<number>} the exit code
 * @throws {SetupProblem} if sudo is missing or refuses
 */
export async function runThroughSudo(signals, report) {
  const name = `wardline-${randomUUID()}`;
  /** @type {import('node:net').Socket[]} */
  const links = [];
  const server = createServer((link) => links.push(link)).listen(`\0${name}`);
  const disconnect = () => {
    server.close();
    for (const link of links) link.destroy();
  };
  signals.onSignal = disconnect;
  const env = { ...process.env, WARDLINE_SUDO_LINK: name };
  const kept = Object.keys(env).filter((key) => KEPT.test(key));
  const sudo = spawn('sudo', [`--preserve-env=${kept.join(',')}`, '--', ...process.argv], {
    env,
    stdio: 'inherit',
  });
  if (sudo.pid !== undefined) report(`${REASON}, so it uses sudo.`);
  const code = await ended(sudo);
  disconnect();
  if (links.length > 0 || code === 0) return code;
  signals.throwIfStopped();
  const problem = sudo.pid === undefined ? 'is not installed' : 'has refused';
  throw new SetupProblem(`${REASON}, and sudo ${problem}: run the same command as root.`);
}

/**
 * The counterpart of `runThroughSudo`, in the process that runs as root.
 * @param {Signals} signals
 */
export function stopWithSudoCaller(signals) {
  const name = process.env['WARDLINE_SUDO_LINK'];
  if (name === undefined) return;
  delete process.env['WARDLINE_SUDO_LINK'];
  const link = connect(`\0${name}`).resume().unref();
  link.on('error', () => undefined);
  link.on('close', () => {
    // Ctrl-C reaches both processes, and must count once.
    if (signals.first === undefined) signals.receive('SIGINT');
  });
}

/**
 * @param {string} folder
 * @returns {SudoUser | undefined} the ordinary user who has called sudo, if the checkout is that user's
 */
export function findSudoUser(folder) {
  const { SUDO_UID: uid = '0', SUDO_GID: gid = '0' } = process.env;
  if (uid === '0' || fs.statSync(folder).uid !== Number(uid)) return undefined;
  const home = spawnSync('getent', ['passwd', uid], { encoding: 'utf8' }).stdout.split(':')[5];
  return home === undefined ? undefined : { uid, gid, home };
}

/**
 * Gives the user the generated files that root has written into the checkout, such as logs.
 * @param {string} folder
 * @param {SudoUser} user
 */
export function returnFiles(folder, { uid, gid }) {
  const hasRootInstalled = fs.statSync(join(folder, 'node_modules'), { throwIfNoEntry: false })?.uid === 0;
  const paths = ['artefacts', 'dist', hasRootInstalled ? 'node_modules' : 'node_modules/.wardline-lock'];
  // chown skips the paths that do not exist yet, and follows no symbolic link.
  spawnSync('chown', ['-RhP', '--from=0', `${uid}:${gid}`, ...paths], { cwd: folder });
}
