/** Approval keys and retention periods through the panel's API, against two real vaults and rqlite. */
import { CustodySite, type User } from '#test/support/recording/custody-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

async function keyOf(user: User) {
  return (await user.ask('GET /api/approval-keys/own'))[0]!;
}

/** Returns the key's state in each vault, as the vault itself reports it. */
function statesOf(site: CustodySite, { key }: User): Promise<readonly (string | undefined)[]> {
  return Promise.all(
    site.vaults.map(async ({ panel }) => {
      const { approvers } = await panel('status');
      return approvers.find(({ credential }) => credential.credentialId === key.credential.credentialId)
        ?.state;
    }),
  );
}

spec('approval keys', { deadlineMs: 60_000 }, (it) => {
  it('are endorsed, used and revoked, and an unreachable vault catches up with each change', async (t) => {
    const site = await CustodySite.open(t, false);
    const [admin, officer, manager] = [
      await site.logIn('securityAdministrator'),
      await site.logIn('complianceOfficer'),
      await site.logIn('dutyManager'),
    ];
    const catchUp = async (task: string): Promise<void> => {
      await site.cutOff();
      await site.runTask(task);
    };
    for (const user of [admin, officer]) {
      await user.enrol();
      const { fingerprint, credential: own } = await keyOf(user);
      await site.panel.vaults.refresh();
      const endorsement = { credentialId: own.credentialId, approval: admin.key.sign(own) };
      if (user === officer) await admin.ask('POST /api/approval-keys/endorse', { body: endorsement });
      for (const vault of site.vaults)
        await vault.console('pinApprover', { fingerprint: fingerprint!, custodians: ['Li', 'Wang'] });
    }
    const stolen = { kind: 'browserKey', key: admin.key.credential.publicKey, label: 'x' } as const;
    for (const body of [stolen, { ...stolen, key: 'AAAA' }, { ...stolen, kind: 'passkey' } as const])
      await assertRejects(manager.ask('POST /api/approval-keys', { body }), /APPROVAL_KEY_INVALID/);

    await site.cutOff('w');
    await manager.enrol();
    const { credential } = await keyOf(manager);
    const endorse = (user: User, approval = user.key.sign(credential)) =>
      user.ask('POST /api/approval-keys/endorse', {
        body: { credentialId: credential.credentialId, approval },
      });
    await assertRejects(endorse(manager), /APPROVAL_KEY_OWN/);
    await assertRejects(endorse(admin, officer.key.sign(credential)), /APPROVAL_KEY_REQUIRED/);
    await assertRejects(endorse(admin, admin.key.sign({})), /APPROVAL_KEY_REQUIRED/);
    await endorse(admin);
    await endorse(admin);
    assert.equal(await statesOf(site, manager), ['pending', undefined]);
    await endorse(officer);
    assert.equal(await statesOf(site, manager), ['pinned', undefined]);
    await catchUp('approval-keys');
    assert.equal(await statesOf(site, manager), ['pinned', 'pinned']);

    await site.cutOff('w');
    const outpatientYears = () =>
      Promise.all(site.vaults.map(async ({ panel }) => (await panel('status')).retentionYears.outpatient));
    await officer.ask('POST /api/retention/periods', {
      body: { emergency: 2, outpatient: 10, inpatient: 30, reason: 'new rule' },
    });
    const { change } = (await officer.ask('GET /api/retention/periods')).pending!;
    const sign = (user: User) =>
      user.ask('POST /api/retention/periods/sign', {
        body: { wallMs: change.wallMs, approval: user.key.sign(change) },
      });
    await sign(officer);
    await sign(officer);
    assert.equal(await outpatientYears(), [15, 15]);
    await sign(admin);
    assert.equal(await outpatientYears(), [10, 15]);
    await catchUp('retention-periods');
    assert.equal(await outpatientYears(), [10, 10]);

    // The account is enabled again before either vault has heard that it was disabled.
    await site.cutOff('v', 'w');
    const params = { accountId: manager.accountId };
    await admin.ask('PATCH /api/accounts/:accountId', { params, body: { revision: 1, isDisabled: true } });
    await admin.ask('PATCH /api/accounts/:accountId', { params, body: { revision: 2, isDisabled: false } });
    await catchUp('approval-keys');
    assert.equal(await statesOf(site, manager), ['revoked', 'revoked']);

    const supervisor = await site.logIn('supervisor');
    await supervisor.enrol();
    await site.cutOff('w');
    await admin.ask('PATCH /api/accounts/:accountId', {
      params: { accountId: supervisor.accountId },
      body: { revision: 1, resetSecondFactor: true },
    });
    assert.equal(await statesOf(site, supervisor), ['revoked', 'pending']);
    await catchUp('approval-keys');
    assert.equal(await statesOf(site, supervisor), ['revoked', 'revoked']);

    await site.vault('v').console('revokeApprover', { fingerprint: (await keyOf(officer)).fingerprint! });
    await catchUp('approval-keys');
    assert.equal(await statesOf(site, officer), ['revoked', 'revoked']);
    await assertRejects(officer.enrol(), /APPROVAL_KEY_INVALID/);
    const body = { credentialId: admin.key.credential.credentialId };
    await assertRejects(officer.ask('POST /api/approval-keys/revoke', { body }), /PANEL_NOT_ALLOWED/);
    await admin.ask('POST /api/approval-keys/revoke', { body });
    assert.equal(await statesOf(site, admin), ['revoked', 'revoked']);
  });
});
