/** Who can start a rotation of the site's keys, and the alarm about one that has stopped. */
import { membershipErrors } from '#ops/membership/errors.js';
import { describeRotation } from '#ops/membership/rotate-keys.js';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const STATUS = { ...describeRotation(undefined), hostIds: ['a', 'b'] };

spec('key rotation in the panel', (it) => {
  it('starts only for a second person, for the approved rotation, and with every machine present', async (t) => {
    const panel = await openPanel();
    t.defer(() => panel.server.close());
    const [requester, approver] = [
      await panel.logIn(['securityAdministrator']),
      await panel.logIn(['operations']),
    ];
    const post = (cookie: string, url: string, payload: object) =>
      panel.server.inject({ method: 'POST', url, headers: panel.headers(cookie), payload });
    const requested = await post(requester, '/api/approvals', {
      kind: 'keyRotation',
      subject: '1',
      reason: 'theft',
      hours: 1,
    });
    const approve = (cookie = approver) =>
      post(cookie, `/api/approvals/${requested.json<ApprovalView>().approvalId}/decision`, {
        decision: 'approve',
      });
    const starts = () => panel.store.entries.filter(({ action }) => action === 'operationStarted');

    assert.match((await approve()).body, 'SITE_NOT_MANAGED');
    panel.answers.set('rotationStatus', { ...STATUS, rotation: 2 });
    assert.match((await approve()).body, 'ROTATION_OUT_OF_ORDER');
    panel.answers.set('rotationStatus', STATUS);
    panel.answers.set('checkRotation', () =>
      Promise.reject(membershipErrors.ROTATION_HOST_NOT_READY({ hostId: 'b' })),
    );
    assert.match((await approve()).body, 'ROTATION_HOST_NOT_READY');
    panel.answers.set('checkRotation', null);
    assert.is.not((await approve(requester)).statusCode, 200);
    assert.equal(starts(), []);
    assert.is((await approve()).statusCode, 200);
    assert.equal(
      starts().map(({ detail }) => detail['rotationHosts']),
      ['a b'],
    );
  });

  it('raises an alarm while a rotation is unfinished and not running', async (t) => {
    const panel = await openPanel();
    t.defer(() => panel.server.close());
    await panel.server.ready();
    for (const isUnfinished of [true, false]) {
      panel.answers.set('rotationStatus', { ...STATUS, isUnfinished });
      await panel.tasks.find(({ name }) => name === 'key-rotation')!.run();
      panel.live.start();
      panel.live.stop();
      await panel.clock.advance(1000);
      assert.is(
        panel.live.siteSnapshot().alarms.some(({ code }) => code === 'rotationStopped'),
        isUnfinished,
      );
    }
  });
});
