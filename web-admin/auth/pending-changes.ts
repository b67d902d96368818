/**
 * Applies a change when a second person approves it (docs/adr/0193). The request that needed the approval is kept, encrypted,
 * and is then sent to this panel again in its requester's name. It therefore passes every check that it would pass by hand.
 */
import { randomUUID } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { Store } from '#cluster/store/store.js';
import { sessionOf } from './api-keys.js';
import { auditDetailOf, isUsable, saveApproval } from './approvals.js';
import type { Identity, Session } from './identity.js';
import { decideOutcome } from './model/change-outcome.js';

export interface Change {
  readonly method: string;
  readonly url: string;
  readonly body: unknown;
  readonly revision: string | undefined;
}

/** Sends a request to this panel. `pass` stands for the requester's session while it lasts. */
export type SendChange = (
  change: Change & { readonly host: string },
  pass: string,
) => Promise<{ readonly status: number; readonly body: string }>;

interface Parts {
  readonly identity: Identity;
  readonly store: Store;
  readonly dataKey: DataKeyPort;
}

const FIELD = 'pending_changes.sealed';
/** Short, so that a request without a quorum is still filed before the page gives up. */
const DEADLINE_MS = 3000;
/** Longer than the slowest change. It matters only if a panel dies between its claim and the change. */
const CLAIM_MS = 2 * MINUTE_MS;
const CLAIM = `UPDATE pending_changes SET claim = ?2, claimed_wall_ms = ?3
  WHERE approval_id = ?1 AND digest = ?4 AND IFNULL(claimed_wall_ms, 0) <= ?3 - ${String(CLAIM_MS)}`;

/** The settings that a URL concerns, such as `sms`. */
const areaOf = (url: string): string => url.split(/[/?]/)[2] ?? '';

export class PendingChanges {
  readonly #identity: Identity;
  readonly #store: Store;
  readonly #dataKey: DataKeyPort;
  readonly #send: SendChange;
  readonly #passes = new Map<string, string>();

  constructor({ identity, store, dataKey }: Parts, send: SendChange) {
    this.#identity = identity;
    this.#store = store.within(DEADLINE_MS);
    this.#dataKey = dataKey;
    this.#send = send;
  }

