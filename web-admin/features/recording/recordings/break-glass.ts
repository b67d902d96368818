/**
 * Raises an alarm for each break-glass access until a security administrator has reviewed it. Editing the store cannot
 * clear the alarm: the vaults report these accesses from their own journals, and a review counts only if a panel signed
 * it. An access to a patient's medical record involves no vault, so only the store and the audit log know of it.
 */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { findSigner, signValue, type Signature } from '#cluster/pki/signature.js';
import { trustOf } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord, ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { assertSecondPerson, findRefusal, refuseRoles } from '#web-admin/auth/approvals.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import {
  APPROVER_ROLES,
  KINDS,
  REQUEST_READER_ROLES,
  requestsIn,
  reviewIdOf,
} from './model/access-request.js';
import { readBreakGlassRecords } from './request-store.js';
import { BreakGlassView, requestParams } from './schemas.js';

const PURPOSE = 'break-glass review';

type Access = Omit<BreakGlassView, 'requesterName' | 'mayReview'>;

export class BreakGlassMonitor {
  readonly #parts: Parts;
  /** By grant ID. An access stays here even if its source later omits it. */
  readonly #accesses = new Map<string, Access>();
  /** The IDs of the review records whose signature is valid. */
  readonly #reviews = new Set<string>();
  /** Set once the store has been asked for the reviews that are too old for the identity cache. */
  #ca: string | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Reads the store. Never rejects. */
  async refresh(): Promise<void> {
    const { seals, credentials, log } = this.#parts;
    try {
      const { ca } = await credentials();
      this.#note(await readBreakGlassRecords(seals).finally(() => (this.#ca = ca)));
    } catch (error) {
      log.debug({ err: error }, 'cannot read the break-glass reviews');
    }
  }

