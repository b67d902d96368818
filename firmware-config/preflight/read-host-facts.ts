/**
 * Collects facts about the local host, as root. Its only change is a temporary directory that it creates and removes to
 * test whether the disk is writable.
 */
import { execFile } from 'node:child_process';
import { access, mkdtemp, readdir, readFile, realpath, rmdir, stat, statfs } from 'node:fs/promises';
import { networkInterfaces, totalmem } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { NodeConfig } from '../schema/node.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { findPartner, getHost, type Site } from '../derive/site-nodes.js';
import { neededFiles } from './decide-program-problems.js';
import { namedFiles, type NamedFile, type NamedFileFacts } from './named-files.js';
import { parseArpAnswers, parseSockets, parseUnit } from './parse-tools.js';
import type { ArpAnswer, FolderFacts, HeldPort, HostFacts } from './host-facts.js';

const execute = promisify(execFile);

const COMMAND_DEADLINE_MS = 5000;
const ARP_WAIT_SECONDS = 1;
/** statfs(2) */
const TMPFS_MAGIC = 0x0102_1994;

export interface HostFactsOptions {
  readonly site: Site;
  readonly node: NodeConfig;
  /** If absent, the files that it refers to are not checked. */
  readonly telephony?: Telephony;
  readonly wallMs: number;
  readonly builtAtMs: number;
  readonly partnerClockOffsetMs?: number;
}

function reason(error: unknown): string {
  return error instanceof Error ? error.message.trim().replaceAll(/\s+/g, ' ') : String(error);
}

/** Takes the names from the kernel, because Node omits interfaces that are down. */
async function readInterfaces(): Promise<ReadonlyMap<string, readonly string[]>> {
  const addresses = networkInterfaces();
  return new Map(
    (await readdir('/sys/class/net')).map((name) => [
      name,
      (addresses[name] ?? []).flatMap(({ family, address }) => (family === 'IPv4' ? [address] : [])),
    ]),
  );
}

/**
 * Sends an ARP probe without a source address (-D), so that no host caches a wrong entry. arping exits with 1 if a host
 * replies.
 */
async function probeArp(interfaceName: string, address: string): Promise<readonly ArpAnswer[]> {
  const args = ['-D', '-c', '2', '-w', String(ARP_WAIT_SECONDS), '-I', interfaceName, address];
  try {
    const { stdout } = await execute('arping', args, { timeout: COMMAND_DEADLINE_MS });
    // arping also exits with 0 if it could not send at all.
    if (!stdout.startsWith('ARPING')) throw new Error(`arping: ${stdout.trim()}`);
    return [];
  } catch (error) {
    const { code, stdout } = error as { readonly code?: unknown; readonly stdout?: string };
    if (code === 1 && stdout !== undefined) return parseArpAnswers(stdout);
    throw error;
  }
}

async function readArp(site: Site, node: NodeConfig): Promise<Pick<HostFacts, 'arpAnswers' | 'arpProblem'>> {
  const own = getHost(site, node.nodeId);
  const partner = findPartner(site, node.nodeId);
  const targets = [own.serviceAddress, partner?.serviceAddress, partner?.address];
  try {
    const asked = targets.flatMap((target) =>
      target === undefined ? [] : [probeArp(node.interface, target)],
    );
    return { arpAnswers: (await Promise.all(asked)).flat() };
  } catch (error) {
    return { arpAnswers: [], arpProblem: reason(error) };
  }
}

async function withUnit(held: HeldPort): Promise<HeldPort> {
  if (held.pid === undefined) return held;
  // The process may have exited meanwhile; the next check will then find the port free.
  const cgroup = await readFile(`/proc/${String(held.pid)}/cgroup`, 'utf8').catch(() => '');
  const unit = parseUnit(cgroup);
  return unit === undefined ? held : { ...held, unit };
}

async function readHeldPorts(): Promise<readonly HeldPort[]> {
  const { stdout } = await execute('ss', ['-Hlntup'], { timeout: COMMAND_DEADLINE_MS });
  return Promise.all(parseSockets(stdout).map(withUnit));
}

/** Reads facts about a directory, or about its nearest existing ancestor. */
async function readFolder(path: string): Promise<FolderFacts & { readonly existing: string }> {
  try {
    const { type, bavail, bsize } = await statfs(path);
    return {
      fileSystem: type === TMPFS_MAGIC ? 'tmpfs' : 'other',
      freeBytes: bavail * bsize,
      existing: path,
    };
  } catch (error) {
    if (path === '/') throw error;
    return readFolder(dirname(path));
  }
}

