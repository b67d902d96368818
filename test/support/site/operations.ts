/** Approves and follows operations (drills, backups, restores, promotions) through the panel's API. */
import type { Operation } from '#ops/runner/plan.js';
import type { ApprovalKind } from '#web-admin/auth/model/approval-actions.js';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import type { NodeSealsView } from '#web-admin/features/platform/seals/schemas.js';
import type { PromotionView } from '#web-admin/features/site/promotion/schemas.js';
import { assert, assertRejects } from '../assert.js';
import { failuresOf } from '../box/dr-site.js';
import { notYet, waitFor } from '../wait.js';
import type { PanelSession } from './panel-session.js';

/** Requests an action, checks that the requester cannot approve it, and approves it as the second person. */
export async function requestAndApprove(
  requester: PanelSession,
  approver: PanelSession,
  action: { readonly kind: ApprovalKind; readonly subject: string },
): Promise<void> {
  const { approvalId } = await requester.post<ApprovalView>('approvals', {
    ...action,
    reason: 'test',
    hours: 1,
  });
  const path = `approvals/${approvalId}/decision`;
  await assertRejects(requester.post(path, { decision: 'approve' }), /requester cannot approve/);
  await approver.post(path, { decision: 'approve' });
}

/** Sends a request that needs a second person, approves it, and sends it again. */
export async function sendApproved<T>(
  approver: PanelSession,
  kind: ApprovalKind,
  send: () => Promise<T>,
): Promise<T> {
  await assertRejects(send(), /PANEL_APPROVAL_REQUIRED/);
  const requests = await approver.get<readonly ApprovalView[]>('approvals');
  const { approvalId } = requests.find((one) => one.kind === kind && one.state === 'pending')!;
  await approver.post(`approvals/${approvalId}/decision`, { decision: 'approve' });
  return send();
}

/** Waits until the latest operation of a kind has ended, and asserts that it has passed. */
export async function untilPassed(panel: PanelSession, kind: string): Promise<Operation> {
  const operation = await waitFor(
    `the ${kind} operation has ended`,
    async () => {
      const [latest] = await panel.get<readonly Operation[]>(`operations?kind=${kind}`);
      if (latest?.endedWallMs !== undefined) return latest;
      return notYet(latest?.steps.filter(({ state }) => state !== 'done' && state !== 'pending'));
    },
    { deadlineMs: 60_000, intervalMs: 500 },
  );
  assert.equal([operation.state, ...failuresOf(operation)], ['passed']);
  return operation;
}

/** Two people at the DR node wait until the panel offers the action, approve it and see it pass. */
export async function operateDrSite(
  operator: PanelSession,
  manager: PanelSession,
  action: 'promote' | 'failback',
): Promise<Operation> {
  await waitFor(
    `the panel offers "${action}"`,
    async () => {
      const view = await operator.get<PromotionView>('promotion');
      return (view.action === action && view.refusal === null) || notYet(view);
    },
    { deadlineMs: 40_000, intervalMs: 500 },
  );
  await requestAndApprove(operator, manager, { kind: action, subject: 'd' });
  return untilPassed(manager, action === 'promote' ? 'promotion' : action);
}

/** Returns what any panel has found changed in the store, as `<table> <ID> <problem>`. */
export async function readSealFindings(panel: PanelSession): Promise<readonly string[]> {
  const { nodes } = await panel.get<{ readonly nodes: readonly NodeSealsView[] }>('seals');
  return [
    ...new Set(
      nodes.flatMap(({ findings }) => findings.map(({ table, id, problem }) => `${table} ${id} ${problem}`)),
    ),
  ];
}
