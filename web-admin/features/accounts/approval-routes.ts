/** Two persons: one asks, another decides. */
import type { ApprovalRecord, AuditEntry } from '../../../cluster/store/identity/identity-port.js';
import type { ApprovalView } from './api.js';
import type { Body } from '../../http/contract.js';
import { panelErrors } from '../../errors.js';
import {
  APPROVAL_ACTIONS,
  findApprovalAction,
  mayAsk,
  mayDecide,
  type ApprovalAction,
  type ApprovalHands,
} from '../../auth/model/approval-actions.js';
import {
  approvalStateOf,
  nextApprovalState,
  type ApprovalEvent,
  type ApprovalRefusal,
} from '../../auth/approval-state.js';
import { mergeApprovals } from '../../auth/identity-cache.js';
import type { Identity, Session } from '../../auth/identity.js';
import type { RouteBook, RouteParts } from '../../http/route-registry.js';

const HOUR_MS = 3_600_000;

const REFUSALS: Readonly<Record<ApprovalRefusal, string>> = {
  samePerson: 'whoever asks cannot approve or refuse it',
  notRequester: 'only whoever asked can withdraw it',
  decided: 'it is decided already',
  expired: 'its time is over',
};
const AUDITED = {
  approve: 'approvalGiven',
  refuse: 'approvalRefused',
  withdraw: 'approvalWithdrawn',
} as const;

function subjectOf({ kind, details, sentence }: ApprovalRecord): string {
  return details[findApprovalAction(kind)?.about ?? ''] ?? sentence;
}

function viewApproval(identity: Identity, record: ApprovalRecord, nowWallMs: number): ApprovalView {
  const { approvalId, revision, kind, reason, requestedBy, requestedWallMs, expiresWallMs } = record;
  const { decidedBy, decidedWallMs, decisionNote } = record;
  const { book } = identity.options;
  return {
    approvalId,
    revision,
    kind,
    reason,
    requestedBy,
    requestedWallMs,
    expiresWallMs,
    decidedBy,
    decidedWallMs,
    decisionNote,
    state: approvalStateOf(record, nowWallMs),
    subject: subjectOf(record),
    requestedByName: book.nameOf(requestedBy),
    decidedByName: decidedBy === null ? null : book.nameOf(decidedBy),
  };
}

/** For the audit, which is read when the approval itself is no longer looked at. */
function tellRecord({ options }: Identity, record: ApprovalRecord): Readonly<Record<string, string>> {
  const { kind, sentence, reason, requestedBy } = record;
  return {
    kind,
    subject: subjectOf(record),
    sentence,
    reason,
    requestedBy: options.book.nameOf(requestedBy),
  };
}

function handsOf({ orders, peers, settings, live }: RouteParts): ApprovalHands {
  return {
    isNode: (id) => live.picture().nodes.some(({ nodeId }) => nodeId === id),
    orderNode: (id, method) =>
      id === settings.node ? orders.ask('node', method) : peers.order(id, 'node', method, {}),
  };
}

/** @throws PANEL_NOT_ALLOWED, PANEL_NOT_FOUND */
function planRequest(
  { kind, subject, reason, hours }: Body<'POST /api/approvals'>,
  { account }: Session,
  hands: ApprovalHands,
): Omit<ApprovalRecord, 'approvalId' | 'requestedWallMs' | 'expiresWallMs'> & { readonly hours: number } {
  const action: ApprovalAction = APPROVAL_ACTIONS[kind];
  if (!mayAsk(kind, account.roles)) throw panelErrors.PANEL_NOT_ALLOWED({ roles: action.asks.join(', ') });
  const { about, sentence, isKnown } = action;
  if (isKnown?.(subject, hands) === false)
    throw panelErrors.PANEL_NOT_FOUND({ what: about ?? 'subject', id: subject });
  return {
    revision: 1,
    kind,
    sentence: sentence(subject),
    reason,
    requestedBy: account.accountId,
    hours,
    details: about === undefined ? {} : { [about]: subject },
    state: 'pending',
    decidedBy: null,
    decidedWallMs: null,
    decisionNote: null,
  };
}

/** @throws PANEL_NOT_FOUND for an action of another release: it would be approved, and nobody would carry it out */
function getAction({ kind }: ApprovalRecord): ApprovalAction {
  const action = findApprovalAction(kind);
  if (action === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'action', id: kind });
  return action;
}