async function readDataFolder(path: string): Promise<FolderFacts> {
  const folder = await readFolder(path);
  try {
    await rmdir(await mkdtemp(join(folder.existing, '.wardline-check-')));
    return folder;
  } catch (error) {
    return { ...folder, writeProblem: reason(error) };
  }
}

async function readSwapBytes(): Promise<number> {
  const text = await readFile('/proc/meminfo', 'utf8');
  return Number(/^SwapTotal:\s+(\d+) kB/m.exec(text)?.[1] ?? 0) * 1024;
}

async function readPrograms(site: Site, node: NodeConfig): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  for (const program of neededFiles(site, node)) {
    const file = await realpath(program).catch(() => undefined);
    if (file !== undefined) found.set(program, file);
  }
  return found;
}

/** Returns whether a file is world-readable and all its parent directories are world-searchable. */
async function isWorldReadable(file: string): Promise<boolean> {
  const readable = ((await stat(file)).mode & 0o004) !== 0;
  for (let folder = dirname(file); readable && folder !== '/'; folder = dirname(folder))
    if (((await stat(folder)).mode & 0o001) === 0) return false;
  return readable;
}

async function findUnreadable(programs: ReadonlyMap<string, string>): Promise<ReadonlySet<string>> {
  const closed = new Set<string>();
  for (const [program, file] of programs) if (!(await isWorldReadable(file))) closed.add(program);
  return closed;
}

/**
 * Tests readability as the service's user. That user does not exist before the first installation, and the file then
 * only has to exist.
 */
async function readNamedFile(named: NamedFile): Promise<NamedFileFacts> {
  const { file, user } = named;
  const exists = await access(file).then(
    () => true,
    () => false,
  );
  if (!exists) return { ...named, state: 'missing' };
  const args = ['--reuid', user, '--regid', user, '--init-groups', 'test', '-r', file];
  try {
    await execute('setpriv', args, { timeout: COMMAND_DEADLINE_MS });
    return { ...named, state: 'readable' };
  } catch (error) {
    // "test" fails silently, whereas setpriv prints why it could not run the test.
    const { code, stderr } = error as { readonly code?: unknown; readonly stderr?: string };
    return { ...named, state: code === 1 && stderr === '' ? 'closed' : 'readable' };
  }
}

/** Returns a command's output, or undefined if it cannot be run. */
async function tryCommand(command: string, ...args: readonly string[]): Promise<string | undefined> {
  const answer = await execute(command, args, { timeout: COMMAND_DEADLINE_MS }).catch(() => undefined);
  return answer?.stdout.trim();
}

async function readClock(): Promise<Pick<HostFacts, 'isClockSynchronised'>> {
  const answer = await tryCommand('timedatectl', 'show', '--property=NTPSynchronized', '--value');
  return answer === 'yes' || answer === 'no' ? { isClockSynchronised: answer === 'yes' } : {};
}

/**
 * Collects the host facts.
 * @throws Error if the host cannot be inspected, for example without ss or /proc.
 */
export async function readHostFacts(reading: HostFactsOptions): Promise<HostFacts> {
  const { site, node, wallMs, builtAtMs, partnerClockOffsetMs } = reading;
  const interfaces = await readInterfaces();
  // Skip ARP if the interface is missing, which is reported separately.
  const arp = interfaces.has(node.interface) ? await readArp(site, node) : { arpAnswers: [] };
  const programs = await readPrograms(site, node);
  const nodeVersion = programs.has(node.paths.node)
    ? await tryCommand(node.paths.node, '--version')
    : undefined;
  return {
    interfaces,
    ...arp,
    heldPorts: await readHeldPorts(),
    programs,
    unreadablePrograms: await findUnreadable(programs),
    namedFiles: await Promise.all(namedFiles(site, node, reading.telephony).map(readNamedFile)),
    ...(nodeVersion === undefined ? {} : { nodeVersion }),
    dataFolder: await readDataFolder(node.paths.data),
    runFolder: await readFolder(node.paths.run),
    wallMs,
    builtAtMs,
    ...(await readClock()),
    ...(partnerClockOffsetMs === undefined ? {} : { partnerClockOffsetMs }),
    memoryBytes: totalmem(),
    swapBytes: await readSwapBytes(),
    openFilesMax: Number(await readFile('/proc/sys/fs/nr_open', 'utf8')),
  };
}
