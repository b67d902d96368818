/** An audit log for route tests: a plain list, whose proofs no vault accepts. test/support/audit has the real one. */
import type { AuditFilter, AuditPort, FoundEntry } from '#cluster/audit/audit-port.js';
import { ACCESS_ACTIONS } from '#cluster/audit/verify-log.js';
import type { FakeIdentityStore } from './fake-identity-store.js';

const LOG_ID = 'a-fake';
const hasNoTree = (): Promise<never> => Promise.reject(new Error('this audit log has no tree'));

export function createFakeAudit({ entries }: FakeIdentityStore): AuditPort {
  const find = (filter: Partial<AuditFilter>): readonly FoundEntry[] =>
    entries
      .map((entry, index) => ({ ...entry, logId: LOG_ID, index, isSigned: true }))
      .filter((entry) =>
        (['actor', 'action', 'subject', 'outcome'] as const).every(
          (key) => (filter[key] ?? entry[key]) === entry[key],
        ),
      )
      .filter(({ detail }) => (filter.patient ?? detail['patient']) === detail['patient'])
      .filter(({ detail }) => (detail['candidates'] ?? '').includes(filter.candidate ?? ''))
      .filter(({ subject }) => filter.subjects?.includes(subject) ?? true)
      .filter(({ action }) => filter.actions?.includes(action) ?? true)
      .filter(({ wallMs }) => wallMs >= (filter.fromWallMs ?? 0) && wallMs < (filter.toWallMs ?? Infinity))
      .filter(({ index }) => index < (filter.before?.index ?? Infinity))
      .reverse()
      .slice(0, filter.limit);
  return {
    getLogId: () => LOG_ID,
    readOwn: (start, count) => ({ size: entries.length, entries: entries.slice(start, start + count) }),
    append: (entry) => void entries.push(entry),
    appendProven: async (entry, fromSize) => ({
      entry,
      index: entries.push(entry) - 1,
      inclusion: [],
      signedHead: {
        head: { logId: LOG_ID, size: entries.length, rootHash: '', wallMs: entry.wallMs },
        signature: { certificate: '', value: '' },
        cosignatures: [],
      },
      consistency: { fromSize, path: [] },
    }),
    proveLog: hasNoTree,
    search: async (filter) => find(filter),
    findAccesses: async (subject) => ({
      accesses: find({ subject }).filter(({ action }) => ACCESS_ACTIONS.includes(action)),
      report: null,
    }),
    verification: { progress: null, report: null, acknowledged: [], failure: null },
    verify: async () => undefined,
    openExport: async () => (async function* () {})(),
    repair: async () => undefined,
    peerHandlers: { cosignAuditHead: hasNoTree, auditHeads: hasNoTree, repairAuditLog: hasNoTree },
  };
}
