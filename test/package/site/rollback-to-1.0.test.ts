/** An upgrade from the real release 1.0 that is aborted while the pair runs both releases. */
import { startRelease10Site, type Release10Site } from '#test/support/containers/release-1.0-site.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('a rollback to 1.0', { deadlineMs: 480_000 }, (it, before) => {
  let site: Release10Site;

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await startRelease10Site(t);
  });

  it('locks nobody out, and answers a call', async () => {
    const { a, operator } = site;
    const operationId = await site.startUpgrade();
    const readOutcome = async () => {
      const { steps, endedWallMs } = await operator.call(
        'GET /api/operations/:operationId',
        undefined,
        operationId,
      );
      if (endedWallMs !== undefined) return JSON.stringify(steps);
      return steps.some(({ id, state }) => id === 'selfTestRelease:a' && state === 'done') || notYet(steps);
    };
    assert.is(
      await waitFor('one node is upgraded', readOutcome, { deadlineMs: 300_000, intervalMs: 1000 }),
      true,
    );
    assert.match(await a.run('cat /etc/wardline/pki/business-store-password'), /^calls:/);
    await operator.call('POST /api/operations/:operationId/abort', undefined, operationId);
    assert.is((await operator.waitForOperation(operationId)).state, 'aborted');
    await site.assertInService(site.old);
  });

  it('allows a second attempt', async () => {
    await site.upgrade();
    await site.untilSealed();
    await site.assertInService(site.current);
    await site.assertOwnBusinessLogin();
  });
});
