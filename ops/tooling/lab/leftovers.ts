/**
 * Finds and removes the leftovers of killed lab sites. Processes, mounts and loop devices end with the owner process
 * (docs/adr/0001); named namespaces and the state folder remain.
 *
 * Must never touch a lab site whose owner is running, or one with an unknown owner and running processes.
 */
import { readdir, rm, stat } from 'node:fs/promises';
import type { Clock } from '#cluster/base/clock.js';
import { opsErrors } from '../../errors.js';
import { removeNamespaces } from './box-network.js';
import { BOX_PREFIX } from './box-plan.js';
import { createStateFolder, isAlive, prepareStateRoot, readOwner } from './box-owner.js';
import { withLabLock } from './lab-lock.js';
import { run } from './shell.js';
import { CLAIM_PREFIX, isBoxId, STATE_ROOT, stateFolderOf } from './state-folder.js';

/** The state of one lab site as seen from the host. */
export interface BoxTrace {
  readonly id: string;
  readonly owner: 'alive' | 'dead' | 'unknown';
  /** Undefined without a state folder. */
  readonly folderAgeMs?: number;
  readonly namespaces: readonly string[];
  /** Counted only when the owner is unknown. */
  readonly processCount: number;
  /** Host interface that the lab site is attached to. */
  readonly attach?: string;
}

export interface Verdict {
  readonly isLeftover: boolean;
  readonly reason: string;
}

/** A recent folder without an owner record may belong to a lab site that another release is just creating. */
const UNKNOWN_AGE_MS_MIN = 60_000;

/** Decides whether a lab site is a leftover that may be removed. Pure. */
export function decideLeftover(trace: BoxTrace): Verdict {
  if (trace.owner === 'alive') return { isLeftover: false, reason: 'its owner is running' };
  if (trace.owner === 'dead') return { isLeftover: true, reason: 'its command was killed' };
  if (trace.processCount > 0) return { isLeftover: false, reason: 'something still runs in it' };
  if (trace.folderAgeMs !== undefined && trace.folderAgeMs < UNKNOWN_AGE_MS_MIN)
    return { isLeftover: false, reason: 'it may be starting' };
  return { isLeftover: true, reason: 'it has no owner and no running processes' };
}

/**
 * Groups lab namespaces by box ID. Pure.
 * @param listed Output of `ip netns list`.
 */
export function groupNamespaces(listed: string): ReadonlyMap<string, readonly string[]> {
  const groups = new Map<string, string[]>();
  for (const line of listed.split('\n')) {
    const name = line.split(' ')[0] ?? '';
    const [prefix, id = ''] = name.split('-');
    if (prefix !== BOX_PREFIX || !isBoxId(id)) continue;
    groups.set(id, [...(groups.get(id) ?? []), name]);
  }
  return groups;
}

async function countProcesses(namespaces: readonly string[], clock: Clock): Promise<number> {
  const lists = await Promise.all(
    // A namespace that has been deleted in the meantime has no processes.
    namespaces.map((name) => run(['ip', 'netns', 'pids', name], { clock }).catch(() => '')),
  );
  return lists.join('\n').split('\n').filter(Boolean).length;
}

async function findTrace(id: string, namespaces: readonly string[], clock: Clock): Promise<BoxTrace> {
  const folder = stateFolderOf(id);
  const stats = await stat(folder).catch(() => undefined);
  const recorded = await readOwner(folder);
  const age = stats === undefined ? {} : { folderAgeMs: clock.wallMs() - stats.mtimeMs };
  if (recorded !== undefined) {
    const owner = (await isAlive(recorded)) ? 'alive' : 'dead';
    const attach = recorded.attach === undefined ? {} : { attach: recorded.attach };
    return { id, owner, namespaces, processCount: 0, ...age, ...attach };
  }
  const processCount = await countProcesses(namespaces, clock);
  return { id, owner: 'unknown', namespaces, processCount, ...age };
}

async function listStateRoot(): Promise<string[]> {
  await prepareStateRoot();
  return readdir(STATE_ROOT);
}

/** Lists all lab sites on this host, running or left over. */
export async function findTraces(clock: Clock): Promise<readonly BoxTrace[]> {
  const names = await listStateRoot();
  const groups = groupNamespaces(await run(['ip', 'netns', 'list'], { clock }));
  const ids = [...new Set([...names.filter(isBoxId), ...groups.keys()])].sort();
  return Promise.all(ids.map((id) => findTrace(id, groups.get(id) ?? [], clock)));
}

