/** What the alert channels tell approvers. A subject or a reason may name a patient, so neither leaves the panel. */
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';
import { approvalStateOf } from '#web-admin/auth/approval-state.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { CATEGORY_APPROVERS, type ApprovalCategory } from '#web-admin/auth/model/approval-actions.js';
import { requestsIn } from '../../recording/recordings/model/access-request.js';

/** One person's requests of one category and period share a message, so that they cannot flood a channel. */
const PERIOD_MS = 10 * MINUTE_MS;

function findCategory({ options }: Identity, record: ApprovalRecord): ApprovalCategory | undefined {
  // A request for a recording or for voicemail can be decided only once its requester has signed it.
  if (requestsIn([record])[0]?.requesterSignature !== undefined) return 'patientAccess';
  return options.approvalRules.get(record.kind)?.category;
}

/** Returns the parameters of the text `alarm.approvalWaiting`, for each request that can be decided now. */
export function listWaiting(identity: Identity): readonly Record<string, string>[] {
  const { cache, clock } = identity.options;
  return cache.approvals
    .filter((record) => approvalStateOf(record, clock.wallMs()) === 'pending')
    .flatMap((record) => {
      const category = findCategory(identity, record);
      // An act at the console has an alarm of its own.
      if (category === undefined || category === 'console') return [];
      return {
        requester: cache.nameOf(record.requestedBy),
        approvalCategory: category,
        approverRoles: CATEGORY_APPROVERS[category].join(),
        period: String(Math.floor(record.requestedWallMs / PERIOD_MS)),
      };
    });
}
