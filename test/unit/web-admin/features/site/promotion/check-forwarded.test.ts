import { FakeClock } from '#cluster/base/clock.js';
import { fileRequest, saveApproval } from '#web-admin/auth/approvals.js';
import { openPanel, WALL_MS, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

class HurriedClock extends FakeClock {
  override sleep(delayMs: number): Promise<void> {
    return delayMs === 250 ? Promise.resolve() : super.sleep(delayMs);
  }
}

spec('a promotion that another panel forwards', { deadlineMs: 30_000 }, (it) => {
  it('needs an open request and an approver who may decide it', async (t) => {
    const panel: OpenedPanel = await openPanel({
      clock: new HurriedClock({ wallMs: WALL_MS }),
      serve: async (_service, method, params) => panel.operations.commands[method]?.(params),
    });
    t.defer(() => panel.server.close());
    const { identity, server, commands } = panel;
    for (const role of ['operations', 'dutyManager', 'agent']) await panel.logIn([role]);
    const [operator, manager, agent] = identity.options.cache.accounts;
    const headers = {
      ...panel.headers(),
      authorization: `Bearer ${await identity.options.tokens.issuePeer()}`,
    };
    /** Returns whether the node went on to check the preconditions. */
    const forward = async (approver = manager!, more: object = {}): Promise<boolean> => {
      commands.length = 0;
      const params = {
        action: 'promote',
        participants: [operator!.name, approver.name],
        actor: approver.accountId,
        ...more,
      };
      await server.inject({
        method: 'POST',
        url: '/api/peer/command',
        headers,
        payload: { service: 'admin', method: 'startDrOperation', params },
      });
      return commands.some(({ method }) => method === 'drStatus');
    };
    assert.not(await forward(), 'without a request');
    const request = fileRequest(identity, operator!.accountId, {
      kind: 'promote',
      subject: 'd',
      reason: '',
      hours: 1,
    });
    for (const approver of [operator, agent]) assert.not(await forward(approver), approver!.name);
    for (const more of [
      { participants: ['x', 'y'] },
      { actor: 'root' },
      { actor: undefined },
      { actor: null },
      { action: 'promoteOverride' },
    ])
      assert.not(await forward(manager, more), JSON.stringify(more));
    assert.ok(await forward());
    saveApproval(identity, { ...request, revision: 2, state: 'approved' });
    assert.not(await forward(), 'a second time');
  });
});
