import { DAY_MS } from '#cluster/base/durations.js';
import {
  findRenewalReason,
  mayPlay,
  planGrantRequest,
} from '#web-admin/features/patients/voicemail/model/standing-grant.js';
import { requestsIn } from '#web-admin/features/recording/recordings/model/access-request.js';
import { exampleAccount } from '#test/support/business/example-access.js';
import { assert, spec } from '#test/support/spec.js';

const NOW = Date.parse('2030-01-01');
const END = Date.parse('2031-01-01');

function createStanding() {
  const listenerIds = ['li'];
  const [request] = requestsIn([
    planGrantRequest({ grantId: 'g', siteId: 's', requesterId: 'wang', mailbox: 'heart', listenerIds }, NOW),
  ]);
  const approval = {
    credentialId: 'first',
    signature: '',
    cosignature: { credentialId: 'second', signature: '' },
  };
  return { ...request!, approval, approverId: 'zhao', listenerIds };
}

spec('a standing grant for voicemail', (it) => {
  it('waits a week for its approval, and allows playback for a year', () => {
    const { grant, record, departments } = createStanding();
    assert.equal([record.state, record.expiresWallMs, departments], ['pending', NOW + 7 * DAY_MS, ['heart']]);
    assert.equal(grant, {
      ...grant,
      kind: 'voicemail',
      actions: ['play'],
      toWallMs: END,
      expiresWallMs: END,
      isBreakGlass: false,
    });
  });

  it('serves a listener who still works in the department, and whose account has not been reset since', () => {
    const may = (changes: object) => mayPlay(exampleAccount('li', changes), createStanding());
    assert.ok(may({}));
    assert.ok(may({ reset: { wallMs: NOW - 1 } }));
    for (const changes of [
      { accountId: 'wang' },
      { isDisabled: true },
      { roles: ['dutyManager'], departments: ['eyes'] },
      { roles: ['auditor'] },
      { reset: { wallMs: NOW } },
    ])
      assert.not(may(changes), JSON.stringify(changes));
  });

  it('needs renewal in its last 14 days, or if the key of either signer is revoked', () => {
    const find = (revokedId: string, nowWallMs = END - 14 * DAY_MS) => {
      const approvers = ['first', 'second', 'other'].map((credentialId) => ({
        credential: { credentialId },
        state: credentialId === revokedId ? 'revoked' : 'pinned',
      }));
      return findRenewalReason(createStanding(), [{ approvers } as never], nowWallMs);
    };
    assert.equal([find('first'), find('second'), find('other')], ['keyRevoked', 'keyRevoked', undefined]);
    assert.is(find('other', END - 14 * DAY_MS + 1), 'expiring');
  });
});
