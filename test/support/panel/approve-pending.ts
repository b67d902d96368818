import { saveApproval } from '#web-admin/auth/approvals.js';
import { assert } from '../assert.js';
import type { OpenedPanel } from './open-panel.js';
import { post } from './visit.js';

/** Approves like `approvePending`, as if the store had had no quorum: each request is left for its requester to repeat. */
export async function approveUnkept(panel: OpenedPanel): Promise<void> {
  for (const record of panel.identity.options.cache.approvals.filter(({ state }) => state === 'pending'))
    saveApproval(panel.identity, {
      ...record,
      revision: record.revision + 1,
      details: { ...record.details, digest: '' },
    });
  await approvePending(panel);
}

/** Approves every pending request of an in-memory panel as a new, confirmed user. Fails if there is none. */
export async function approvePending(panel: OpenedPanel): Promise<void> {
  const pending = panel.identity.options.cache.approvals.filter(
    ({ state, expiresWallMs }) => state === 'pending' && expiresWallMs > panel.clock.wallMs(),
  );
  assert.ok(pending.length > 0, 'a request is pending');
  for (const { kind, approvalId } of pending) {
    const cookie = await panel.logIn(
      panel.identity.options.approvalRules.get(kind)?.approvers.slice(0, 1) ?? [],
    );
    const { body } = await post(
      panel,
      `/api/approvals/${approvalId}/decision`,
      { decision: 'approve' },
      cookie,
    );
    assert.is(body.state, 'approved', JSON.stringify(body));
  }
}