const DISK_POLL_INTERVAL_MS = 50;
const DISK_POLLS_MAX = 100;

interface LoopDevices {
  readonly loopdevices?: readonly { readonly name: string; readonly 'back-file': string | null }[];
}

async function findDisks(folder: string, clock: Clock): Promise<readonly string[]> {
  const text = await run(['losetup', '--json', '--list'], { clock });
  const { loopdevices = [] } = text.trim() === '' ? {} : (JSON.parse(text) as LoopDevices);
  return loopdevices
    .filter((device) => device['back-file']?.startsWith(`${folder}/`) === true)
    .map(({ name }) => name);
}

/** Detaches loop devices that were attached manually. The kernel frees the others with the machine's last mount. */
async function detachDisks(folder: string, clock: Clock): Promise<void> {
  for (const name of await findDisks(folder, clock))
    await run(['losetup', '--detach', name], { clock }).catch(() => undefined);
}

/**
 * Waits for the loop devices to be freed. The kernel first flushes pending writes, which takes a moment on a busy disk.
 */
async function untilDisksAreFree(folder: string, clock: Clock): Promise<void> {
  for (let polls = 0; polls < DISK_POLLS_MAX; polls += 1) {
    if ((await findDisks(folder, clock)).length === 0) return;
    await clock.sleep(DISK_POLL_INTERVAL_MS);
  }
}

async function removeBox(id: string, clock: Clock): Promise<void> {
  await removeNamespaces(id, clock);
  await detachDisks(stateFolderOf(id), clock);
  await rm(stateFolderOf(id), { recursive: true, force: true });
}

/** Removes the claim folders of starts that were killed before they had a state folder. */
async function removeDeadClaims(clock: Clock): Promise<void> {
  const names = await listStateRoot();
  for (const name of names.filter((candidate) => candidate.startsWith(CLAIM_PREFIX))) {
    const folder = `${STATE_ROOT}/${name}`;
    const owner = await readOwner(folder);
    const { mtimeMs } = await stat(folder);
    const isDead =
      owner === undefined ? clock.wallMs() - mtimeMs > UNKNOWN_AGE_MS_MIN : !(await isAlive(owner));
    if (isDead) await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Checks that a lab site with this ID can be created alongside the remaining ones. Pure.
 * @throws LAB_BOX_RUNNING if the ID is in use.
 * @throws LAB_BAD_ARGUMENT if another lab site is attached to the same interface.
 */
export function checkClaim(boxId: string, attach: string | undefined, staying: readonly BoxTrace[]): void {
  if (staying.some(({ id }) => id === boxId)) throw opsErrors.LAB_BOX_RUNNING({ box: boxId });
  const other = staying.find((trace) => attach !== undefined && trace.attach === attach);
  if (other === undefined) return;
  throw opsErrors.LAB_BAD_ARGUMENT({
    argument: '--attach',
    problem: `box "${other.id}" is attached to ${attach ?? ''} already, and both have the same addresses`,
    fix: `Stop it first (npm run lab -- stop --box ${other.id}), or name another interface.`,
  });
}

/**
 * Removes the leftovers of killed lab sites and creates the state folder of a new one. Runs under the lab lock, so a
 * concurrent start finds a lab site with a running owner.
 * @returns The IDs of the removed lab sites.
 * @throws LAB_BOX_RUNNING, LAB_LOCKED, LAB_BAD_ARGUMENT
 */
export function claimBox(boxId: string, clock: Clock, attach?: string): Promise<readonly string[]> {
  return withLabLock(async () => {
    await removeDeadClaims(clock);
    const traces = await findTraces(clock);
    const leftovers = traces.filter((trace) => decideLeftover(trace).isLeftover);
    checkClaim(
      boxId,
      attach,
      traces.filter((trace) => !leftovers.includes(trace)),
    );
    for (const { id } of leftovers) await removeBox(id, clock);
    await createStateFolder(boxId, attach);
    return leftovers.map(({ id }) => id);
  });
}

/** Releases a lab site that this process has claimed. Idempotent. */
export async function releaseBox(boxId: string, clock: Clock): Promise<void> {
  await untilDisksAreFree(stateFolderOf(boxId), clock);
  await rm(stateFolderOf(boxId), { recursive: true, force: true });
}
