/**
 * This node's copies of the encrypted attachments, named by their SHA-256. An upload is sent to every reachable panel,
 * and each panel fetches what it has missed. The keys are in the store.
 *
 * After a switch of the cryptography profile, each node re-encrypts its own copies. A file keeps its name and its key, so
 * older backups of the store still match it.
 */
import { open, readFile } from 'node:fs/promises';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import {
  convertProfile,
  listFiles,
  listFilesOfDigit,
  summariseFiles,
} from '#appliance/business/patients/tickets/index.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { CryptoProfile } from '#cluster/contracts/crypto-profiles.js';
import { hashedCollection, HashedFolder } from '#cluster/files/hashed-files.js';
import { pullFile, syncFiles, type Collection } from '#cluster/files/replicate.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { isSm4Object, SM4_MAGIC } from '#cluster/sm/sm4.js';
import type { ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { readPeerFile } from '#web-admin/site-state/peer-commands.js';

type AttachmentFilesParts = Pick<
  RouteParts,
  'attachmentFolder' | 'clock' | 'context' | 'live' | 'peers' | 'settings'
>;

const MISSING_ALARM_MS = 15 * 60_000;

export class AttachmentFiles {
  readonly #parts: AttachmentFilesParts;
  readonly #folder: HashedFolder;
  readonly #files: Collection<string>;
  /** Describes the table as of the last complete synchronisation. */
  #synced = '';
  #missing = 0;

  constructor(parts: AttachmentFilesParts) {
    this.#parts = parts;
    this.#folder = new HashedFolder(parts.attachmentFolder);
    this.#files = hashedCollection(this.#folder, {
      nodeIds: () => this.#peerIds(),
      fetch: (nodeId, sha256) => readPeerFile(parts.peers, nodeId, { kind: 'attachment', sha256 }),
    });
  }

  alarms(): readonly FeatureAlarm[] {
    if (this.#missing === 0) return [];
    const params = { node: this.#parts.settings.node, detail: String(this.#missing) };
    return [{ code: 'attachmentsMissing', severity: 'warning', params }];
  }

  put(content: Buffer): Promise<void> {
    return this.#folder.put(sha256Of(content), content);
  }

  /** Stores a new file here and on every node that can be reached. */
  async distribute(content: Buffer): Promise<void> {
    await this.put(content);
    const base64 = content.toString('base64');
    await Promise.allSettled(
      this.#peerIds().map((nodeId) =>
        this.#parts.peers.command(nodeId, 'admin', 'putAttachment', { base64 }),
      ),
    );
  }

  /** Returns the file as it was uploaded, or undefined if this node's copy is missing or damaged. */
  async findLocal(sha256: string): Promise<Buffer | undefined> {
    const content = await this.#folder.find(sha256);
    if (content === undefined || sha256Of(content) === sha256) return content;
    const original = await convertProfile(this.#parts.context, sha256, content).catch(() => undefined);
    return original !== undefined && sha256Of(original) === sha256 ? original : undefined;
  }

  /**
   * Re-encrypts this node's copies for up to `durationMs`.
   * @returns The number of files that are still in the other profile, missing or unreadable.
   */
  async reencrypt(profile: CryptoProfile, durationMs: number): Promise<number> {
    const { context, clock } = this.#parts;
    const endMs = clock.monotonicMs() + durationMs;
    let left = 0;
    for (const { sha256, removed_wall_ms: removedWallMs } of await listFiles(context)) {
      if (removedWallMs !== null) continue;
      if ((await this.#readProfile(sha256).catch(() => undefined)) === profile) continue;
      const isDone =
        clock.monotonicMs() < endMs && (await this.#reencrypt(sha256, profile).catch(() => false));
      if (!isDone) left += 1;
    }
    return left;
  }

  /** Like `findLocal`, but replaces a missing or damaged copy with another node's. */
  async find(sha256: string): Promise<Buffer | undefined> {
    const local = await this.findLocal(sha256);
    return local ?? ((await pullFile(this.#files, sha256)) ? this.findLocal(sha256) : undefined);
  }

  /** Fetches the files that this node lacks, and deletes those that have been removed. */
  async sync(): Promise<number> {
    const { context, clock } = this.#parts;
    const state = await summariseFiles(context);
    if (state === this.#synced) return IDLE;
    const here = await this.#folder.list();
    const missingSince = new Map<string, number>();
    const obsolete: string[] = [];
    for (const row of await listFiles(context)) {
      const { sha256 } = row;
      const isWanted = row.removed_wall_ms === null;
      if (isWanted && !here.has(sha256)) missingSince.set(sha256, row.wall_ms);
      if (!isWanted && here.has(sha256)) obsolete.push(sha256);
    }
    const failures = await syncFiles(this.#files, { missing: [...missingSince.keys()], obsolete });
    const overdueWallMs = clock.wallMs() - MISSING_ALARM_MS;
    this.#missing = failures.filter(({ file }) => (missingSince.get(file) ?? 0) < overdueWallMs).length;
    this.#synced = failures.length === 0 ? state : '';
    return failures.length === 0 ? IDLE : AGAIN;
  }

  forBackup(): ImmutableFiles {
    return {
      kind: 'attachments',
      list: (firstDigit) => listFilesOfDigit(this.#parts.context, firstDigit),
      listLocal: () => this.#folder.list(),
      open: async (sha256) => {
        const content = await this.find(sha256);
        return content && [content];
      },
      has: async (sha256) => (await this.findLocal(sha256)) !== undefined,
      add: async (_sha256, path) => this.put(await readFile(path)),
    };
  }

  async #readProfile(sha256: string): Promise<CryptoProfile> {
    const file = await open(this.#folder.pathOf(sha256));
    try {
      const { buffer } = await file.read(Buffer.alloc(SM4_MAGIC.length));
      return isSm4Object(buffer) ? 'sm' : 'international';
    } finally {
      await file.close();
    }
  }

  /** Replaces the file only once the original has been rebuilt from the new content. */
  async #reencrypt(sha256: string, profile: CryptoProfile): Promise<boolean> {
    const original = await this.find(sha256);
    if (original === undefined) return false;
    const other = await convertProfile(this.#parts.context, sha256, original);
    if (!original.equals(await convertProfile(this.#parts.context, sha256, other))) return false;
    await this.#folder.put(sha256, isSm4Object(original) === (profile === 'sm') ? original : other);
    return true;
  }

  #peerIds(): readonly string[] {
    const { live, settings } = this.#parts;
    return live
      .siteSnapshot()
      .nodes.filter(
        ({ nodeId, role, state }) => nodeId !== settings.node && role === 'full' && state !== 'silent',
      )
      .map(({ nodeId }) => nodeId);
  }
}
