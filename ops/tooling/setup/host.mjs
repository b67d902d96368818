/** Checks whether this host can run a lab site. Host facts are read first; the decision is pure. */
import * as fs from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

/** As in `engines` of package.json. */
const OLDEST_NODE = 26;
const MEGABYTE = 1_000_000;
/**
 * Debian packages, npm packages and the build take 1.1 GB on a minimal Debian 12, and apt keeps its downloads until
 * they are installed.
 */
export const FIRST_INSTALL_BYTES = 2000 * MEGABYTE;
/** Half of it is for the copy of the programs that a checkout in a private folder needs. */
export const WARM_START_BYTES = 600 * MEGABYTE;
/** Enough for three nodes with their daemons or for the compiler, whichever needs more. */
export const MEMORY_BYTES = 1000 * MEGABYTE;
/** Tries what a lab site needs. Capabilities do not tell: a container may have them and lack the devices. */
const NAMESPACE_PROBE = [
  'mount -t proc proc /proc',
  'ip link add lan type bridge',
  'ip link add one type veth peer name other',
  'ip tuntap add wan mode tun',
  'nft add table inet probe',
  'losetup --find',
].join(' && ');

/**
 * @typedef {object} HostFacts
 * @property {string} platform
 * @property {boolean} hasApt
 * @property {string} nodeVersion such as 26.15.1
 * @property {string} arch
 */

/**
 * @param {HostFacts} facts
 * @returns {string | undefined} a message about the first unmet requirement
 */
export function findHostProblem(facts) {
  if (facts.platform !== 'linux' || !facts.hasApt) {
    return 'Wardline requires Debian 12 or 13, and this system has no apt-get: use a Debian machine.';
  }
  if (Number.parseInt(facts.nodeVersion, 10) < OLDEST_NODE) {
    return `Wardline needs Node ${String(OLDEST_NODE)} or later, and this is Node ${facts.nodeVersion}: install a supported version and start again.`;
  }
  if (facts.arch !== 'x64') {
    return `Wardline requires an x86-64 processor, and this one is ${facts.arch}: use an x86-64 machine.`;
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
 * Checks whether a lab site with several nodes can run here. It leaves nothing behind.
 * @param {import('./runner.mjs').Run} run
 */
export async function hasNamespaces(run) {
  const { code } = await run('unshare', ['--net', '--mount', '--pid', '--fork', 'sh', '-c', NAMESPACE_PROBE]);
  return code === 0;
}

/**
 * Adds what sudo and su leave out of PATH: the folder of this Node and its npm, and the administrator's programs.
 * @param {string} path
 * @param {string} nodeProgram
 */
export function completePath(path, nodeProgram) {
  const folders = path.split(delimiter).filter((folder) => folder !== '');
  const node = folders.includes(dirname(nodeProgram)) ? [] : [dirname(nodeProgram)];
  return [...new Set([...node, ...folders, '/usr/sbin', '/sbin'])].join(delimiter);
}

/**
 * @param {NodeJS.Process} host
 * @returns {HostFacts}
 */
export function readHostFacts(host) {
  const folders = (host.env['PATH'] ?? '').split(delimiter);
  return {
    platform: host.platform,
    hasApt: folders.some((folder) => fs.existsSync(join(folder, 'apt-get'))),
    nodeVersion: host.versions.node,
    arch: host.arch,
  };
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