  /**
   * Keeps the request that has filed an approval, instead of any earlier one with the same subject.
   * @returns False if the requester must repeat it after the approval: to get a download, or because the store has no quorum.
   */
  async keep(
    approvalId: string,
    change: Change,
    { host, page }: Record<'host' | 'page', string>,
  ): Promise<boolean> {
    const { approvalRules, clock } = this.#identity.options;
    const { kind = '', details } = this.#find(approvalId) ?? {};
    if (approvalRules.get(kind)?.isApplied !== true || !this.#dataKey.isLoaded) return false;
    const [request = ''] = this.#hashes(change);
    if (details?.['request'] === request) return true;
    // The digest is stored unencrypted, so the salt keeps it from revealing a password.
    const json = JSON.stringify({ ...change, host, salt: randomUUID() });
    const digest = sha256Of(json);
    const sql =
      'INSERT OR IGNORE INTO pending_changes (approval_id, digest, sealed, wall_ms) VALUES (?, ?, ?, ?)';
    const isStored = await this.#store
      .writeOnce([[sql, approvalId, digest, this.#dataKey.encrypt(FIELD, json), nowOf(clock)]])
      .then(
        () => true,
        () => false,
      );
    if (this.#find(approvalId)?.state !== 'pending') return false;
    // Without a digest, an earlier request is not applied in place of one that could not be stored.
    this.#note(
      approvalId,
      isStored ? { digest, request, area: areaOf(change.url), page } : { digest: '', request: '' },
    );
    return isStored;
  }

  findSession(pass: string): Session | undefined {
    const { cache, clock } = this.#identity.options;
    const account = cache.findAccount(this.#passes.get(pass) ?? '');
    return account && sessionOf(account, clock.wallMs());
  }

  /** Does nothing unless the approval is usable and has a kept request, or while another panel applies it. */
  async apply(approvalId: string): Promise<void> {
    const record = this.#find(approvalId);
    if (record === undefined || !this.#isDue(record)) return;
    const [pass, claim, digest = ''] = [randomUUID(), randomUUID(), record.details['digest']];
    await this.#store.write([[CLAIM, approvalId, claim, nowOf(this.#identity.options.clock), digest]]);
    const [row] = await this.#store.read([
      'SELECT sealed, claim FROM pending_changes WHERE approval_id = ? AND digest = ?',
      approvalId,
      digest,
    ]);
    if (row !== undefined && row.claim !== claim) return;
    // The approval is sealed and the row is not, so only the digest shows that the requester has sent this request.
    const json = row && this.#dataKey.findDecrypted(FIELD, row.sealed);
    if (json === undefined || sha256Of(json) !== digest) {
      this.#note(approvalId, { digest: '' });
      return;
    }
    this.#passes.set(pass, record.requestedBy);
    const response = await this.#send(JSON.parse(json) as Parameters<SendChange>[0], pass).finally(() =>
      this.#passes.delete(pass),
    );
    await this.#finish(record, response);
  }

  /** Applies what a panel has approved just before it failed, or while the store had no quorum. */
  async applyDue(): Promise<void> {
    for (const { approvalId } of this.#identity.options.cache.approvals.filter((one) => this.#isDue(one)))
      await this.apply(approvalId);
  }

  /** For a client that repeats its request after the approval: returns the response of the applied change, once. */
  async takeResponse(accountId: string, change: Change): Promise<string | undefined> {
    const record = this.#listRepeatable(change.url).find(
      ({ requestedBy, details }) =>
        requestedBy === accountId && this.#hashes(change).includes(details['request'] ?? ''),
    );
    if (record === undefined) return undefined;
    this.#note(record.approvalId, { area: '' });
    const [row] = await this.#store.readLatest([
      "SELECT sealed FROM pending_changes WHERE approval_id = ? AND digest = ''",
      record.approvalId,
    ]);
    return row && this.#dataKey.findDecrypted(FIELD, row.sealed);
  }

  /** A later write may have undone an applied change. The same request is then a new wish, and no repetition. */
  noteWrite(url: string): void {
    for (const { approvalId } of this.#listRepeatable(url)) this.#note(approvalId, { area: '' });
  }

  async #finish(record: ApprovalRecord, { status, body }: Awaited<ReturnType<SendChange>>): Promise<void> {
    const { approvalId, requestedBy } = record;
    const { node, clock } = this.#identity.options;
    const error = status === 200 ? undefined : (JSON.parse(body) as { error: { code: string } }).error;
    const outcome = decideOutcome(error, this.#find(approvalId)?.details['usedOn'] !== undefined);
    if (outcome === undefined) return;
    const receipt = 'INSERT INTO pending_changes (approval_id, digest, sealed, wall_ms) VALUES (?, ?, ?, ?)';
    // If this fails, the rows expire.
    await this.#store
      .write([
        ['DELETE FROM pending_changes WHERE approval_id = ?', approvalId],
        ...(error
          ? []
          : [[receipt, approvalId, '', this.#dataKey.encrypt(FIELD, body), nowOf(clock)] as const]),
      ])
      .catch(() => undefined);
    // After a failure the requester may correct what the approval does not cover, such as a password.
    this.#note(approvalId, {
      outcome,
      ...(outcome === 'failed' ? { problem: error?.code ?? '' } : { usedOn: node }),
    });
    if (outcome === 'applied') return;
    const detail = { ...auditDetailOf(this.#identity, record), why: error?.code ?? '' };
    this.#identity.audit(requestedBy, 'approvalNotApplied', approvalId, 'failed', detail);
  }

  #isDue(record: ApprovalRecord): boolean {
    const { digest = '', outcome } = record.details;
    return digest !== '' && outcome === undefined && isUsable(this.#identity, record);
  }

  #listRepeatable(url: string): readonly ApprovalRecord[] {
    const { cache, clock } = this.#identity.options;
    return cache.approvals.filter(
      ({ details, expiresWallMs }) =>
        details['outcome'] === 'applied' && details['area'] === areaOf(url) && clock.wallMs() < expiresWallMs,
    );
  }

  #hashes(change: Change): readonly string[] {
    return this.#dataKey.hashes(`pending change ${JSON.stringify(change)}`);
  }

  #find(approvalId: string): ApprovalRecord | undefined {
    return this.#identity.options.cache.approvals.find((one) => one.approvalId === approvalId);
  }

  #note(approvalId: string, details: ApprovalRecord['details']): void {
    const record = this.#find(approvalId);
    if (record === undefined) return;
    saveApproval(this.#identity, {
      ...record,
      revision: record.revision + 1,
      details: { ...record.details, ...details },
    });
  }
}
