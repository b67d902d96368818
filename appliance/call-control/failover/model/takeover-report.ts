/** Statistics of one takeover of an address by this node, for the panel and the audit log. Pure. */
import type { AuditEntry } from '#cluster/contracts/audit.js';

export interface TakeoverReport {
  /** Home node ID of the address. */
  readonly homeNodeId: string;
  /** The previous holder. */
  readonly from: string;
  readonly to: string;
  readonly generation: number;
  readonly atWallMs: number;
  /** False if the holder crashed or stalled rather than being moved by command. */
  readonly isPlanned: boolean;
  /** Number of calls that resumed. */
  readonly kept: number;
  readonly lost: number;
  /** Time from when call control learned of the takeover until the calls resumed. */
  readonly tookMs: number;
}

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
