/** Checks whether this host can run a lab site. Host facts are read first; the decision is pure. */
import * as fs from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

/** Minimum minor version for each major Node version, from `engines` in package.json, which follows the bundler. */
const NODE_MINORS = new Map([
  [20, 19],
  [22, 12],
]);
const MEGABYTE = 1_000_000;
/**
 * Debian packages, npm packages and the build take 1.1 GB on a minimal Debian 12, and apt keeps its downloads until
 * they are installed.
 */
export const FIRST_INSTALL_BYTES = 2000 * MEGABYTE;
export const WARM_START_BYTES = 300 * MEGABYTE;
/** Enough for three nodes with their daemons or for the compiler, whichever needs more. */
export const MEMORY_BYTES = 1000 * MEGABYTE;
/** capabilities(7): network namespaces need both. */
const CAP_NET_ADMIN = 12n;
const CAP_SYS_ADMIN = 21n;

/**
 * @typedef {object} HostFacts
 * @property {string} platform
 * @property {boolean} hasApt
 * @property {string} nodeVersion such as 20.19.0
 * @property {number} uid
 * @property {bigint} capabilities the effective set
 * @property {string | undefined} closedFolder a folder on the project's path that other users cannot enter
 */

/**
 * @param {HostFacts} facts
 * @param {{ readonly name: string, readonly startsBox: boolean }} command
 * @returns {string | undefined} a message about the first unmet requirement
 */
export function findHostProblem(facts, command) {
  if (facts.platform !== 'linux' || !facts.hasApt) {
    return 'Wardline requires Debian 12 or 13, and this system has no apt-get: use a Debian machine.';
  }
  const [major = 0, minor = 0] = facts.nodeVersion.split('.').map(Number);
  if (major <= 22 && minor < (NODE_MINORS.get(major) ?? Infinity)) {
    return `Wardline needs Node 22.12 or later (or 20.x from 20.19), and this is Node ${facts.nodeVersion}: install a supported version and start again.`;
  }
  if (facts.uid !== 0) {
    return 'Only root may install packages and create network namespaces: run the same command as root, for instance with sudo.';
  }
  const mayMakeNamespaces = [CAP_NET_ADMIN, CAP_SYS_ADMIN].every(
    (bit) => ((facts.capabilities >> bit) & 1n) === 1n,
  );
  // "npm test -- unit" works without namespaces, and the system tests report their own requirements.
  if (command.startsBox && command.name !== 'test' && !mayMakeNamespaces) {
    return 'Root cannot create network namespaces here, as in an unprivileged container: start the container with --privileged, or use a dedicated machine.';
  }
  if (command.startsBox && command.name !== 'test' && facts.closedFolder !== undefined) {
    return `The lab services run as separate users that cannot access ${facts.closedFolder}: clone into another folder such as /opt, or run "chmod o+x ${facts.closedFolder}".`;
  }
  return undefined;
}

/**
 * @param {{ readonly freeBytes: number, readonly freeAt: string, readonly memoryBytes: number, readonly isFirstInstall: boolean }} room
 * @returns {string | undefined}
 */
export function findResourceProblem(room) {
  const neededBytes = room.isFirstInstall ? FIRST_INSTALL_BYTES : WARM_START_BYTES;
  if (room.freeBytes < neededBytes) {
    const what = room.isFirstInstall ? 'a first installation' : 'a start';
    return `The disk of ${room.freeAt} has ${megabytes(room.freeBytes)} MB left and ${what} needs ${megabytes(neededBytes)} MB: free some space and start again.`;
  }
  if (room.memoryBytes < MEMORY_BYTES) {
    return `This machine has ${megabytes(room.memoryBytes)} MB of memory left and a box needs ${megabytes(MEMORY_BYTES)} MB: end other programs or add memory, and start again.`;
  }
  return undefined;
}

/** @param {number} bytes */
function megabytes(bytes) {
  return String(Math.floor(bytes / MEGABYTE));
}

/**
 * Finds a folder that service users cannot enter, such as root's home on Debian. A service that cannot read its program
 * would exit with only a stack trace.
 * @param {string} folder
 * @returns {string | undefined} the nearest such folder at or above `folder`
 */
export function findClosedFolder(folder) {
  if ((fs.statSync(folder).mode & 0o001) === 0) return folder;
  const above = dirname(folder);
  return above === folder ? undefined : findClosedFolder(above);
}

/**
 * @param {NodeJS.Process} host
 * @param {string} project the project folder
 * @returns {HostFacts}
 */
export function readHostFacts(host, project) {
  const folders = (host.env['PATH'] ?? '').split(delimiter);
  return {
    platform: host.platform,
    hasApt: folders.some((folder) => fs.existsSync(join(folder, 'apt-get'))),
    nodeVersion: host.versions.node,
    uid: host.getuid?.() ?? -1,
    closedFolder: findClosedFolder(project),
    capabilities:
      host.platform === 'linux' ? parseCapabilities(fs.readFileSync('/proc/self/status', 'utf8')) : 0n,
  };
}

/**
 * @param {string} status text of /proc/self/status
 * @returns {bigint}
 */
export function parseCapabilities(status) {
  return BigInt(`0x${/^CapEff:\s*([0-9a-f]+)$/m.exec(status)?.[1] ?? '0'}`);
}

/**
 * Returns the free space of the fullest disk among `folders`, and the available memory.
 * @param {readonly string[]} folders
 */
export function readResources(folders) {
  const disks = folders.map((freeAt) => {
    const { bavail, bsize } = fs.statfsSync(freeAt);
    return { freeAt, freeBytes: bavail * bsize };
  });
  const tightest = disks.reduce((least, disk) => (disk.freeBytes < least.freeBytes ? disk : least));
  return { ...tightest, memoryBytes: parseAvailableMemory(fs.readFileSync('/proc/meminfo', 'utf8')) };
}

/**
 * @param {string} meminfo text of /proc/meminfo
 * @returns {number} bytes available without swapping; Infinity if the kernel does not report it
 */
export function parseAvailableMemory(meminfo) {
  const kibibytes = /^MemAvailable:\s*(\d+) kB$/m.exec(meminfo)?.[1];
  return kibibytes === undefined ? Infinity : Number(kibibytes) * 1024;
}