  unreviewed(): readonly Access[] {
    const { vaults, identity } = this.#parts;
    if (this.#ca === undefined) return [];
    for (const access of vaults.all.flatMap(({ status }) => status?.breakGlass ?? []))
      if (!this.#accesses.has(access.grantId))
        this.#accesses.set(access.grantId, { ...access, reason: null });
    this.#note(identity.options.cache.approvals);
    return [...this.#accesses.values()].filter(({ grantId }) => !this.#reviews.has(reviewIdOf(grantId)));
  }

  #note(records: readonly ApprovalRecord[]): void {
    for (const record of records)
      if (record.kind === KINDS.review && !this.#reviews.has(record.approvalId) && this.#isSigned(record))
        this.#reviews.add(record.approvalId);
    for (const { kind, approvalId, requestedBy, requestedWallMs, reason, details } of records)
      if (kind === KINDS.recordBreakGlass)
        this.#accesses.set(approvalId, {
          grantId: approvalId,
          requesterId: requestedBy,
          callId: details['call'] ?? '',
          wallMs: requestedWallMs,
          reason,
          isPatientRecord: true,
        });
    for (const { record, grant, approval } of requestsIn(
      records.filter(({ kind }) => kind === KINDS.breakGlass),
    )) {
      if (approval === undefined) continue;
      const { grantId, requesterId, reason } = grant;
      const known = this.#accesses.get(grantId);
      const access = known ?? {
        grantId,
        requesterId,
        callId: record.summary,
        wallMs: record.requestedWallMs,
      };
      this.#accesses.set(grantId, { ...access, reason });
    }
  }

  #isSigned({ approvalId, decidedBy, details }: ApprovalRecord): boolean {
    const { certificate = '', value = '' } = details;
    const signature: Signature = { certificate, value };
    return findSigner(this.#ca ?? '', PURPOSE, { approvalId, decidedBy }, signature)?.service === 'admin';
  }
}

async function saveReview(parts: Parts, access: Access, decidedBy: string, note: string): Promise<void> {
  const { identity, clock, credentials } = parts;
  const { cache, journal } = identity.options;
  const approvalId = reviewIdOf(access.grantId);
  const nowWallMs = Math.floor(clock.wallMs());
  // The review must replace any record with an invalid signature, whatever revision that one claims.
  const forged = cache.approvals.find((one) => one.approvalId === approvalId);
  const record: ApprovalRecord = {
    approvalId,
    revision: Math.max(nowWallMs, (forged?.revision ?? 0) + 1),
    kind: KINDS.review,
    summary: access.callId,
    reason: '',
    details: { ...signValue(await credentials(), PURPOSE, { approvalId, decidedBy }) },
    requestedBy: access.requesterId,
    requestedWallMs: nowWallMs,
    expiresWallMs: nowWallMs,
    state: 'approved',
    decidedBy,
    decidedWallMs: nowWallMs,
    decisionNote: null,
  };
  cache.merge({ approvals: [record] });
  journal.approval(record);
  identity.audit(decidedBy, 'breakGlassReviewed', access.callId, 'done', {
    grantId: access.grantId,
    requestedBy: cache.nameOf(access.requesterId),
    note,
  });
}

function peopleOf({ requesterId }: Access, approverId: string) {
  return { decision: 'breakGlassReview', approverId, requesterIds: [requesterId] } as const;
}

/** The administrator who created an agent's account cannot review its accesses, so the other approvers may. */
function hasReviewerRole({ options }: Identity, { roles }: AccountRecord, { requesterId }: Access): boolean {
  const requester = options.cache.findAccount(requesterId);
  const isSponsored = requester !== undefined && trustOf(requester).sponsorIds.length > 0;
  return (isSponsored ? APPROVER_ROLES : ['securityAdministrator']).some((role) => roles.includes(role));
}

export function setUpBreakGlass(parts: Parts) {
  const { schedule, live } = parts;
  const monitor = new BreakGlassMonitor(parts);
  schedule({
    name: 'break-glass',
    topics: ['approvals'],
    run: () => monitor.refresh(),
  });
  live.addAlarms(() => {
    const accesses = monitor.unreviewed();
    if (accesses.length === 0) return [];
    // Wallboards show alarms, so this one names neither the user nor the call.
    const params = { count: String(accesses.length) };
    const sinceWallMs = Math.min(...accesses.map(({ wallMs }) => wallMs));
    return [{ code: 'breakGlass', severity: 'warning', params, sinceWallMs }];
  });
  return { monitor };
}

const route = routeWith<Parts, ReturnType<typeof setUpBreakGlass>>();

export const breakGlassRoutes = {
  'GET /api/break-glass': route({
    summary: 'List the break-glass accesses that have not been reviewed',
    access: REQUEST_READER_ROLES,
    response: frozen(Type.Array(BreakGlassView)),
    async handle({ identity, monitor, account }) {
      await monitor.refresh();
      const { cache } = identity.options;
      return monitor.unreviewed().map((one) => ({
        ...one,
        requesterName: cache.nameOf(one.requesterId),
        mayReview:
          hasReviewerRole(identity, account, one) &&
          findRefusal(identity, peopleOf(one, account.accountId)) === undefined,
      }));
    },
  }),
  'POST /api/break-glass/:requestId/review': route({
    summary: "Review another user's break-glass access, which clears its alarm",
    access: APPROVER_ROLES,
    params: requestParams,
    body: Type.Object({ note: text(500, requestHints.note500.en) }, strict),
    async handle({ parts, identity, monitor, account, params, body }) {
      const { accountId } = account;
      await monitor.refresh();
      const access = monitor.unreviewed().find(({ grantId }) => grantId === params.requestId);
      if (access === undefined)
        throw requestErrors.PANEL_NOT_FOUND({ what: 'unreviewed access', id: params.requestId });
      if (!hasReviewerRole(identity, account, access))
        throw refuseRoles(identity, account, access.grantId, ['securityAdministrator']);
      assertSecondPerson(identity, { ...peopleOf(access, accountId), subject: access.callId });
      await saveReview(parts, access, accountId, body.note);
    },
  }),
};
