/**
 * Records the owner of a lab site: the process that started it. The owner is written to the state folder before
 * anything else is created. Other processes never touch a lab site whose owner is running.
 */
import { chmod, lstat, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { opsErrors } from '../../errors.js';
import { CLAIM_PREFIX, STATE_ROOT, stateFolderOf } from './state-folder.js';

export interface BoxOwner {
  readonly pid: number;
  /** Process start time in ticks since boot (proc(5), /proc/pid/stat field 22). Needed because PIDs are reused. */
  readonly startTicks: string;
  /** Host interface that the lab site is attached to. */
  readonly attach?: string;
}

const ownerFile = (folder: string): string => `${folder}/owner.json`;

/** Returns the start time of a process, or undefined if it does not exist or is a zombie. */
export async function findStartTicks(pid: number): Promise<string | undefined> {
  const stat = await readFile(`/proc/${String(pid)}/stat`, 'utf8').catch(() => '');
  // The command name in parentheses may contain spaces, so count from its end: the state is field 3.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state = 'X'] = fields;
  return 'ZX'.includes(state) ? undefined : fields[19];
}

export async function isAlive(owner: BoxOwner): Promise<boolean> {
  return (await findStartTicks(owner.pid)) === owner.startTicks;
}

/** Returns the owner recorded in a state folder, or undefined if there is no valid record. */
export async function readOwner(folder: string): Promise<BoxOwner | undefined> {
  try {
    const record = JSON.parse(await readFile(ownerFile(folder), 'utf8')) as Partial<BoxOwner>;
    const { pid, startTicks, attach } = record;
    // The record may be from another release. The owner is then unknown, which is not the same as dead.
    if (typeof pid !== 'number' || typeof startTicks !== 'string') return undefined;
    return { pid, startTicks, ...(attach === undefined ? {} : { attach }) };
  } catch {
    return undefined;
  }
}

/**
 * Creates the folder that holds the state folders. Any user can create it first, and could then replace the programs
 * that root runs from it, or redirect what root deletes.
 * @throws LAB_FOLDER_UNSAFE
 */
export async function prepareStateRoot(folder = STATE_ROOT): Promise<void> {
  await mkdir(folder, { mode: 0o711 }).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  });
  const stats = await lstat(folder);
  if (!stats.isDirectory() || stats.uid !== 0 || (stats.mode & 0o022) !== 0)
    throw opsErrors.LAB_FOLDER_UNSAFE({ folder });
  // The service users must be able to pass, whatever the umask was.
  await chmod(folder, 0o711);
}

/**
 * Atomically creates the state folder of a lab site with its owner record. Of two concurrent claims, the second fails.
 * @throws LAB_BOX_RUNNING if the folder already exists.
 */
export async function createStateFolder(boxId: string, attach?: string): Promise<void> {
  const { pid } = process;
  const startTicks = (await findStartTicks(pid)) ?? '';
  const claim = `${STATE_ROOT}/${CLAIM_PREFIX}${boxId}-${String(pid)}`;
  await mkdir(claim, { recursive: true, mode: 0o711 });
  const owner: BoxOwner = { pid, startTicks, ...(attach === undefined ? {} : { attach }) };
  await writeFile(ownerFile(claim), JSON.stringify(owner));
  try {
    // rename(2) fails if the target folder exists and is not empty.
    await rename(claim, stateFolderOf(boxId));
  } catch (error) {
    await rm(claim, { recursive: true, force: true });
    throw opsErrors.LAB_BOX_RUNNING({ box: boxId }, error);
  }
}
