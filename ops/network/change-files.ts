/**
 * The files of a network change, through which the host service, the console and the job cooperate. Each file has one
 * writer or is created exclusively, so they need no lock, and a power loss leaves a state that the job can finish.
 */
import { link, mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { findFileText, findJsonFile, ifMissing, replaceFile, syncPath } from '#cluster/base/durable-file.js';
import type { AddressFault } from '#cluster/contracts/addresses.js';
import type { NetworkChange } from '#cluster/contracts/network.js';
import type { NetworkSettings } from '#cluster/schema/network.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { AddressTrial, NetworkState } from './network-port.js';

export interface ChangeRequest {
  readonly changeId: string;
  readonly settings: NetworkSettings;
  /** If it is present, `settings` are the present ones. */
  readonly trial?: AddressTrial;
  readonly confirmSeconds: number;
  readonly startedWallMs: number;
}

/** Only the job writes it. */
export interface ChangeProgress extends Pick<NetworkChange, 'phase' | 'reason' | 'problem'> {
  /** What an undo restores. */
  readonly before?: NetworkState | undefined;
  /** Why the change could not be applied. */
  readonly fault?: AddressFault;
  /** Not a wall time, because a new time server may step the clock. */
  readonly deadlineUptimeMs?: number;
}

export type Verdict = 'keep' | 'undo';

export interface StoredChange {
  readonly request: ChangeRequest;
  readonly progress: ChangeProgress | undefined;
  readonly verdict: Verdict | undefined;
}

function isTaken(error: unknown): boolean {
  return ['EEXIST', 'ENOTEMPTY'].includes((error as NodeJS.ErrnoException).code ?? '');
}

async function findChange(folder: string): Promise<StoredChange | undefined> {
  const progress = (await findJsonFile(`${folder}/progress.json`)) as ChangeProgress | undefined;
  const verdict = (await findFileText(`${folder}/verdict`)) as Verdict | undefined;
  // Read last, so that a change whose folder was renamed meanwhile is missing instead of incomplete.
  const request = (await findJsonFile(`${folder}/request.json`)) as ChangeRequest | undefined;
  return request && { request, progress, verdict };
}

export class ChangeFiles {
  readonly #data: string;
  readonly #parent: string;
  /** wardline-network.service runs whenever this folder exists. */
  readonly #current: string;
  readonly #last: string;

  constructor(paths: Pick<NodeConfig['paths'], 'data'>) {
    this.#data = paths.data;
    this.#parent = dataPath(paths, 'host');
    this.#current = `${this.#parent}/network-change`;
    this.#last = `${this.#parent}/network-last-change`;
  }

  findCurrent(): Promise<StoredChange | undefined> {
    return findChange(this.#current);
  }

  async findLatest(): Promise<StoredChange | undefined> {
    return (await this.findCurrent()) ?? findChange(this.#last);
  }

  /** @returns False if a change is in progress. */
  async create(request: ChangeRequest): Promise<boolean> {
    // Before the setup neither folder exists, and the services must later be able to pass through the first.
    await mkdir(this.#data, { recursive: true });
    await mkdir(this.#parent, { recursive: true, mode: 0o700 });
    const draft = await mkdtemp(`${this.#current}-`);
    try {
      await replaceFile(`${draft}/request.json`, JSON.stringify(request));
      await rename(draft, this.#current);
    } catch (error) {
      await rm(draft, { recursive: true, force: true });
      if (isTaken(error)) return false;
      throw error;
    }
    await syncPath(this.#parent);
    return true;
  }

  saveProgress(progress: ChangeProgress): Promise<void> {
    return replaceFile(`${this.#current}/progress.json`, JSON.stringify(progress));
  }

  /** Records a verdict unless there is one. A confirmation and the deadline may race, and only the first counts. */
  async proposeVerdict(verdict: Verdict): Promise<void> {
    const draft = await mkdtemp(`${this.#current}-`);
    try {
      await replaceFile(`${draft}/verdict`, verdict);
      await link(`${draft}/verdict`, `${this.#current}/verdict`);
      await syncPath(this.#current);
    } catch (error) {
      if (!isTaken(error)) ifMissing(error);
    } finally {
      await rm(draft, { recursive: true, force: true });
    }
  }

  /** Makes the current change the last one. */
  async close(): Promise<void> {
    await rm(this.#last, { recursive: true, force: true });
    await rename(this.#current, this.#last);
    await syncPath(this.#parent);
  }
}