export function addApprovalRoutes(book: RouteBook, parts: RouteParts): void {
  addReading(book, parts);
  const { identity, clock } = parts;
  const hands = handsOf(parts);
  /** Approved, and being carried out: nobody decides anything else meanwhile. */
  const underWay = new Set<string>();
  const { book: known, journal, nextId } = identity.options;
  const keep = (record: ApprovalRecord): void => {
    known.learn({ approvals: [record] });
    journal.approval(record);
  };
  const auditDecision = (
    record: ApprovalRecord,
    by: string,
    decision: keyof typeof AUDITED,
    outcome: AuditEntry['outcome'],
    more: Readonly<Record<string, string>> = {},
  ): void => {
    const detail = { ...tellRecord(identity, record), ...more };
    identity.audit(by, AUDITED[decision], record.approvalId, outcome, detail);
  };
  /** Before it counts as approved: what could not be done can be approved again. */
  const carryOut = async (record: ApprovalRecord, by: string): Promise<void> => {
    const { approvalId } = record;
    underWay.add(approvalId);
    try {
      await getAction(record).carryOut?.(subjectOf(record), hands);
    } catch (error) {
      auditDecision(record, by, 'approve', 'failed');
      throw error;
    } finally {
      underWay.delete(approvalId);
    }
  };
  book.add('POST /api/approvals', ({ body, session }) => {
    const requestedWallMs = Math.floor(clock.wallMs());
    const { hours, ...planned } = planRequest(body, session, hands);
    const expiresWallMs = requestedWallMs + hours * HOUR_MS;
    const record: ApprovalRecord = { ...planned, approvalId: nextId(), requestedWallMs, expiresWallMs };
    keep(record);
    const detail = tellRecord(identity, record);
    identity.audit(record.requestedBy, 'approvalRequested', record.approvalId, 'done', detail);
    return viewApproval(identity, record, requestedWallMs);
  });
  book.add('POST /api/approvals/:approvalId/decision', async ({ params, body, session }) => {
    const record = known.approvals.find((one) => one.approvalId === params.approvalId);
    if (record === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'request', id: params.approvalId });
    if (underWay.has(record.approvalId))
      throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: REFUSALS.decided });
    const { accountId: by, roles } = session.account;
    const { decision: kind, note = '' } = body;
    const { approves } = getAction(record);
    if (kind !== 'withdraw' && !mayDecide(record.kind, roles))
      throw panelErrors.PANEL_NOT_ALLOWED({ roles: approves.join(', ') });
    const event: ApprovalEvent =
      kind === 'withdraw' ? { kind, by } : { kind, by, note: note === '' ? null : note };
    const step = nextApprovalState(record, event, clock.wallMs());
    if (step.refusal !== undefined) {
      auditDecision(record, by, kind, 'refused', { why: step.refusal });
      throw panelErrors.PANEL_APPROVAL_REFUSED({ problem: REFUSALS[step.refusal] });
    }
    if (kind === 'approve') await carryOut(step.record, by);
    keep(step.record);
    auditDecision(record, by, kind, 'done');
    return viewApproval(identity, step.record, clock.wallMs());
  });
}

function addReading(book: RouteBook, { identity, clock }: RouteParts): void {
  const { book: known, store } = identity.options;
  book.add('GET /api/approvals', async ({ query: { before, limit } }) => {
    const wallMs = before ?? Number.MAX_SAFE_INTEGER;
    const older = await store.findApprovals(wallMs, limit).catch((error: unknown) => {
      // What waits is known without a store; whoever asks for what was before is told that it cannot be read.
      if (before !== undefined) throw error;
      return [];
    });
    const recent = known.approvals.filter(({ requestedWallMs }) => requestedWallMs < wallMs);
    const found = mergeApprovals(recent, older).slice(0, limit);
    return found.map((record) => viewApproval(identity, record, clock.wallMs()));
  });
  book.add('GET /api/audit', async ({ query }) => {
    const { before: wallMs = Number.MAX_SAFE_INTEGER, beforeId: entryId = '', limit } = query;
    const entries = await store.findAudit({ wallMs, entryId }, limit);
    return entries.map((entry) => ({ ...entry, actorName: known.nameOf(entry.actor) }));
  });
}
