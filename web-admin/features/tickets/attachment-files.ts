/**
 * This node's copies of the encrypted attachments, named by their SHA-256. An upload is sent to every reachable panel,
 * and each panel fetches what it has missed. The keys are in the store.
 */
import { createHash, randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import type { RouteParts } from '../../http/route-registry.js';
import type { FeatureAlarm } from '../../site-state/service-alarms.js';

/** An upload does not wait longer than this for the other nodes. */
const PUSH_TIMEOUT_MS = 4000;
const FETCH_TIMEOUT_MS = 30_000;
const QUERY_TIMEOUT_MS = 5000;
const MISSING_ALARM_MS = 15 * 60_000;

export const sha256Of = (content: Buffer): string => createHash('sha256').update(content).digest('hex');

export class AttachmentFiles {
  readonly #parts: RouteParts;
  /** Describes the table as of the last complete synchronisation. */
  #synced = '';
  #missing = 0;

  constructor(parts: RouteParts) {
    this.#parts = parts;
  }

  alarms(): readonly FeatureAlarm[] {
    if (this.#missing === 0) return [];
    const params = { node: this.#parts.settings.node, detail: String(this.#missing) };
    return [{ code: 'attachmentsMissing', severity: 'warning', params }];
  }

  async put(content: Buffer): Promise<void> {
    const { attachmentFolder } = this.#parts;
    await mkdir(attachmentFolder, { recursive: true, mode: 0o700 });
    const temporary = `${attachmentFolder}/${randomUUID()}.new`;
    try {
      await writeFile(temporary, content, { mode: 0o600, flush: true });
      await rename(temporary, `${attachmentFolder}/${sha256Of(content)}`);
    } finally {
      await rm(temporary, { force: true });
    }
  }

  /** Stores a new file here and on every node that can be reached. */
  async distribute(content: Buffer): Promise<void> {
    await this.put(content);
    const body = { base64: content.toString('base64') };
    const path = '/api/peer/attachments';
    await Promise.allSettled(
      this.#peerIds().map((nodeId) =>
        this.#parts.peers.request({ nodeId, method: 'POST', path, body, timeoutMs: PUSH_TIMEOUT_MS }),
      ),
    );
  }

  /** Returns undefined if this node's copy is missing or damaged. */
  async findLocal(sha256: string): Promise<Buffer | undefined> {
    const content = await readFile(`${this.#parts.attachmentFolder}/${sha256}`).catch(() => undefined);
    return content !== undefined && sha256Of(content) === sha256 ? content : undefined;
  }

  /** Like `findLocal`, but replaces a missing or damaged copy with another node's. */
  async find(sha256: string): Promise<Buffer | undefined> {
    const local = await this.findLocal(sha256);
    if (local !== undefined) return local;
    const path = `/api/peer/attachments/${sha256}`;
    for (const nodeId of this.#peerIds()) {
      const answer = (await this.#parts.peers
        .request({ nodeId, method: 'GET', path, timeoutMs: FETCH_TIMEOUT_MS })
        .catch(() => ({ base64: '' }))) as { readonly base64: string };
      const content = Buffer.from(answer.base64, 'base64');
      if (sha256Of(content) !== sha256) continue;
      await this.put(content);
      return content;
    }
    return undefined;
  }

  /** Fetches the files that this node lacks, and deletes those that have been removed. */
  async sync(): Promise<void> {
    const { store, attachmentFolder, clock } = this.#parts;
    const query = (sql: string) => store.query([sql], 'none', QUERY_TIMEOUT_MS);
    const state = JSON.stringify(await query('SELECT COUNT(*), COUNT(removed_wall_ms) FROM ticket_attachments'));
    if (state === this.#synced) return;
    const here = new Set(await readdir(attachmentFolder).catch(() => []));
    const missingSince: number[] = [];
    for (const row of await query('SELECT sha256, wall_ms, removed_wall_ms FROM ticket_attachments')) {
      const sha256 = String(row['sha256']);
      if (row['removed_wall_ms'] !== null) {
        if (here.has(sha256)) await rm(`${attachmentFolder}/${sha256}`, { force: true });
      } else if (!here.has(sha256) && (await this.find(sha256).catch(() => undefined)) === undefined)
        missingSince.push(Number(row['wall_ms']));
    }
    this.#missing = missingSince.filter((wallMs) => clock.wallMs() - wallMs > MISSING_ALARM_MS).length;
    this.#synced = missingSince.length === 0 ? state : '';
  }

  #peerIds(): readonly string[] {
    const { live, settings } = this.#parts;
    return live
      .siteSnapshot()
      .nodes.filter(({ nodeId, role, state }) => nodeId !== settings.node && role === 'full' && state !== 'silent')
      .map(({ nodeId }) => nodeId);
  }
}
