/** An in-memory identity store. A test can make it unavailable. */
import type { AuditEntry } from '#cluster/contracts/audit.js';
import { clusterErrors } from '#cluster/errors.js';
import type {
  AccountRecord,
  ApprovalRecord,
  SnapshotSince,
  IdentitySnapshot,
  IdentityJournalPort,
  IdentityPort,
  PanelNodeRecord,
  Revocation,
} from '#cluster/store/identity/identity-port.js';
import { mergeApprovals } from '#web-admin/auth/identity-cache.js';

export class FakeIdentityStore implements IdentityPort, IdentityJournalPort {
  isUnavailable = false;
  /** The accounts that a stale replica returns; undefined when the replica is up to date. */
  oldCopy: readonly AccountRecord[] | undefined;
  readonly accounts = new Map<string, AccountRecord>();
  readonly nodes = new Map<string, PanelNodeRecord>();
  readonly revocations: Revocation[] = [];
  readonly approvals: ApprovalRecord[] = [];
  readonly entries: AuditEntry[] = [];

  async readSnapshot({ revokedWallMs, requestedWallMs }: SnapshotSince): Promise<IdentitySnapshot> {
    this.#refuse();
    const revocations = this.revocations.filter(
      (one) => one.beforeWallMs >= revokedWallMs || this.accounts.has(one.subject),
    );
    const approvals = this.approvals.filter((one) => one.requestedWallMs >= requestedWallMs);
    return {
      accounts: this.oldCopy ?? [...this.accounts.values()],
      nodes: [...this.nodes.values()],
      revocations,
      approvals,
    };
  }

  async findAccount(accountId: string): Promise<AccountRecord | undefined> {
    this.#refuse();
    return this.accounts.get(accountId);
  }

  async addFirst(account: AccountRecord): Promise<boolean> {
    return this.accounts.size === 0 && this.add(account);
  }

  async add(account: AccountRecord): Promise<boolean> {
    this.#refuse();
    if (this.accounts.has(account.accountId)) return false;
    if ([...this.accounts.values()].some(({ name }) => name === account.name)) return false;
    this.accounts.set(account.accountId, account);
    return true;
  }

  async replace(account: AccountRecord): Promise<boolean> {
    this.#refuse();
    if (this.accounts.get(account.accountId)?.revision !== account.revision - 1) return false;
    this.accounts.set(account.accountId, account);
    return true;
  }

  async putNode(node: PanelNodeRecord): Promise<void> {
    this.#refuse();
    this.nodes.set(node.nodeId, node);
  }

  async findApprovals(beforeWallMs: number, limit: number): Promise<readonly ApprovalRecord[]> {
    this.#refuse();
    const found = mergeApprovals([], this.approvals);
    return found.filter(({ requestedWallMs }) => requestedWallMs < beforeWallMs).slice(0, limit);
  }

  audit(entry: AuditEntry): void {
    this.entries.push(entry);
  }

  revoke(revocation: Revocation): void {
    this.revocations.push(revocation);
  }

  approval(record: ApprovalRecord): void {
    this.approvals.push(record);
  }

  #refuse(): void {
    if (this.isUnavailable) throw clusterErrors.STORE_NO_LEADER({ host: 'fake', port: 0 });
  }
}
