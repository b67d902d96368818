import { findErrorCode } from '#test/support/error-code.js';
import { assert, spec } from '#test/support/spec.js';
import { enforce } from '#web-admin/features/recording/recordings/access-rules.js';

spec('the enforcement of the recording policies', { deadlineMs: 30_000 }, (it) => {
  it('refuses and audits what no policy permits', async () => {
    const audited: unknown[] = [];
    const parts = { identity: { audit: (...entry: readonly unknown[]) => audited.push(entry.slice(0, 4)) } };
    const account = { accountId: 'li', roles: ['agent'], departments: [] };
    const question = { action: 'request', departments: [] } as const;
    assert.is(
      await findErrorCode(() => enforce(parts as never, account as never, 'call', question)),
      'PANEL_POLICY_DENIED',
    );
    assert.equal(audited, [['li', 'recordingDenied', 'call', 'refused']]);
  });
});
