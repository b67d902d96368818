/** The golden decision table of the Cedar policies. Review any change to it carefully. */
import { ROLES } from '#cluster/schema/roles.js';
import type { AccessRequest } from '#web-admin/features/recording/recordings/model/access-request.js';
import { loadPolicy, type Question } from '#web-admin/features/recording/recordings/policy.js';
import { assert, spec } from '#test/support/spec.js';
import { createGrant } from '#test/support/vault/test-approver.js';

const NOW = 1_800_000_000_000;
const [CO, DM, SV, SA] = ['complianceOfficer', 'dutyManager', 'supervisor', 'securityAdministrator'];

type Changes = Partial<AccessRequest['grant']> & {
  readonly approver?: string | null;
  readonly isSigned?: boolean;
  readonly revokedBy?: string;
  readonly department?: string;
};

/** By default, the asking account `me` requested an export from its own department, and `other` approved it. */
function ask(action: Question['action'], changes: Changes = {}): Question {
  const { approver = 'other', isSigned = true, revokedBy, department = 'reception', ...terms } = changes;
  const departments = [department];
  if (action === 'request' || action === 'requestExport' || action === 'breakGlass')
    return { action, departments };
  const request = {
    grant: createGrant(NOW, { requesterId: 'me', actions: ['play', 'export'], ...terms }),
    record: { decidedBy: approver ?? 'refuser' },
    approval: approver === null ? undefined : { credentialId: '', signature: '' },
    requesterSignature: isSigned ? { credentialId: '', signature: '' } : undefined,
    revokedBy,
  } as AccessRequest;
  return { action, departments, request, nowWallMs: NOW };
}

const TABLE: readonly (readonly [string, Question, readonly string[]])[] = [
  ['request in own department', ask('request'), [CO, DM, SV]],
  ['request in another department', ask('request', { department: 'billing' }), [CO, DM]],
  ['request across all departments', { action: 'request', departments: [] }, [CO, DM]],
  ['request an export', ask('requestExport'), [CO]],
  ['break glass in own department', ask('breakGlass'), [CO, DM, SV]],
  ['break glass in another department', ask('breakGlass', { department: 'billing' }), [CO, DM]],
  ["approve another user's request", ask('approve', { requesterId: 'other' }), [CO, DM, SA]],
  ['approve own request', ask('approve'), []],
  ["approve another user's break-glass", ask('approve', { requesterId: 'other', isBreakGlass: true }), []],
  ["revoke another user's grant", ask('revoke', { requesterId: 'other' }), [CO, DM, SA]],
  ['revoke own grant', ask('revoke'), ROLES],
  ['play with a grant', ask('play'), [CO, DM, SV]],
  ['play after leaving the department', ask('play', { department: 'billing' }), [CO, DM]],
  ['play without an approval', ask('play', { approver: null }), []],
  ["play without the requester's signature", ask('play', { isSigned: false }), []],
  ['play with a self-approved grant', ask('play', { approver: 'me' }), []],
  ['play after breaking glass', ask('play', { approver: 'me', isBreakGlass: true }), [CO, DM, SV]],
  ["play with another user's grant", ask('play', { requesterId: 'third' }), []],
  ['play at the expiry', ask('play', { expiresWallMs: NOW }), []],
  ['play before the start', ask('play', { notBeforeWallMs: NOW + 1 }), []],
  ['play after a revocation', ask('play', { revokedBy: 'other' }), []],
  ['export with an export grant', ask('export'), [CO]],
  ['export with a play grant', ask('export', { actions: ['play'] }), []],
  ['export after a revocation', ask('export', { revokedBy: 'other' }), []],
  ['export after breaking glass', ask('export', { approver: 'me', isBreakGlass: true }), []],
];

spec('the recording policies', { deadlineMs: 30_000 }, (it) => {
  it('allow exactly the listed roles in each situation', async () => {
    const decide = await loadPolicy();
    for (const [situation, question, roles] of TABLE) {
      const allowed = ROLES.filter(
        (role) => decide({ accountId: 'me', roles: [role], departments: ['reception'] }, question).isAllowed,
      );
      assert.equal(allowed.toSorted(), roles.toSorted(), situation);
    }
  });

  it('decide nothing about a grant that does not fit the schema', async () => {
    const decide = await loadPolicy();
    const account = { accountId: 'me', roles: ROLES, departments: [] };
    assert.throws(
      () => decide(account, ask('play', { expiresWallMs: 'never' as never })),
      /could not decide/,
    );
  });

  it('name the policy that forbids an action, whatever roles the account combines', async () => {
    const account = { accountId: 'me', roles: ROLES, departments: [] };
    assert.equal((await loadPolicy())(account, ask('approve')), {
      isAllowed: false,
      policies: ['secondPerson'],
    });
  });
});
