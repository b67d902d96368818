import { withApproval } from '#web-admin/auth/approvals.js';
import { CATEGORY_APPROVERS } from '#web-admin/auth/model/approval-actions.js';
import { APPROVAL_ACTIONS } from '#web-admin/manifests.js';
import { exampleApproval } from '#test/support/business/example-access.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import { Person } from '#test/support/panel/person.js';
import { assert, spec } from '#test/support/spec.js';

const OPERATORS = 'operations dutyManager systemAdministrator';
const DECIDERS = `${OPERATORS} complianceOfficer securityAdministrator`;
/** The kinds that a store may hold, by their approvers. */
const RELEASED = {
  [OPERATORS]: 'restore rebuild endIsolation promote promoteOverride failback fullSite upgradeOverride',
  [`${OPERATORS} securityAdministrator`]: 'keyRotation',
  [DECIDERS]: `general smsDestination smsWording hisDestination hisSample modelDestination confirmDate backupTarget
    removeBackupTarget keepFewerBackups stopBackups downloadBackup saveKit changeUps changeNetwork`,
  [`${DECIDERS} auditAdministrator`]: 'consoleOverride',
  'dutyManager complianceOfficer': 'broadcast campaign',
  'dutyManager complianceOfficer securityAdministrator': 'sharingAgreement patientRecord',
  'complianceOfficer securityAdministrator': 'releaseHold declareLost',
};
const REASON = 'approvals/request-1/reason';

/** Li has a pending request, in the oldest stored form. */
async function open() {
  const panel = await panelWith('approvals')();
  const [li, wang] = [
    await Person.confirmed(panel, 'operations'),
    await Person.confirmed(panel, 'dutyManager'),
  ];
  const { cache } = panel.identity.options;
  const account = cache.findByName(li.name)!;
  const requestedWallMs = panel.clock.wallMs();
  const fields = {
    requestedBy: account.accountId,
    requestedWallMs,
    expiresWallMs: requestedWallMs + 3_600_000,
  };
  cache.merge({ approvals: [exampleApproval('stopBackups', { ...fields, details: { subject: '7/3' } })] });
  const use = () =>
    withApproval(panel.identity, account, { kind: 'stopBackups', subject: '7/3' }, () => 'done');
  return { li, wang, use };
}

spec('requests for approval', (it) => {
  it('have the approvers of their category', () => {
    for (const [kind, { category, approvers }] of APPROVAL_ACTIONS)
      assert.is(approvers, CATEGORY_APPROVERS[category], kind);
    for (const [roles, kinds] of Object.entries(RELEASED))
      for (const kind of kinds.split(/\s+/))
        assert.equal(APPROVAL_ACTIONS.get(kind)?.approvers.toSorted(), roles.split(' ').toSorted(), kind);
  });

  it('in the oldest stored form can be approved and used, and take no reason after the decision', async () => {
    const { li, wang, use } = await open();
    assert.is(await wang.approve('request-1'), 'ok');
    assert.is(await li.attempt(REASON, { reason: 'late' }), 'PANEL_APPROVAL_REFUSED');
    assert.is(await use(), 'done');
  });

  it('take one reason, from the requester', async () => {
    const { li, wang } = await open();
    assert.is(await wang.attempt(REASON, { reason: 'forged' }), 'PANEL_NOT_FOUND');
    const outcomes = [];
    for (const reason of ['new NAS', 'new NAS', 'other']) outcomes.push(await li.attempt(REASON, { reason }));
    assert.equal(outcomes, ['ok', 'ok', 'PANEL_APPROVAL_REFUSED']);
    assert.is((await wang.call<{ reason: string }[]>('approvals'))[0]?.reason, 'new NAS');
  });
});
