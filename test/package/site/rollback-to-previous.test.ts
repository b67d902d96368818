/** An upgrade from the real release 1.4 that is aborted while the pair runs both releases. */
import {
  startPreviousReleaseSite,
  type PreviousReleaseSite,
} from '#test/support/containers/previous-release-site.js';
import { assertConnected, callEmergency } from '#test/support/containers/telephones.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('a rollback to 1.4', { deadlineMs: 480_000 }, (it, before) => {
  let site: PreviousReleaseSite;

  before({ deadlineMs: 1_200_000 }, async (t) => {
    site = await startPreviousReleaseSite(t, 3);
  });

  it('keeps an emergency call connected, locks nobody out and stops no campaign', async () => {
    const { farm, operator } = site;
    const emergency = await callEmergency(farm);
    const operationId = await site.startUpgrade();
    const readOutcome = async () => {
      const { steps, endedWallMs } = await operator.call(
        'GET /api/operations/:operationId',
        undefined,
        operationId,
      );
      if (endedWallMs !== undefined) return JSON.stringify(steps);
      return (
        steps.some(({ id, state }) => id === 'resumeAfterUpgrade:a' && state === 'done') || notYet(steps)
      );
    };
    assert.is(
      await waitFor('one node is upgraded', readOutcome, { deadlineMs: 300_000, intervalMs: 1000 }),
      true,
    );
    // The other node might reject a configuration that the new release has saved.
    const { options } = await operator.call('GET /api/devices');
    const emergencyExternal = { trunkIds: [], number: '120', isDeclined: true };
    await assertRejects(
      operator.call('POST /api/devices/options', { ...options, emergencyExternal }),
      /STORE_CONFIG_LOCKED/,
    );
    await operator.call('POST /api/operations/:operationId/abort', undefined, operationId);
    assert.is((await operator.waitForOperation(operationId)).state, 'aborted');
    await assertConnected(farm, emergency);
    await site.assertInService(site.old);
    await site.assertSealsIntact();
    await site.assertSmsFlow();
  });

  it('allows a second attempt', async () => {
    await site.upgrade();
    await site.assertSealsIntact();
    await site.assertInService(site.current);
    await site.assertSmsFlow();
  });
});
