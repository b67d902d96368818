/**
 * Copies this node's log to the store, and moves entries from the store's inbox into the log. The inbox holds the entries
 * of programs that cannot write to the panel's disk, and those from before the log existed.
 *
 * Entries that vanish from the store are not written again unasked, because that would hide the tampering.
 */
import { writeFile } from 'node:fs/promises';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { Credentials } from '../pki/credentials.js';
import type { AuditStore } from './audit-store.js';
import type { SignedHead } from '../contracts/audit.js';
import { findFileText } from '../base/durable-file.js';
import { JobRunner } from '../jobs/job.js';
import type { LocalLog } from './local-log.js';
import { BATCH_MAX, type LogFile } from './log-file.js';
import type { OwnHeads } from './own-heads.js';
import { createEntrySigner } from './entry-signature.js';

export interface ReplicatorOptions {
  /** The file that holds the number of stored entries. If it is lost, they are all offered again. */
  readonly path: string;
  readonly local: LocalLog;
  readonly heads: OwnHeads;
  readonly store: AuditStore;
  readonly node: string;
  readonly peerIds: readonly string[];
  readonly getCredentials: () => Promise<Credentials>;
  readonly clock: Clock;
  readonly log: Log;
}

const versionOf = ({ head, cosignatures }: SignedHead): string =>
  `${String(head.size)} ${String(cosignatures.length)}`;

export class Replicator {
  readonly loop: JobRunner;
  readonly #options: ReplicatorOptions;
  #storedSize: number | undefined;
  #storedCosigned = '';
  #inboxRequests = 0;
  /** The requests made before the last read that found the inbox empty. A later one needs another read. */
  #servedInboxRequests = 0;
  /** The index from which a repair continues. */
  #repairFrom: number | undefined;

  constructor(options: ReplicatorOptions) {
    this.#options = options;
    const { clock, log } = options;
    this.loop = new JobRunner(
      { clock, log },
      { name: 'replicate-audit-log', pauseMs: 2000, run: () => this.#work() },
    );
  }

  get storedSize(): number {
    return this.#storedSize ?? 0;
  }

  importInbox(): Promise<void> {
    this.#inboxRequests += 1;
    return this.loop.run();
  }

  /** Replaces the store's copy of the log. */
  repair(): Promise<void> {
    this.#repairFrom = 0;
    return this.loop.run();
  }

  /** Does one batch of each kind of work, and runs again if more is left. */
  async #work(): Promise<void> {
    const { path, local, heads, store } = this.#options;
    const file = local.getFile();
    this.#storedSize ??= await this.#readStoredSize(file);
    if (this.#storedSize < file.size) {
      this.#storedSize = await this.#copy(file, this.#storedSize, false);
      await writeFile(path, `${file.logId} ${String(this.#storedSize)}\n`).catch(() => undefined);
    }
    const { cosigned } = heads;
    if (cosigned !== undefined && cosigned.head.size <= this.#storedSize) {
      const version = versionOf(cosigned);
      if (version !== this.#storedCosigned) await store.write([], cosigned);
      this.#storedCosigned = version;
    }
    if (this.#repairFrom !== undefined) await this.#continueRepair(file, this.#repairFrom);
    if (this.#storedSize < file.size || this.#repairFrom !== undefined) void this.loop.run();
    // An entry is recognised as imported by being in the store, so every earlier import must have arrived there.
    else if (this.#inboxRequests > this.#servedInboxRequests && local.failure === undefined)
      await this.#import();
  }

  async #readStoredSize(file: LogFile): Promise<number> {
    const [logId, size] = ((await findFileText(this.#options.path)) ?? '').split(' ');
    return logId === file.logId ? Math.min(Number(size) || 0, file.size) : 0;
  }

  /** @returns The index after the last entry copied. */
  async #copy(file: LogFile, start: number, isRepair: boolean): Promise<number> {
    const { heads, store, getCredentials } = this.#options;
    const { logId } = file;
    const end = Math.min(file.size, start + BATCH_MAX);
    const signEntry = createEntrySigner(logId, (await getCredentials()).key);
    const entries = file.read(start, end).map((text, offset) => {
      const index = start + offset;
      return { logId, index, text, seal: signEntry(index, file.readSubtree(index, 0)) };
    });
    await store.write(entries, await heads.sign(end), isRepair);
    return end;
  }

  async #continueRepair(file: LogFile, start: number): Promise<void> {
    if (start === 0) await this.#options.store.trim(file.logId, file.size);
    const end = start < file.size ? await this.#copy(file, start, true) : start;
    this.#repairFrom = end < file.size ? end : undefined;
  }

  async #import(): Promise<void> {
    const { local, store, node, peerIds } = this.#options;
    // Each node takes its own entries. The first one also takes those of nodes that have left the site.
    const owners = peerIds.every((id) => node < id) ? { except: peerIds } : { only: [node] };
    const requests = this.#inboxRequests;
    const entries = await store.readInbox(owners, BATCH_MAX);
    if (entries.length === 0) this.#servedInboxRequests = requests;
    for (const entry of entries)
      local.append({ ...entry, detail: { ...entry.detail, importedFrom: 'store' } });
    await local.flush();
  }
}
