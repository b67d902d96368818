/**
 * Converts panel entries of the outbox to SQL. A statement may arrive twice or late. An audit entry is therefore
 * inserted once, a revocation time only increases, and an approval is replaced only by a later revision, so a request
 * never undoes its own decision. Between two decisions of the same revision the negative one wins, because "refused"
 * and "withdrawn" sort after "approved".
 */
import type { AuditEntry } from '../../contracts/audit.js';
import type { ApprovalRecord, Revocation } from './identity-port.js';
import type { OutboxEntry } from '../journal-line.js';
import type { Statement } from '../store-port.js';
import type { Seals } from '../seals/seals.js';

/** Journals outlive an upgrade, so add kinds and fields but never change existing ones. */
export interface PanelEntries {
  readonly audit: AuditEntry;
  readonly revocation: Revocation;
  readonly approval: ApprovalRecord;
}

type PanelPlans = {
  readonly [Kind in keyof PanelEntries]: (data: PanelEntries[Kind], seals: Seals) => readonly Statement[];
};

/** For programs other than the panel, which then adds the entry to its log (cluster/audit/replicator.ts). */
export function auditStatement(entry: AuditEntry): Statement {
  const { entryId, node, wallMs, actor, action, subject, outcome, detail } = entry;
  return [
    `INSERT INTO audit_inbox (entry_id, node, wall_ms, actor, action, subject, outcome, detail)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
    entryId,
    node,
    Math.floor(wallMs),
    actor,
    action,
    subject,
    outcome,
    JSON.stringify(detail),
  ];
}

const PLANS: PanelPlans = {
  audit: (entry) => [auditStatement(entry)],
  revocation: ({ subject, beforeWallMs }, seals) => [
    ...seals.planSeal('session_revocations', { subject, before_wall_ms: Math.floor(beforeWallMs) }),
    [
      `INSERT INTO session_revocations (subject, before_wall_ms) VALUES (?, ?)
       ON CONFLICT (subject) DO UPDATE SET before_wall_ms = MAX(before_wall_ms, excluded.before_wall_ms)`,
      subject,
      Math.floor(beforeWallMs),
    ],
  ],
  approval: (record, seals) => [
    ...seals.planSeal('approvals', {
      approval_id: record.approvalId,
      revision: record.revision,
      requested_wall_ms: Math.floor(record.requestedWallMs),
      json: JSON.stringify(record),
    }),
    [
      `INSERT INTO approvals (approval_id, revision, requested_wall_ms, json) VALUES (?, ?, ?, ?)
       ON CONFLICT (approval_id) DO UPDATE SET revision = excluded.revision, json = excluded.json
       WHERE (excluded.revision, json_extract(excluded.json, '$.state'), excluded.json)
         > (approvals.revision, json_extract(approvals.json, '$.state'), approvals.json)`,
      record.approvalId,
      record.revision,
      Math.floor(record.requestedWallMs),
      JSON.stringify(record),
    ],
  ],
};

function isPanelKind(kind: string): kind is keyof PanelEntries {
  return Object.hasOwn(PLANS, kind);
}

/** @throws RangeError if the entry kind is unknown. */
export function planPanelStatements({ kind, data }: OutboxEntry, seals: Seals): readonly Statement[] {
  if (!isPanelKind(kind)) throw new RangeError(`"${kind}" is not a panel entry kind`);
  const plan = PLANS[kind] as (data: object, seals: Seals) => readonly Statement[];
  return plan(data, seals);
}
