/**
 * The two-person rule. It reads only the identity cache and writes only to this node's journal, so it works without a
 * quorum, a vault or the directory (continuity rule 20).
 */
import { HOUR_MS } from '#cluster/base/durations.js';
import { findSoleFounder, isConfirmed, trustOf } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { panelErrors } from '../errors.js';
import { approvalStateOf } from './approval-state.js';
import type { Identity } from './identity.js';
import type { ApprovalKind, ApprovalRule } from './model/approval-actions.js';

/** How long a request that `withApproval` has filed can be approved and used. */
const VALID_HOURS = 24;

const ownRequest = (): Error =>
  panelErrors.PANEL_APPROVAL_REFUSED({
    problem: 'the requester cannot approve or refuse the request, nor can an author of its subject',
  });

/**
 * Every decision that needs a second person, with its audit action.
 * `approval` stands for the features' approval actions. test/contract/platform/two-people.test.ts needs a case for each entry.
 */
const DECISIONS = {
  approval: 'approvalGiven',
  recording: 'recordingApproved',
  endorsement: 'approvalKeyEndorsed',
  breakGlassReview: 'breakGlassReviewed',
  confirmation: 'accountVouchedFor',
  riskPack: 'riskPackApproved',
  licence: 'licenceVerified',
  article: 'articlePublished',
  followUpPlan: 'followUpPlanApproved',
  fileChange: 'hisFileChangeApproved',
} as const;

export type TwoPersonDecision = keyof typeof DECISIONS;

interface People {
  readonly decision: TwoPersonDecision;
  readonly approverId: string;
  /** The accounts that have asked for the decision or prepared its subject. */
  readonly requesterIds: readonly string[];
  /** The stored request, if its requester must still be entitled to it. */
  readonly request?: ApprovalRecord | undefined;
}

type Refusal = 'samePerson' | 'unconfirmed' | 'sponsor' | 'requesterChanged';

function getRule({ options }: Identity, kind: ApprovalKind): ApprovalRule {
  const rule = options.approvalRules.get(kind);
  if (rule === undefined) throw new TypeError(`no feature declares the approval action ${kind}`);
  return rule;
}

function isStillEntitled(
  identity: Identity,
  requester: AccountRecord | undefined,
  request: ApprovalRecord,
): boolean {
  if (requester === undefined || requester.isDisabled) return false;
  if (requester.reset !== undefined && requester.reset.wallMs >= request.requestedWallMs) return false;
  const roles = identity.options.approvalRules.get(request.kind)?.requesters ?? [];
  return roles.length === 0 || roles.some((role) => requester.roles.includes(role));
}

/** Returns why the approver does not count as a second person. The caller checks the approver's roles. */
export function findRefusal(identity: Identity, people: People): Refusal | undefined {
  const { cache } = identity.options;
  const { decision, approverId, requesterIds, request } = people;
  if (requesterIds.includes(approverId)) return 'samePerson';
  const approver = cache.findAccount(approverId);
  if (approver === undefined || !isConfirmed(approver)) return 'unconfirmed';
  if (request !== undefined && !isStillEntitled(identity, cache.findAccount(request.requestedBy), request))
    return 'requesterChanged';
  const isSponsor = requesterIds
    .flatMap((id) => cache.findAccount(id) ?? [])
    .some((requester) => trustOf(requester).sponsorIds.includes(approverId));
  // A confirmation takes two people besides the owner, so the account's creator may be one of them.
  return isSponsor && decision !== 'confirmation' ? 'sponsor' : undefined;
}

/**
 * Checks that the approver counts as a second person, and audits a refusal.
 * @throws PANEL_NOT_CONFIRMED, PANEL_SPONSOR, PANEL_REQUESTER_CHANGED, or `ownError` for the same person.
 */
export function assertSecondPerson(
  identity: Identity,
  attempt: People & {
    readonly subject: string;
    /** Replaces the decision's audit action. */
    readonly action?: string;
    /** Replaces PANEL_APPROVAL_REFUSED as the error for the requester's own attempt. */
    readonly ownError?: () => Error;
    readonly detail?: Readonly<Record<string, string>>;
  },
): void {
  const why = findRefusal(identity, attempt);
  if (why === undefined) return;
  const {
    approverId,
    action = DECISIONS[attempt.decision],
    ownError = ownRequest,
    subject,
    detail,
  } = attempt;
  identity.audit(approverId, action, subject, 'refused', { ...detail, why });
  if (why === 'samePerson') throw ownError();
  if (why === 'unconfirmed') throw panelErrors.PANEL_NOT_CONFIRMED();
  throw why === 'sponsor' ? panelErrors.PANEL_SPONSOR() : panelErrors.PANEL_REQUESTER_CHANGED();
}

/** Audits the refusal of an account that has none of the roles in effect, and returns its error. */
export function refuseRoles(
  identity: Identity,
  account: AccountRecord,
  subject: string,
  roles: readonly string[],
): Error {
  const isPending = trustOf(account).pendingRoles.some((role) => roles.includes(role));
  identity.audit(
    account.accountId,
    'notAllowed',
    subject,
    'refused',
    isPending ? { why: 'unconfirmed' } : {},
  );
  return isPending
    ? panelErrors.PANEL_NOT_CONFIRMED()
    : panelErrors.PANEL_NOT_ALLOWED({ roles: roles.join(', ') });
}

/** Returns the accounts that cannot decide a request: its requester, and then the authors of its subject. */
export function partiesOf({ requestedBy, details }: ApprovalRecord): readonly string[] {
  return [requestedBy, ...(details['authorIds']?.split(',') ?? [])];
}

export function subjectOf(identity: Identity, { kind, details, summary }: ApprovalRecord): string {
  return details[identity.options.approvalRules.get(kind)?.about ?? 'subject'] ?? summary;
}

