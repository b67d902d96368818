/** Statistics of one takeover of an address by this node, for the panel and the audit log. Pure. */
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { TakeoverReport } from '#cluster/contracts/call-control-status.js';

/** Builds the audit entry. Deterministic, because it may be written twice. */
export function auditTakeover(note: TakeoverReport): AuditEntry {
  const { homeNodeId, from, to, generation, isPlanned, kept, lost, tookMs } = note;
  const wallMs = Math.floor(note.atWallMs);
  return {
    entryId: ['takeover', homeNodeId, to, String(generation), String(wallMs)].join('-'),
    node: to,
    wallMs,
    actor: '',
    subject: homeNodeId,
    outcome: 'done',
    action: isPlanned ? 'callsMoved' : 'callsTakenOver',
    detail: { from, to, kept: String(kept), lost: String(lost), tookMs: String(tookMs) },
  };
}
