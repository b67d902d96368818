/** Keeps every backup on every full node. Each node lists the others' backups, copies what it lacks and prunes its own. */
import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { waitAtMost, type Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { Client } from '#cluster/base/contract.js';
import { pullFile, syncFiles, type Collection } from '#cluster/files/replicate.js';
import { digestFile, type BackupFolder } from './backup-folder.js';
import type { BackupHost } from './backup-host.js';
import type { BackupContract, BackupInfo, ListedBackup, NodeBackups } from './contract.js';
import { decideKept, type Retention } from './decide-kept.js';
import { backupErrors } from './errors.js';

export interface BackupCopiesOptions {
  readonly host: BackupHost;
  readonly folder: BackupFolder;
  readonly peer: (nodeId: string) => Client<BackupContract>;
  /** Resolves to undefined while the store is unavailable. Nothing is deleted then. */
  readonly findRetention: () => Promise<Retention | undefined>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 500;
/** How long a user waits for the list while a node is down. */
const ANSWER_TIMEOUT_MS = 3000;
const BUSY_ANSWER_TIMEOUT_MS = 12_000;

async function* readChunks(
  { backupId, bytes }: BackupInfo,
  readChunk: (offset: number) => Promise<Buffer>,
): AsyncGenerator<Buffer> {
  for (let offset = 0; offset < bytes;) {
    const chunk = await readChunk(offset);
    if (chunk.length === 0) throw backupErrors.BACKUP_NOT_FOUND({ backupId });
    offset += chunk.length;
    yield chunk;
  }
}

export class BackupCopies {
  readonly #options: BackupCopiesOptions;
  readonly #files: Collection<ListedBackup>;
  #known: readonly ListedBackup[] = [];
  #problem: string | null = null;
  #last = Promise.resolve();
  #runs = 0;

  constructor(options: BackupCopiesOptions) {
    this.#options = options;
    this.#files = {
      sourcesOf: ({ nodeIds }) => nodeIds.filter((id) => id !== options.host.nodeId),
      copy: (backup, nodeId) => this.#copy(backup, nodeId),
      remove: async ({ backupId }) => {
        await options.folder.remove(backupId);
        options.log.info({ backupId }, 'deleted an expired backup');
      },
    };
  }

  /** The result of the last `list`. */
  get known(): readonly ListedBackup[] {
    return this.#known;
  }

  get problem(): string | null {
    return this.#problem;
  }

  async describeNode(): Promise<NodeBackups> {
    const { folder } = this.#options;
    const state = { isCopying: this.#runs > 0, problem: this.#problem };
    return { ...state, backups: await folder.list(), freeBytes: await folder.freeBytes() };
  }

  /** Returns the state of each other node that responds. */
  async describePeers(timeoutMs = ANSWER_TIMEOUT_MS): Promise<ReadonlyMap<string, NodeBackups>> {
    const { host, peer, clock } = this.#options;
    const answers = host.peerIds.map(async (id) => {
      const state = await waitAtMost(clock, timeoutMs, peer(id)('nodeBackups')).catch(() => undefined);
      return state === undefined ? [] : [[id, state] as const];
    });
    return new Map((await Promise.all(answers)).flat());
  }

  /** Lists the backups of all responding nodes, newest first. */
  async list(): Promise<readonly ListedBackup[]> {
    const { host, folder } = this.#options;
    const peers = await this.describePeers();
    const all = new Map<string, ListedBackup>();
    for (const [nodeId, { backups }] of [[host.nodeId, { backups: await folder.list() }] as const, ...peers])
      for (const info of backups) {
        const known = all.get(info.backupId) ?? { ...info, nodeIds: [] };
        all.set(info.backupId, { ...known, nodeIds: [...known.nodeIds, nodeId] });
      }
    this.#known = [...all.values()].toSorted((a, b) => b.createdWallMs - a.createdWallMs);
    return this.#known;
  }

  /** @throws BACKUP_NOT_FOUND */
  async get(backupId: string): Promise<ListedBackup> {
    const isWanted = (one: BackupInfo): boolean => one.backupId === backupId;
    const backup = this.#known.find(isWanted) ?? (await this.list()).find(isWanted);
    if (backup === undefined) throw backupErrors.BACKUP_NOT_FOUND({ backupId });
    return backup;
  }

  /**
   * Reads from the first of the backup's nodes that responds.
   * @throws BACKUP_NOT_FOUND
   */
  async readChunk({ backupId, nodeIds }: ListedBackup, offset: number): Promise<Buffer> {
    for (const nodeId of nodeIds) {
      try {
        return await this.#readChunkAt(nodeId, backupId, offset);
      } catch (error) {
        this.#options.log.debug({ err: error, nodeId }, 'cannot read a backup');
      }
    }
    throw backupErrors.BACKUP_NOT_FOUND({ backupId });
  }

  read(backup: ListedBackup): AsyncGenerator<Buffer> {
    return readChunks(backup, (offset) => this.readChunk(backup, offset));
  }

  /**
   * Makes sure that this node has an intact copy, and returns its path.
   * @throws BACKUP_NOT_FOUND, BACKUP_DISK_FULL
   */
  async obtain(backupId: string): Promise<string> {
    const path = this.#options.folder.pathOf(backupId);
    await this.list();
    const backup = await this.get(backupId);
    const own = await digestFile(path).catch(() => undefined);
    if (own?.sha256 !== backup.sha256 && !(await pullFile(this.#files, backup)))
      throw backupErrors.BACKUP_NOT_FOUND({ backupId });
    return path;
  }

  /** Prunes and copies. Runs do not overlap, and at most one waits. Never rejects. */
  sync(): Promise<void> {
    if (this.#runs > 1) return this.#last;
    this.#runs += 1;
    this.#last = this.#last.then(async () => {
      this.#problem = await this.#sync().catch(describeErrorChain);
      this.#runs -= 1;
    });
    return this.#last;
  }

  /**
   * Asks the other nodes to copy a backup, and waits until one has it. The rest continue in the background.
   * @returns The nodes that have it.
   * @throws BACKUP_NOT_COPIED
   */
  async spread(backupId: string, signal: AbortSignal): Promise<readonly string[]> {
    const { host, peer, clock } = this.#options;
    await Promise.allSettled(host.peerIds.map((id) => peer(id)('copyBackups')));
    for (;;) {
      await clock.sleep(POLL_INTERVAL_MS, signal);
      const peers = await this.describePeers(BUSY_ANSWER_TIMEOUT_MS);
      const holders = host.peerIds.filter((id) =>
        peers.get(id)?.backups.some((one) => one.backupId === backupId),
      );
      if (holders.length > 0 || host.peerIds.length === 0) return [host.nodeId, ...holders];
      if ([...peers.values()].some(({ isCopying }) => isCopying)) continue;
      const problems = host.peerIds.map((id) => peers.get(id)?.problem ?? `node ${id} does not respond`);
      throw backupErrors.BACKUP_NOT_COPIED({ node: host.nodeId, problem: problems.join('; ') });
    }
  }

  async #sync(): Promise<string | null> {
    const { host, folder, findRetention, clock } = this.#options;
    await folder.removeLeftovers(clock.wallMs());
    const [all, retention] = [await this.list(), await findRetention()];
    const kept = retention === undefined ? all : decideKept(all, retention);
    const isHere = ({ nodeIds }: ListedBackup): boolean => nodeIds.includes(host.nodeId);
    const [failure] = await syncFiles(this.#files, {
      missing: kept.filter((one) => !isHere(one)),
      obsolete: all.filter((one) => isHere(one) && !kept.includes(one)),
    });
    if (failure === undefined) return null;
    return describeErrorChain(
      failure.error ?? backupErrors.BACKUP_NOT_FOUND({ backupId: failure.file.backupId }),
    );
  }

  async #readChunkAt(nodeId: string, backupId: string, offset: number): Promise<Buffer> {
    const { host, folder, peer } = this.#options;
    if (nodeId === host.nodeId) return folder.readChunk(backupId, offset);
    return Buffer.from((await peer(nodeId)('readNodeBackup', { backupId, offset })).base64, 'base64');
  }

  async #copy({ nodeIds: _nodeIds, ...info }: ListedBackup, nodeId: string): Promise<boolean> {
    const { folder, log } = this.#options;
    await folder.assertSpace(info.bytes);
    const work = await folder.createWork();
    const file = `${work}/copy`;
    try {
      const chunks = readChunks(info, (offset) => this.#readChunkAt(nodeId, info.backupId, offset));
      await pipeline(chunks, createWriteStream(file, { mode: 0o600, flush: true }));
      if ((await digestFile(file)).sha256 !== info.sha256) throw new Error('its checksum is wrong');
      await folder.add(file, info);
      return true;
    } catch (error) {
      log.warn({ err: error, nodeId, backupId: info.backupId }, 'cannot copy a backup from this node');
      return false;
    } finally {
      await folder.removeWork(work);
    }
  }
}