/** Returns the request's details for the audit log, so that an entry is readable without the approval itself. */
export function auditDetailOf(identity: Identity, record: ApprovalRecord): Readonly<Record<string, string>> {
  const { kind, summary, reason, requestedBy } = record;
  return {
    kind,
    subject: subjectOf(identity, record),
    summary,
    ...(reason === '' ? {} : { reason }),
    requestedBy: identity.options.cache.nameOf(requestedBy),
  };
}

export function saveApproval({ options: { cache, journal } }: Identity, record: ApprovalRecord): void {
  cache.merge({ approvals: [record] });
  journal.approval(record);
}

interface ExactRequest {
  readonly kind: ApprovalKind;
  /** What the approver sees, and all that the approval is bound to. It is stored unencrypted. */
  readonly subject: string;
  /** The accounts that have prepared the subject. Like the requester, they cannot approve it. */
  readonly authorIds?: readonly string[] | undefined;
}

type NewRequest = ExactRequest & {
  readonly reason: string;
  readonly hours: number;
  readonly name?: string | undefined;
};

export function planRequest(identity: Identity, requestedBy: string, request: NewRequest): ApprovalRecord {
  const { options } = identity;
  const { kind, subject, reason, hours, name, authorIds = [] } = request;
  const others = [...new Set(authorIds)].filter((id) => id !== requestedBy);
  const { about, summary } = getRule(identity, kind);
  const requestedWallMs = Math.floor(options.clock.wallMs());
  return {
    approvalId: options.nextId(),
    revision: 1,
    kind,
    summary: summary(subject),
    reason,
    details: {
      [about ?? 'subject']: subject,
      ...(name !== undefined && { name }),
      ...(others.length > 0 && { authorIds: others.join() }),
    },
    requestedBy,
    requestedWallMs,
    expiresWallMs: requestedWallMs + hours * HOUR_MS,
    state: 'pending',
    decidedBy: null,
    decidedWallMs: null,
    decisionNote: null,
  };
}

export function fileRequest(identity: Identity, requestedBy: string, request: NewRequest): ApprovalRecord {
  const record = planRequest(identity, requestedBy, request);
  saveApproval(identity, record);
  identity.audit(
    requestedBy,
    'approvalRequested',
    record.approvalId,
    'done',
    auditDetailOf(identity, record),
  );
  return record;
}

/** Returns true for an approval with which its requester can now repeat the request. */
export function isUsable(identity: Identity, request: ApprovalRecord): boolean {
  const { kind, state, details, expiresWallMs, decidedBy } = request;
  if (identity.options.approvalRules.get(kind)?.isRepeated !== true || state !== 'approved') return false;
  if (details['usedOn'] !== undefined || identity.options.clock.wallMs() >= expiresWallMs) return false;
  const people = { approverId: decidedBy ?? '', requesterIds: partiesOf(request), request };
  return findRefusal(identity, { decision: 'approval', ...people }) === undefined;
}

/**
 * Runs `work` if a second person has approved exactly this request of this account, and uses up the approval unless
 * `work` fails. Otherwise files the request, which is repeated after its approval. Validate the input first.
 * Anything that runs, loads, mounts or connects to the input belongs in `work`, also if it is only a test (ADR 139).
 * @throws PANEL_APPROVAL_REQUIRED, PANEL_NOT_ALLOWED
 */
export async function withApproval<T>(
  identity: Identity,
  account: AccountRecord,
  { kind, subject, authorIds = [] }: ExactRequest,
  work: (approverId?: string) => T | Promise<T>,
): Promise<T> {
  const { cache, clock, node } = identity.options;
  const { accountId } = account;
  const { requesters, approvers, isAllowedInSetUp } = getRule(identity, kind);
  if (!requesters.some((role) => account.roles.includes(role)))
    throw refuseRoles(identity, account, kind, requesters);
  if (isAllowedInSetUp === true && findSoleFounder(cache.accounts)?.accountId === accountId) {
    identity.audit(accountId, 'approvalWaived', '', 'done', { kind, subject });
    return work();
  }
  const own = cache.approvals
    .filter(
      (one) => one.kind === kind && one.requestedBy === accountId && subjectOf(identity, one) === subject,
    )
    // An account that has edited the subject after the request was filed may be its approver.
    .filter((one) => authorIds.every((id) => partiesOf(one).includes(id)));
  const approved = own.find((one) => isUsable(identity, one));
  if (approved === undefined) {
    const { approvalId, reason } =
      own.find(
        (one) =>
          approvalStateOf(one, clock.wallMs()) === 'pending' && isStillEntitled(identity, account, one),
      ) ?? fileRequest(identity, accountId, { kind, subject, authorIds, reason: '', hours: VALID_HOURS });
    identity.audit(accountId, 'approvalUsed', approvalId, 'refused', { kind, subject, why: 'notApproved' });
    throw panelErrors.PANEL_APPROVAL_REQUIRED({
      approvalId,
      roles: approvers.join(', '),
      ...(reason === '' && { unexplainedApprovalId: approvalId }),
    });
  }
  const { approvalId, revision, details } = approved;
  // Mark it before the work starts, so that a concurrent request cannot use it too.
  saveApproval(identity, { ...approved, revision: revision + 1, details: { ...details, usedOn: node } });
  try {
    const result = await work(approved.decidedBy ?? undefined);
    identity.audit(accountId, 'approvalUsed', approvalId, 'done', { kind, subject });
    return result;
  } catch (error) {
    saveApproval(identity, { ...approved, revision: revision + 2 });
    identity.audit(accountId, 'approvalUsed', approvalId, 'failed', { kind, subject });
    throw error;
  }
}
