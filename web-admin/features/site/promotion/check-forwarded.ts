/** The DR node does not take another panel's word for who has asked for and approved an operation. */
import type { DrAction } from '#ops/dr/contract.js';
import { approvalStateOf } from '#web-admin/auth/approval-state.js';
import { findRefusal } from '#web-admin/auth/approvals.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { mayDecide } from '#web-admin/auth/model/approval-actions.js';
import { panelErrors } from '#web-admin/errors.js';
import { PROMOTION_APPROVALS } from './model/approvals.js';

interface Forwarded {
  readonly action: DrAction;
  /** The account names of the requester and the approver. */
  readonly participants: readonly string[];
  /** The approver's account ID. */
  readonly actor: string;
}

/** A request that was filed a moment ago arrives with the other panel's next snapshot. */
const WAIT_MS = 5000;
const POLL_INTERVAL_MS = 250;

function isApproved(identity: Identity, { action, participants, actor }: Forwarded): boolean {
  const { cache, clock } = identity.options;
  const [requester, approver] = participants.map((name) => cache.findByName(name));
  if (
    participants.length !== 2 ||
    approver?.accountId !== actor ||
    approver.isDisabled ||
    !mayDecide(PROMOTION_APPROVALS[action], approver.roles)
  )
    return false;
  return cache.approvals.some(
    (request) =>
      request.kind === action &&
      request.requestedBy === requester?.accountId &&
      // An approval is recorded only after its operation has started.
      approvalStateOf(request, clock.wallMs()) === 'pending' &&
      findRefusal(identity, {
        decision: 'approval',
        approverId: actor,
        requesterIds: [request.requestedBy],
        request,
      }) === undefined,
  );
}

/** @throws PANEL_APPROVAL_REFUSED unless this node knows an open request that the approver may decide. */
export async function checkForwarded(identity: Identity, forwarded: Forwarded): Promise<void> {
  for (let waitedMs = 0; waitedMs < WAIT_MS; waitedMs += POLL_INTERVAL_MS) {
    if (isApproved(identity, forwarded)) return;
    await identity.options.clock.sleep(POLL_INTERVAL_MS);
  }
  identity.audit('', 'operationStarted', forwarded.action, 'refused', {
    participants: forwarded.participants.join(', '),
  });
  throw panelErrors.PANEL_APPROVAL_REFUSED({
    problem:
      'the DR node knows no such request of these two people; request and approve it in the panel of the DR node',
  });
}
