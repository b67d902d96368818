/** Checks the installed npm packages against package-lock.json, installs them, and explains npm failures. */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { listNames, SetupProblem } from './problem.mjs';

/** Written last, so that an interrupted installation is repeated. */
const STAMP = 'node_modules/.wardline-lock';
/** The install scripts that `allowScripts` permits. That of ONNX Runtime would download GPU libraries from another registry. */
const WITH_SCRIPTS = ['pkcs11js'];

/** @typedef {import('./runner.mjs').Run} Run */

/**
 * The relevant fields of package-lock.json, and of npm's record of what it actually installed.
 * @typedef {object} Lockfile
 * @property {Readonly<Record<string, { readonly version?: string, readonly optional?: boolean, readonly dependencies?: Readonly<Record<string, string>>, readonly devDependencies?: Readonly<Record<string, string>> }>>} packages
 */

/**
 * @param {Lockfile} lock package-lock.json
 * @param {Lockfile} installed node_modules/.package-lock.json, which omits packages for other platforms
 * @returns {boolean}
 */
export function isInstalled(lock, installed) {
  const wanted = Object.entries(lock.packages).filter(([path]) => path !== '');
  const everyWanted = wanted.every(([path, entry]) => {
    const found = installed.packages[path];
    return found === undefined ? entry.optional === true : found.version === entry.version;
  });
  return everyWanted && Object.keys(installed.packages).every((path) => lock.packages[path] !== undefined);
}

/**
 * @param {Lockfile} lock
 * @returns {string[]} the names of the direct dependencies in package.json
 */
export function directPackages(lock) {
  const root = lock.packages[''] ?? {};
  return Object.keys({ ...root.dependencies, ...root.devDependencies });
}

/**
 * @param {string} lockText
 * @returns {string} a stamp that changes with the lockfile, the platform and the native module ABI
 */
export function lockStamp(lockText) {
  const hash = createHash('sha256').update(lockText).digest('hex');
  return `${hash} ${process.platform}-${process.arch} modules ${process.versions.modules}\n`;
}

/**
 * @param {string} path
 * @returns {string | undefined}
 */
function readIfExists(path) {
  return fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined;
}

/**
 * @param {string} text written by npm
 * @returns {Lockfile}
 */
function parseLockfile(text) {
  /** @type {unknown} */
  const lock = JSON.parse(text);
  return /** @type {Lockfile} */ (lock);
}

/**
 * @param {string} folder root of the repository
 * @returns {string[]} empty when everything is installed, else the direct packages that are missing or may be outdated
 */
export function findMissingNpmPackages(folder) {
  const lockText = fs.readFileSync(join(folder, 'package-lock.json'), 'utf8');
  const lock = parseLockfile(lockText);
  const direct = directPackages(lock);
  const absent = direct.filter((name) => !fs.existsSync(join(folder, 'node_modules', name, 'package.json')));
  if (absent.length > 0) return absent;
  const stampPath = join(folder, STAMP);
  if (readIfExists(stampPath) === lockStamp(lockText)) return [];
  // The packages were installed manually: npm's own record shows whether they match this lockfile.
  const record = fs.existsSync(stampPath)
    ? undefined
    : readIfExists(join(folder, 'node_modules/.package-lock.json'));
  if (record === undefined || !isInstalled(lock, parseLockfile(record))) return direct;
  fs.writeFileSync(stampPath, lockStamp(lockText));
  return [];
}

const NPM_NETWORK =
  /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|EHOSTUNREACH|ERR_SOCKET_TIMEOUT|ENOTCACHED|E50[234])\b|network/;

/**
 * @param {string} output output of npm ci
 * @param {readonly string[]} missing
 * @param {string} logPath
 * @returns {string} a one-sentence explanation with the next step
 */
export function explainNpmFailure(output, missing, logPath) {
  const names = listNames(missing);
  if (/\bENOSPC\b/.test(output)) {
    return `The disk filled up while npm packages were installed: free some space and start again (log: ${logPath}).`;
  }
  if (/\bEUSAGE\b/.test(output)) {
    return `package.json and package-lock.json are out of sync: run "npm install" and start again (log: ${logPath}).`;
  }
  if (/\bEINTEGRITY\b/.test(output)) {
    return `An npm package does not match package-lock.json: run "npm cache clean --force", or find out who changed it, and start again (log: ${logPath}).`;
  }
  if (
    /\b(SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT|UNABLE_TO_\w*ISSUER_CERT\w*|UNABLE_TO_VERIFY_LEAF_SIGNATURE)\b/.test(
      output,
    )
  ) {
    return `npm packages are missing (${names}) and npm does not trust the certificate of their source: run "npm config set cafile <file>" with the certificate authority of your network, and start again (log: ${logPath}).`;
  }
  if (NPM_NETWORK.test(output)) {
    return `npm packages are missing (${names}) and their source cannot be reached: connect this machine to a network or give npm an offline mirror, and start again (log: ${logPath}).`;
  }
  return `npm could not install ${names}: fix the error at the end of its log and start again (log: ${logPath}).`;
}

/**
 * pkcs11js is compiled during installation. node-gyp would download Node's headers, although they are usually installed
 * next to Node itself.
 * @returns {Record<string, string>} additions to npm's environment
 */
function localHeaders() {
  const prefix = dirname(dirname(process.execPath));
  return fs.existsSync(join(prefix, 'include/node/node.h')) ? { npm_config_nodedir: prefix } : {};
}

/**
 * @typedef {object} Installation
 * @property {Run} run
 * @property {string} folder
 * @property {readonly string[]} missing
 * @property {string} logPath
 */

/**
 * @param {Installation} installation
 * @param {readonly string[]} args
 */
async function runNpm({ run, missing, logPath }, args) {
  // Set the log level explicitly, because an enclosing "npm test --silent" would also hide this npm's errors.
  const { code, output } = await run('npm', [...args, '--loglevel=warn'], { logPath, env: localHeaders() });
  if (code !== 0) throw new SetupProblem(explainNpmFailure(output, missing, logPath));
}

/**
 * Unpacks the packages without running their scripts, so no compiler is needed yet. They count as missing until
 * `compileNpmPackages` has ended.
 * @param {Installation} installation
 * @throws {SetupProblem}
 */
export async function unpackNpmPackages(installation) {
  const stampPath = join(installation.folder, STAMP);
  fs.rmSync(stampPath, { force: true });
  try {
    await runNpm(installation, [
      'ci',
      '--ignore-scripts',
      '--prefer-offline',
      '--include=dev',
      '--no-audit',
      '--no-fund',
    ]);
  } finally {
    // Without a stamp, these packages would pass for a complete manual installation.
    if (fs.existsSync(dirname(stampPath))) fs.writeFileSync(stampPath, 'not compiled\n');
  }
}

/**
 * @param {Installation} installation
 * @throws {SetupProblem}
 */
export async function compileNpmPackages(installation) {
  const { folder } = installation;
  await runNpm(installation, ['rebuild', ...WITH_SCRIPTS]);
  fs.writeFileSync(
    join(folder, STAMP),
    lockStamp(fs.readFileSync(join(folder, 'package-lock.json'), 'utf8')),
  );
}
