import { assertApproved } from '#cluster/rules/identity/weaker-checks.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { post } from '#test/support/panel/visit.js';
import { assert, spec } from '#test/support/spec.js';

spec('a stored version that weakens an identity check', { deadlineMs: 30_000 }, (it) => {
  for (const [kind, activate] of [
    ['routing', 'activateRouting'],
    ['flows', 'activateFlows'],
  ] as const)
    it(`cannot be approved by the account that has saved it: ${kind}`, async (t) => {
      const panel = await openPanel();
      t.defer(() => panel.server.close());
      const { cache } = panel.identity.options;
      const author = await panel.logIn(['dutyManager']);
      panel.answers.set(`${kind}Versions`, [{ version: 2, createdBy: cache.accounts.at(-1)!.name }]);
      panel.answers.set(activate, ({ approved }: { approved: string }) => {
        assertApproved(['another number plan'], approved);
      });
      const requester = await panel.logIn(['dutyManager']);
      await post(panel, `/api/${kind}/versions/2/activate`, undefined, requester);
      const path = `/api/approvals/${cache.approvals[0]!.approvalId}/decision`;
      await post(panel, path, { decision: 'approve' }, author);
      assert.is(cache.approvals[0]?.state, 'pending');
      await post(panel, path, { decision: 'approve' }, await panel.logIn(['dutyManager']));
      assert.is(cache.approvals[0]?.state, 'approved');
    });
});
