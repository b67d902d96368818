/**
 * Caches accounts, panel keys, revocations and approvals in memory and in a local file, and refreshes them from the
 * store every two seconds. Logins and requests are checked against this cache, so they work without a quorum, and after
 * a restart without any store (continuity rule 20).
 *
 * Invariant: a change, revocation or decision made on this node is never dropped because the store does not have it
 * yet.
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import { lookupBy } from '#cluster/base/lookup-by.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import type { Log } from '#cluster/base/log.js';
import {
  OVERRIDE_ID_PREFIX,
  type AccountRecord,
  type ApprovalRecord,
  type SnapshotSince,
  type IdentitySnapshot,
  type IdentityPort,
  type PanelNodeRecord,
  type Revocation,
} from '#cluster/store/identity/identity-port.js';
import { ABSOLUTE_MS } from './session-tokens.js';

/** Persistent storage of the cache. It contains password hashes, so its file mode is restrictive. */
export interface CacheFilePort {
  /** Returns undefined if there is no readable file. */
  read(): Promise<IdentitySnapshot | undefined>;
  write(snapshot: IdentitySnapshot): Promise<void>;
}

export interface IdentityCacheOptions {
  readonly store: IdentityPort;
  readonly file: CacheFilePort;
  /** Returns the records that belong to the site's current panels. By default, the cached ones all do. */
  readonly selectTrusted?: (nodes: readonly PanelNodeRecord[]) => Promise<readonly PanelNodeRecord[]>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 2000;
/** How long approvals stay in the cache. No request is valid for longer. */
const APPROVAL_RETENTION_MS = 8 * 24 * 3_600_000;
/**
 * How long session revocations are kept: the maximum session lifetime plus a minute for clock skew. Only wall board
 * sessions last longer, and account-wide revocations, which end those, are never dropped.
 */
const REVOCATION_RETENTION_MS = ABSOLUTE_MS + 60_000;

/** Merges two lists of revocations, keeping the later cut-off for each subject. Pure. */
export function mergeRevocations(
  known: readonly Revocation[],
  more: readonly Revocation[],
): readonly Revocation[] {
  const merged = new Map<string, Revocation>();
  for (const one of [...known, ...more]) {
    const before = merged.get(one.subject);
    if (before === undefined || one.beforeWallMs > before.beforeWallMs) merged.set(one.subject, one);
  }
  return [...merged.values()];
}

/**
 * Orders two versions of an approval. If two partitioned nodes decide at the same revision, a refusal or withdrawal
 * wins over an approval on both. The store applies the same order (plan-panel-statements.ts).
 */
function isLater(one: ApprovalRecord, before: ApprovalRecord): boolean {
  if (one.revision !== before.revision) return one.revision > before.revision;
  if (one.state !== before.state) return one.state > before.state;
  return JSON.stringify(one) > JSON.stringify(before);
}

/** Merges two lists of approvals, keeping the later revision of each, newest request first. Pure. */
export function mergeApprovals(
  known: readonly ApprovalRecord[],
  more: readonly ApprovalRecord[],
): readonly ApprovalRecord[] {
  const merged = new Map<string, ApprovalRecord>();
  for (const one of [...known, ...more]) {
    const before = merged.get(one.approvalId);
    if (before === undefined || isLater(one, before)) merged.set(one.approvalId, one);
  }
  return [...merged.values()].sort((a, b) => b.requestedWallMs - a.requestedWallMs);
}

/**
 * Merges two lists of accounts, keeping the later revision of each, sorted by name. Accounts are never deleted. Pure.
 */
export function mergeAccounts(
  known: readonly AccountRecord[],
  more: readonly AccountRecord[],
): readonly AccountRecord[] {
  const merged = new Map<string, AccountRecord>();
  for (const one of [...known, ...more]) {
    const before = merged.get(one.accountId);
    if (before === undefined || one.revision > before.revision) merged.set(one.accountId, one);
  }
  return [...merged.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Each open page looks up its account at every change of the site. */
const accountsWithId = lookupBy(({ accountId }: AccountRecord) => [accountId]);

const EMPTY: IdentitySnapshot = { accounts: [], nodes: [], revocations: [], approvals: [] };

export class IdentityCache {
  readonly #options: IdentityCacheOptions;
  #data: IdentitySnapshot = EMPTY;
  #written = '';
  readonly #stopping = new AbortController();
  readonly #errorLog: PersistentErrorLog;

  constructor(options: IdentityCacheOptions) {
    this.#options = options;
    this.#errorLog = new PersistentErrorLog(options.clock);
  }

  /** Loads the cache file and starts polling the store, without waiting for it. */
  async open(): Promise<void> {
    this.#data = (await this.#options.file.read()) ?? EMPTY;
    this.#written = JSON.stringify(this.#data);
    await this.#dropUntrustedNodes();
    // Not the change feed: a writer of the store could silence that, and so delay a revocation.
    const loop = { clock: this.#options.clock, signal: this.#stopping.signal, startsNow: true };
    every(POLL_INTERVAL_MS, loop, () => this.refresh());
  }

  stop(): void {
    this.#stopping.abort();
  }

  get accounts(): readonly AccountRecord[] {
    return this.#data.accounts;
  }

  get approvals(): readonly ApprovalRecord[] {
    return this.#data.approvals;
  }

  get revocations(): readonly Revocation[] {
    return this.#data.revocations;
  }

  findAccount(accountId: string): AccountRecord | undefined {
    return accountsWithId(this.#data.accounts, accountId)[0];
  }

  /** Returns the account's display name, or its ID if the account is not in the cache. */
  nameOf(accountId: string): string {
    return this.findAccount(accountId)?.displayName ?? accountId;
  }

  /**
   * Returns the account at `revision` or later, reading it from the store if another node wrote it and the cache is
   * behind. Never rejects: if the store is unavailable, the cached account is returned.
   */
  async findRevision(accountId: string, revision: number): Promise<AccountRecord | undefined> {
    const known = this.findAccount(accountId);
    if ((known?.revision ?? 0) >= revision) return known;
    try {
      const written = await this.#options.store.findAccount(accountId);
      if (written !== undefined) this.merge({ accounts: [written] });
    } catch {
      // The polling loop already logs store failures.
    }
    return this.findAccount(accountId);
  }

  findByName(name: string): AccountRecord | undefined {
    const wanted = name.trim().toLowerCase();
    return this.#data.accounts.find((one) => one.name === wanted);
  }

  findNode(nodeId: string): PanelNodeRecord | undefined {
    return this.#data.nodes.find((one) => one.nodeId === nodeId);
  }

  /** Returns true if a token valid since `validSinceWallMs` has been revoked for any of the subjects. */
  isRevoked(subjects: readonly string[], validSinceWallMs: number): boolean {
    return this.#data.revocations.some(
      ({ subject, beforeWallMs }) => subjects.includes(subject) && validSinceWallMs <= beforeWallMs,
    );
  }

  /** Merges recent changes from this or another node that the local replica of the store may not have yet. */
  merge(more: {
    readonly accounts?: readonly AccountRecord[];
    readonly revocations?: readonly Revocation[];
    readonly approvals?: readonly ApprovalRecord[];
  }): void {
    this.#update({
      ...this.#data,
      accounts: mergeAccounts(this.#data.accounts, more.accounts ?? []),
      revocations: mergeRevocations(this.#data.revocations, more.revocations ?? []),
      approvals: mergeApprovals(this.#data.approvals, more.approvals ?? []),
    });
  }

  /** Reloads from the local replica of the store, which may lag behind the leader. Never rejects. */
  async refresh(): Promise<void> {
    const { store, clock, log } = this.#options;
    const nowWallMs = Math.floor(clock.wallMs());
    const since: SnapshotSince = {
      revokedWallMs: nowWallMs - REVOCATION_RETENTION_MS,
      requestedWallMs: nowWallMs - APPROVAL_RETENTION_MS,
    };
    try {
      const { accounts, nodes, revocations, approvals } = await store.readSnapshot(since);
      this.#update({
        accounts: mergeAccounts(this.#data.accounts, accounts),
        nodes,
        revocations: mergeRevocations(this.#revokedSince(since), revocations),
        approvals: mergeApprovals(this.#data.approvals, approvals).filter(
          (one) =>
            one.requestedWallMs >= since.requestedWallMs || one.approvalId.startsWith(OVERRIDE_ID_PREFIX),
        ),
      });
      this.#errorLog.end();
    } catch (error) {
      if (this.#errorLog.isDue()) log.warn({ err: error }, 'cannot read accounts; using the cached ones');
      await this.#dropUntrustedNodes();
    }
  }

  /** The key of a replaced or removed machine must sign no session here, even while the store cannot be read. */
  async #dropUntrustedNodes(): Promise<void> {
    const cached = this.#data.nodes;
    // Unreadable cluster credentials have their own alarm, and say nothing about the other nodes.
    const nodes = await this.#options.selectTrusted?.(cached).catch(() => undefined);
    if (nodes !== undefined && cached === this.#data.nodes) this.#update({ ...this.#data, nodes });
  }

  #revokedSince({ revokedWallMs }: SnapshotSince): readonly Revocation[] {
    return this.#data.revocations.filter(
      (one) => one.beforeWallMs >= revokedWallMs || this.findAccount(one.subject) !== undefined,
    );
  }

  #update(snapshot: IdentitySnapshot): void {
    this.#data = snapshot;
    const text = JSON.stringify(snapshot);
    if (text === this.#written) return;
    this.#written = text;
    this.#options.file.write(snapshot).catch((error: unknown) => {
      this.#written = '';
      this.#options.log.warn({ err: error }, 'cannot write the account cache');
    });
  }
}
