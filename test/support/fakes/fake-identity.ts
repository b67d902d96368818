import { FakeClock } from '#cluster/base/clock.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import type { Identity } from '#web-admin/auth/identity.js';

/** The part of `Identity` that the two-person rule uses. A test changes the accounts and approvals in `cache`. */
export function createFakeIdentity(...accounts: AccountRecord[]) {
  const clock = new FakeClock({ wallMs: 5000 });
  const audited: unknown[][] = [];
  const journalled: ApprovalRecord[] = [];
  const approvalRules = new Map<string, object>();
  const cache = {
    accounts,
    approvals: [] as ApprovalRecord[],
    findAccount: (id: string) => accounts.find(({ accountId }) => accountId === id),
    nameOf: (id: string) => id.toUpperCase(),
    merge: ({ approvals: [record] }: { approvals: [ApprovalRecord] }) => {
      const known = cache.approvals.find(({ approvalId }) => approvalId === record.approvalId);
      if (record.revision > (known?.revision ?? 0))
        cache.approvals = [record, ...cache.approvals.filter((one) => one !== known)];
    },
  };
  const identity = {
    audit: (...entry: unknown[]) => audited.push(entry),
    options: {
      node: 'a',
      cache,
      clock,
      approvalRules,
      journal: { approval: (record: ApprovalRecord) => journalled.push(record) },
      nextId: () => `id-${journalled.length}`,
    },
  } as unknown as Identity;
  return { identity, cache, clock, audited, journalled, approvalRules };
}
