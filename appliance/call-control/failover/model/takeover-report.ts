/** What became of the calls of an address that came to this node, in numbers: for the panel and the audit. Pure. */
import type { AuditEntry } from '../../../../cluster/store/identity/identity-port.js';

export interface TakeoverNote {
  /** Whose address it is. */
  readonly home: string;
  /** Who had it before. */
  readonly from: string;
  readonly to: string;
  readonly generation: number;
  readonly atWallMs: number;
  /** False: nobody had ordered it, its holder was dead or stood still. */
  readonly isPlanned: boolean;
  /** Calls that go on. */
  readonly kept: number;
  readonly lost: number;
  /** From the moment when call control heard of it until the calls went on. */
  readonly tookMs: number;
}

/** The same entry each time: it may be written twice. */
export function auditTakeover(note: TakeoverNote): AuditEntry {
  const { home, from, to, generation, isPlanned, kept, lost, tookMs } = note;
  const wallMs = Math.floor(note.atWallMs);
  return {
    entryId: ['takeover', home, to, String(generation), String(wallMs)].join('-'),
    node: to,
    wallMs,
    actor: '',
    subject: home,
    outcome: 'done',
    action: isPlanned ? 'callsMoved' : 'callsTakenOver',
    detail: { from, to, kept: String(kept), lost: String(lost), tookMs: String(tookMs) },
  };
}
